name: Kafka Connect
recognise:
  images: [cp-kafka-connect, cp-kafka-connect-base]
  commands: [connect-distributed.sh, connect-distributed, connect-standalone.sh, connect-standalone, connect-mirror-maker.sh, kafka_connect_run.sh, kafka_mirror_maker_2_run.sh, kafka-mirror-maker.sh]
config:
- {flags: long}
settings:
  port: {type: port, default: 8083, is: "8083"}
modes:
- {name: gateway, shape: gateway}
probes: {offers: [{path: /}]}
needs:
  java: [KAFKA_HEAP_OPTS]
  servers: [{name: Kafka, at: "{{get('bootstrap.servers') != '' ? get('bootstrap.servers') : variable('CONNECT_BOOTSTRAP_SERVERS')}}"}]
