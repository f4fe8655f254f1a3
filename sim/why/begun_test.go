package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
)

func TestARolloutDoesNotAskTheBudget(t *testing.T) {
	rec := setting{replicas: "1", start: "20s", more: budget("minAvailable: 1"), steps: `{at: 60s, kubectl: set image sts/web web=web:2}`}.run(t)
	require.Empty(t, why.At(rec, seconds(70)))
	begun := new(why.Finder).Begun(rec, seconds(70))
	require.NotEmpty(t, begun)
	require.False(t, begun[0].Forever)
	require.Contains(t, strings.Join(begun[0].Details, "\n"), "requires 1 healthy pod and has 0. A budget limits only evictions")
	require.Empty(t, new(why.Finder).Begun(rec, rec.Virtual))
}

func TestTimesAreThoseOfTheTrouble(t *testing.T) {
	rec := setting{steps: `{at: 60s, crash: the node of web-1}`}.run(t)
	require.Regexp(t, `silent since 5\d`, why.At(rec, rec.Virtual)[0].Rule, "its last heartbeat came before the crash")

	rec = setting{replicas: "1", length: "400s", container: `livenessProbe: {exec: {command: [ready]}, initialDelaySeconds: 100}`,
		steps: `{at: 60s, slowStart: {target: web-0, by: 1h}}, {at: 61s, kill: web-0}`}.run(t)
	f := why.At(rec, rec.Virtual)[0]
	require.Contains(t, f.Rule, "takes longer to start")
	require.InDelta(t, 62, f.Since.Seconds(), 2)
}

func TestACorrectedRequestIsLeftAlone(t *testing.T) {
	rec := setting{replicas: "1", container: `resources: {requests: {cpu: "100"}}`,
		steps: `{at: 60s, kubectl: 'patch sts web --type=json -p ''[{"op":"replace","path":"/spec/template/spec/containers/0/resources/requests/cpu","value":"1"}]'''}`}.run(t)
	cures := strings.Join(everything(&why.At(rec, rec.Virtual)[0]), "\n")
	require.Contains(t, cures, "kubectl delete pod web-0")
	require.NotContains(t, cures, "requests/cpu")
}
