# The MysqlCluster of the Presslabs operator, as a definition for kro. The fields, names and defaults are those of bitpoke/mysql-operator 37c6410:
# pkg/apis/mysql/v1alpha1/mysqlcluster_types.go, mysqlcluster_defaults.go, pkg/internal/mysqlcluster. docs/operators.md lists what differs.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: mysqlcluster}
spec:
  schema:
    group: mysql.presslabs.org
    apiVersion: v1alpha1
    kind: MysqlCluster
    shortNames: [mysql]
    types:
      idleText: string | description="not simulated"
      idleTexts: '[]string | description="not simulated"'
      idleNumber: integer | description="not simulated"
      idleObject: object | description="not simulated"
      idleObjects: '[]object | description="not simulated"'
    spec:
      replicas: integer | default=1 minimum=0
      secretName: string | required=true minLength=1 maxLength=63
      mysqlVersion: string | default="5.7"
      image: string
      sidecarImage: string | default="docker.io/bitpoke/mysql-operator-sidecar-5.7:v0.6.3"
      mysqlConf: object | default={}
      minAvailable: string
      initBucketURL: string | default="" immutable=true
      initBucketSecretName: string
      backupSchedule: string | default=""
      backupURL: string | default=""
      backupSecretName: string
      backupScheduleJobsHistoryLimit: integer
      volumeSpec:
        keepAfterDelete: boolean | default=false
        persistentVolumeClaim: object
        hostPath: object
        emptyDir: object
      podSpec:
        labels: map[string]string | default={}
        annotations: map[string]string
        imagePullPolicy: string | default="IfNotPresent"
        imagePullSecrets: "[]object"
        resources: 'object | default={"requests": {"cpu": "200m", "memory": "1Gi"}}'
        affinity: object
        nodeSelector: map[string]string
        tolerations: "[]object"
        priorityClassName: string
        serviceAccountName: string
        mysqlLifecycle: object
        initContainers: "[]object"
        volumes: '[]object | default=[]'
        volumeMounts: '[]object | default=[]'
        containers: idleObjects
        backupAffinity: idleObject
        backupNodeSelector: idleObject
        backupPriorityClassName: idleText
        backupTolerations: idleObjects
        metricsExporterResources: idleObject
        mysqlOperatorSidecarResources: idleObject
        ptHeartbeatResources: idleObject
      readOnly: boolean | description="not simulated"
      initBucketURI: idleText
      backupRemoteDeletePolicy: idleText
      tmpfsSize: idleText
      maxSlaveLatency: idleNumber
      serverIDOffset: idleNumber
      queryLimits: idleObject
      backupCompressCommand: idleTexts
      backupDecompressCommand: idleTexts
      metricsExporterExtraArgs: idleTexts
      rcloneExtraArgs: idleTexts
      xbstreamExtraArgs: idleTexts
      xtrabackupExtraArgs: idleTexts
      xtrabackupPrepareExtraArgs: idleTexts
      xtrabackupTargetDir: idleText
      initFileExtraSQL: idleTexts
    status:
      readyNodes: ${database.?status.?readyReplicas.orValue(0)}
    additionalPrinterColumns:
      - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
      - {name: Replicas, type: integer, jsonPath: .spec.replicas}
      - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
  resources:
    - id: credentials
      externalRef: {apiVersion: v1, kind: Secret, metadata: {name: "${schema.spec.secretName}"}}

    - id: config
      template:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: "${schema.metadata.name}-mysql"}
        data:
          my.cnf: |
            [mysqld]
            log-bin = mysql-bin
            gtid-mode = on
            enforce-gtid-consistency = on
            ${dyn(schema.spec.mysqlConf).map(key, key + " = " + string(dyn(schema.spec.mysqlConf)[key])).sort().join("\n")}

    - id: nodes
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${schema.metadata.name}-mysql-nodes"}
        spec:
          clusterIP: None
          publishNotReadyAddresses: true
          selector: &pods {mysql.presslabs.org/cluster: "${schema.metadata.name}", app.kubernetes.io/name: mysql}
          ports: &ports [{name: mysql, port: 3306}]

    - id: database
      readyWhen:
        - ${database.status.observedGeneration == database.metadata.generation}
        - ${database.status.?readyReplicas.orValue(0) == database.spec.replicas}
      template:
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: "${schema.metadata.name}-mysql", labels: *pods}
        spec:
          replicas: ${schema.spec.replicas}
          serviceName: ${nodes.metadata.name}
          selector: {matchLabels: *pods}
          template:
            metadata:
              labels: '${schema.spec.podSpec.labels.merge({"mysql.presslabs.org/cluster": schema.metadata.name, "app.kubernetes.io/name": "mysql"})}'
              annotations: ${schema.spec.podSpec.?annotations}
            spec:
              affinity: >-
                ${dyn(schema.spec.podSpec).?affinity.orValue({"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100,
                "podAffinityTerm": {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"mysql.presslabs.org/cluster": schema.metadata.name}}}}]}})}
              nodeSelector: ${schema.spec.podSpec.?nodeSelector}
              tolerations: ${dyn(schema.spec.podSpec).?tolerations}
              priorityClassName: ${schema.spec.podSpec.?priorityClassName}
              serviceAccountName: ${schema.spec.podSpec.?serviceAccountName}
              imagePullSecrets: ${dyn(schema.spec.podSpec).?imagePullSecrets}
              # map makes a copy, since kro cannot append a literal mapping to a list of an object.
              initContainers: >-
                ${dyn(schema.spec.podSpec).?initContainers.orValue([]).map(own, own) + dyn([{"name": "init", "image": schema.spec.sidecarImage,
                "command": ["rm", "-rf", "/var/lib/mysql/lost+found"], "volumeMounts": [{"name": "data", "mountPath": "/var/lib/mysql"}]}])}
              securityContext: {runAsUser: 999, fsGroup: 999}
              containers:
                - name: mysql
                  image: ${schema.spec.?image.orValue("percona/percona-server:" + schema.spec.mysqlVersion)}
                  imagePullPolicy: ${schema.spec.podSpec.imagePullPolicy}
                  ports: [{name: mysql, containerPort: 3306}]
                  env:
                    - {name: MYSQL_ROOT_PASSWORD, valueFrom: &password {secretKeyRef: {name: "${credentials.metadata.name}", key: ROOT_PASSWORD}}}
                    # The server reads its configuration when it starts, so a change has to replace the pods.
                    - {name: MY_CNF, value: '${config.data["my.cnf"]}'}
                  resources: ${dyn(schema.spec.podSpec.resources)}
                  lifecycle: ${dyn(schema.spec.podSpec).?mysqlLifecycle}
                  readinessProbe: {exec: {command: [mysqladmin, ping]}, initialDelaySeconds: 5, timeoutSeconds: 5, periodSeconds: 2}
                  livenessProbe: {exec: {command: [mysqladmin, ping]}, initialDelaySeconds: 60, timeoutSeconds: 5, periodSeconds: 5}
                  volumeMounts: >-
                    ${dyn([{"name": "data", "mountPath": "/var/lib/mysql"}, {"name": "conf", "mountPath": "/etc/my.cnf.d"}]) + dyn(schema.spec.podSpec.volumeMounts)}
              volumes: >-
                ${cel.bind(asked, dyn(schema.spec.volumeSpec),
                dyn([{"name": "conf", "configMap": {"name": config.metadata.name}}]) + dyn(schema.spec.podSpec.volumes) + dyn(
                has(asked.persistentVolumeClaim) ? [] :
                has(asked.hostPath) ? [{"name": "data", "hostPath": asked.hostPath}] : [{"name": "data", "emptyDir": asked.?emptyDir.orValue({})}]))}
          # The cluster owns its claims, so they are deleted with it, unless keepAfterDelete is set.
          volumeClaimTemplates: >-
            ${cel.bind(asked, dyn(schema.spec.volumeSpec), dyn(!has(asked.persistentVolumeClaim) ? [] : [{
            "metadata": {"name": "data", "ownerReferences": asked.keepAfterDelete ? [] :
            [{"apiVersion": "mysql.presslabs.org/v1alpha1", "kind": "MysqlCluster", "name": schema.metadata.name, "uid": schema.metadata.uid}]},
            "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}.merge(asked.persistentVolumeClaim)}]))}

    # What may be absent is a collection of one object or none here, since includeWhen would also leave out all that refers to it.
    - id: loader
      forEach: &restores
        - step: '${schema.spec.initBucketURL == "" ? [] : ["restore"]}'
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${schema.metadata.name}-mysql-${step}"}
        spec: {selector: {<<: *pods, role: primary}, ports: *ports}

    - id: restore
      forEach: *restores
      readyWhen: ["${each.status.succeeded > 0}"]
      template:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: "${schema.metadata.name}-mysql-${step}"}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: restore
                  image: ${schema.spec.sidecarImage}
                  envFrom: '${dyn(has(schema.spec.initBucketSecretName) ? [{"secretRef": {"name": schema.spec.initBucketSecretName}}] : [])}'
                  env:
                    - {name: MYSQL_PWD, valueFrom: *password}
                    - {name: SERVER, value: '${loader.map(service, service.metadata.name).join("")}'}
                    - {name: FILE, value: '${schema.spec.initBucketURL.replace("://", ":")}'}
                  command:
                    - bash
                    - -c
                    - |
                      set -eo pipefail
                      until mysqladmin ping -h "$SERVER"; do sleep 5; done
                      # kro makes this Job again if somebody deletes it. It must not overwrite the data then.
                      tables=$(mysql -h "$SERVER" -u root -N -e "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')")
                      if [ "$tables" -gt 0 ]; then exit 0; fi
                      rclone cat "$FILE" | gunzip | mysql -h "$SERVER" -u root

    # Clients get their Services only after the restore, so that it overwrites no write.
    - id: master
      template:
        apiVersion: v1
        kind: Service
        metadata:
          name: ${schema.metadata.name}-mysql-master
          annotations: &restored {mysql.presslabs.org/restored: "${string(size(restore) > 0)}"}
        spec: {selector: {<<: *pods, role: primary}, ports: *ports}

    - id: replicas
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${schema.metadata.name}-mysql-replicas", annotations: *restored}
        spec: {selector: {<<: *pods, role: replica}, ports: *ports}

    - id: healthy
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${schema.metadata.name}-mysql", annotations: *restored}
        spec: {selector: *pods, ports: *ports}

    - id: budget
      includeWhen: ["${has(schema.spec.minAvailable) || schema.spec.replicas > 1}"]
      template:
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: "${schema.metadata.name}-mysql"}
        spec:
          minAvailable: '${cel.bind(least, schema.spec.?minAvailable.orValue("50%"), least.endsWith("%") ? dyn(least) : dyn(int(least)))}'
          selector: {matchLabels: *pods}

    - id: backups
      includeWhen: ['${schema.spec.backupSchedule != ""}']
      template:
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: "${schema.metadata.name}-mysql-backup"}
        spec:
          # The operator's schedule begins with seconds, and may leave out the day of the week (pkg/controller/mysqlbackupcron).
          schedule: >-
            ${cel.bind(fields, schema.spec.backupSchedule.split(" ").filter(field, field != ""),
            size(fields) < 5 || size(fields) > 6 ? schema.spec.backupSchedule : (fields + ["*"]).slice(1, 6).join(" "))}
          concurrencyPolicy: Forbid
          successfulJobsHistoryLimit: ${schema.spec.?backupScheduleJobsHistoryLimit}
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers:
                    - name: backup
                      image: ${schema.spec.sidecarImage}
                      envFrom: '${dyn(has(schema.spec.backupSecretName) ? [{"secretRef": {"name": schema.spec.backupSecretName}}] : [])}'
                      env:
                        - {name: MYSQL_PWD, valueFrom: *password}
                        - {name: SERVER, value: "${master.metadata.name}"}
                        - name: PREFIX
                          value: >-
                            ${cel.bind(target, schema.spec.backupURL.replace("://", ":"),
                            target == "" ? "" : target + (target.endsWith("/") ? "" : "/") + schema.metadata.name + "-auto")}
                      command:
                        - bash
                        - -c
                        - |
                          set -eo pipefail
                          if [ -z "$PREFIX" ]; then echo "the cluster has no backupURL"; exit 1; fi
                          FILE="$PREFIX-$(date +%Y-%m-%dt%H-%M-%S).xbackup.gz"
                          mysqldump -h "$SERVER" -u root --single-transaction --set-gtid-purged=OFF --all-databases | gzip | rclone rcat "$FILE.tmp"
                          rclone moveto "$FILE.tmp" "$FILE"
