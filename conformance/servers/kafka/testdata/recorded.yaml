manifests: [combined.yaml]
runs: {kafka: kafka}
