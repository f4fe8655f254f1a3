name: VictoriaMetrics
recognise:
  images: [victoria-metrics, victoria-logs]
  commands: [victoria-metrics, victoria-metrics-prod]
images:
- {name: official, match: [victoriametrics/victoria-metrics]}
config:
- {flags: long}
settings:
  port: {keys: [httpListenAddr], type: port, default: 8428}
  dataDir:
    keys: [storageDataPath]
    default: /victoria-metrics-data
    is: "image == 'official' ? '/victoria-metrics-data' : ''"
    source: "VictoriaMetrics/VictoriaMetrics: app/vmstorage/main.go, -storageDataPath"
modes:
- {name: separate, shape: separate}
probes: {offers: [{when: "!isSet('tls', 'http.pathPrefix')", path: /health}]}
