title: The strategy Recreate is on, and no registry has the image that the specs call broken
for: 24h
served: true
kubernetes:
  gates: {StatefulSetRecreateStrategy: true}
steps:
  - {at: 0s, failPull: broken-image}
