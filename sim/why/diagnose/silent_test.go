package diagnose_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/scenarios/lang"
)

func TestADeadZoneIsNamedFirst(t *testing.T) {
	assert.Contains(t, why(t, cluster(t, "after")), "UTC:\n\n1 node is silent: data-c2.\n")
	d := cluster(t, "after")
	for node := range lang.Dumped[*corev1.Node](d) {
		if node.Labels[corev1.LabelTopologyZone] == "north-1c" {
			condition.Node(&node.Status, corev1.NodeReady).Status = corev1.ConditionUnknown
		}
	}
	assert.Regexp(t, `UTC:\n\n\d nodes are silent: .*data-c2.*\. That is the whole zone north-1c\.\n`, why(t, d))
}
