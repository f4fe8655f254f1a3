name: Loki
recognise:
  images: [loki]
  commands: [loki]
images:
- {name: official, match: [grafana/loki]}
config:
- {fileIn: [config.file], format: yaml}
- {flags: long}
settings:
  logless: {type: bool, is: "get('ingester.wal.enabled') == 'false' || before('2.4') && !isSet('ingester.wal')"}
  sharesStore: {type: bool, is: "get('target') != '' && !('all' in get('target').split(','))", source: "grafana/loki: docs/sources/get-started/deployment-modes.md"}
  uploads:
    type: bool
    is: keys('').exists(k, k.matches('(object\\.store|backend)$') && get(k) in ['s3', 'aws', 'gcs', 'azure', 'swift'])
  imageArgs: {type: list, is: "image == 'official' ? ['-config.file=/etc/loki/local-config.yaml'] : []"}
  imageUser: {type: int, is: "image == 'official' && !before('1.5') ? 10001 : 0"}
  port: {keys: [server.http_listen_port], default: 3100}
  dataDir:
    default: /var/loki
    is: "isSet('ingester.wal.dir') ? get('ingester.wal.dir') : get('common.path_prefix')"
    unknown: it may keep its data in several directories
  targets: {keys: [target], default: [all], source: "grafana/loki: pkg/loki/loki.go, setupModuleManager"}
  ingests: {type: bool, is: "targets.exists(t, t in ['all', 'write', 'ingester'])"}
traits: {application: true}
modes:
- {name: queries, when: "!ingests", shape: stateless, what: share their work and hold no logs that are not stored elsewhere}
- name: own-ring
  when: keys('').exists(k, k.endsWith('kvstore.store') && get(k) == 'inmemory') && !isSet('memberlist')
  shape: separate
  mistake: "each keeps its own ring in memory (kvstore: inmemory)"
  instead: list their Service in memberlist.join_members and keep the data in a bucket
  source: "grafana/loki: docs/sources/shared/configuration.md, kvstore"
  examples: [{replicas: 2, args: [-config.file=/a.yaml], files: {/a.yaml: "common: {ring: {kvstore: {store: inmemory}}}"}}]
- {name: ring, shape: buffers}
probes:
  early: [port]
  late: [port] # until it has read its log it answers 503 at /ready
  small: logless
  source: "grafana/loki: pkg/loki/loki.go, readyHandler"
  offers: [{for: readiness, when: "!isSet('server.http_path_prefix', 'server.http_tls_config')", path: /ready}]
needs:
  stop:
  - when: shape == 'buffers' && (logless || !hasClaim && get('ingester.wal.flush_on_shutdown', 'ingester.flush-on-shutdown') == 'true')
    uploads: true
    seconds: 300
    least: 31
    to: upload their data and shut down
    why: Anything not uploaded by then is lost with the pod. Loki's maintainers allow 300 s.
    source: "grafana/helm-charts: charts/loki-distributed/values.yaml, ingester.terminationGracePeriodSeconds"
pitfalls:
- id: memory-beyond-limit
  name: replay
  when: >-
    ingests && since('2.4') && !logless && memoryLimit > 0 && memoryLimit <= quantity('4Gi') && !isSet('ingester.wal.replay_memory_ceiling')
  severity: should
  says: Loki may need 4 GB of memory to replay its log at startup, but the container's limit is {{container.resources.limits.memory}}
  why: After one OOM kill, the container is killed again every time it replays the same log.
  fix: {-ingester.wal-replay-memory-ceiling: "{{memoryLimit * 3 / 4 / 1048576}}MB"}
  source: "grafana/loki: docs/sources/operations/storage/wal.md, Backpressure"
  examples:
    fires: [{container: &small {resources: {limits: {memory: 512Mi}}}}]
    silent: [{container: *small, args: [-target=querier]}, {container: *small, image: "grafana/loki:2.1.0"}]
