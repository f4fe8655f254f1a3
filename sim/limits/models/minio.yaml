# One empty drive is in the recording, and conformance/servers/minio plays new addresses. It has no keeper.
covers: [one-empty, keeper-empty, new-addresses]
lacks:
  all-empty:
    real: does not start while more than half of its drives are empty, unless all are, and cannot read objects with too few parts left
    source: https://github.com/minio/minio/blob/master/cmd/prepare-storage.go
  disk-full:
    real: keeps running, and stores objects without the full drive or refuses them at every server, depending on its version
    source: https://github.com/minio/minio/blob/master/cmd/object-api-utils.go
