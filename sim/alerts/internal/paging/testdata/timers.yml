# Short timers, so that a real Alertmanager can be given the same alerts.
route:
  receiver: nobody
  group_by: [namespace]
  group_wait: 4s
  group_interval: 10s
  repeat_interval: 25s
  routes:
    - {matchers: ['team = db'], receiver: db, continue: true}
    - {match_re: {severity: crit.*}, receiver: night, group_by: ['...'], group_wait: 2s, repeat_interval: 1h}
    - {match: {team: web}, receiver: web, repeat_interval: 1h}
inhibit_rules:
  - {source_matchers: ['severity="critical"'], target_matchers: ['severity=~"warning|critical"'], equal: [namespace]}
receivers:
  - name: nobody
  - {name: db, webhook_configs: [{url: 'http://127.0.0.1:19194/db'}]}
  - {name: night, webhook_configs: [{url: 'http://127.0.0.1:19194/night'}]}
  - {name: web, webhook_configs: [{url: 'http://127.0.0.1:19194/web', send_resolved: false}]}
