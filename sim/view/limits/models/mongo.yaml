# conformance/servers/mongodb plays these on MongoDB 8.3. A replica set has no keeper. Lookups that time out are taken to act like those that fail.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full, downgrade]
lacks:
  older-data:
    real: stays RECOVERING until it is resynced, if the oplog of the others no longer reaches back to its data
    source: https://www.mongodb.com/docs/manual/tutorial/resync-replica-set-member/
