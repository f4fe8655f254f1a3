lacks:
  downgrade:
    real: exits at each start if its files have a newer RDB format ("Can't handle RDB format version")
    source: https://github.com/redis/redis/blob/unstable/src/rdb.c
