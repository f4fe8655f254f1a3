# MySQL refuses the files of a newer series, which package release does too. The other rows are those of replicated.
covers: [downgrade]
