title: Redis Sentinels remember addresses that no pod has any more
teaches: identity and DNS
why: |
  A Sentinel writes the IP addresses of the primary, the replicas and the other Sentinels to its file. It learns new
  addresses only through those. If all pods are recreated at once, every address in the file is wrong. The servers run and
  the pods are Ready, but clients ask a Sentinel for the primary, and get an address at which nobody answers. There is no
  failover, since the replicas and the other voters are gone too.

  The fix is to let Sentinels keep host names: resolve-hostnames yes and announce-hostnames yes, with each pod announcing
  its name. Sentinels that are already stuck need SENTINEL REMOVE and SENTINEL MONITOR, and then their password and timers
  again. SENTINEL RESET keeps the primary's address, and does not help.
links:
  - https://github.com/helm/charts/issues/19393
for: 5m

manifests:
  - manifests/redis.yaml

runs:
  redis: {process: sentinel}

clients:
  - {name: app, writes: redis, rate: 1, from: 100s}

steps:
  - {name: restart, at: 2m, kubectl: delete pods -l app=redis --wait=false}

variants:
  bug:
    moments:
      - when: set.redis.readyReplicas == 3
        says: The Sentinels remember the primary and each other by IP address.
      - step: restart
        says: An admin deletes all 3 pods of redis at once. Each comes back with a new IP address.
    expect:
      - name: all pods are Ready
        finally: set.redis.readyReplicas == 3
      - name: the Sentinels look for the primary at its old address
        finally: members.all(m, m.trouble.contains("the addresses have changed"))
      - name: nobody can write
        finally: client.app.maxOutageSeconds > 170.0
  cure:
    title: Sentinels that keep host names find the primary again
    runs:
      redis: {addresses: dns}
    moments:
      - when: set.redis.readyReplicas == 3
        says: The Sentinels remember the primary and each other by host name (resolve-hostnames yes).
      - step: restart
        says: An admin deletes all 3 pods of redis at once. Their IP addresses change, but their host names stay.
    expect:
      - name: all serve again
        finally: members.size() == 3 && members.all(m, m.trouble == "")
      - name: writes succeed again within a minute, and none is lost
        finally: client.app.maxOutageSeconds < 60.0 && client.app.lost == 0
