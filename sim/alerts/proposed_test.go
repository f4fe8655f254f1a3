package alerts_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/propose"
)

// The rule for a set that is gone fires for that alone, and not for ever.
func TestGoneDoesNoHarm(t *testing.T) {
	const world = `manifests:
- manifests/mysql.yaml
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: ksm}
  spec:
    selector: {matchLabels: {app: ksm}}
    template:
      metadata: {labels: {app: ksm}}
      spec: {containers: [{name: ksm, image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.13.0"}]}
`
	gone := propose.Gone(propose.Object{Name: "mysql", Namespace: "default"}, propose.Labels{})
	expr, err := json.Marshal(gone.Expr)
	require.NoError(t, err)
	rules := world + "alerts: {name: g, rules: [{alert: Gone, for: 2m, expr: " + string(expr) + "}, {alert: Bare, for: 2m, expr: absent(kube_statefulset_replicas > 0)}]}\n"

	v := judged(t, rules+"for: 12m\nsteps: [{at: 3m, kubectl: scale deployment ksm --replicas=0}, {at: 8m, kubectl: scale deployment ksm --replicas=1}]").Alerts
	assert.Equal(t, 2, v.Judged)
	require.Len(t, v.Fired, 1)
	assert.Equal(t, "Bare", v.Fired[0].Alert, "kube-state-metrics was away for long enough")

	for _, command := range []string{"scale sts/mysql --replicas=0", "delete sts/mysql"} {
		v = judged(t, rules+"for: 70m\nsteps: [{at: 3m, kubectl: "+command+"}]").Alerts
		require.Len(t, v.Fired, 2, command)
		for _, a := range v.Fired {
			if a.Alert == "Gone" {
				assert.True(t, a.Tells, command)
				require.NotNil(t, a.ResolvedAt, command)
				assert.InDelta(t, 63*time.Minute, a.ResolvedAt.Duration(), float64(time.Minute), command)
			}
		}
	}
}
