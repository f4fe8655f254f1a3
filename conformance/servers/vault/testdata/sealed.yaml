title: All pods of Vault restart, and stay sealed
manifests: [manifests.yaml]
runs: {vault: vault}
for: 3m
steps:
- {at: 60s, kubectl: delete pods -l app=vault -n shop}
