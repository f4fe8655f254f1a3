title: Kinds that no scenario of the library has
for: 3m
manifests:
  - apiVersion: v1
    kind: ResourceQuota
    metadata: {name: team}
    spec: {hard: {pods: "20", requests.cpu: 2500m, requests.storage: 100Gi}}
  - apiVersion: v1
    kind: LimitRange
    metadata: {name: team}
    spec:
      limits:
        - {type: Container, min: {cpu: 10m}, max: {cpu: "2"}, default: {cpu: 200m}, defaultRequest: {cpu: 100m}, maxLimitRequestRatio: {cpu: "4"}}
  - apiVersion: v1
    kind: Secret
    metadata: {name: password}
    stringData: {password: example}
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec: {containers: [{name: agent, image: "agent:1"}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      progressDeadlineSeconds: 30
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {nowhere: "true"}
          containers: [{name: web, image: "web:1"}]
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: tidy}
    spec:
      schedule: "* * * * *"
      timeZone: Asia/Kolkata
      startingDeadlineSeconds: 30
      jobTemplate:
        spec:
          template:
            spec: {restartPolicy: Never, containers: [{name: tidy, image: "tidy:1"}]}
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: late}
    spec:
      activeDeadlineSeconds: 20
      template:
        spec:
          restartPolicy: Never
          nodeSelector: {nowhere: "true"}
          containers: [{name: late, image: "late:1"}]
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: suspended}
    spec:
      suspend: true
      template:
        spec: {restartPolicy: Never, containers: [{name: later, image: "later:1"}]}
