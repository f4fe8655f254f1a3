title: A partition tries a new version on one replica first
teaches: updates
why: |
  A partition of 2 excludes the ordinals below 2 from a rolling update: only mysql-2 gets the new image. When the new
  version has proved itself, the partition is lowered to 0 and the others follow, from the highest ordinal down, each
  waiting for the one before.
for: 240s

manifests:
  - manifests/mysql.yaml

runs:
  mysql: raft

clients:
  - {name: writer, writes: mysql-primary, zone: zone-a, rate: 5, from: 40s, until: 230s}

steps:
  - name: partition
    when: set.mysql.readyReplicas == 3
    after: 5s
    kubectl: |
      patch statefulset mysql -p '{"spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}}}'
  - name: canary
    when: set.mysql.readyReplicas == 3
    after: 10s
    kubectl: set image statefulset/mysql mysql=mysql:8.4.1
  - name: rest
    when: set.mysql.updatedReplicas == 1 && pod["mysql-2"].ready && pod["mysql-2"].image == 'mysql:8.4.1'
    after: 20s
    kubectl: |
      patch statefulset mysql -p '{"spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}}}'

moments:
  - step: partition
    says: An admin sets the partition to 2, so an update reaches only mysql-2.
  - step: rest
    says: The new version works on mysql-2. An admin lowers the partition to 0 so that the other pods follow.

expect:
  - name: the canary came first
    eventually: pod["mysql-2"].image == 'mysql:8.4.1' && pod["mysql-1"].image == 'mysql:8.4' && pod["mysql-0"].image == 'mysql:8.4'
  - name: no pod was ahead of those above it
    always: pods.all(p, p.image == 'mysql:8.4' || pods.all(q, q.ordinal <= p.ordinal || q.image == 'mysql:8.4.1'))
  - name: all run the new version at the end
    finally: pods.all(p, p.image == 'mysql:8.4.1' && p.ready) && set.mysql.readyReplicas == 3
  - name: the update is complete
    finally: set.mysql.currentRevision == set.mysql.updateRevision
  - name: no acknowledged write was lost
    finally: client.writer.lost == 0 && client.writer.acknowledged > 0
