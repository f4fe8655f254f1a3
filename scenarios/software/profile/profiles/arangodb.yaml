name: ArangoDB
recognise:
  images: [arangodb]
  commands: [arangod]
images:
- {name: official, match: [library/arangodb, arangodb/arangodb]}
config:
- {flags: long}
settings:
  port: {type: port, default: 8529, is: "8529"}
  dataDir:
    keys: [database.directory]
    default: /var/lib/arangodb3
    is: "image == 'official' ? '/var/lib/arangodb3' : ''"
    source: "arangodb/arangodb-docker: Dockerfile"
modes:
- {name: partitions, shape: partitions, when: "isSet('agency', 'cluster')"}
- {name: separate, shape: separate}
