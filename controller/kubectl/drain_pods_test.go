package kubectl

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// If a DaemonSet no longer exists, nothing recreates its pods, so their eviction requires --force.
func TestPodOfADaemonSetThatIsGone(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "agent", OwnerReferences: []metav1.OwnerReference{
		{APIVersion: "apps/v1", Kind: "DaemonSet", Name: "agent", UID: "1", Controller: new(true)}}}}
	api := store.New().At(metav1.Now().Time, nil)
	const gone = `daemonsets.apps "agent" not found`
	require.Equal(t, verdict{reason: gone, fatal: true}, (&drain{command: cmdline.Drain{IgnoreDaemonSets: true}}).judge(api, pod))
	require.Equal(t, verdict{goes: true, reason: gone}, (&drain{command: cmdline.Drain{Force: true}}).judge(api, pod))
}
