# One backup of a MysqlCluster. The fields and names are those of bitpoke/mysql-operator 37c6410: pkg/internal/mysqlbackup/mysqlbackup.go.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: mysqlbackup}
spec:
  schema:
    group: mysql.presslabs.org
    apiVersion: v1alpha1
    kind: MysqlBackup
    spec:
      clusterName: string | required=true immutable=true
      backupURL: string | immutable=true
      backupSecretName: string | immutable=true
      remoteDeletePolicy: string | description="not simulated"
    status:
      completed: ${dump.?status.?succeeded.orValue(0) > 0}
  resources:
    - id: cluster
      externalRef: {apiVersion: mysql.presslabs.org/v1alpha1, kind: MysqlCluster, metadata: {name: "${schema.spec.clusterName}"}}

    - id: dump
      readyWhen: ["${dump.status.succeeded > 0}"]
      template:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: "${schema.metadata.name}-backup"}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: backup
                  image: ${cluster.spec.sidecarImage}
                  envFrom: >-
                    ${cel.bind(secret, schema.spec.?backupSecretName.orValue(cluster.spec.?backupSecretName.orValue("")),
                    dyn(secret == "" ? [] : [{"secretRef": {"name": secret}}]))}
                  env:
                    - {name: MYSQL_PWD, valueFrom: {secretKeyRef: {name: "${cluster.spec.secretName}", key: ROOT_PASSWORD}}}
                    - {name: SERVER, value: "${cluster.metadata.name}-mysql-master"}
                    - name: FILE
                      value: >-
                        ${cel.bind(target, schema.spec.?backupURL.orValue(cluster.spec.backupURL).replace("://", ":"),
                        target == "" || target.endsWith("xbackup.gz") ? target : target + (target.endsWith("/") ? "" : "/") + schema.metadata.name + ".xbackup.gz")}
                  command:
                    - bash
                    - -c
                    - |
                      set -eo pipefail
                      if [ -z "$FILE" ]; then echo "neither the backup nor its cluster has a backupURL"; exit 1; fi
                      mysqldump -h "$SERVER" -u root --single-transaction --set-gtid-purged=OFF --all-databases | gzip | rclone rcat "$FILE.tmp"
                      rclone moveto "$FILE.tmp" "$FILE"
