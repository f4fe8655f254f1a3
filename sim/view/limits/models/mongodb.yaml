# The other rows are those of mongo.
lacks:
  all-down:
    beside: ["*mongo*k8s-sidecar*", k8s-mongo-sidecar]
    real: may stay without a primary if its sidecar lists the members by IP address, or lose the newest data when that force-removes those it cannot reach
    source: "cvallance/mongo-k8s-sidecar: src/lib/worker.js"
