name: an image registry
recognise:
  images: [registry, distribution]
  variables: [REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY]
images:
- {name: official, match: [library/registry]}
config:
- {files: [/etc/docker/registry/config.yml, /etc/distribution/config.yml], format: yaml}
- {variables: REGISTRY_}
settings:
  port: {keys: [http.addr], type: port, default: 5000}
  dataDir:
    keys: [storage.filesystem.rootdirectory]
    default: /var/lib/registry
    is: "image == 'official' ? '/var/lib/registry' : ''"
    source: "distribution/distribution: Dockerfile"
traits: {application: true}
modes:
- {name: bucket, shape: gateway, when: "isSet('storage.s3', 'storage.gcs', 'storage.azure')"}
- {name: separate, shape: separate}
probes: {offers: [{when: "!hasVariable('REGISTRY_HTTP_TLS_*') && !isSet('http.tls')", path: /}]}
