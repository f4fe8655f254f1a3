title: Whatever a step can do
for: 1h
cluster:
  zones: [zone-a, zone-b, zone-c]
manifests:
  - |
    apiVersion: v1
    kind: Service
    metadata: {name: mysql}
    spec: {clusterIP: None, selector: {app: mysql}, ports: [{port: 3306}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: mysql}
    spec:
      serviceName: mysql
      replicas: 3
      selector: {matchLabels: {app: mysql}}
      template:
        metadata: {labels: {app: mysql}}
        spec:
          terminationGracePeriodSeconds: 20
          containers:
            - name: exporter
              image: exporter:1
            - name: mysql
              image: mysql:8.4
              resources: {limits: {memory: 1Gi}}
              volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
              readinessProbe: {tcpSocket: {port: 3306}}
              livenessProbe: {tcpSocket: {port: 3306}}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
runs:
  mysql: {process: raft, container: mysql}
clients:
  - {name: writer, writes: mysql, rate: 1}
steps:
  - {at: 60s, kill: the primary of mysql}
  - {at: 70s, kill: "one of mysql-0, mysql-1"}
  - {at: 80s, kill: {target: pods with app=mysql, container: exporter}}
  - {at: 90s, oomKill: mysql-0}
  - {at: 100s, for: 30s, crashLoop: mysql-1}
  - {at: 110s, for: 30s, hang: the primary of mysql}
  - {at: 120s, for: 30s, slowStart: {target: mysql-0, by: 90s}}
  - {at: 130s, for: 30s, failProbe: {target: mysql-0, container: mysql, probe: readiness}}
  - {at: 140s, for: 30s, slowProbe: {target: mysql-0, container: mysql, probe: liveness, by: 5s}}
  - {at: 150s, for: 30s, failPull: "mysql:*"}
  - {at: 160s, evict: mysql-2}
  - {at: 170s, nodePressureEvict: mysql-2}
  - {at: 180s, for: 30s, crash: the node of the primary of mysql}
  - {at: 190s, reboot: node node-b}
  - {at: 200s, restartKubelet: node node-a}
  - {name: cut, at: 210s, for: 30s, partition: {from: zone zone-a, to: zone zone-b}}
  - {name: then, follows: cut, after: 10s, for: 20s, partition: {from: the primary of mysql, to: everything else, oneWay: true}}
  - {follows: then, after: 5s, for: 20s, partition: {from: everything else, to: the node of mysql-0}}
  - {follows: [cut, then], after: 1m, for: 20s, partition: {from: the minority side of mysql, to: the majority side of mysql, except: mysql-1}}
  - {at: 300s, for: 30s, hold: {from: mysql-0, to: mysql-1}}
  - {at: 310s, for: 30s, degrade: {from: mysql-0 and mysql-1, to: zone zone-c, latency: 50ms, jitter: 10ms, loss: 0.01, duplicate: 0.02, reorder: 0.25, bandwidth: 1000000}}
  - {at: 320s, for: 30s, degrade: {from: a replica of mysql, to: everything else, loss: 0.5}}
  - {at: 330s, for: 30s, partition: {from: client writer, to: mysql-0}}
  - {at: 340s, for: 30s, partition: {from: node node-a, to: the control plane}}
  - {at: 350s, for: 30s, dns: {answer: nxdomain, names: "mysql-0.*"}}
  - {at: 360s, for: 30s, dns: {answer: error, names: "*.mysql", from: mysql-1}}
  - {at: 370s, for: 30s, disk: {target: mysql-0, fault: full}}
  - {at: 380s, for: 30s, disk: {target: mysql-0, fault: readOnly}}
  - {at: 390s, for: 30s, disk: {target: mysql-0, fault: slow, by: 100ms}}
  - {at: 400s, for: 30s, disk: {target: mysql-0, fault: lyingFsync}}
  - {at: 410s, disk: {target: mysql-0, fault: corrupt}}
  - {at: 420s, disk: {target: mysql-1, fault: lost}}
  - {at: 430s, for: 30s, storage: {operation: attach, how: hangs}}
  - {at: 440s, for: 30s, stop: kube-scheduler}
  - {at: 450s, for: 30s, slow: {component: kube-controller-manager, by: 2s}}
  - {at: 460s, for: 30s, stale: kube-controller-manager}
  - {at: 470s, transferLeadership: mysql-0}
  - {at: 475s, for: 30s, timers: {set: mysql, how: together}}
  - {at: 480s, kubectl: delete pod mysql-1}
  - {at: 490s, kubectl: delete pod mysql-2 --grace-period=0 --force}
  - {at: 500s, kubectl: scale statefulset/mysql --replicas=5}
  - {at: 505s, kubectl: get pods}
  - {name: flapping, at: 510s, for: 2s, every: 10s, until: 600s, partition: {from: mysql-0, to: mysql-1}}
  - {at: 605s, for: 5s, partition: {from: zone zone-a, to: zone zone-b, except: mysql-0}}
  - {name: endless, at: 610s, partition: {from: "one of the pods of mysql", to: mysql-0}}
  - {at: 700s, heal: endless}
  - {at: 720s, for: 5s, partition: {from: everything else, to: mysql-0, oneWay: true}}
  - {name: later, when: set.mysql.readyReplicas == 3 && now > 800.0, after: 5s, for: 10s, partition: {from: the nodes of mysql, to: every node}}
  - {follows: later, after: 10s, kill: one of the pods of mysql}
  - {follows: [later, cut], kill: mysql-0}
  - {name: never, when: now > 900.0, evict: the primary of mysql}
  - {when: now > 1000.0, heal: all}
  - {at: 1010s, for: 30s, powerOff: node node-b}
  - {at: 1020s, deleteMachine: node node-c}
  - {at: 1030s, reclaim: node node-b}
  - {at: 1040s, joinNode: {name: node-d, zone: zone-c}}
  - {at: 1050s, replaceNodes: node node-a}
  - {at: 1060s, for: 30s, autoscale: 3}
