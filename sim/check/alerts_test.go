package check

import (
	"bytes"
	"context"
	"os"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/internal/propose"
	"statefulsim/sim/simtest/heavy"
)

// slowRules tell of a pod only after a quarter of an hour, and one of them needs a metric of the node exporter.
const slowRules = `---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: ours, labels: {release: stack, app.kubernetes.io/managed-by: Helm}}
spec:
  groups:
    - name: ours
      rules:
        - {alert: PodsMissing, expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas, for: 15m, labels: {severity: warning}}
        - {alert: HighLoad, expr: node_load1 > 8, for: 5m}
`

func mysqlWith(t *testing.T, more string) *scenarios.Given {
	data, err := os.ReadFile("../../scenarios/manifests/mysql.yaml")
	require.NoError(t, err)
	data = bytes.Replace(data, []byte("failureThreshold: 60\n"), []byte("failureThreshold: 600\n"), 1) // no advice to try
	return &scenarios.Given{Files: []scenarios.GivenFile{{Name: "mysql.yaml", Data: append(data, more...)}}}
}

func alerted(t *testing.T, files *scenarios.Given, given scenarios.Alerts, o Options) *Card {
	t.Helper()
	b, err := New(context.Background(), files, "", files.Names(), usual(o))
	require.NoError(t, err)
	has, err := b.Watch(Watching{Given: given, Must: true, Halved: len(given.Rules) == 0})
	require.NoError(t, err)
	require.True(t, has)
	return b.Card(doTasks(t, b, b.Tasks()))
}

func rulesFile(rules string) scenarios.Alerts {
	return scenarios.Alerts{Rules: []scenarios.AlertsFile{{Name: "rules.yaml", Data: []byte("groups:\n- name: ours\n  rules:\n" + rules)}}}
}

// Nobody is told of a blackout, the card proposes rules, and with those that the fix writes somebody is.
func TestUntoldUntilFixed(t *testing.T) {
	files, o := mysqlWith(t, slowRules), Options{Drills: []string{"blackout"}}
	c := alerted(t, files, scenarios.Alerts{}, o)
	require.False(t, c.Passed)
	require.Equal(t, "FAIL  no judged rule told anybody of blackout (1 of 2 rules not judged); all 2 drills passed; 1 open question", c.Verdict)
	require.Equal(t, everyday, c.Alerts.Healthy, "also those that were not chosen")
	require.Equal(t, "PodsMissing", c.Alerts.Runs[0].Failure.Closest.Alert)
	require.Equal(t, "HighLoad", c.Alerts.NotJudged[0].Alert)

	c.Detailed = true
	_, section, _ := strings.Cut(string(text(t, c, 80)), "\nAlerts\n")
	section, _, _ = strings.Cut(section, "\nBackups\n")
	golden(t, "alerts.txt", []byte(section))
	for line := range strings.Lines(section) {
		require.True(t, utf8.RuneCountInString(line) <= 81 || strings.HasPrefix(line, "        "), line) // an expression is not wrapped
	}
	var out bytes.Buffer
	require.NoError(t, c.JUnit(&out))
	require.Contains(t, out.String(), `<testsuite name="sim check: alerts" tests="2" failures="1"`)
	findings := c.alertFindings(origin.Around("."))
	require.Len(t, findings, 2)
	require.Equal(t, "error", findings[0].Level)

	fix, err := (&Search{}).Fix(context.Background(), files, c)
	require.NoError(t, err)
	require.True(t, fix.Passed, fix.Verdict)
	require.Contains(t, fix.Files[0].Diff, "+  labels:\n+    release: stack\n+spec:")
	again := alerted(t, &scenarios.Given{Files: []scenarios.GivenFile{{Name: "mysql.yaml", Data: fix.Files[0].After}}}, scenarios.Alerts{}, o)
	require.True(t, again.Passed, again.Verdict)
	require.Empty(t, again.Alerts.Blind)
	require.Empty(t, again.Alerts.False)
	require.Empty(t, again.Alerts.Proposed)
}

// An alert that fires and reaches nobody leaves the drill unpaged, and another rule is no cure for that.
func TestAlertsThatLeadNowhere(t *testing.T) {
	given := rulesFile(`  - {alert: Jumpy, expr: 'changes(kube_statefulset_status_replicas_ready[5m]) > 0', labels: {severity: critical}}
  - {alert: Gone, expr: 'absent(kube_statefulset_replicas{statefulset="mysql"} > 0)', labels: {statefulset: mysql}}
`)
	given.Alertmanager = &scenarios.AlertsFile{Name: "am.yaml", Data: []byte("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n")}
	c := alerted(t, mysqlWith(t, ""), given, Options{Drills: []string{"blackout"}, Accept: []string{"blackout=we would notice"}})
	run := c.Alerts.Runs[0]
	require.True(t, run.Unpaged)
	require.Equal(t, "Jumpy", run.Failure.ToldBy)
	require.Contains(t, c.Alerts.note(&run), "paged nobody")
	require.True(t, c.Passed, "it is accepted")
	require.Empty(t, c.Alerts.Proposed)
	require.Empty(t, c.Alerts.Blind)
	require.Equal(t, "Jumpy", c.Alerts.False[0].Alert)
	require.Contains(t, c.Alerts.False[0].Drills, "node-upgrade")
	require.Regexp(t, `where nothing fails\. Jumpy fired .*because kube_`, string(text(t, c, 1000)))
	require.Contains(t, string(text(t, c, 120)), "PAGED AFTER")
}

