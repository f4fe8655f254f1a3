apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Service
metadata: {name: vault-internal, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: vault}, ports: [{name: api, port: 8200}, {name: raft, port: 8201}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: vault, namespace: shop}
data:
  server.hcl: |
    disable_mlock = true
    listener "tcp" {
      address     = "0.0.0.0:8200"
      tls_disable = 1
    }
    storage "raft" {
      path = "/vault/data"
      retry_join { leader_api_addr = "http://vault-0.vault-internal:8200" }
      retry_join { leader_api_addr = "http://vault-1.vault-internal:8200" }
      retry_join { leader_api_addr = "http://vault-2.vault-internal:8200" }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault, namespace: shop}
spec:
  serviceName: vault-internal
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: vault}}
  template:
    metadata: {labels: {app: vault}}
    spec:
      containers:
      - name: vault
        image: hashicorp/vault:2.0.1
        command: [vault, server, -config=/vault/config/server.hcl]
        env:
        - {name: VAULT_RAFT_NODE_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: VAULT_ADDR, value: "http://127.0.0.1:8200"}
        - {name: VAULT_API_ADDR, value: "http://$(VAULT_RAFT_NODE_ID).vault-internal:8200"}
        - {name: VAULT_CLUSTER_ADDR, value: "https://$(VAULT_RAFT_NODE_ID).vault-internal:8201"}
        readinessProbe: {httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200}, periodSeconds: 2}
        volumeMounts: [{name: data, mountPath: /vault/data}, {name: config, mountPath: /vault/config}]
      volumes: [{name: config, configMap: {name: vault}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
