# MySQL refuses the files of a newer series, which package release does too. The other rows are those of replicated.
covers: [downgrade]
lacks:
  disk-full:
    real: may stay up and hold its writes, looking for free space once a minute
    source: MySQL 5.1 manual, "How MySQL Handles a Full Disk"
