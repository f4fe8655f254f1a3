# conformance/servers/redis plays each of these on the real servers. There is no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, disk-full]
lacks:
  no-such-name:
    real: does not find a member that announces a host name until that resolves, and a start script may wait for all names
    source: https://github.com/redis/redis/issues/4289
  dns-timeout:
    real: may block on each lookup if its members announce host names
    source: https://github.com/redis/redis/blob/unstable/src/anet.c
  downgrade:
    real: exits at each start if its files have a newer RDB format ("Can't handle RDB format version")
    source: https://github.com/redis/redis/blob/unstable/src/rdb.c
