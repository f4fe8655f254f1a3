package diagnose_test

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/cure"
	"statefulsim/sim/why/diagnose"
)

// file returns a scenario of testdata, with some texts replaced.
func file(t *testing.T, name string, replaced ...string) string {
	text, err := os.ReadFile("testdata/" + name + ".yaml")
	require.NoError(t, err)
	return strings.NewReplacer(replaced...).Replace(string(text))
}

func play(t *testing.T, text string, seed uint64) *sim.Recording {
	s, err := scenarios.Parse("test.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := alerts.Run(t.Context(), s, sim.Options{Seed: seed})
	require.NoError(t, err)
	return rec
}

// answer is what sim why prints about the end of a run.
func answer(t *testing.T, rec *sim.Recording, name ...string) string {
	a, err := diagnose.Look(rec, rec.Virtual, name, true)
	require.NoError(t, err)
	a.Findings = cure.Prove(t.Context(), rec, a.At, a.Findings)
	var text strings.Builder
	require.NoError(t, a.Write(&text, 0))
	t.Log(text.String())
	return text.String()
}

// told is the headline, the figures and the story of a run.
func told(t *testing.T, rec *sim.Recording) string {
	n := narration.Of(story.Of(rec))
	lines := []string{n.Outcome.Headline}
	for _, f := range n.Outcome.Figures {
		lines = append(lines, f.Label+": "+f.Value)
	}
	for _, m := range n.Moments {
		lines = append(lines, m.Text)
	}
	t.Log(strings.Join(lines, "\n"))
	return strings.Join(lines, "\n")
}

// single is a set of one pod with more fields in its container.
func single(container, rest string) string {
	return `for: 15m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", ` + container + `}]}}
` + rest
}

const liveness = `livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 10}`

func TestARestartLoopIsStuckAtEveryInstant(t *testing.T) {
	for cause, text := range map[string]string{
		"the member gives up at once": file(t, "seed-without-a-name"),
		"the member gives up later": file(t, "seed-without-a-name", "selector: {name:", "selector: {app:", "replicas: 2", "replicas: 1") +
			"steps: [{at: 35s, hang: cassandra-0}, {at: 36s, kubectl: scale sts/cassandra --replicas=2}]",
		"a slow start":    single(liveness, "latencies: {processStart: 2m}"),
		"a failing probe": single(liveness, "steps: [{at: 30s, failProbe: db-0}]"),
		"memory":          single(`resources: {limits: {memory: 100Mi}}`, "runs: {db: {process: plain, memory: {start: 50Mi, grows: 2Mi, every: 1s}}}"),
		"a crash":         single("", "steps: [{at: 30s, crashLoop: db-0}]"),
	} {
		t.Run(cause, func(t *testing.T) {
			for seed := uint64(1); seed <= 3; seed++ {
				rec := play(t, text, seed)
				for at := 200 * time.Second; at <= rec.Virtual; at += 3 * time.Second {
					a, err := diagnose.Look(rec, at, nil, true)
					require.NoError(t, err)
					require.NotEmpty(t, a.Findings, "seed %d at %v", seed, at)
					require.True(t, a.Findings[0].Forever, "seed %d at %v: %s", seed, at, a.Findings[0].Until)
				}
				story := told(t, rec)
				assert.Contains(t, story, "Intervention: not fixed yet")
				assert.NotContains(t, story, "Ready again")
			}
		})
	}
}

func TestRestartsThatAreNoLoop(t *testing.T) {
	for cause, steps := range map[string]string{
		"kills":          "{at: 13m, kill: db-0}, {at: 13m40s, kill: db-0}, {at: 14m20s, kill: db-0}",
		"new images":     "{at: 14m, kubectl: set image pod/db-0 db=db:2}, {at: 14m30s, kubectl: set image pod/db-0 db=db:3}",
		"a healed crash": "{at: 14m20s, for: 15s, crashLoop: db-0}",
		"a healed probe": "{at: 12m30s, for: 100s, failProbe: db-0}",
	} {
		rec := play(t, single(liveness, "steps: ["+steps+"]"), 1)
		assert.Equal(t, "nothing is stuck\n", answer(t, rec), cause)
		assert.NotContains(t, told(t, rec), "restart loop", cause)
	}
}

func TestAServiceThatGivesNoNames(t *testing.T) {
	rec := play(t, file(t, "seed-without-a-name"), 1)
	assert.Regexp(t, "^cassandra-1 .* in (a restart loop|CrashLoopBackOff)", told(t, rec))
	for _, name := range [][]string{nil, {"svc/cassandra"}} {
		text := answer(t, rec, name...)
		assert.Contains(t, text, "The member in cassandra-1 exits each time it starts")
		assert.Contains(t, text, "the selector of Service cassandra is name=cassandra")
		assert.Regexp(t, `kubectl patch .*"app":"cassandra","name":null.*# tried: cassandra-1 serves`, text)
	}
	plain := play(t, file(t, "seed-without-a-name", "{cassandra: cassandra}", "{cassandra: plain}"), 1)
	assert.Contains(t, answer(t, plain, "svc/cassandra"), "the selector of Service cassandra, name=cassandra, matches no pod")
}

func TestANodeThatTakesFewerDisksThanItReports(t *testing.T) {
	const correct = `kubectl patch csinode n1 .*"count":4.* && kubectl delete pod vols-\d+ .*`
	scaled := func(replicas string, replaced ...string) string {
		return answer(t, play(t, file(t, "attach-limit", replaced...)+"steps: [{at: 2m, kubectl: scale sts/vols --replicas="+replicas+"}]", 1))
	}
	text := scaled("10", "nodeID: i-2, allocatable: {count: 5}", "nodeID: i-2, allocatable: {count: 9}")
	assert.Contains(t, text, "n1 takes only 4 volumes of ebs.csi.aws.com, but its CSINode reports 5.")
	assert.Regexp(t, "fix:\n +"+correct+`# tried: vols-\d+ is Ready`, text)
	assert.Regexp(t, "add a node in zone-a; then: "+correct+`# tried: vols-\d+ is Ready`, scaled("10"))
	assert.Regexp(t, `--volume-attach-limit=4\) and restart that.*# tried`, scaled("10", "for: 8m", "for: 8m\nkubernetes: \"1.34\""))
	assert.Regexp(t, `(?s)reports no limit.*kubectl cordon n1 .*# tried`, scaled("10", "metadata: {name: n", "metadata: {name: other"))
	assert.Equal(t, "nothing is stuck\n", scaled("8"))
}

func TestAFalseAlarmSaysWhyItFired(t *testing.T) {
	const values = "StatefulSetDown fired for os because kube_statefulset_status_replicas_ready was 2; kube_statefulset_status_replicas_current was 0. "
	const rule = "With OnDelete, currentRevision never moves before Kubernetes 1.37, so currentReplicas stays 0"
	rec := play(t, file(t, "current-replicas"), 1)
	var run strings.Builder
	require.NoError(t, report.AlertsText(&run, rec, report.Options{}))
	for _, text := range []string{run.String(), answer(t, rec), answer(t, rec, "sts/os")} {
		assert.Contains(t, text, values+rule)
	}
	assert.Equal(t, "nothing is stuck\n", answer(t, play(t, file(t, "current-replicas", `"1.34"`, `"1.37"`), 1)))

	const expr = "kube_statefulset_status_replicas_ready / kube_statefulset_status_replicas_current != 1, for: 5m"
	for other, want := range map[string]string{
		`'changes(kube_statefulset_metadata_generation[2m]) > 0'`:                                 "kube_statefulset_metadata_generation went from 1 to 2 in the last 2m.",
		`'recorded > 1'}` + "\n  - {record: recorded, expr: kube_statefulset_metadata_generation": "because recorded was 2.",
		`'kube_statefulset_metadata_generation > 1 unless kube_job_info'`:                         "was 2; kube_job_info had no series.",
	} {
		end := ", labels: {severity: critical}"
		assert.Contains(t, answer(t, play(t, file(t, "current-replicas", expr+end, other), 1)), want)
	}
}
