name: mongos
recognise:
  commands: [mongos]
images:
- {name: official, match: [library/mongo]}
config:
- {fileIn: [config, f], format: yaml}
- {flags: long}
settings:
  readsOverrides: {type: bool, is: "imageName == 'library/mongo'"}
  listen: {type: list, is: "isSet('bind_ip_all', 'net.bindIpAll') || get('bind_ip', 'net.bindIp') == '' ? ['*'] : get('bind_ip', 'net.bindIp').split(',')"}
  tls: {type: bool, is: "get('tlsMode', 'sslMode', 'net.tls.mode', 'net.ssl.mode').startsWith('require')"}
  port: {keys: [port, net.port], default: 27017}
  configServers: {type: list, is: "get('configdb', 'sharding.configDB').split('/')[?1].orValue('')"}
  peerCluster: {is: "get('configdb', 'sharding.configDB').split('/')[0]"}
  peerAddresses: {type: list, is: "configServers.filter(a, a.matches('^[0-9.]+:[0-9]+$'))", source: "MongoDB manual, mongos, --configdb"}
modes:
- {name: router, shape: gateway}
probes:
  offers: [{command: "mongosh{{portFlag}} --quiet --eval db.adminCommand('ping')"}]
  tools:
  - names: [mongosh]
    slow: true # it starts Node.js: https://github.com/bitnami/charts/issues/10264
    was: mongo
    since: "6"
    gone: imageName == 'library/mongo' && since('6')
    source: https://www.mongodb.com/docs/v6.0/release-notes/6.0-compatibility/#legacy-mongo-shell-removed
  checks:
  - {runs: [mongo* ping*], succeeds: late, pings: true}
  - {runs: [mongo, mongosh], succeeds: late, login: true}
