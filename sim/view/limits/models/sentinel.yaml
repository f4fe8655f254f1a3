# conformance/servers/redis plays empty disks and new addresses on the real servers. There is no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses]
lacks:
  no-such-name:
    real: may not find a server that it knows by name, even one that connects to it
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#ip-addresses-and-dns-names
  dns-timeout:
    real: blocks on each lookup of a host name; its Sentinels then miss their probes, enter TILT mode, and may not fail over until DNS answers
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#tilt-mode
  disk-full:
    real: keeps running and answers MISCONF to writes and to PING, so its Sentinels replace the primary
    source: https://github.com/redis/redis/blob/unstable/src/server.c
  downgrade:
    real: exits at each start if its files have a newer RDB format ("Can't handle RDB format version")
    source: https://github.com/redis/redis/blob/unstable/src/rdb.c
