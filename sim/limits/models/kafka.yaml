# conformance/servers/kafka plays these on real servers.
covers: [one-empty, all-empty, new-addresses, disk-full]
