# An empty disk is recorded; the rest is played in conformance/servers/vault. Only a person initialises Vault, so it never bootstraps beside
# its data. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: makes no promise to read the data of a newer version, so a rollback needs a snapshot of the older one
    source: https://developer.hashicorp.com/vault/docs/upgrade
