package upgrade

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios/lang"
)

func TestLostDataFailsAndThePlanSparesItsNode(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), budget("db", "db", "maxUnavailable: 1"))
	for claim := range lang.Dumped[*corev1.PersistentVolumeClaim](d) {
		if claim.Name == "data-db-0" {
			claim.DeletionTimestamp = &metav1.Time{Time: d.Taken}
		}
	}
	r, text := rehearse(t, d, "kubeadm", nil)
	require.False(t, r.Passed, text)
	require.Regexp(t, "DATA +the data of the claim data-db-0 is deleted", text)
	require.True(t, r.Plan.Works, text)
	require.Len(t, r.Plan.Left, 1, text)
	require.Equal(t, r.Upgrade.Lost[0].Node, r.Plan.Left[0].Node)
}
