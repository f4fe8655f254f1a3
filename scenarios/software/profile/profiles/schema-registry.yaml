name: Schema Registry
recognise:
  images: [cp-schema-registry]
  commands: [schema-registry-start]
  variables: [SCHEMA_REGISTRY_*]
config:
- {flags: long}
settings:
  port: {type: port, default: 8081, is: "8081"}
modes:
- {name: gateway, shape: gateway}
probes: {offers: [{path: /}]}
needs:
  java: [SCHEMA_REGISTRY_HEAP_OPTS]
  servers: [{name: Kafka, at: "{{variable('SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS')}}"}]
