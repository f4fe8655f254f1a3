# The fields that a snapshot keeps. Everything else is left out. To keep another field, add it here with its class.
#
#   a b c: RULE      the fields a, b and c. The rule of a list applies to each of its items.
#   prefix/*: RULE   the annotations whose keys begin with prefix/
#   (class): RULE    every entry of a map, whose keys have this class
#   +: Shape         all fields of a shape
#
# A RULE is a mapping like these, the name of a shape below, or the class of a single value:
#
#   class      what it is                                 in a snapshot                 with --anonymize
#   plain      a number, boolean, quantity or time        stays; other text does not    stays
#   name       a name, label value, address or UID        stays                         is replaced
#   key        the key of a label, taint or finalizer     stays                         is replaced, unless a known project defines it
#   constant   an enum, reason, kind or API group         stays                         known words stay
#   resource   the name of a resource, such as cpu        stays                         known words stay
#   term       a name with a meaning, such as a driver's  stays                         known words stay, in all names too
#   variable   the name of a variable or config file      stays                         known terms stay, in all names too
#   text       a command, a config or other free text     unknown words get stand-ins   as variable
#   request    the path of an HTTP request                as text                       as path
#   path       a file's path                              stays                         known words stay
#   image      a container image                          stays                         known software stays
#   message    a message or a field path                  see scrubber.message          known words stay, except in quotes
#   schedule   a cron schedule or time zone               stays                         stays if it is valid
#   provider   a node's providerID                        only its scheme stays         known words stay
#   hidden     binary data                                a placeholder                 the placeholder

