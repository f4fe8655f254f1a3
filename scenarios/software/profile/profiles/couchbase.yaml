name: Couchbase
recognise:
  images: [couchbase, couchbase/server]
images:
- {name: official, match: [library/couchbase]}
config:
- {flags: long}
settings:
  port: {type: port, default: 8091, is: "8091"}
  dataDir:
    default: /opt/couchbase/var
    is: "image == 'official' ? '/opt/couchbase/var' : ''"
    source: "couchbase/docker: enterprise/couchbase-server/7.2.0/Dockerfile"
modes:
- {name: partitions, shape: partitions}
