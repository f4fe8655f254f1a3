# Fields without defaults, objects outside of namespaces, data of external objects, and expressions that can fail.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: tenant}
spec:
  schema:
    apiVersion: v2beta1
    kind: Tenancy
    spec:
      secretName: string | required=true
      audit: boolean
      quota: {pods: integer | default=10, per: integer | default=1 validation="self >= 0"}
      users: "[]string | default=[]"
    status:
      space: ${space.metadata.name}
      accounts: ${size(accounts)}
      phase: ${space.status.phase.lowerAscii()}
  resources:
    - id: login
      externalRef: {apiVersion: v1, kind: Secret, metadata: {name: "${schema.spec.secretName}", namespace: vault}}
      readyWhen: ["${has(login.data)}"]
    - id: space
      readyWhen: ['${space.status.phase == "Active"}']
      template: {apiVersion: v1, kind: Namespace, metadata: {name: "tenant-${schema.metadata.name}"}}
    - id: accounts
      forEach: [{user: "${schema.spec.users}"}]
      template:
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: "${user}", namespace: "${space.metadata.name}", annotations: {login: "${base64.encode(login.data.password)}"}}
    - id: limits
      template:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: limits, namespace: "${space.metadata.name}"}
        data: {each: "${string(schema.spec.quota.pods / schema.spec.quota.per)}", script: 'echo ${"${HOME}"} {${schema.metadata.name.upperAscii()}} ${open'}
    - id: audit
      includeWhen: ["${schema.spec.audit}"]
      template: {apiVersion: v1, kind: ConfigMap, metadata: {name: audit}, data: {users: '${accounts.map(a, a.metadata.name).join(",")}'}}
