name: Alertmanager
recognise:
  images: [alertmanager, prometheus-alertmanager]
  commands: [alertmanager]
images:
- {name: official, match: [prom/alertmanager, prometheus/alertmanager]}
config:
- {flags: long}
settings:
  withoutTwin: {is: "'no alerts are sent while it is down: clustered replicas (--cluster.peer) send each alert once'"}
  imageArgs: {type: list, is: "image == 'official' ? ['--config.file=/etc/alertmanager/alertmanager.yml', '--storage.path=/alertmanager'] : []"}
  imageUser: {type: int, is: "image == 'official' && !before('0.16') ? 65534 : 0"}
  losesLittle: {is: "'It forgets its silences and which alerts it has sent whenever the pod is replaced.'"}
  port: {keys: [web.listen-address], type: port, default: 9093}
  dataDir: {keys: [storage.path], default: /alertmanager, is: "image == 'official' ? '/alertmanager' : ''"}
  peers: {keys: [cluster.peer], type: list}
traits:
  application: true
  lag: {within: 15m1s, says: Alertmanager acknowledges a silence before its peers have it and writes it to disk within 15 minutes (--data.maintenance-interval)}
  source: "prometheus/alertmanager: cmd/alertmanager/main.go"
modes:
- {name: single, when: replicas < 2, shape: independent, what: only gossip their state}
- {name: unjoined, when: "size(across('peers')) == 0", shape: unjoined, source: 'prometheus/alertmanager: README.md, "High Availability"'}
- name: cluster
  shape: ring
  model: alertmanager
  what: only gossip their state
  but: its clients write silences
  examples: [{replicas: 2, args: ["--cluster.peer=db-0.db:9094"]}]
probes:
  peers: 9094
  checks: [{path: /-/healthy$, succeeds: early}]
  offers:
  - {for: liveness, when: &atRoot "!isSet('web.route-prefix', 'web.external-url', 'web.config.file', 'http.config')", path: /-/healthy}
  - {for: readiness, when: *atRoot, path: /-/ready}
pitfalls:
- id: peers-unknown
  when: replicas > 1 && get('cluster.peer', 'mesh.peer') == ''
  says: the {{replicas}} Alertmanagers have no peers configured (--cluster.peer)
  why: Each one sends every notification. A silence applies only on the one that received it.
  hint: a --cluster.peer=POD.SERVICE:9094 for each pod
  source: "prometheus/alertmanager: README.md, High Availability"
  examples:
    fires: [{replicas: 2}]
    silent: [{replicas: 2, args: ["--cluster.peer=db-0.db:9094"]}]
# prometheus/alertmanager: cmd/alertmanager/main.go
harmless: [config.file, data.retention, silences.*, alerts.*, web.*, log.*, auto-gomemlimit.*, enable-feature, cluster.listen-address,
  cluster.advertise-address, cluster.label, cluster.tls-config, cluster.allow-*, cluster.reconnect-*, cluster.peer-timeout,
  cluster.settle-timeout]
