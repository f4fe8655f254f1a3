name: Thanos
recognise:
  images: [thanos]
  commands: [thanos]
images:
- {name: official, match: [thanos/thanos, thanosio/thanos]}
config:
- {flags: long}
settings:
  uploads: {type: bool, is: "isSet('objstore.config', 'objstore.config-file')"}
  imageUser: {type: int, is: "image == 'official' && !before('0.32') ? 1001 : 0", source: "thanos-io/thanos: Dockerfile"}
  port: {keys: [http-address], type: port, default: 10902}
traits: {application: true}
modes:
- {name: buffers, shape: buffers}
probes:
  checks: [{path: /-/healthy$, succeeds: early}]
  offers:
  - {for: liveness, when: &atRoot "!isSet('web.route-prefix', 'web.external-url', 'web.config.file', 'http.config')", path: /-/healthy}
  - {for: readiness, when: *atRoot, path: /-/ready}
