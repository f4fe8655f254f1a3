apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  clusterIP: None
  selector: {release: {{ .Release.Name | quote }}}
  ports: [{port: 5432}]
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
stringData: {password: not-a-secret}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {release: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels: {release: {{ .Release.Name | quote }}}
    spec:
      containers:
        - name: store
          image: store:1
          envFrom: [{secretRef: {name: {{ .Release.Name | quote }}}}]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
