# The routes of docs/alerts.md: only critical alerts reach a person.
route:
  receiver: "null"
  group_by: [namespace]
  routes:
    - {receiver: on-call, matchers: ['severity = "critical"']}
receivers:
  - name: "null"
  - {name: on-call, pagerduty_configs: [{routing_key_file: /etc/pager/key}]}
