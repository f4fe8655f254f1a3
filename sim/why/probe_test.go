package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A container that a probe ends has not ended by itself: the probe is named, and what it does not wait for.
func TestProbesThatEndWhatRuns(t *testing.T) {
	const ping = `{exec: {command: [ping]}, periodSeconds: 5, failureThreshold: 2}`
	for _, c := range []struct {
		name    string
		setting setting
		want    expected
	}{
		{"a liveness probe that does not wait", setting{length: "600s", replicas: "1", container: "livenessProbe: " + ping, steps: `{at: 60s, name: load, slowProbe: {target: web-0, probe: liveness, by: 3s}}`},
			expected{"Pod web-0", "CrashLoopBackOff", "timeoutSeconds, here 1, counts as a failure. web answers too late", "", "the step load at 60 s", `"livenessProbe":{"timeoutSeconds":10}`}},
		{"a liveness probe that finds something wrong", setting{length: "600s", replicas: "1", container: "livenessProbe: " + ping, steps: `{at: 60s, name: ill, failProbe: {target: web-0, probe: liveness}}`},
			expected{"Pod web-0", "CrashLoopBackOff", "liveness probe fails failureThreshold times in a row, here 2", "", "the step ill at 60 s", "fail its liveness probe"}},
		{"a readiness probe that does not wait", setting{replicas: "1", steps: `{at: 60s, name: load, slowProbe: {target: web-0, probe: readiness, by: 3s}}`},
			expected{"Pod web-0", "Running, not Ready", "longer than timeoutSeconds, here 1", "", "the step load at 60 s", `"readinessProbe":{"timeoutSeconds":10}`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			at := rec.Virtual
			for len(why.At(rec, at)) == 0 && at > 0 {
				at -= seconds(5) // between two ends it is healthy for a moment
			}
			findings := why.At(rec, at)
			requireFinding(t, findings, c.want)
			require.NotContains(t, findings[0].Rule, "This container exits every time")
		})
	}
}

// Whoever asks about a pod that is starting hears of that, and of the probe that does not wait for it, before and after its first kill.
func TestStartsThatAProbeEnds(t *testing.T) {
	rec := setting{replicas: "1", length: "300s", publish: "false", container: "livenessProbe: {exec: {command: [ask]}, initialDelaySeconds: 20, failureThreshold: 5}", more: "clients: [{name: app, writes: web, from: 30s}]",
		steps: `{at: 60s, name: recovery, slowStart: {target: web-0, by: 90s}}, {at: 61s, kill: web-0}`}.run(t)
	for at, want := range map[float64]string{105: "its liveness probe does not wait for startup and fails too: web is killed if it takes longer than this probe allows, at least 60 s",
		135: "first killed at 130", 160: "the probe allows at least 60 s: initialDelaySeconds 20 + periodSeconds 10 × (failureThreshold 5 − 1)"} {
		about, err := why.Named(rec, seconds(at), "web-0")
		require.NoError(t, err)
		found := why.Of(rec, seconds(at), about)
		require.Equal(t, "Pod web-0", found[0].Object, "%v: %v", at, said(found))
		require.Contains(t, strings.Join(found[0].Details, "\n"), want)
		require.Contains(t, strings.Join(why.Lines(found[0].Cure), "\n"), `"startupProbe":{"exec":{"command":["ask"]}`)
	}
}

// The pods of a set that suffer from the same are explained once, and the cure is for all of their late probes.
func TestProbesThatAskTheSame(t *testing.T) {
	const asks = "{exec: {command: [ready]}, periodSeconds: 5, failureThreshold: 3}"
	rec := setting{length: "400s", policy: "Parallel", publish: "false", container: "livenessProbe: " + asks, steps: `{at: 60s, name: load, slowProbe: {target: web-0 and web-1 and web-2, by: 2s}}`}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.Together(why.At(rec, rec.Virtual)))
	require.Len(t, found, 1, "%v", said(found))
	require.Equal(t, []string{"Pod web-1", "Pod web-2"}, found[0].Like)
	require.Contains(t, found[0].Cure[0].Line(), `"livenessProbe":{"timeoutSeconds":10},"readinessProbe":{"timeoutSeconds":10}`)
	require.Contains(t, found[0].Cure[0].Line(), "tried: web-0 is Ready")
	var out strings.Builder
	require.NoError(t, why.Text(&out, found, 0))
	require.Regexp(t, `^Pods web-0, web-1 and web-2: `, out.String())
	require.Contains(t, out.String(), "\n    # the commands name web-0: repeat them for web-1, web-2\n")

	about, err := why.Named(rec, rec.Virtual, "svc/web")
	require.NoError(t, err)
	require.Equal(t, "Service web has no Ready endpoint, so its clients reach no pod", why.Of(rec, rec.Virtual, about)[0].Details[0])
}
