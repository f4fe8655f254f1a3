# Collections, conditions that read other resources, own types, and a status with lists.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: shards}
spec:
  schema:
    group: example.com
    apiVersion: v1
    kind: ShardedStore
    types:
      Shard: {name: string | required=true, size: integer | default=1 minimum=0, weight: float | default=1}
    spec:
      shards: '[]Shard | default=[{"name": "a"}] maxItems=9'
      zones: '[]string | default=["x", "y"] uniqueItems=true'
      settings: map[string]string | default={}
      tier: string | enum="small,large" default="small" description="how \"much\" it costs"
      owner: string | pattern="^[a-z0-9%]*$"
      router: {enabled: boolean | default=true, port: integer | default=80 maximum=65535}
    status:
      ready: ${sets.map(s, s.status.readyReplicas)}
      first: ${sets[0].metadata.name}
      router: {address: "${front.spec.clusterIP}:${string(schema.spec.router.port)}", pods: "${proxy.status.readyReplicas}"}
      names: ["${settings.metadata.name}", "${front.metadata.name}", "${report.metadata.name}"]
      created: ${settings.metadata.creationTimestamp.getFullYear()}
  resources:
    - id: report
      includeWhen: ["${sets.all(s, s.status.readyReplicas > 0)}", '${schema.spec.tier == "large"}']
      template:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: "${schema.metadata.name}-report"}
        data: {owner: "${schema.spec.owner}", weight: "${string(schema.spec.shards[0].weight / 2.0)}"}
    - id: front
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${proxy.metadata.name}"}
        spec: {selector: "${proxy.spec.selector.matchLabels}", ports: [{port: "${schema.spec.router.port}"}]}
    - id: proxy
      includeWhen: ["${schema.spec.router.enabled}"]
      readyWhen: ["${proxy.status.readyReplicas == proxy.spec.replicas}"]
      template:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${schema.metadata.name}-router"}
        spec:
          replicas: '${schema.spec.tier == "large" ? 2 : 1}'
          selector: {matchLabels: {router: "${schema.metadata.name}"}}
          template:
            metadata: {labels: {router: "${schema.metadata.name}"}}
            spec: {containers: [{name: router, image: "router:1", args: '${sets.map(proxy, "--shard=" + proxy.metadata.name)}'}]}
    - id: sets
      forEach: [{shard: "${schema.spec.shards}"}, {zone: "${schema.spec.zones}"}]
      readyWhen: ["${each.status.?readyReplicas.orValue(0) >= each.spec.replicas}"]
      template:
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: "${schema.metadata.name}-${shard.name}-${zone}"}
        spec:
          replicas: ${shard.size}
          selector: {matchLabels: {shard: "${shard.name}", zone: "${zone}"}}
          template:
            metadata: {labels: {shard: "${shard.name}", zone: "${zone}"}}
            spec: {containers: [{name: store, image: "store:1", envFrom: [{configMapRef: {name: "${settings.metadata.name}"}}]}]}
    - id: settings
      template:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: "${schema.metadata.name}"}
        data: '${{"tier": schema.spec.tier}.merge(schema.spec.settings)}'
