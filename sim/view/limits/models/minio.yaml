# One empty drive is in the recording, and conformance/servers/minio plays new addresses. It has no keeper, and bootstraps only if
# all drives are empty.
covers: [one-empty, keeper-empty, second-bootstrap, new-addresses]
lacks:
  all-empty:
    real: does not start while more than half of its drives are empty, unless all are, and cannot read objects with too few parts left
    source: https://github.com/minio/minio/blob/master/cmd/prepare-storage.go
  no-such-name: &names
    real: does not start until its own name resolves, although it could reach the other servers
    source: https://github.com/minio/minio/blob/master/cmd/endpoint.go
  dns-timeout: *names
  downgrade:
    real: cannot read objects whose metadata has a newer format than it knows
    source: https://github.com/minio/minio/blob/master/cmd/xl-storage-format-v2.go
  disk-full:
    real: keeps running, and stores objects without the full drive or refuses them at every server, depending on its version
    source: https://github.com/minio/minio/blob/master/cmd/object-api-utils.go
