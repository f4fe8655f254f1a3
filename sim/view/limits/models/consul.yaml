# Consul was not run. It has no keeper; all else is as for raft.
covers: [keeper-empty]
lacks:
  scaled-down:
    real: keeps a stopped server as a voter until it leaves or autopilot removes it, so the others may lose their quorum
    source: https://developer.hashicorp.com/consul/docs/manage/scale/autopilot
