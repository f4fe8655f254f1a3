name: ActiveMQ
recognise:
  images: [activemq, activemq-classic]
  commands: [activemq]
config:
- {flags: long}
settings:
  port: {type: port, default: 61616, is: "61616"}
  dataDir: {default: /opt/apache-activemq/data, is: "''", source: "apache/activemq: assembly/src/docker/Dockerfile"}
modes:
- {name: separate, shape: separate}