// Proposed rules have the labels of the user's, and the card says so. They do not make the silence of the other rules any more certain.
func TestProposalsFollowTheUsersLabels(t *testing.T) {
	heavy.Test(t)
	given := rulesFile(`  - {alert: Pending, expr: 'kube_pod_status_phase{exported_namespace="shop", phase="Pending"} > 0'}` + "\n")
	files, o := mysqlWith(t, ""), Options{Drills: []string{"blackout"}}
	c := alerted(t, files, given, o)
	a := c.Alerts
	require.True(t, a.Runs[0].Failure.Unknown)
	require.Contains(t, a.blindSpot(a.Blind[0]), "it is unknown")
	gone := a.Proposed[len(a.Proposed)-1]
	require.Contains(t, gone.YAML, "unless on (exported_namespace, statefulset)")
	require.Contains(t, a.Labels, "following your own rules")

	given.Rules = append(given.Rules, scenarios.AlertsFile{Name: "more.yaml", Data: []byte(propose.File([]propose.Rule{gone.Rule}))})
	a = alerted(t, files, given, o).Alerts
	require.True(t, a.Runs[0].Failure.Unknown)
	require.NotContains(t, a.Verdict, "nobody was told")
	require.Empty(t, a.remedies("scaling mysql to zero"), "a second --write must not add it again")
}

const twoCronJobs = `---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 * * *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: work, image: busybox, command: ["true"]}]}}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: weekly}
spec:
  schedule: 0 4 * * 0
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: work, image: busybox, command: ["true"]}]}}}}
`

// A rule that waits for days counts, and a CronJob without one gets a proposal.
func TestStoppedCronJob(t *testing.T) {
	given := rulesFile(`  - {alert: Late, expr: 'time() - kube_cronjob_status_last_successful_time{cronjob="weekly"} > 8 * 86400', for: 10m}` + "\n")
	a := alerted(t, mysqlWith(t, twoCronJobs), given, Options{Drills: []string{"start"}}).Alerts
	var objects []string
	for _, spot := range a.Blind {
		objects = append(objects, spot.Object)
	}
	require.Equal(t, []string{"StatefulSet mysql", "CronJob nightly"}, objects)
	last := a.Proposed[len(a.Proposed)-1]
	require.Equal(t, "NightlyOverdue", last.Alert)
	require.InDelta(t, 48.1, last.Tells[0].After.Duration().Hours(), 0.1)
}

func TestLostWritesHaveNoRule(t *testing.T) {
	b := &Suite{base: &baseScenario{}}
	told, is := b.toldOf(&Result{Drill: "node-cut", Verdict: Lost, Reason: "writes are lost"}, &verdict.Verdict{}, 0)
	require.True(t, is && told.Unpaged)
	a := Alerts{Runs: []Told{told}}
	require.Equal(t, []string{"no rule can report the writes that node-cut loses: lost writes have no metric"}, a.beyondRules())

	told, _ = b.toldOf(&Result{Drill: "node-cut", Verdict: NotSimulated, Lost: 3}, &verdict.Verdict{Failures: []verdict.Failure{{Kind: verdict.LostWrites, Hurts: true}}}, 0)
	require.True(t, told.Unknown && !told.Unpaged, "the card does not know that this would happen")
}

// A restart takes a lone pod away. That hurts clients, and still no proposed rule may fire in it, even if the pod starts slowly.
func TestProposalsAreSilentInRolloutsThatHurt(t *testing.T) {
	heavy.Test(t)
	const lone = `apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - {name: web, image: "nginx:1.27", readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 70}}
`
	check := func(manifest string) *Alerts {
		files := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "web.yaml", Data: []byte(manifest)}}}
		return alerted(t, files, rulesFile("  - {alert: Many, expr: kube_statefulset_replicas > 9}\n"), Options{Drills: []string{"restart", "bad-update"}}).Alerts
	}
	a := check(lone)
	require.NotContains(t, a.Healthy, "restart")
	require.Contains(t, a.Silent, "restart")
	require.Empty(t, a.unproven)
	require.Equal(t, "WebNoPodReady", a.Proposed[0].Alert)
	require.Equal(t, 5*time.Minute, a.Proposed[0].For.Duration())
	require.Greater(t, a.Proposed[0].Start.Duration(), slower)
	require.Empty(t, a.remedies("restart"))

	a = check(strings.Replace(lone, "readinessProbe:", "livenessProbe: {tcpSocket: {port: 80}}, readinessProbe:", 1)) // it kills a slow pod
	require.Equal(t, []string{"web"}, a.unproven)
	require.Empty(t, a.remedies("bad-update"))
	require.Contains(t, strings.Join(a.beyondRules(), "\n"), "could not complete a rollout")
}

