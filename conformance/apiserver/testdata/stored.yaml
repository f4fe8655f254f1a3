# The kinds that are served but not simulated, in the format of simulated.yaml.
- object: {apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.244.0.5}], ports: [{port: 3306}]}]}
  changes: [{subsets: [{addresses: [{ip: nowhere}]}]}]
- object: {apiVersion: v1, kind: Event, involvedObject: {kind: Pod, namespace: default, name: a}, reason: Started, type: Normal, message: Started container db}
  fields: [involvedObject.name=a, "involvedObject.kind=Pod,reason=Killing", type=Normal]
  changes: [{count: 2}]
- object:
    apiVersion: events.k8s.io/v1
    kind: Event
    regarding: {kind: Pod, namespace: default, name: a}
    eventTime: "2000-01-01T00:00:00.000000Z"
    reportingController: example.com/operator
    reportingInstance: operator-1
    action: Promote
    reason: Promoted
    type: Normal
  fields: [regarding.name=a, reason=Promoted]
  changes: [{series: {count: 2, lastObservedTime: "2000-01-01T00:00:05.000000Z"}}]
- object: {apiVersion: v1, kind: PodTemplate, template: &template {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4"}]}}}
  changes: [{template: {spec: {hostname: db}}}]
- object: {apiVersion: v1, kind: ReplicationController, spec: {replicas: 1, selector: {app: db}, template: *template}}
  changes: [{spec: {replicas: 2}}, {status: {replicas: 1}}]
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: &rules [{apiGroups: [""], resources: [pods], verbs: [get]}]}
  changes: [{rules: [{apiGroups: [apps], resources: [statefulsets], verbs: ["*"]}]}, {rules: [{resources: [pods]}]}]
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, rules: *rules}
  changes: [{rules: [{nonResourceURLs: [/metrics], verbs: [get]}]}]
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}}
  changes: [{subjects: [{kind: ServiceAccount, name: a}]}, {roleRef: {name: b}}]
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a}}
  changes: [{subjects: [{kind: User, name: ann}]}]
- object: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {defaultBackend: {service: {name: a, port: {number: 80}}}}}
  changes: [{spec: {ingressClassName: a}}, {status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}]
- object: {apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/ingress}}
  changes: [{spec: {controller: example.com/other}}]
- object: {apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 10.96.0.9}, spec: {parentRef: {resource: services, namespace: default, name: a}}}
  changes: [{spec: {parentRef: {name: b}}}]
- object: {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: [10.96.0.0/16]}}
  changes: [{spec: {cidrs: [10.97.0.0/16]}}]
- object: {apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: runc}
  changes: [{overhead: {podFixed: {cpu: 100m}}}]
- object: {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: a, capacity: 1Ti}
  changes: [{capacity: 2Ti}]
- object: {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: disk.example.com, parameters: {iops: "3000"}}
  changes: [{parameters: {iops: "6000"}}]
- object: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration}
  changes:
  - &webhook {webhooks: [{name: db.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: a}}}]}
- object: {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration}
  changes: [*webhook]
- object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    spec:
      failurePolicy: Fail
      matchConstraints: &constraints
        {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}, resourceRules: [{apiGroups: [example.org], apiVersions: [v1], resources: [widgets], operations: [CREATE], scope: "*"}]}
      validations: [{expression: "true"}]
  changes: [{spec: {failurePolicy: Ignore}}]
- object: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, spec: {policyName: a, validationActions: [Deny]}}
  changes: [{spec: {validationActions: [Warn]}}]
- object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingAdmissionPolicy
    spec: {failurePolicy: Fail, reinvocationPolicy: Never, matchConstraints: *constraints, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]}
  changes: [{spec: {failurePolicy: Ignore}}]
- object: {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, spec: {policyName: a}}
  changes: [{spec: {policyName: b}}]
- object: {apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, spec: {signerName: example.com/db, usages: [client auth], request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTU1FQUNBUUF3RFRFTE1Ba0dBMVVFQXd3Q1pHSXdLakFGQmdNclpYQURJUUFPSWFnVXNGeGYxVGd6ai9nKwpRN0lJb2ZlWmxRejVhQWplbW9WdG42QVpES0FBTUFVR0F5dGxjQU5CQUNSbHdZYkNtNTRuOFJOREFaL0ZFMmZDClJOK0FCdXFab0xHQ1J5WW9CTkpzQm5TUktrb2haQUxqeHRzTWU4TnFQOVkvMkQ0WGlkdWtkRUUyeCsxK2pnUT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}
  changes: [{status: {conditions: [{type: Approved, status: "True"}]}}]
- object: {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, spec: {matchingPrecedence: 1000, priorityLevelConfiguration: {name: a}}}
  changes: [{spec: {matchingPrecedence: 900}}]
- object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    spec: {type: Limited, limited: {nominalConcurrencyShares: 30, lendablePercent: 0, limitResponse: {type: Reject}}}
  changes: [{spec: {limited: {lendablePercent: 10}}}]
- object: {apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {}}
  changes: [{spec: {extendedResourceName: example.com/disk}}]
- object: {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, spec: &claim {devices: {requests: [{name: disk, exactly: {deviceClassName: a, allocationMode: All}}]}}}
- object: {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, spec: {metadata: {}, spec: *claim}}
- object: {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, spec: {driver: disk.example.com, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}}}
  changes: [{spec: {pool: {generation: 2}}}]
