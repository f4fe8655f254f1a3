# conformance/servers/rabbitmq plays these on real nodes. It has no keeper. Where an empty node may bootstrap a second cluster, the member says so.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout]
lacks:
  disk-full: # seen on 4.2, after a volume had filled at once
    real: blocks all publishers until there is room, as the model does; but if a write fails first, that node's Raft logs stay dead until it restarts
    source: https://www.rabbitmq.com/docs/disk-alarms
  downgrade:
    real: supports no downgrade, and does not start on data with feature flags that it does not know
    source: https://www.rabbitmq.com/docs/feature-flags
