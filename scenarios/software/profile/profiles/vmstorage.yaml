name: vmstorage of VictoriaMetrics
recognise:
  images: [vmstorage]
  commands: [vmstorage, vmstorage-prod]
config:
- {flags: long}
settings:
  port: {keys: [httpListenAddr], type: port, default: 8482}
  dataDir:
    keys: [storageDataPath]
    default: /vmstorage-data
    is: "''"
    source: "VictoriaMetrics/VictoriaMetrics: app/vmstorage/main.go, -storageDataPath"
traits: {application: true}
modes:
- {name: shards, shape: independent}
probes: {offers: [{when: "!isSet('tls', 'http.pathPrefix')", path: /health}]}
