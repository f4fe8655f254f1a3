name: InfluxDB
recognise:
  images: [influxdb]
  commands: [influxd]
images:
- {name: official, match: [library/influxdb]}
config:
- aliases: {INFLUXD_ENGINE_PATH: engine-path}
  source: "docker-library/docs: influxdb"
- {flags: long}
settings:
  port: {type: port, default: 8086, is: "since('3') ? 0 : 8086"}
  dataDir:
    keys: [engine-path]
    default: /var/lib/influxdb2
    is: >-
      imageName.startsWith('bitnami') ? '/bitnami/' + imageName.split('/')[1].split('-')[0] : image == 'official' ?
      (before('2') ? '/var/lib/influxdb' : '/var/lib/influxdb2') : ''
    source: "influxdata/influxdata-docker: influxdb/2.7/Dockerfile"
modes:
- {name: separate, shape: separate}
probes: {offers: [{when: "!hasVariable('INFLUXD_TLS_CERT', 'INFLUXDB_HTTP_HTTPS_ENABLED') && !isSet('tls-cert', 'http.https-enabled') && port == 8086", path: /ping}]}
