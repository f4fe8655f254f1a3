# Operators, by their preset. Their kinds, options and pauses come from the code.

cloudnative-pg: >
  CloudNativePG. A Cluster becomes the set `NAME`, from pod 1, which runs the database cloudnative-pg. The real operator has pods without
  a StatefulSet.

  The annotation `cnpg.io/fencedInstances` fences pods, and `cnpg.io/hibernation=on` removes them and keeps the claims. `enablePDB: false`
  removes the budgets, and a `nodeMaintenanceWindow` lifts that of the replicas, or of a single instance.

  A primary whose disk is full exits with code 4. No replica is promoted: the operator waits until the volume has room. Nor is one
  promoted while it streams from a primary on a silent node. A pod that is not Ready is not updated, even after a rollback.

  Not modelled: the Service `NAME-r`, `reusePVC: false`, holding a failover back for a replica's full disk, and deleting the claims of
  removed instances. The isolation check needs 1.27.

  Nor is the smart shutdown, in which a deleted instance refuses new connections while sessions stay open. It can add
  `smartShutdownTimeout`, by default 180 s, to an outage; the card names those drills.

zalando: >
  Zalando's operator. A postgresql becomes the set `NAME`, which runs patroni. The operator's configuration is read from the ConfigMap
  `postgres-operator` too. It waits 10 minutes for a pod that it has replaced before it sees a rollback.

  Not modelled: its limit of 20 minutes on a drain, and the date that its protection wants.

percona: >
  Percona's operator for XtraDB. A PerconaXtraDBCluster becomes the set `NAME-pxc`, which runs galera. `spec.pause` removes the pods and
  keeps the claims.

moco: >
  MOCO. A MySQLCluster becomes the set `moco-NAME`, which runs mysql-semisync with synchronous replication. `spec.offline` removes the
  pods and keeps the claims. Of its two pauses, the first stops changes and the second failovers.

strimzi: >
  Strimzi. A Kafka becomes the sets `NAME-POOL`, or `NAME-kafka` and `NAME-zookeeper`, and runs kafka. The KafkaTopic with the fewest
  copies counts. It waits 5 minutes for a replaced pod before it sees a rollback.

  The real operator has pods without a StatefulSet. Here they are numbered through the pools by name. Its Drain Cleaner is the option
  `drain: restart`.

eck: >
  ECK. An Elasticsearch becomes the sets `NAME-es-NODESET`, which run elasticsearch. Its budget ignores the cluster's health here.

rabbitmq: >
  RabbitMQ's operator. A RabbitmqCluster becomes the set `NAME-server`, which runs rabbitmq.

presslabs, MysqlBackup, mysql.presslabs.org: >
  Presslabs' operator for MySQL (bitpoke/mysql-operator). It runs by a definition for kro that comes with sim, and unlike the others it
  runs its backups. Try `sim run mysqlcluster-restore`.

  A MysqlCluster named `shop` gets the set, ConfigMap and budget `shop-mysql`, and the Services `shop-mysql-master`, `shop-mysql-replicas`
  and `shop-mysql`. The set runs replicated. A field without effect, such as `readOnly`, gets a warning.

  Without `volumeSpec` its data is in an `emptyDir`, and without `keepAfterDelete` its claims go with it. The Secret of `secretName` needs
  the key `ROOT_PASSWORD`, and the first password stays with the data (`operator-old-claims-old-password`).

  `backupSchedule`, less its seconds, makes the CronJob `shop-mysql-backup`. A MysqlBackup named `noon` makes the Job `noon-backup`, which
  writes `noon.xbackup.gz`. Both write below `backupURL`. With `initBucketURL`, the Services come after the Job `shop-mysql-restore`.

  The real operator fails over with Orchestrator, copies a replica with XtraBackup where this one dumps the primary, and restores in an
  init container. It labels the primary `role: master`, shares one headless Service in a namespace, and supports `kubectl scale`. Here,
  patch `spec.replicas` or add its CustomResourceDefinition.
