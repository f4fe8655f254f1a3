runbooks:
  unclean-election:
    does: elect replicas that are not in sync as leaders
    source: https://kafka.apache.org/documentation/#design_uncleanleader
    look:
    - say: List the partitions without a leader. If a broker among their in-sync or eligible replicas can come back with its disk, wait for it.
    steps:
    - say: Ask for an unclean election in all of them. Records that only the missing replicas have are lost, even if those return.
  zookeeper-lost:
    does: restore ZooKeeper's data, or make the brokers a new cluster
    source: https://issues.apache.org/jira/browse/KAFKA-7335
    look:
    - say: Find out why ZooKeeper started empty. Its dataDir and its dataLogDir both have to be on a persistent volume.
    - say: Do not restart brokers that still run. They serve the topics that they know, so copy from them what you can.
    steps:
    - say: If you have ZooKeeper's old volumes or a backup, restore them. The brokers then start, and you are done.
    - say: Otherwise stop the clients and the brokers, and copy the brokers' volumes. They have the records, but not the topics' settings.
    - say: Empty each broker's log.dirs, including meta.properties, and start the brokers. Create the topics again.
  controllers-lost:
    does: restore the controllers' data, or make the brokers a new cluster
    source: https://kafka.apache.org/documentation/#kraft_storage
    look:
    - say: Find out why the controllers started empty. Their metadata log has to be on a persistent volume.
    - say: Do not restart brokers that still run. They serve the topics that they know, so copy from them what you can.
    steps:
    - say: If you have the controllers' old volumes, restore them. The brokers then start, and you are done.
    - say: Otherwise stop the clients and the brokers, and copy the brokers' volumes. A broker deletes partitions that its controllers do not know.
    - say: Empty each broker's log.dirs, including the folder __cluster_metadata-0, and start the brokers. Create the topics again.
