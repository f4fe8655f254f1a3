# conformance/servers/mongodb plays these on MongoDB 8.3. A replica set has no keeper. Lookups that time out are taken to act like those that fail.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: does not start unless the featureCompatibilityVersion of its files is that of the older version
    source: https://www.mongodb.com/docs/manual/reference/command/setFeatureCompatibilityVersion/
  older-data:
    real: stays RECOVERING until it is resynced, if the oplog of the others no longer reaches back to its data
    source: https://www.mongodb.com/docs/manual/tutorial/resync-replica-set-member/
