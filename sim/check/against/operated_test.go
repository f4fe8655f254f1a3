package against

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const rabbitCluster = `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: mq}
spec:
  replicas: 3
  image: rabbitmq:3.11.0
  persistence: {storage: 10Gi}
`

func TestChangedResource(t *testing.T) {
	for _, c := range []struct{ old, now, id, says string }{
		{"10Gi", "5Gi", immutable, "The volumes of mq-server cannot shrink to 5Gi."},
		{"replicas: 3", "replicas: 1", immutable, "RabbitmqCluster mq cannot be scaled down."},
		{"3.11.0", "4.0.0", versionStep, "RabbitMQ does not support an upgrade"},
		{"3.11.0", "3.11.1", "rollout", "Applying the change restarts the pods of mq-server."},
		{"name: mq", "name: bus", setRemoved, "RabbitmqCluster mq is gone."},
		{"replicas: 3", "replicas: 3\n  tls: {secretName: a}", "not-simulated", "through spec.tls in RabbitmqCluster mq"},
	} {
		assert.Contains(t, finding(t, compare(t, rabbitCluster, changed(t, rabbitCluster, c.old, c.now), "start"), c.id).Says, c.says)
	}
	assert.Empty(t, compare(t, rabbitCluster, changed(t, rabbitCluster, "10Gi", "20Gi"), "start").Findings, "the operator grows the claims")
}
