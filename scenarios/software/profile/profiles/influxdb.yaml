name: InfluxDB
recognise:
  images: [influxdb]
  commands: [influxd]
images:
- {name: official, match: [library/influxdb]}
config:
- {flags: long}
settings:
  port: {type: port, default: 8086, is: "since('3') ? 0 : 8086"}
  dataDir:
    default: /var/lib/influxdb2
    is: "imageName.startsWith('bitnami') ? '/bitnami/' + imageName.split('/')[1].split('-')[0] : image == 'official' ? (before('2') ? '/var/lib/influxdb' : '/var/lib/influxdb2') : ''"
    source: "influxdata/influxdata-docker: influxdb/2.7/Dockerfile"
modes:
- {name: separate, shape: separate}
probes: {offers: [{when: "!hasVariable('INFLUXD_TLS_CERT', 'INFLUXDB_HTTP_HTTPS_ENABLED') && !isSet('tls-cert', 'http.https-enabled') && port == 8086", path: /ping}]}
