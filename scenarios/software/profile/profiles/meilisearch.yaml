name: Meilisearch
recognise:
  images: [meilisearch]
  commands: [meilisearch]
  variables: [MEILI_*]
images:
- {name: official, match: [getmeili/meilisearch]}
config:
- {flags: long}
settings:
  port: {type: port, default: 7700, is: "7700"}
  dataDir: {default: /meili_data, is: "image == 'official' ? '/meili_data' : ''"}
modes:
- {name: separate, shape: separate}
probes: {offers: [{when: "!hasVariable('MEILI_SSL_*')", path: /health}]}
