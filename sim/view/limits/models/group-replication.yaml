# conformance/servers/mysql plays these on MySQL 9.6, and what it lacks of full disks and names. A group has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, downgrade]
lacks:
  disk-full:
    real: may wait for space and stay ONLINE; a primary then blocks all writes, and nobody replaces it
    source: https://dev.mysql.com/doc/refman/8.4/en/full-disk.html
  no-such-name: &lookup
    real: gives up at once if it starts while its seeds do not resolve, and stays outside the group when DNS is back
    source: https://dev.mysql.com/doc/refman/8.4/en/group-replication-system-variables.html
  dns-timeout: *lookup
  mixed-versions:
    real: elects the member with the lowest version, and may refuse an older one that joins
    source: https://dev.mysql.com/doc/refman/8.4/en/group-replication-compatibility-upgrade.html
