# The other rows are those of mongo.
lacks:
  all-down:
    beside: ["*mongo*k8s-sidecar*", k8s-mongo-sidecar]
    real: may continue without the newest data, since one pod's sidecar force-removes the members that it cannot reach while there is no primary
    source: "cvallance/mongo-k8s-sidecar: src/lib/worker.js"
