runbooks:
  add-pool:
    does: scale {{the.member.set}} back, and add a second pool
    source: https://github.com/minio/minio/blob/master/docs/distributed/README.md#expanding-existing-distributed-setup
    steps:
    - say: Scale the StatefulSet {{the.member.set}} back to the {{size(all.listed)}} servers that its command lists.
    - say: Create a second StatefulSet for the new servers. In both, list the old servers unchanged, and then the new ones as a second range.
    - say: Restart all servers at once.
