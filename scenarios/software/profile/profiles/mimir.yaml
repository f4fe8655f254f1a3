name: Mimir
recognise:
  images: [mimir]
  commands: [mimir]
images:
- {name: official, match: [grafana/mimir]}
config:
- {fileIn: [config.file], format: yaml}
- {flags: long}
settings:
  uploads:
    type: bool
    is: keys('').exists(k, k.matches('(object\\.store|backend)$') && get(k) in ['s3', 'aws', 'gcs', 'azure', 'swift'])
  dataDir: {default: /data, is: "''"}
traits: {application: true}
modes:
- {name: buffers, shape: buffers}
