title: A pod of Vault restarts, and stays sealed
manifests: [manifests.yaml]
runs: {vault: vault}
for: 3m
steps:
- {at: 60s, kubectl: delete pod vault-0 -n shop}
