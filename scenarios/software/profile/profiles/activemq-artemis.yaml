name: ActiveMQ Artemis
recognise:
  images: [activemq-artemis, artemis]
  commands: [artemis]
  variables: [ARTEMIS_USER]
config:
- {flags: long}
settings:
  port: {type: port, default: 61616, is: "61616"}
  dataDir: {default: /var/lib/artemis-instance, is: "''", source: "apache/activemq-artemis: artemis-docker/Dockerfile-ubuntu-21"}
modes:
- {name: separate, shape: separate}
