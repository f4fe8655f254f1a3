# No CockroachDB runs in our tests, so these have only words.
runbooks:
  initialize:
    does: initialize the cluster with cockroach init
    source: https://www.cockroachlabs.com/docs/stable/cockroach-init
    look:
    - say: Check that no node has the store of an earlier cluster. If old volumes still exist, bring them back instead.
    steps:
    - say: Run cockroach init once, against one of the nodes in --join. A secure cluster needs the client certificate of root for that.
    undo:
    - say: If it replaces a cluster that had data, restore a backup into it before the clients write.
  restore:
    does: bring back the old volumes, or restore a backup into a new cluster
    source: https://www.cockroachlabs.com/docs/stable/disaster-recovery-planning
    look:
    - say: Look for the lost volumes, or for snapshots of them. With a majority of the stores the cluster recovers by itself.
    steps:
    - say: Otherwise keep the remaining volumes, start and initialize a new cluster, and restore the latest backup into it.
