# It stands for no particular software: its options say who is promoted, and whether an instance that differs follows again.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
