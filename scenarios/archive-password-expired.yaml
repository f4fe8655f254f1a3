title: The archive's password expires, and hours later the database stops
teaches: backups
why: |
  The primary copies its log to an object store, so that it can be recovered to any minute. At 00:30 the credentials expire.
  Clients notice nothing. The database keeps every segment that it could not copy on its own volume, 16 MB a minute. After
  two hours the volume is full, and the database takes no more writes. It has lost none, but the shop is closed.

  The free space of the volume is the time that is left for a repair. So the alert belongs on the oldest segment that is not
  archived, not on the volume. Here somebody renews the credentials after an hour: the segments are copied, and clients have
  noticed nothing.
links:
  - https://www.postgresql.org/docs/current/continuous-archiving.html
for: 4h

manifests:
  - manifests/mysql-backup/mysql.yaml

runs:
  mysql: {process: replicated, data: 48Gi, archive: backups/mysql}

clients:
  - {name: shop, writes: mysql, rate: 0.1, from: 2m, retries: 0}

expect:
  - name: no write is lost
    finally: client.shop.lost == 0

variants:
  bug:
    steps:
      - {name: expired, at: 30m, objectStore: denied}
    moments:
      - step: expired
        says: The password for the log archive in the object store expires. Clients notice nothing.
      - when: client.shop.failed + client.shop.unknown > 0
        says: The unarchived log has filled the volume of mysql-0, so the primary cannot store any more writes.
    expect:
      - name: clients are served for two hours
        always: client.shop.failed == 0
        until: 150m
      - name: then no write succeeds
        finally: client.shop.failed > 400 && client.shop.maxOutageSeconds > 4000.0
  cure:
    title: "The credentials are renewed after an hour"
    steps:
      - {name: expired, at: 30m, for: 60m, objectStore: denied}
    moments:
      - step: expired
        says: The password for the log archive in the object store expires. Clients notice nothing.
      - at: 90m1s
        says: An admin has renewed the password before the volume is full, so mysql-0 can archive its backlog.
    expect:
      - name: clients notice nothing
        finally: client.shop.failed == 0 && client.shop.acknowledged > 1300
