# It mounts the volume of mysql-0, so it can start only on the node of that pod.
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: "*/10 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: mysql:8.4
              command: [sh, -c, "tar -czf - /var/lib/mysql | upload"]
              resources: {requests: {cpu: "1", memory: 2Gi}}
              volumeMounts: [{name: data, mountPath: /var/lib/mysql, readOnly: true}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data-mysql-0}}]
