# The peers run hashicorp/raft unchanged, on real files. What a program adds to the library belongs in the file of its preset.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
