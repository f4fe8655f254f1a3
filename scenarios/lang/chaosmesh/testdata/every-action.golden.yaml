# every-action: Whatever a step can do
#
# The scenario's faults as Chaos Mesh experiments. Times count from when a Workflow is applied. The names of nodes and zones,
# and the labels role=primary and role=replica, are those of the scenario: replace them by your own. The manifests and the
# expectations are not included.
# Neither are its clients: run your own load against the Services.

---
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: every-action
  namespace: default
spec:
  entry: story
  templates:
    - name: story
      templateType: Parallel
      children:
        - steps-from-step-1
        - steps-from-step-2
        - steps-from-step-3
        - steps-from-step-4
        - steps-from-step-5
        - steps-from-cut
        - steps-from-step-21
        - steps-from-step-22
        - steps-from-step-19
        - steps-from-step-24
        - steps-from-step-25
        - steps-from-step-27
        - steps-from-step-28
        - steps-from-step-29
        - steps-from-step-31
        - steps-from-step-39
        - steps-from-step-40
        - steps-from-flapping
        - steps-from-step-44
        - steps-from-endless
        - steps-from-step-47
    - name: until-step-1
      templateType: Suspend
      deadline: "1m0s"
    # step 1, 1m0s after the start of this Workflow:
    #   {at: 1m0s, kill: the primary of mysql}
    - name: step-1
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
            role: primary
        mode: all
        containerNames:
          - mysql
    - name: steps-from-step-1
      templateType: Serial
      children:
        - until-step-1
        - step-1
    - name: until-step-2
      templateType: Suspend
      deadline: "1m10s"
    # step 2, 1m10s after the start of this Workflow:
    #   {at: 1m10s, kill: "one of mysql-0, mysql-1"}
    #   differs: the simulation chose "one of mysql-0, mysql-1" by its seed, but Chaos Mesh chooses at random
    - name: step-2
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
              - mysql-1
        mode: one
        containerNames:
          - mysql
    - name: steps-from-step-2
      templateType: Serial
      children:
        - until-step-2
        - step-2
    - name: until-step-3
      templateType: Suspend
      deadline: "1m20s"
    # step 3, 1m20s after the start of this Workflow:
    #   {at: 1m20s, kill: {target: pods with app=mysql, container: exporter}}
    - name: step-3
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
        mode: all
        containerNames:
          - exporter
    - name: steps-from-step-3
      templateType: Serial
      children:
        - until-step-3
        - step-3
    - name: until-step-4
      templateType: Suspend
      deadline: "1m30s"
    # step 4, 1m30s after the start of this Workflow:
    #   {at: 1m30s, oomKill: mysql-0}
    #   differs: the memory must fill up first, and the kernel chooses which process it kills
    - name: step-4
      templateType: StressChaos
      deadline: "30s"
      stressChaos:
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        stressors:
          memory:
            workers: 1
            size: "1073741824B"
            oomScoreAdj: -1000
        containerNames:
          - mysql
    - name: steps-from-step-4
      templateType: Serial
      children:
        - until-step-4
        - step-4
    - name: until-step-5
      templateType: Suspend
      deadline: "1m40s"
    # step 5, 1m40s after the start of this Workflow:
    #   {at: 1m40s, for: 30s, crashLoop: mysql-1}
    #   differs: pod-failure replaces the image of all containers with one that only pauses: they are not Ready, but do not crash repeatedly, so the back-off does not grow
    - name: step-5
      templateType: PodChaos
      deadline: "30s"
      podChaos:
        action: pod-failure
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-1
        mode: all
    - name: steps-from-step-5
      templateType: Serial
      children:
        - until-step-5
        - step-5
    # step 6, 1m50s after the start of this Workflow:
    #   {at: 1m50s, for: 30s, hang: the primary of mysql}
    #   cannot be exported: Chaos Mesh cannot suspend a process; instead: send it SIGSTOP on its node, and SIGCONT at the end; crictl inspect shows its pid
    # step 7, 2m0s after the start of this Workflow:
    #   {at: 2m0s, for: 30s, slowStart: {target: mysql-0, by: 1m30s}}
    #   cannot be exported: Chaos Mesh cannot delay the start of a process; instead: add an init container that sleeps for 1m30s
    # step 8, 2m10s after the start of this Workflow:
    #   {at: 2m10s, for: 30s, failProbe: {target: mysql-0, container: mysql, probe: readiness}}
    #   cannot be exported: Chaos Mesh does not support probes; instead: change the probe in the template, or let an HTTPChaos abort the path of an httpGet probe
    # step 9, 2m20s after the start of this Workflow:
    #   {at: 2m20s, for: 30s, slowProbe: {target: mysql-0, container: mysql, probe: liveness, by: 5s}}
    #   cannot be exported: Chaos Mesh does not support probes; instead: let an HTTPChaos delay the path of an httpGet probe by 5s
    # step 10, 2m30s after the start of this Workflow:
    #   {at: 2m30s, for: 30s, failPull: "mysql:*"}
    #   cannot be exported: Chaos Mesh cannot make image pulls fail; instead: use kubectl set image with a tag that the registry does not have
    # step 11, 2m40s after the start of this Workflow:
    #   {at: 2m40s, evict: mysql-2}
    #   cannot be exported: pod-kill deletes a pod without checking disruption budgets; instead: kubectl create --raw /api/v1/namespaces/default/pods/POD/eviction -f FILE, where POD is mysql-2 and FILE contains a policy/v1 Eviction for it
    # step 12, 2m50s after the start of this Workflow:
    #   {at: 2m50s, nodePressureEvict: mysql-2}
    #   cannot be exported: Chaos Mesh cannot cause node pressure; instead: use up the node's memory with pods that have no limits
    # step 13, 3m0s after the start of this Workflow:
    #   {at: 3m0s, for: 30s, crash: the node of the primary of mysql}
    #   cannot be exported: Chaos Mesh can power off a machine only through its cloud, by instance ID; instead: AWSChaos ec2-stop, GCPChaos node-stop or AzureChaos vm-stop
    # step 14, 3m10s after the start of this Workflow:
    #   {at: 3m10s, for: 1m0s, reboot: node node-b}
    #   cannot be exported: Chaos Mesh can restart a machine only through its cloud, by instance ID; instead: AWSChaos ec2-restart, GCPChaos node-reset or AzureChaos vm-restart
    # step 15, 3m20s after the start of this Workflow:
    #   {at: 3m20s, restartKubelet: node node-a}
    #   cannot be exported: Chaos Mesh can restart the kubelet only with chaosd on the machine; instead: run systemctl restart kubelet on node node-a
    - name: until-cut
      templateType: Suspend
      deadline: "3m30s"
    # cut, 3m30s after the start of this Workflow:
    #   {name: cut, at: 3m30s, for: 30s, partition: {from: zone zone-a, to: zone zone-b}}
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    - name: cut
      templateType: NetworkChaos
      deadline: "30s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          nodeSelectors:
            topology.kubernetes.io/zone: zone-a
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
            nodeSelectors:
              topology.kubernetes.io/zone: zone-b
          mode: all
    - name: until-then
      templateType: Suspend
      deadline: "10s"
    # then, 4m10s after the start of this Workflow:
    #   {name: then, follows: cut, after: 10s, for: 20s, partition: {from: the primary of mysql, to: everything else, oneWay: true}}
    #   differs: without a target it also cuts off localhost and the kubelet's probes, so a liveness probe makes the kubelet kill the container; the simulation keeps both; instead: replace everything else by named targets, or remove the liveness probe for that time
    - name: then
      templateType: NetworkChaos
      deadline: "20s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
            role: primary
        mode: all
        direction: to
    - name: until-step-18
      templateType: Suspend
      deadline: "5s"
    # step 18, 4m35s after the start of this Workflow:
    #   {follows: then, after: 5s, for: 20s, partition: {from: everything else, to: the node of mysql-0}}
    #   differs: "the node of mysql-0" is known only at run time, so only "mysql-0" is affected; instead: write the name of the node or zone into the selector before you apply this
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    #   differs: without a target it also cuts off localhost and the kubelet's probes, so a liveness probe makes the kubelet kill the container; the simulation keeps both; instead: replace everything else by named targets, or remove the liveness probe for that time
    - name: step-18
      templateType: NetworkChaos
      deadline: "20s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        direction: both
    - name: steps-from-cut
      templateType: Serial
      children:
        - until-cut
        - cut
        - until-then
        - then
        - until-step-18
        - step-18
    # step 20, 5m0s after the start of this Workflow:
    #   {at: 5m0s, for: 30s, hold: {from: mysql-0, to: mysql-1}}
    #   cannot be exported: Chaos Mesh can drop and delay packets, but not hold them back; instead: use a partition, if the senders retry
    - name: until-step-21
      templateType: Suspend
      deadline: "5m10s"
    # step 21, 5m10s after the start of this Workflow:
    #   {at: 5m10s, for: 30s, degrade: {from: mysql-0 and mysql-1, to: zone zone-c, latency: 50ms, jitter: 10ms, loss: 0.01, duplicate: 0.02, reorder: 0.25, bandwidth: 1000000}}
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    - name: step-21
      templateType: NetworkChaos
      deadline: "30s"
      networkChaos:
        action: netem
        delay:
          latency: "55ms"
          jitter: "5ms"
          correlation: "0"
          reorder:
            reorder: "25"
            correlation: "0"
            gap: 1
        loss:
          loss: "1"
          correlation: "0"
        duplicate:
          duplicate: "2"
          correlation: "0"
        rate:
          rate: "1000000bps"
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
            nodeSelectors:
              topology.kubernetes.io/zone: zone-c
          mode: all
    - name: step-21-2
      templateType: NetworkChaos
      deadline: "30s"
      networkChaos:
        action: netem
        delay:
          latency: "55ms"
          jitter: "5ms"
          correlation: "0"
          reorder:
            reorder: "25"
            correlation: "0"
            gap: 1
        loss:
          loss: "1"
          correlation: "0"
        duplicate:
          duplicate: "2"
          correlation: "0"
        rate:
          rate: "1000000bps"
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-1
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
            nodeSelectors:
              topology.kubernetes.io/zone: zone-c
          mode: all
    - name: all-of-step-21
      templateType: Parallel
      children:
        - step-21
        - step-21-2
    - name: steps-from-step-21
      templateType: Serial
      children:
        - until-step-21
        - all-of-step-21
    - name: until-step-22
      templateType: Suspend
      deadline: "5m20s"
    # step 22, 5m20s after the start of this Workflow:
    #   {at: 5m20s, for: 30s, degrade: {from: a replica of mysql, to: everything else, loss: 0.5}}
    #   differs: the simulation chose "a replica of mysql" by its seed, but Chaos Mesh chooses at random
    #   differs: netem affects only packets that pods send to targets other than pods, not packets that they receive
    - name: step-22
      templateType: NetworkChaos
      deadline: "30s"
      networkChaos:
        action: netem
        loss:
          loss: "50"
          correlation: "0"
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
            role: replica
        mode: one
        direction: to
    - name: steps-from-step-22
      templateType: Serial
      children:
        - until-step-22
        - step-22
    - name: until-step-19
      templateType: Suspend
      deadline: "5m30s"
    # step 19, 5m30s after the start of this Workflow:
    #   {follows: [cut, then], after: 1m0s, for: 20s, partition: {from: the minority side of mysql, to: the majority side of mysql, except: mysql-1}}
    #   differs: "the minority side of mysql" is known only at run time; this uses mysql-2; instead: swap the names if the primary is on the wrong side
    #   differs: "the majority side of mysql" is known only at run time; this uses mysql-0, mysql-1; instead: swap the names if the primary is on the wrong side
    - name: step-19
      templateType: NetworkChaos
      deadline: "20s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-2
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
            pods:
              default:
                - mysql-0
          mode: all
    - name: steps-from-step-19
      templateType: Serial
      children:
        - until-step-19
        - step-19
    # step 23, 5m30s after the start of this Workflow:
    #   {at: 5m30s, for: 30s, partition: {from: client writer, to: mysql-0}}
    #   cannot be exported: "client writer" is not a pod of the cluster; instead: run your own load in pods with a label, and select them by that label
    - name: until-step-24
      templateType: Suspend
      deadline: "5m40s"
    # step 24, 5m40s after the start of this Workflow:
    #   {at: 5m40s, for: 30s, partition: {from: node node-a, to: the control plane}}
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    #   differs: of the control plane, only the connection to the API server is affected
    - name: step-24
      templateType: NetworkChaos
      deadline: "30s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          nodes:
            - node-a
        mode: all
        direction: both
        externalTargets:
          - kubernetes.default.svc
    - name: steps-from-step-24
      templateType: Serial
      children:
        - until-step-24
        - step-24
    - name: until-step-25
      templateType: Suspend
      deadline: "5m50s"
    # step 25, 5m50s after the start of this Workflow:
    #   {at: 5m50s, for: 30s, dns: {answer: nxdomain, names: "mysql-0.*"}}
    #   differs: DNSChaos can answer only with an error or a wrong address, not with nxdomain
    - name: step-25
      templateType: DNSChaos
      deadline: "30s"
      dnsChaos:
        action: error
        selector:
          namespaces:
            - default
        mode: all
        patterns:
          - "mysql-0.*"
    - name: steps-from-step-25
      templateType: Serial
      children:
        - until-step-25
        - step-25
    # step 26, 6m0s after the start of this Workflow:
    #   {at: 6m0s, for: 30s, dns: {answer: error, names: "*.mysql", from: mysql-1}}
    #   cannot be exported: a pattern of DNSChaos can have * only at the end, unlike *.mysql; instead: use names with a common prefix
    - name: until-step-27
      templateType: Suspend
      deadline: "6m10s"
    # step 27, 6m10s after the start of this Workflow:
    #   {at: 6m10s, for: 30s, disk: {target: mysql-0, fault: full}}
    - name: step-27
      templateType: IOChaos
      deadline: "30s"
      ioChaos:
        action: fault
        errno: 28
        methods:
          - write
          - create
          - mkdir
          - mknod
          - symlink
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        volumePath: /var/lib/mysql
        path: "/var/lib/mysql/**/*"
        containerNames:
          - mysql
    - name: steps-from-step-27
      templateType: Serial
      children:
        - until-step-27
        - step-27
    - name: until-step-28
      templateType: Suspend
      deadline: "6m20s"
    # step 28, 6m20s after the start of this Workflow:
    #   {at: 6m20s, for: 30s, disk: {target: mysql-0, fault: readOnly}}
    - name: step-28
      templateType: IOChaos
      deadline: "30s"
      ioChaos:
        action: fault
        errno: 30
        methods:
          - write
          - create
          - mkdir
          - mknod
          - symlink
          - link
          - rename
          - unlink
          - rmdir
          - setattr
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        volumePath: /var/lib/mysql
        path: "/var/lib/mysql/**/*"
        containerNames:
          - mysql
    - name: steps-from-step-28
      templateType: Serial
      children:
        - until-step-28
        - step-28
    - name: until-step-29
      templateType: Suspend
      deadline: "6m30s"
    # step 29, 6m30s after the start of this Workflow:
    #   {at: 6m30s, for: 30s, disk: {target: mysql-0, fault: slow, by: 100ms}}
    - name: step-29
      templateType: IOChaos
      deadline: "30s"
      ioChaos:
        action: latency
        delay: "100ms"
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        volumePath: /var/lib/mysql
        path: "/var/lib/mysql/**/*"
        containerNames:
          - mysql
    - name: steps-from-step-29
      templateType: Serial
      children:
        - until-step-29
        - step-29
    # step 30, 6m40s after the start of this Workflow:
    #   {at: 6m40s, for: 30s, disk: {target: mysql-0, fault: lyingFsync}}
    #   cannot be exported: IOChaos can make an fsync fail or slow it down, but cannot report a false success; instead: cut the machine's power while it uses a disk with a volatile cache
    - name: until-step-31
      templateType: Suspend
      deadline: "6m50s"
    # step 31, 6m50s after the start of this Workflow:
    #   {at: 6m50s, disk: {target: mysql-0, fault: corrupt}}
    #   differs: reads return corrupt data from the start until the end of the fault, but the data on the disk stays intact
    - name: step-31
      templateType: IOChaos
      deadline: "53m10s"
      ioChaos:
        action: mistake
        mistake:
          filling: random
          maxOccurrences: 1
          maxLength: 10
        methods:
          - read
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        volumePath: /var/lib/mysql
        path: "/var/lib/mysql/**/*"
        containerNames:
          - mysql
    - name: steps-from-step-31
      templateType: Serial
      children:
        - until-step-31
        - step-31
    # step 32, 7m0s after the start of this Workflow:
    #   {at: 7m0s, disk: {target: mysql-1, fault: lost}}
    #   cannot be exported: IOChaos cannot delete a volume; instead: delete it in the storage system while its pod runs
    # step 33, 7m10s after the start of this Workflow:
    #   {at: 7m10s, for: 30s, storage: {operation: attach, how: hangs}}
    #   cannot be exported: Chaos Mesh cannot make storage operations fail; instead: scale the CSI driver's controller to 0 replicas, which makes them hang
    # step 34, 7m20s after the start of this Workflow:
    #   {at: 7m20s, for: 30s, stop: kube-scheduler}
    #   cannot be exported: how the control plane runs depends on the cluster, and Chaos Mesh often cannot access it; instead: move the manifest of kube-scheduler out of /etc/kubernetes/manifests, or scale it to 0 replicas
    # step 35, 7m30s after the start of this Workflow:
    #   {at: 7m30s, for: 30s, slow: {component: kube-controller-manager, by: 2s}}
    #   cannot be exported: how the control plane runs depends on the cluster, and Chaos Mesh often cannot access it; instead: use a NetworkChaos delay of 2s on the pods of kube-controller-manager, unless they use the host network
    # step 36, 7m40s after the start of this Workflow:
    #   {at: 7m40s, for: 30s, stale: kube-controller-manager}
    #   cannot be exported: Chaos Mesh cannot stop watches; instead: there is no equivalent
    # step 37, 7m50s after the start of this Workflow:
    #   {at: 7m50s, transferLeadership: mysql-0}
    #   cannot be exported: this is a command of the database or its operator; instead: use that command to hand over to mysql-0
    # step 38, 7m55s after the start of this Workflow:
    #   {at: 7m55s, for: 30s, timers: {set: mysql, how: together}}
    #   cannot be exported: Chaos Mesh cannot control the timers of a process; instead: configure a different election timeout for each peer of mysql, if the database allows it
    - name: until-step-39
      templateType: Suspend
      deadline: "8m0s"
    # step 39, 8m0s after the start of this Workflow:
    #   {at: 8m0s, kubectl: delete pod mysql-1}
    - name: step-39
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: pod-kill
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-1
        mode: all
        gracePeriod: 20
    - name: steps-from-step-39
      templateType: Serial
      children:
        - until-step-39
        - step-39
    - name: until-step-40
      templateType: Suspend
      deadline: "8m10s"
    # step 40, 8m10s after the start of this Workflow:
    #   {at: 8m10s, kubectl: delete pod mysql-2 --grace-period=0 --force}
    - name: step-40
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: pod-kill
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-2
        mode: all
        gracePeriod: 0
    - name: steps-from-step-40
      templateType: Serial
      children:
        - until-step-40
        - step-40
    # step 41, 8m20s after the start of this Workflow:
    #   {at: 8m20s, kubectl: scale statefulset/mysql --replicas=5}
    #   cannot be exported: Chaos Mesh does not run kubectl commands; instead: kubectl scale statefulset/mysql --replicas=5
    # step 42, 8m25s after the start of this Workflow:
    #   {at: 8m25s, kubectl: get pods}
    - name: until-flapping
      templateType: Suspend
      deadline: "8m20s"
    # flapping, 8m30s after the start of this Workflow:
    #   {name: flapping, at: 8m30s, for: 2s, every: 10s, until: 10m0s, partition: {from: mysql-0, to: mysql-1}}
    - name: flapping
      templateType: Schedule
      deadline: "1m40s"
      schedule:
        schedule: "@every 10s"
        concurrencyPolicy: Forbid
        type: NetworkChaos
        networkChaos:
          action: partition
          selector:
            namespaces:
              - default
            pods:
              default:
                - mysql-0
          mode: all
          direction: both
          target:
            selector:
              namespaces:
                - default
              pods:
                default:
                  - mysql-1
            mode: all
          duration: "2s"
    - name: steps-from-flapping
      templateType: Serial
      children:
        - until-flapping
        - flapping
    - name: until-step-44
      templateType: Suspend
      deadline: "10m5s"
    # step 44, 10m5s after the start of this Workflow:
    #   {at: 10m5s, for: 5s, partition: {from: zone zone-a, to: zone zone-b, except: mysql-0}}
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    - name: step-44
      templateType: NetworkChaos
      deadline: "5s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          nodeSelectors:
            topology.kubernetes.io/zone: zone-a
          expressionSelectors:
            - key: statefulset.kubernetes.io/pod-name
              operator: NotIn
              values:
                - mysql-0
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
            nodeSelectors:
              topology.kubernetes.io/zone: zone-b
            expressionSelectors:
              - key: statefulset.kubernetes.io/pod-name
                operator: NotIn
                values:
                  - mysql-0
          mode: all
    - name: steps-from-step-44
      templateType: Serial
      children:
        - until-step-44
        - step-44
    - name: until-endless
      templateType: Suspend
      deadline: "10m10s"
    # endless, 10m10s after the start of this Workflow:
    #   {name: endless, at: 10m10s, partition: {from: one of the pods of mysql, to: mysql-0}}
    #   differs: the simulation chose "one of the pods of mysql" by its seed, but Chaos Mesh chooses at random
    - name: endless
      templateType: NetworkChaos
      deadline: "1m30s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
        mode: one
        direction: both
        target:
          selector:
            namespaces:
              - default
            pods:
              default:
                - mysql-0
          mode: all
    - name: steps-from-endless
      templateType: Serial
      children:
        - until-endless
        - endless
    # step 46, 11m40s after the start of this Workflow:
    #   {at: 11m40s, heal: endless}
    #   This is expressed by the deadlines of the healed steps.
    - name: until-step-47
      templateType: Suspend
      deadline: "12m0s"
    # step 47, 12m0s after the start of this Workflow:
    #   {at: 12m0s, for: 5s, partition: {from: everything else, to: mysql-0, oneWay: true}}
    #   differs: without a target it also cuts off localhost and the kubelet's probes, so a liveness probe makes the kubelet kill the container; the simulation keeps both; instead: replace everything else by named targets, or remove the liveness probe for that time
    - name: step-47
      templateType: NetworkChaos
      deadline: "5s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        direction: from
    - name: steps-from-step-47
      templateType: Serial
      children:
        - until-step-47
        - step-47
    # step 53, 16m50s after the start of this Workflow:
    #   {at: 16m50s, for: 30s, powerOff: node node-b}
    #   cannot be exported: Chaos Mesh can stop a machine only through its cloud, by instance ID; instead: AWSChaos ec2-stop, GCPChaos node-stop or AzureChaos vm-stop
    # step 54, 17m0s after the start of this Workflow:
    #   {at: 17m0s, deleteMachine: node node-c}
    #   cannot be exported: Chaos Mesh cannot delete machines; instead: delete the instance in its cloud; for spot instances, AWS FIS has send-spot-instance-interruptions
    # step 55, 17m10s after the start of this Workflow:
    #   {at: 17m10s, reclaim: node node-b}
    #   cannot be exported: Chaos Mesh cannot delete machines; instead: delete the instance in its cloud; for spot instances, AWS FIS has send-spot-instance-interruptions
    # step 56, 17m20s after the start of this Workflow:
    #   {at: 17m20s, joinNode: {name: node-d, zone: zone-c}}
    #   cannot be exported: Chaos Mesh cannot add machines; instead: add one node to the node pool
    # step 57, 17m30s after the start of this Workflow:
    #   {at: 17m30s, replaceNodes: node node-a}
    #   cannot be exported: Chaos Mesh cannot replace machines; instead: upgrade the node pool
    # step 58, 17m40s after the start of this Workflow:
    #   {at: 17m40s, for: 30s, autoscale: 3}
    #   cannot be exported: an autoscaler is not a fault; instead: install the cluster autoscaler, with autoscale: 3

