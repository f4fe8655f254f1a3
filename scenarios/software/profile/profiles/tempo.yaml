name: Tempo
recognise:
  images: [tempo]
  commands: [tempo]
images:
- {name: official, match: [grafana/tempo]}
config:
- {fileIn: [config.file], format: yaml}
- {flags: long}
settings:
  uploads:
    type: bool
    is: keys('').exists(k, k.matches('(object\\.store|backend)$') && get(k) in ['s3', 'aws', 'gcs', 'azure', 'swift'])
  port: {type: port, default: 3200, is: "3200"}
  dataDir: {default: /var/tempo, is: "''"}
traits: {application: true}
modes:
- {name: buffers, shape: buffers}
