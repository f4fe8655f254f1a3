package kubecmd_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/kubecmd"
)

func TestRetainLooksUpTheRealPVC(t *testing.T) {
	volume := &corev1.PersistentVolume{}
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "shop", Name: "pgdata-pg-1"}
	simulated := kubecmd.Retain(volume)[0].ByClaim()
	renamed := simulated.RenameRetained(func(_, name string) string { return strings.TrimPrefix(name, "pgdata-") })
	assert.Contains(t, renamed.String(), "get pvc pg-1 -n shop")
	assert.Contains(t, simulated.String(), "get pvc pgdata-pg-1 -n shop")
}