# Apply this when: set.mysql.readyReplicas == 3 && now > 800.0
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: every-action-later
  namespace: default
spec:
  entry: story
  templates:
    - name: story
      templateType: Parallel
      children:
        - steps-from-later
    - name: until-later
      templateType: Suspend
      deadline: "5s"
    # later, 5s after the start of this Workflow:
    #   {name: later, when: "set.mysql.readyReplicas == 3 && now > 800.0", after: 5s, for: 10s, partition: {from: the nodes of mysql, to: every node}}
    #   differs: "the nodes of mysql" are known only at run time, so only the pods of mysql are affected
    #   differs: only pods are affected, not processes on the host network such as the kubelet; instead: add a firewall rule on the machine
    - name: later
      templateType: NetworkChaos
      deadline: "10s"
      networkChaos:
        action: partition
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
        mode: all
        direction: both
        target:
          selector:
            namespaces:
              - default
          mode: all
    - name: until-step-49
      templateType: Suspend
      deadline: "10s"
    # step 49, 25s after the start of this Workflow:
    #   {follows: later, after: 10s, kill: one of the pods of mysql}
    #   differs: the simulation chose "one of the pods of mysql" by its seed, but Chaos Mesh chooses at random
    - name: step-49
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          labelSelectors:
            app: mysql
        mode: one
        containerNames:
          - mysql
    - name: steps-from-later
      templateType: Serial
      children:
        - until-later
        - later
        - until-step-49
        - step-49

# Apply this when: these steps are over: later, cut
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: every-action-step-50
  namespace: default
spec:
  entry: story
  templates:
    - name: story
      templateType: Parallel
      children:
        - step-50
    # step 50, 0s after the start of this Workflow:
    #   {follows: [later, cut], kill: mysql-0}
    - name: step-50
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          pods:
            default:
              - mysql-0
        mode: all
        containerNames:
          - mysql

# Apply this when: now > 900.0
# never, 0s after the start of this Workflow:
#   {name: never, when: "now > 900.0", evict: the primary of mysql}
#   cannot be exported: pod-kill deletes a pod without checking disruption budgets; instead: kubectl create --raw /api/v1/namespaces/default/pods/POD/eviction -f FILE, where POD is the primary of mysql and FILE contains a policy/v1 Eviction for it

# Apply this when: now > 1000.0
# step 52, 0s after the start of this Workflow:
#   {when: "now > 1000.0", heal: all}
#   cannot be exported: the start and the end of step 31 depend on different events; instead: delete the Workflow of step 31 at that time, which ends its fault
#   cannot be exported: the start and the end of step 32 depend on different events; instead: delete the Workflow of step 32 at that time, which ends its fault