# Every object also keeps the fields of the shape Object. A kind that is not listed keeps those of OtherKind.
kinds:
  Node:
    spec: {unschedulable: plain, podCIDR podCIDRs: name, providerID: provider, taints: Taint}
    status:
      capacity allocatable: Quantities
      conditions: Condition
      addresses: {type: constant, address: name}
      nodeInfo: {kubeletVersion operatingSystem architecture: constant}
      images: {names: image, sizeBytes: plain}
      volumesInUse: name
      volumesAttached: {name: name}
  Namespace:
    spec: {finalizers: key}
    status: {phase: constant, conditions: Condition}
  Lease:
    spec: {holderIdentity: name, leaseDurationSeconds acquireTime renewTime leaseTransitions: plain}
  Event:
    involvedObject: Reference
    type reason: constant
    message: message
    count firstTimestamp lastTimestamp eventTime: plain
    series: {count lastObservedTime: plain}
  ConfigMap:
    immutable: plain
    data: {(variable): text}
    binaryData: {(variable): hidden}
  ServiceAccount: {imagePullSecrets: Reference, automountServiceAccountToken: plain}

  # Workloads
  Pod:
    spec: PodSpec
    status:
      phase reason qosClass resize: constant
      message: message
      observedGeneration startTime: plain
      nominatedNodeName hostIP podIP: name
      hostIPs podIPs: {ip: name}
      conditions: Condition
      initContainerStatuses containerStatuses: ContainerStatus
      allocatedResources: Quantities
      resources: Resources
  StatefulSet:
    spec:
      +: WorkloadSpec
      serviceName: name
      podManagementPolicy: constant
      ordinals: {start: plain}
      volumeClaimTemplates: Claim
      persistentVolumeClaimRetentionPolicy: {whenDeleted whenScaled: constant}
    status: {+: WorkloadStatus, currentReplicas: plain, currentRevision updateRevision: name}
  Deployment ReplicaSet:
    spec: {+: WorkloadSpec, paused progressDeadlineSeconds: plain}
    status: {+: WorkloadStatus, unavailableReplicas terminatingReplicas fullyLabeledReplicas: plain}
  DaemonSet:
    spec: WorkloadSpec
    status:
      +: WorkloadStatus
      currentNumberScheduled desiredNumberScheduled updatedNumberScheduled: plain
      numberMisscheduled numberReady numberAvailable numberUnavailable: plain
  ControllerRevision:
    revision: plain
    data: {spec: {template: PodTemplate}}
  Job:
    spec: JobSpec
    status:
      startTime completionTime active succeeded failed terminating ready: plain
      conditions: Condition
      uncountedTerminatedPods: {succeeded failed: name}
  CronJob:
    spec:
      schedule timeZone: schedule
      concurrencyPolicy: constant
      suspend startingDeadlineSeconds successfulJobsHistoryLimit failedJobsHistoryLimit: plain
      jobTemplate: {metadata: Metadata, spec: JobSpec}
    status: {active: Reference, lastScheduleTime lastSuccessfulTime: plain}
  HorizontalPodAutoscaler:
    spec:
      scaleTargetRef: Reference
      minReplicas maxReplicas: plain
      metrics: {type: constant, resource containerResource pods object external: Metric}
      behavior:
        scaleUp scaleDown:
          stabilizationWindowSeconds tolerance: plain
          selectPolicy: constant
          policies: {type: constant, value periodSeconds: plain}
    status:
      observedGeneration lastScaleTime currentReplicas desiredReplicas: plain
      currentMetrics: {type: constant, resource containerResource pods object external: Metric}
      conditions: Condition

  # Policies and admission
  PodDisruptionBudget:
    spec: {minAvailable maxUnavailable: plain, selector: Selector, unhealthyPodEvictionPolicy: constant}
    status:
      observedGeneration disruptionsAllowed currentHealthy desiredHealthy expectedPods: plain
      disruptedPods: {(name): plain}
      conditions: Condition
  PriorityClass: {value globalDefault: plain, preemptionPolicy: constant}
  ResourceQuota:
    spec:
      hard: Quantities
      scopes: constant
      scopeSelector: {matchExpressions: {scopeName operator: constant, values: name}}
    status: {hard used: Quantities}
  LimitRange:
    spec: {limits: {type: constant, max min default defaultRequest maxLimitRequestRatio: Quantities}}
  ValidatingWebhookConfiguration.admissionregistration.k8s.io MutatingWebhookConfiguration.admissionregistration.k8s.io:
    webhooks:
      name: name
      failurePolicy matchPolicy sideEffects: constant
      timeoutSeconds: plain
      namespaceSelector objectSelector: Selector
      rules: {operations apiGroups apiVersions resources scope: constant}
      clientConfig: {service: {namespace name: name, port: plain}}

  # Network
  Service:
    spec:
      selector: Labels
      ports: Port
      externalName externalIPs loadBalancerIP: name
      type clusterIP clusterIPs ipFamilies ipFamilyPolicy: constant
      sessionAffinity externalTrafficPolicy internalTrafficPolicy trafficDistribution: constant
      publishNotReadyAddresses allocateLoadBalancerNodePorts healthCheckNodePort: plain
  EndpointSlice:
    addressType: constant
    ports: Port
    endpoints:
      addresses hostname nodeName zone: name
      conditions: {ready serving terminating: plain}
      targetRef: Reference
  NetworkPolicy:
    spec:
      podSelector: Selector
      policyTypes: constant
      ingress egress:
        ports: Port
        from to: {podSelector namespaceSelector: Selector, ipBlock: {cidr except: name}}
  CiliumNetworkPolicy.cilium.io:
    spec: {endpointSelector: Selector}

  # Storage
  PersistentVolumeClaim: Claim
  PersistentVolume:
    spec:
      +: Disk
      capacity: Quantities
      accessModes persistentVolumeReclaimPolicy volumeMode: constant
      storageClassName volumeAttributesClassName: name
      claimRef: Reference
      mountOptions: text
      nodeAffinity: {required: {nodeSelectorTerms: Selector}}
    status: {phase reason: constant}
  StorageClass:
    provisioner: term
    parameters: Parameters
    mountOptions: text
    reclaimPolicy volumeBindingMode: constant
    allowVolumeExpansion: plain
    allowedTopologies: {matchLabelExpressions: Requirement}
  VolumeAttributesClass.storage.k8s.io: {driverName: term, parameters: Parameters}
  VolumeAttachment:
    spec: {attacher: term, nodeName: name, source: {persistentVolumeName: name}}
    status: {attached: plain, attachError detachError: {time: plain}}
  CSINode:
    spec: {drivers: {name: term, nodeID: name, topologyKeys: key, allocatable: {count: plain}}}
  CSIDriver:
    spec:
      attachRequired podInfoOnMount storageCapacity requiresRepublish nodeAllocatableUpdatePeriodSeconds: plain
      volumeLifecycleModes fsGroupPolicy: constant

  # Volume snapshots and Velero
  VolumeSnapshotClass VolumeGroupSnapshotClass: {driver: term, deletionPolicy: constant, parameters: Parameters}
  VolumeSnapshot VolumeGroupSnapshot:
    spec:
      volumeSnapshotClassName volumeGroupSnapshotClassName: name
      source: {persistentVolumeClaimName volumeSnapshotContentName volumeGroupSnapshotContentName: name, selector: Selector}
    status:
      boundVolumeSnapshotContentName boundVolumeGroupSnapshotContentName volumeGroupSnapshotName: name
      creationTime readyToUse restoreSize: plain
  VolumeSnapshotContent VolumeGroupSnapshotContent:
    spec:
      driver: term
      deletionPolicy sourceVolumeMode: constant
      volumeSnapshotClassName volumeGroupSnapshotClassName: name
      volumeSnapshotRef volumeGroupSnapshotRef: Reference
      source:
        volumeHandle volumeHandles snapshotHandle: name
        groupSnapshotHandles: {volumeGroupSnapshotHandle volumeSnapshotHandles: name}
    status: {snapshotHandle volumeGroupSnapshotHandle: name, creationTime readyToUse restoreSize: plain}
  BackupStorageLocation:
    spec: {provider accessMode: constant, default: plain, objectStorage: {bucket prefix: name}}
    status: {phase: constant, lastSyncedTime lastValidationTime: plain}
  Schedule:
    spec: {schedule: schedule, paused: plain, template: BackupSpec}
    status: {phase: constant, lastBackup lastSkipped: plain}
  Backup Restore:
    spec: {+: BackupSpec, backupName scheduleName: name}
    status: {phase: constant, expiration startTimestamp completionTimestamp warnings errors: plain}

  # Database operators: what decides the model in package operated, and what decides a failover or a drain
  Cluster.postgresql.cnpg.io:
    spec:
      instances enablePDB failoverDelay switchoverDelay minSyncReplicas maxSyncReplicas: plain
      nodeMaintenanceWindow: {inProgress reusePVC: plain}
      postgresql: {synchronous: {method dataDurability: constant, number: plain}}
    status: {instances readyInstances: plain, currentPrimary targetPrimary: name}
  postgresql.acid.zalan.do:
    spec:
      numberOfInstances: plain
      volume: {size: plain}
      patroni: {synchronous_mode synchronous_mode_strict failsafe_mode ttl loop_wait retry_timeout: plain}
  OperatorConfiguration.acid.zalan.do:
    configuration: {etcd_host: text, patroni: {enable_patroni_failsafe_mode: plain}}
  PerconaXtraDBCluster.pxc.percona.com:
    spec:
      pause: plain
      pxc: {size autoRecovery: plain, volumeSpec: {persistentVolumeClaim: ClaimSpec, hostPath: {path: path}, emptyDir: {}}}
  MySQLCluster.moco.cybozu.com:
    spec: {replicas offline: plain, volumeClaimTemplates: {metadata: {name: term}, spec: ClaimSpec}}
    status: {currentPrimaryIndex: plain}
  Elasticsearch.elasticsearch.k8s.elastic.co:
    spec:
      version: constant
      nodeSets:
        name: name
        count: plain
        config: {node.roles node.master node.data node.ingest: constant, node: {roles master data ingest: constant}}
  RabbitmqCluster.rabbitmq.com:
    spec: {replicas: plain, rabbitmq: {additionalConfig: text}}
  Queue.rabbitmq.com Vhost.rabbitmq.com:
    spec: {type defaultQueueType: constant, rabbitmqClusterReference: Reference}
  Kafka.kafka.strimzi.io:
    spec: {kafka zookeeper: {replicas: plain, version: constant, config: KafkaConfig}}
  KafkaNodePool.kafka.strimzi.io:
    spec: {replicas: plain, roles: constant}
  KafkaTopic.kafka.strimzi.io:
    spec: {replicas partitions: plain, config: KafkaConfig}

  # Storage systems and autoscalers: where the replicas of a volume are, and which nodes can be added
  Volume.longhorn.io Replica.longhorn.io InstanceManager.longhorn.io:
    spec: {volumeName nodeID: name, numberOfReplicas healthyAt failedAt: plain}
    status: {state currentState robustness: constant}
  CephCluster.ceph.rook.io:
    spec: {mon: {count: plain}, disruptionManagement: {managePodBudgets: plain}}
  CephBlockPool.ceph.rook.io:
    spec: {failureDomain: constant, replicated: {size: plain}}
  NodePool.karpenter.sh:
    spec:
      limits: Quantities
      template: {metadata: {labels: Labels}, spec: {requirements: Requirement, taints: Taint, terminationGracePeriod: plain}}
    status: {resources: Quantities}

