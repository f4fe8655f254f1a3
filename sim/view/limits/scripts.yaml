# What start scripts run, for each kind of process and each preset that differs from its kind. A line is a pattern of the program, and then
# patterns of words that follow each other in its arguments or its input.
#
# servers:    the programs that are the database
# tools:      its clients. Before the server runs, they can only talk to other members.
# changes:    commands that change who is a member or who leads. They count in any container or hook, also once the server runs.
# plays:      what the model takes over from a script
# playsEmpty: … but only for a member without data
# playsStop:  the changes that it takes over from a preStop hook
# asks:       the variable with the addresses that its clients call
# keeps:      settings with the paths of files that it needs again, besides its profile's dataDir and logDir
# held:       variables that, if true, make the image wait until an operator starts the server
etcd:
  servers: [etcd]
  tools: [etcdctl]
  changes: [etcdctl member update, etcdctl member promote, etcdctl member add, etcdctl member remove, etcdctl move-leader]
  plays: [etcdctl version, etcdctl snapshot restore, etcdctl snapshot status] # these ask no member
  playsEmpty: [etcdctl member add, etcdctl member remove, etcdctl member list, etcdctl endpoint, etcdctl cluster-health]
  playsStop: [etcdctl member remove]
  asks: ETCDCTL_ENDPOINTS
  keeps: [wal-dir]
sentinel:
  servers: &redis ["*-server", "*-sentinel"]
  tools: ["*-cli"]
  changes: ["*-cli sentinel failover", "*-cli sentinel reset", "*-cli sentinel remove", "*-cli sentinel monitor", "*-cli replicaof", "*-cli slaveof"]
  plays: ["*-cli sentinel get-*-addr-by-name", "getent *-announce-*", "getent hosts *-[0-9].*"] # the last: the address of one pod
  playsStop: ["*-cli sentinel failover"]
redis-cluster:
  servers: *redis
  tools: ["*-cli", "redis-trib*"]
  changes: ["*-cli cluster forget", "*-cli cluster reset", "*-cli cluster failover", "*-cli cluster meet", "*-cli --cluster fix"]
  plays: [getent, nslookup, dig] # with which a script corrects nodes.conf
  playsStop: ["*-cli cluster failover"]
  keeps: [cluster-config-file]
galera:
  servers: &mysql ["mysqld*", "mariadbd*"]
  tools: &mysqlTools [mysql, mariadb, mysqladmin, mariadb-admin, mysqlsh, garbd]
  changes: ["m* pc.bootstrap"]
  plays: [getent, nslookup, dig, ping, nc, "/dev/tcp", "peer-*", "m* -h*", "m* --host"] # how the first member looks for others
group-replication:
  servers: *mysql
  tools: *mysqlTools
  changes: ["m* *force_members", "mysqlsh *.rebootcluster*", "mysqlsh *.forcequorum*", "mysqlsh *.removeinstance"]
  plays: ["m* *replication_group_members", "mysqlsh *.getcluster"]
mongo:
  servers: [mongod]
  tools: [mongo, mongosh]
  changes: ["mongo* rs.reconfig force*", "mongo* replsetreconfig* force*", "mongo* rs.remove"]
  plays: ["mongo* *ismaster*", "mongo* *hello*", "mongo* rs.status", "mongo* rs.add", "mongo* *initiate*"]
patroni:
  servers: [patroni]
  tools: [patronictl, psql, pg_isready, pg_basebackup, pg_rewind]
  changes: [patronictl failover, patronictl switchover, patronictl reinit, patronictl remove]
replicated:
  servers: [postgres, "mysqld*", "mariadbd*", "*-server"]
  tools: [repmgr, pg_rewind, psql, mysql, mariadb, "*-cli"]
  changes: [pg_ctl promote, "psql *pg_promote", repmgr standby promote, "*-cli replicaof no one", "*-cli slaveof no one"]
  plays: [getent, nslookup, dig, ping, nc, ncat, "/dev/tcp", "* select 1", "*-cli ping"] # a replica waits for its primary
zab:
  servers: [zkServer.sh, "zookeeper-server-start*"]
  tools: [zkCli.sh, "zookeeper-shell*"]
  changes: [zk* reconfig]
kafka:
  servers: ["kafka-server-start*"]
  tools: ["kafka-topics*", "kafka-configs*", "kafka-metadata-quorum*", "kafka-broker-api-versions*", "kafka-cluster*", kcat, kafkacat]
  changes: ["kafka-metadata-quorum* *-controller", "kafka-leader-election*", "kafka-reassign-partitions* --execute"]
  keeps: [metadata.log.dir]
cassandra: &ring
  servers: [cassandra, scylla]
  tools: [nodetool, cqlsh]
  changes: [nodetool removenode, nodetool assassinate, nodetool decommission]
  held: [MGMT_API_EXPLICIT_START] # k8ssandra/cass-operator sets it, and starts each node through the management API
scylla: *ring
rabbitmq:
  servers: [rabbitmq-server]
  tools: [rabbitmqctl, rabbitmq-diagnostics, rabbitmq-queues]
  changes: [rabbitmqctl force_boot, rabbitmqctl *reset, rabbitmqctl forget_cluster_node, rabbitmqctl join_cluster]
elasticsearch: &search
  servers: [elasticsearch, opensearch]
  changes: ["*-node unsafe-bootstrap", "*-node detach-cluster", "curl *voting_config_exclusions*"]
opensearch: *search
cockroachdb:
  tools: [cockroach node, cockroach sql]
  changes: [cockroach node decommission, cockroach node recommission]
nats:
  servers: [nats-server]
  tools: [nats]
  changes: [nats peer-remove]
vault:
  servers: [vault, bao]
  changes: ["* operator raft remove-peer"]
  playsStop: ["* operator raft remove-peer"]
consul:
  servers: [consul]
  tools: [consul members, consul operator]
  changes: [consul force-leave, consul operator raft remove-peer]
minio:
  servers: [minio]
  tools: [mc]
