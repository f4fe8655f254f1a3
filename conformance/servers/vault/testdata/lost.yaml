title: Two members of Vault lose their volumes
manifests: [manifests.yaml]
runs: {vault: vault}
for: 3m
steps:
- {at: 60s, kubectl: delete pvc data-vault-0 data-vault-2 --wait=false -n shop}
- {at: 61s, kubectl: delete pod vault-0 vault-2 -n shop}
