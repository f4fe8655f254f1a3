title: A rolling update takes partitions offline in a healthy Kafka cluster
teaches: replication
why: |
  A broker is Ready as soon as its port is open. It then still has to fetch what it missed, and producers keep adding to
  that. The StatefulSet sees only Ready, so it stops the next broker. Partitions fall below min.insync.replicas, and
  the leaders refuse writes. When the last broker stops, no replica is in sync, and the partitions go offline.

  The update has to wait for the replicas. minReadySeconds waits for a fixed time, which has to fit the busiest day.
  A preStop hook can wait until no partition is under-replicated, if the grace period is long enough; it also protects
  drains. It needs publishNotReadyAddresses, or the broker loses its DNS name while it waits. An operator does the same
  from outside, with the update strategy OnDelete.
for: 12m

manifests:
  - manifests/kafka/controllers.yaml
  - manifests/kafka/brokers.yaml

runs:
  kafka: {process: kafka, ingest: 100Mi}
  controller: {process: kafka, joins: kafka}

clients:
  - {name: producer, writes: kafka, rate: 1, from: 180s}

steps:
  - {name: update, at: 200s, kubectl: rollout restart statefulset/kafka}

expect:
  - name: all brokers are updated and in sync
    finally: set.kafka.updatedReplicas == 3 && set.kafka.parts == 12 && set.kafka.degradedParts == 0
  - name: no write is lost
    finally: client.producer.lost == 0

variants:
  bug:
    moments:
      - when: set.kafka.unwritableParts == 12 && set.kafka.updatedReplicas == 1
        says: kafka-2 is Ready but still catching up, so the update has left only one replica in sync.
      - when: set.kafka.offlineParts == 12 && set.kafka.updatedReplicas == 2
        says: The update stops the only broker that is in sync, so no partition has a leader.
    expect:
      - name: all partitions go offline
        eventually: set.kafka.offlineParts == 12
        after: update
      - name: the producer waits for many seconds
        finally: client.producer.maxOutageSeconds > 20.0
  cure:
    title: A preStop hook holds each broker until the others are in sync
    manifests:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          template:
            spec:
              terminationGracePeriodSeconds: 900
              containers:
                - name: kafka
                  lifecycle:
                    preStop:
                      exec:
                        command:
                          - sh
                          - -c
                          - until out=$(/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions) && [ -z "$out" ]; do sleep 2; done
    moments:
      - when: 'set.kafka.updatedReplicas == 1 && pod["kafka-2"].ready'
        says: kafka-2 is Ready but still catching up, so the hook keeps kafka-1 running.
    expect:
      - {name: the producer hardly notices, finally: client.producer.maxOutageSeconds < 5.0}
  cure-min-ready:
    title: minReadySeconds gives each broker time to catch up
    manifests:
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}, spec: {minReadySeconds: 150}}
    moments:
      - when: 'set.kafka.updatedReplicas == 1 && pod["kafka-2"].ready'
        says: The update now waits for 150 seconds, which is enough at this load.
    expect:
      - {name: the producer hardly notices, finally: client.producer.maxOutageSeconds < 5.0}
  cure-operator:
    title: An operator restarts the next broker when no partition is under-replicated
    manifests:
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}, spec: {updateStrategy: {type: OnDelete}}}
    steps:
      - {name: first, follows: update, kubectl: delete pod kafka-2}
      - {name: second, when: set.kafka.updatedReplicas == 1 && set.kafka.degradedParts == 0, kubectl: delete pod kafka-1}
      - {name: third, when: set.kafka.updatedReplicas == 2 && set.kafka.degradedParts == 0, kubectl: delete pod kafka-0}
    moments:
      - {step: second, says: 'All replicas are in sync again, so the operator restarts the next broker.'}
    expect:
      - {name: the producer hardly notices, finally: client.producer.maxOutageSeconds < 5.0}