shapes:
  Object: {apiVersion kind: constant, metadata: Metadata}
  OtherKind:
    spec: {replicas instances: plain}
    status: {replicas readyReplicas instances readyInstances currentPrimaryIndex: plain, currentPrimary: name}
  Metadata:
    name generateName namespace uid: name
    resourceVersion generation creationTimestamp deletionTimestamp deletionGracePeriodSeconds: plain
    labels: Labels
    annotations: Annotations
    finalizers: key
    ownerReferences: {+: Reference, controller blockOwnerDeletion: plain}
  Annotations:
    sim-left-out: plain
    statefulsim/*: term
    accept.statefulsim/*: name
    leader: name # Patroni's lock
    pv.kubernetes.io/bind-completed pv.kubernetes.io/bound-by-controller: constant
    pv.kubernetes.io/provisioned-by pv.kubernetes.io/migrated-to: term
    volume.kubernetes.io/storage-provisioner volume.beta.kubernetes.io/storage-provisioner: term
    volume.kubernetes.io/storage-resizer: term
    volume.kubernetes.io/selected-node volume.beta.kubernetes.io/storage-class: name
    volume.kubernetes.io/node-expansion-not-required volume.alpha.kubernetes.io/pre-resize-capacity: plain
    volumes.kubernetes.io/controller-managed-attach-detach: plain
    storageclass.kubernetes.io/is-default-class storageclass.beta.kubernetes.io/is-default-class: plain
    snapshot.storage.kubernetes.io/is-default-class groupsnapshot.storage.kubernetes.io/is-default-class: plain
    storage.alpha.kubernetes.io/migrated-plugins: constant
    deployment.kubernetes.io/* batch.kubernetes.io/* controller.kubernetes.io/* endpoints.kubernetes.io/*: plain
    deprecated.daemonset.template.generation kubectl.kubernetes.io/restartedAt: plain
    kubernetes.io/config.mirror: name
    kubernetes.io/config.source service.kubernetes.io/topology-mode: constant
    service.alpha.kubernetes.io/tolerate-unready-endpoints: plain
    cluster-autoscaler.kubernetes.io/* karpenter.sh/do-not-*: plain
    cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: name
    kubeadm.alpha.kubernetes.io/cri-socket: path
    sidecar.istio.io/inject sidecar.istio.io/nativeSidecar linkerd.io/inject: constant
    cnpg.io/hibernation cnpg.io/reconciliationLoop: constant
    cnpg.io/fencedInstances: name
  Labels: {(key): name}
  Selector: {matchLabels: Labels, matchExpressions matchFields: Requirement}
  Requirement: {key: key, operator: constant, values: name}
  Reference: {apiVersion apiGroup kind: constant, namespace name uid: name, resourceVersion: plain, fieldPath: message}
  Condition:
    type status reason: constant
    message: message
    observedGeneration lastTransitionTime lastHeartbeatTime lastProbeTime lastUpdateTime: plain
  Quantities: {(resource): plain}
  Resources: {requests limits: Quantities}
  Taint: {key: key, value: name, effect: constant, timeAdded: plain}
  Port: {name port targetPort hostIP: name, protocol appProtocol: constant, containerPort hostPort nodePort endPort: plain}
  Parameters: {(constant): text}

  WorkloadSpec:
    replicas minReadySeconds revisionHistoryLimit: plain
    selector: Selector
    template: PodTemplate
    strategy updateStrategy: {type: constant, rollingUpdate: {partition maxUnavailable maxSurge: plain}}
  WorkloadStatus:
    observedGeneration collisionCount replicas readyReplicas availableReplicas updatedReplicas: plain
    conditions: Condition
  JobSpec:
    parallelism completions activeDeadlineSeconds backoffLimit ttlSecondsAfterFinished suspend manualSelector: plain
    backoffLimitPerIndex: plain
    successPolicy: {rules: {succeededIndexes succeededCount: plain}}
    completionMode podReplacementPolicy: constant
    selector: Selector
    template: PodTemplate
    podFailurePolicy:
      rules:
        action: constant
        onExitCodes: {containerName: name, operator: constant, values: plain}
        onPodConditions: Condition
  Metric:
    name: resource
    container: name
    metric: {name: name}
    describedObject: Reference
    target current: {type: constant, value averageValue averageUtilization: plain}

  # A pod also keeps the fields that the API server defaults, so that a template can still equal its manifest.
  PodTemplate: {$patch: constant, metadata: Metadata, spec: PodSpec}
  PodSpec:
    initContainers containers: Container
    volumes: Volume
    nodeName hostname subdomain serviceAccountName serviceAccount schedulerName priorityClassName runtimeClassName: name
    restartPolicy dnsPolicy preemptionPolicy: constant
    priority terminationGracePeriodSeconds activeDeadlineSeconds: plain
    hostNetwork hostPID hostIPC shareProcessNamespace setHostnameAsFQDN enableServiceLinks automountServiceAccountToken: plain
    securityContext: SecurityContext
    imagePullSecrets: Reference
    hostAliases: {ip hostnames: name}
    dnsConfig: {nameservers searches: name, options: {name: constant, value: plain}}
    os: {name: constant}
    overhead: Quantities
    resources: Resources
    readinessGates: {conditionType: constant}
    schedulingGates: {name: key}
    nodeSelector: Labels
    tolerations: {+: Taint, operator: constant, tolerationSeconds: plain}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: Selector}
        preferredDuringSchedulingIgnoredDuringExecution: {weight: plain, preference: Selector}
      podAffinity podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: PodTerm
        preferredDuringSchedulingIgnoredDuringExecution: {weight: plain, podAffinityTerm: PodTerm}
    topologySpreadConstraints:
      +: PodTerm
      maxSkew minDomains: plain
      whenUnsatisfiable nodeAffinityPolicy nodeTaintsPolicy: constant
  PodTerm: {labelSelector namespaceSelector: Selector, namespaces: name, topologyKey matchLabelKeys mismatchLabelKeys: key}
  Container:
    name: name
    image: image
    command args: text
    workingDir terminationMessagePath: path
    imagePullPolicy restartPolicy terminationMessagePolicy: constant
    stdin tty: plain
    ports: Port
    env:
      name: variable
      value: text
      valueFrom: {+: DownwardAPI, configMapKeyRef secretKeyRef: ConfigSource, fileKeyRef: {volumeName key: name, path: path}}
    envFrom: {prefix: variable, configMapRef secretRef: ConfigSource}
    resources: Resources
    resizePolicy: {resourceName: resource, restartPolicy: constant}
    restartPolicyRules: {action: constant, exitCodes: {operator: constant, values: plain}}
    volumeMounts: {name: name, mountPath subPath: path, subPathExpr: variable, readOnly: plain, mountPropagation: constant}
    volumeDevices: {name: name, devicePath: path}
    startupProbe readinessProbe livenessProbe:
      +: Handler
      initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold terminationGracePeriodSeconds: plain
    lifecycle: {postStart preStop: Handler}
    securityContext: SecurityContext
  Handler:
    exec: {command: text}
    httpGet: {path: request, host port: name, scheme: constant}
    tcpSocket: {host port: name}
    grpc: {port: plain, service: request}
    sleep: {seconds: plain}
  SecurityContext:
    runAsUser runAsGroup runAsNonRoot fsGroup privileged allowPrivilegeEscalation readOnlyRootFilesystem: plain
    fsGroupChangePolicy: constant
    capabilities: {add drop: constant}
    seccompProfile: {type: constant, localhostProfile: path}
    sysctls: {name: constant, value: text}
  ContainerStatus:
    name: name
    image: image
    ready started restartCount: plain
    allocatedResources: Quantities
    resources: Resources
    state lastState:
      waiting: {reason: constant, message: message}
      running terminated: {reason: constant, startedAt finishedAt exitCode signal: plain}
  DownwardAPI:
    fieldRef: Reference
    resourceFieldRef: {containerName: name, resource: resource, divisor: plain}
  ConfigSource:
    name secretName key: name
    optional defaultMode: plain
    items: {+: DownwardAPI, key: name, path: path, mode: plain}

  Volume:
    +: Disk
    name: name
    persistentVolumeClaim: {claimName: name, readOnly: plain}
    ephemeral: {volumeClaimTemplate: Claim}
    emptyDir: {medium: constant, sizeLimit: plain}
    configMap secret downwardAPI: ConfigSource
    image: {reference: image, pullPolicy: constant}
    gitRepo: {repository: text}
    projected:
      defaultMode: plain
      sources: {configMap secret downwardAPI: ConfigSource, serviceAccountToken: {path: path, expirationSeconds: plain}}
  Disk:
    csi flexVolume: {driver: term, volumeHandle: name, fsType: constant, readOnly: plain, volumeAttributes: Parameters}
    hostPath local: {path: path, type fsType: constant}
    awsElasticBlockStore azureDisk azureFile cephfs cinder fc flocker gcePersistentDisk glusterfs iscsi: InTreeDisk
    nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume: InTreeDisk
  InTreeDisk:
    volumeID pdName diskName server secretName shareName iqn targetPortal: name
    path: path
    fsType: constant
    readOnly: plain
  Claim:
    +: Object
    spec: ClaimSpec
    status:
      phase accessModes: constant
      capacity allocatedResources: Quantities
      allocatedResourceStatuses: {(resource): constant}
      conditions: Condition
      currentVolumeAttributesClassName: name
      modifyVolumeStatus: {targetVolumeAttributesClassName: name, status: constant}
  ClaimSpec:
    accessModes volumeMode: constant
    volumeName storageClassName volumeAttributesClassName: name
    selector: Selector
    resources: Resources
    dataSource dataSourceRef: Reference

  BackupSpec:
    includedNamespaces excludedNamespaces storageLocation: name
    includedResources excludedResources: constant
    labelSelector orLabelSelectors: Selector
    ttl snapshotVolumes snapshotMoveData defaultVolumesToFsBackup includeClusterResources: plain
  KafkaConfig:
    default.replication.factor min.insync.replicas offsets.topic.replication.factor unclean.leader.election.enable: plain
