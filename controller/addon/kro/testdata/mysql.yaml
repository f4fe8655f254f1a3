# A MysqlCluster in a namespace, through its life. The Job of its restore is deleted, and must not restore again.
for: 8m
manifests:
  - {apiVersion: v1, kind: Secret, metadata: {name: root, namespace: prod}, stringData: {ROOT_PASSWORD: secret}}
  - apiVersion: mysql.presslabs.org/v1alpha1
    kind: MysqlCluster
    metadata: {name: old, namespace: prod}
    spec: {secretName: root, backupSchedule: "0 2 * * *", backupURL: "gs://copies/", mysqlConf: {max-connections: 200}, volumeSpec: {persistentVolumeClaim: {}}}
files:
  new.yaml:
    - apiVersion: mysql.presslabs.org/v1alpha1
      kind: MysqlCluster
      metadata: {name: new}
      spec: {secretName: root, initBucketURL: "gs://copies/first.xbackup.gz", volumeSpec: {keepAfterDelete: true, persistentVolumeClaim: {}}}
  backup.yaml: [{apiVersion: mysql.presslabs.org/v1alpha1, kind: MysqlBackup, metadata: {name: first}, spec: {clusterName: old}}]
clients:
  - {name: before, writes: old-mysql-master, namespace: prod, rate: 1, from: 50s, until: 55s}
  - {name: after, writes: new-mysql-master, namespace: prod, rate: 1, from: 4m, until: 245s, firstKey: 100}
steps:
  - {at: 1m, kubectl: apply -f backup.yaml -n prod}
  - {at: 150s, kubectl: apply -f new.yaml -n prod}
  - {at: 5m, kubectl: delete job new-mysql-restore -n prod}
  - {at: 6m, kubectl: delete mysql old -n prod}
expect:
  - {name: the schedule begins with seconds, at: 200s, that: 'cronjob["old-mysql-backup"].lastScheduleSeconds == 120.0 && jobs.filter(j, j.complete).size() == 2'}
  - {name: the backup says that it is complete, at: 150s, that: 'resource["MysqlBackup/first"].status.completed == true'}
  - {name: a second restore overwrites nothing, finally: 'job["new-mysql-restore"].complete && client.after.acknowledged > 0 && client.after.lost == 0'}
  - {name: claims go with their cluster, finally: 'claims.map(c, c.name) == ["data-new-mysql-0"]'}
