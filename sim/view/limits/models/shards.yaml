# It stands for no product, so there is no real software to differ from.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full, downgrade]
