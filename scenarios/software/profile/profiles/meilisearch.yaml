name: Meilisearch
recognise:
  images: [meilisearch]
  commands: [meilisearch]
  variables: [MEILI_*]
images:
- {name: official, match: [getmeili/meilisearch]}
config:
- aliases: {MEILI_DB_PATH: db-path, MEILI_HTTP_ADDR: http-addr}
  source: "meilisearch/meilisearch: src/option.rs"
- {flags: long}
settings:
  port: {keys: [http-addr], type: port, default: 7700}
  dataDir: {keys: [db-path], default: /meili_data, is: "image == 'official' ? '/meili_data' : ''"}
modes:
- {name: separate, shape: separate}
probes: {offers: [{when: "!hasVariable('MEILI_SSL_*')", path: /health}]}
