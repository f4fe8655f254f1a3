# From its documentation: cockroach-init, node-shutdown and cluster-setup-troubleshooting. None was played on a real node. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout]
lacks:
  disk-full:
    real: exits, and may not start again until somebody makes room, for example by deleting its ballast file
    source: https://www.cockroachlabs.com/docs/stable/cluster-setup-troubleshooting
  downgrade:
    real: refuses an older major version once the upgrade is finalized, which by default happens by itself
    source: https://www.cockroachlabs.com/docs/stable/upgrade-cockroach-version
