# PostgreSQL refuses the files of another major version, which package release does too. The other rows are those of replicated.
covers: [downgrade]
