package check

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// A hook waits for no longer than it says, nor than the pod has to end.
func TestWaitOfHook(t *testing.T) {
	for script, want := range map[string]time.Duration{
		"rabbitmq-upgrade await_online_quorum_plus_one -t 604800; rabbitmq-upgrade drain -t 60": 2 * time.Hour,
		"member leave --timeout=90s": 90 * time.Second, "nodetool drain": 0, "psql -t -c 'select 1'": 0,
	} {
		c := corev1.Container{Lifecycle: &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", script}}}}}
		require.Equal(t, want, waitOfHook(&corev1.PodSpec{TerminationGracePeriodSeconds: new(int64(7200))}, &c), script)
	}
}
