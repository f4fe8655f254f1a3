package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func TestLoosenAndUndo(t *testing.T) {
	number := func(n int32) *intstr.IntOrString { return new(intstr.FromInt32(n)) }
	for _, c := range []struct {
		spec     policyv1.PodDisruptionBudgetSpec
		healthy  int32
		do, undo string
	}{
		{policyv1.PodDisruptionBudgetSpec{MinAvailable: number(3)}, 3, `{"minAvailable":2}`, `{"minAvailable":3}`},
		{policyv1.PodDisruptionBudgetSpec{MaxUnavailable: number(0)}, 3,
			`{"maxUnavailable":1}`, `{"maxUnavailable":0}`},
		{policyv1.PodDisruptionBudgetSpec{MaxUnavailable: number(0)}, 2,
			`{"maxUnavailable":null,"minAvailable":1,"unhealthyPodEvictionPolicy":"AlwaysAllow"}`,
			`{"maxUnavailable":0,"minAvailable":null,"unhealthyPodEvictionPolicy":null}`},
	} {
		pdb := &policyv1.PodDisruptionBudget{Spec: c.spec}
		pdb.Name, pdb.Status.ExpectedPods, pdb.Status.DesiredHealthy = "db", 3, 3
		l := Loosen(pdb, c.healthy)
		assert.Contains(t, l.Shell().String(), c.do)
		assert.Contains(t, l.Undoing().Shell().String(), c.undo)
	}
}
