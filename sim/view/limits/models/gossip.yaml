# A member merges whatever its peers have, and resolves their names again and again.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses]