func TestOutageThatOnlyTheCardSaw(t *testing.T) {
	b, r := &Suite{base: &baseScenario{}}, &Result{Drill: "update", Verdict: Yes, Services: []Service{{Outage: 30, Share: 33}}}
	told, is := b.toldOf(r, &verdict.Verdict{}, time.Minute)
	require.True(t, is && told.Unpaged)
	fired := verdict.Alert{Alert: "Down", Counts: true, FiredAt: verdict.At(90 * time.Second), PagedAt: verdict.At(2 * time.Minute)}
	told, _ = b.toldOf(r, &verdict.Verdict{Fired: []verdict.Alert{fired}}, time.Minute)
	require.False(t, told.Unpaged)
	require.Equal(t, "30s", told.Failure.ToldAfter.String())
}

func TestRowsExplainThemselves(t *testing.T) {
	hurt := &Result{Verdict: Yes, Services: []Service{{Outage: 30}}}
	late := &Told{Drill: "node-lost", result: hurt, Failure: verdict.Failure{Kind: verdict.Outage, Hurts: true, What: "db served only a part of its data for 1m",
		Until: verdict.At(time.Minute), ToldBy: "Slow", ToldAfter: verdict.At(85 * time.Second), Note: "Slow"}}
	silent := &Told{Drill: "hang", Unpaged: true, result: hurt, Failure: verdict.Failure{Kind: verdict.Outage, Hurts: true, Until: verdict.At(31 * time.Second)}}
	unknown := &Told{Drill: "shutdown", Unknown: true, result: &Result{Verdict: NotSimulated}, Failure: verdict.Failure{Hurts: true}}
	a := &Alerts{Rules: 2, Judged: 1, NotJudged: []verdict.Rule{{}}}
	cells := a.table([]*Told{late, silent, unknown})
	require.Equal(t, [][]string{{"node-lost", "1m", "(1m25s)", "db served only a part of its data for 1m; Slow"}, {"hang", "31s", notSeen, ""}, {"shutdown", "?", "?", ""}}, cells[1:])
	require.Len(t, a.legend([]*Told{late, silent, unknown}), 4)
	require.Equal(t, "pending only for a moment, needs 15 min", (&verdict.Alert{For: verdict.Time(15 * time.Minute)}).Progress())

	a = &Alerts{Rules: 1, NotJudged: []verdict.Rule{{}}, Runs: []Told{*silent}, Healthy: []string{"start"}, Halved: &Halved{}}
	a.judge(2)
	require.Equal(t, "1 of 2 drills hurt clients and it is unknown whether anybody was told; 1 of 1 rule not judged", a.Verdict)
	require.Equal(t, []string{"nothing fails, so no alert is needed, in start", a.coverage(true, "")}, a.findings(true, "-v"))
}

func TestEveryDrillIsNamed(t *testing.T) {
	asked := []Service{{}}
	a := &Alerts{Healthy: []string{"start"}, Runs: []Told{{Drill: "hang"}}}
	a.takeOthers(&Card{Results: []Result{{Drill: "start", Verdict: Yes}, {Drill: "hang", Verdict: No}, {Drill: "dns", Verdict: Yes, Services: asked},
		{Drill: "node-cut", Verdict: NotSimulated, Services: asked}}})
	require.Equal(t, []string{"dns"}, a.Harmless)
	require.Equal(t, []string{"node-cut"}, a.Unknown)
}

func TestTakeRules(t *testing.T) {
	files := mysqlWith(t, "")
	files.Files = append(files.Files,
		scenarios.GivenFile{Name: "rules.yaml", Data: rulesFile("  - {alert: Down, expr: up == 0}\n").Rules[0].Data},
		scenarios.GivenFile{Name: "loki.yaml", Data: rulesFile(`  - {alert: Loud, expr: 'rate({app="db"} |= "error" [5m]) > 1'}` + "\n").Rules[0].Data},
		scenarios.GivenFile{Name: "users.yaml", Data: []byte("groups: [admins]\n")})
	found := TakeRules(files)
	require.Len(t, found.Rules, 1)
	require.Equal(t, []string{"mysql.yaml", "loki.yaml", "users.yaml"}, files.Names())
}
