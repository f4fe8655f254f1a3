package check

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/why"
)

// The card tells fixes that were tried and helped, and each run of a drill has those of the one in which they were.
func TestCures(t *testing.T) {
	heavy.Test(t)
	data, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	for _, c := range []struct {
		drill, was, is string
		cure           string // the first of the worst run
	}{
		{"node-lost", "", "", "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"},
		{"drain", "maxUnavailable: 1", "maxUnavailable: 0", `{"spec":{"maxUnavailable":1}}`},
		// Of the primary alone, one that may be unavailable is less than what the set lacks already. The operator does not move the primary by itself.
		{"drain", "maxUnavailable: 1\n  selector: {matchLabels: {app: db}}", "minAvailable: 1\n  selector: {matchLabels: {app: db, role: primary}}", `"selector":{"matchLabels":{"role":null}}`},
	} {
		manifest := strings.Replace(string(data), c.was, c.is, 1)
		all := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{c.drill}, Runs: []string{"db=replicated,switchover=never"}})
		worst := all.rows()[0].worst
		require.Contains(t, worst.Stuck[0].Cure[0], c.cure)
		require.Contains(t, worst.Stuck[0].Cure[0], "   # tried: ")
		for i := range all.Results {
			for _, s := range all.Results[i].Stuck {
				require.Contains(t, s.Cure[0], c.cure)
				if &all.Results[i] != worst {
					require.Contains(t, s.Cure[0], "   # tried in the same case: ")
				}
			}
		}
	}
}

// What is stuck in the same way has the fixes of the one with which they were tried, in their order and for its own names.
func TestAlike(t *testing.T) {
	pending := func(pod, rule string, cures ...Cure) Stuck {
		return Stuck{Object: "Pod " + pod, State: "Pending", Rule: pod + rule, Facts: Facts{Cures: cures}}
	}
	helps := typed("kubectl two a-0")
	helps.Proof.Outcome = "a-0 is Ready"
	was := untried([]Stuck{pending("a-0", " waits for node-1", typed("kubectl one a-0"), typed("kubectl two a-0"))})
	is := []Stuck{pending("a-0", " waits for node-1", helps)}
	other := untried([]Stuck{pending("a-1", " waits for node-7", typed("kubectl one a-1"), typed("kubectl two a-1")),
		pending("a-2", " has no volume", typed("kubectl three a-2"))})
	found := cured(other, was, is, false)
	require.Equal(t, "[kubectl two a-1   # tried in the same case: a-0 is Ready]", fmt.Sprint(found[0].Cures))
	require.Equal(t, "[kubectl three a-2   # not tried]", fmt.Sprint(found[1].Cures))
	require.Equal(t, is, cured(was, was, is, true))
}

// typed is a cure of commands, which are simulated if kubectl knows them.
func typed(lines ...string) (c Cure) {
	for _, line := range lines {
		do, _ := cmdline.Parse(line)
		c.Commands = append(c.Commands, commandOf(kubecmd.Written(lang.Kubectl{Line: line, Do: do})[0]))
		c.Commands[len(c.Commands)-1].Line = line
	}
	return c
}

// A worker hands over cures as values. The card has only their lines.
func TestCuresTravelAsValues(t *testing.T) {
	c := typed("kubectl delete pod a-0")
	c.Proof = why.Proof{Outcome: "a-0 is Ready 9 s later", Untimed: "a-0 is Ready again", Grave: true, Costs: []why.Cost{{Writes: true, Count: 7}}}
	c.Remarks = []why.Remark{{Topic: why.KeepsVolume, Text: "its volume is kept"}}
	sent := Stuck{Object: "Pod a-0", Facts: Facts{Cures: []Cure{c}, DiskGone: true}}
	data, err := json.Marshal(sent)
	require.NoError(t, err)
	var got Stuck
	require.NoError(t, json.Unmarshal(data, &got))
	require.Equal(t, sent, got)

	got.Cures[0] = got.Cures[0].general([]string{outageFigure})
	got.word()
	card := &Card{Results: []Result{{Stuck: []Stuck{got}}}}
	var out bytes.Buffer
	require.NoError(t, card.JSON(&out))
	require.Contains(t, out.String(), `"kubectl delete pod a-0   # acknowledged writes are lost; tried: a-0 is Ready again; its volume is kept"`)
	require.NotContains(t, out.String(), "facts")
	require.Len(t, card.Results[0].Stuck[0].Cures, 1, "other forms can still be written")
}

// What is stuck in the same way is explained once, and its fixes are told again only if they are others.
func TestToldOnce(t *testing.T) {
	first := Stuck{Object: "Pod a-0", State: "Terminating", Rule: "The kubelet of node-1 is silent.", Facts: Facts{Cures: []Cure{typed("kubectl one a-0")}}}
	other := Stuck{Object: "Pod a-1", State: "Terminating", Rule: "The kubelet of node-2 is silent.", Facts: Facts{Cures: []Cure{typed("kubectl one a-1")}}}
	set := Stuck{Object: "StatefulSet a", State: "1/2 ready", Rule: "It waits for a-1.", Facts: other.Facts}
	first.Untimed.Rule, other.Untimed.Rule, set.Untimed.Rule = first.Rule, other.Rule, set.Rule
	c := &Card{Detailed: true, Results: []Result{{Drill: "kill", Verdict: ByHand, Stuck: []Stuck{first, other, set}}, {Drill: "delete", Verdict: ByHand, Stuck: []Stuck{first}}}}
	var out bytes.Buffer
	require.NoError(t, c.Text(&out, 80))
	require.Equal(t, 1, strings.Count(out.String(), "kubelet"))
	require.Contains(t, out.String(), "Pod a-1: Terminating, until someone intervenes: as above\n      kubectl one a-1\n")
	require.Contains(t, out.String(), "It waits for a-1.\n      # the same fix works\n")
	require.Contains(t, out.String(), "Pod a-0: Terminating, until someone intervenes: as in kill\n")
	require.Equal(t, 1, strings.Count(out.String(), "kubectl one a-0"))
}

// A database whose members have different logs has lost writes, however the invariant is called.
func TestLogsDiffer(t *testing.T) {
	rec := &sim.Recording{Violations: []sim.Violation{{Invariant: "leader-completeness", Message: "a-0 leads in term 2"}}}
	is := (&Suite{base: &baseScenario{}}).measure(&run{drill: &drills[0]}, rec)
	require.Equal(t, Lost, is.Verdict)
	require.Equal(t, "writes that were acknowledged are lost", is.Reason)
	require.Equal(t, []string{lossFigure}, is.Doubtful)
}

// Whom the scheduler puts first is chance, and says nothing of what advice is worth.
func TestBlockedTellsNothing(t *testing.T) {
	require.True(t, (&Result{Verdict: No, Stuck: []Stuck{{Object: "Pod a-0"}}}).telling())
	require.False(t, (&Result{Verdict: No, Stuck: []Stuck{{Object: "Pod a-0", Blockers: []string{"exporter"}}}}).telling())
}

// If no fix helps the card says so, and what is no command stays a comment in each of its lines.
func TestNoCure(t *testing.T) {
	for cure, want := range map[string]string{
		"": "? means unknown",
		"mend the disk, or the volume that is behind it, or whatever else it is that fails": "    # mend the disk, or the volume that is behind it, or whatever else it is\n      # that fails\n",
	} {
		stuck := Stuck{Object: "Pod a-0", State: "Pending"}
		if cure != "" {
			stuck.Cures = []Cure{manual(cure)}
		}
		c := &Card{Results: []Result{{Drill: "kill", Verdict: ByHand, Stuck: []Stuck{stuck}}}}
		var out bytes.Buffer
		require.NoError(t, c.Text(&out, 80))
		require.Contains(t, out.String(), "Pod a-0: Pending, until someone intervenes\n  "+want)
	}
}

// What deletes the only copy of the data is no fix. A class that keeps its volumes on nodes is known by its name.
func TestNoHarmfulCure(t *testing.T) {
	heavy.Test(t)
	for _, class := range []string{"local-path", "local-storage"} {
		manifest := strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'postgres:16', env: [{name: PGDATA, value: /data/db}]", "accessModes", "storageClassName: "+class+", accessModes").Replace(keeping)
		worst := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"node-upgrade"}}).rows()[0].worst
		require.Equal(t, No, worst.Verdict, class)
		require.Equal(t, "Pending", worst.Stuck[0].State)
		require.Empty(t, worst.Stuck[0].Cure)
	}
}

// The kubelet of a node that is well soon ends a process that had no time to end before its successor began: there is no network to repair.
func TestNoRepairOfWhatIsWell(t *testing.T) {
	heavy.Test(t)
	manifest := strings.NewReplacer("REPLICAS", "5", "MAIN", "image: 'db:1'", "containers:", "terminationGracePeriodSeconds: 0\n      containers:", "serviceName", "podManagementPolicy: Parallel\n  serviceName").Replace(keeping)
	worst := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"all-deleted"}, Runs: []string{"db=raft"}}).rows()[0].worst
	require.Equal(t, No, worst.Verdict)
	require.Equal(t, "runs twice", worst.Stuck[0].State)
	require.Contains(t, worst.Stuck[0].Until, "has stopped the old process")
	require.Empty(t, worst.Stuck[0].Cure, "it is over before anybody can do anything")
}

// A run can end right after a leader was killed that was handing over.
func TestNothingIsLeftOfALeader(t *testing.T) {
	const search = "image: 'elasticsearch:8.15.0', env: [{name: discovery.seed_hosts, value: db}]"
	manifest := strings.NewReplacer("REPLICAS", "3", "MAIN", search, "containers:", "terminationGracePeriodSeconds: 0\n      containers:", "serviceName", "podManagementPolicy: Parallel\n  serviceName", "mountPath: /data", "mountPath: /usr/share/elasticsearch/data").Replace(keeping)
	require.Equal(t, No, card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"all-deleted"}}).rows()[0].worst.Verdict)
}

// The instants of a run are in the JSON, and not on the card.
func TestCardHasNoInstants(t *testing.T) {
	c := card(t, os.DirFS("testdata"), "good.yaml", Options{Drills: []string{"node-lost"}})
	c.Detailed = true
	require.Regexp(t, `has been silent since [0-9.]+ s: its machine is down`, c.rows()[0].worst.Stuck[0].Rule)
	require.Contains(t, string(text(t, c, 1000)), "has been silent: its machine is down")
}

// The model of one PostgreSQL server would replicate to a second pod. The image would start an empty database there.
func TestNoSecondMemberForADatabaseThatDoesNotReplicate(t *testing.T) {
	const manifests = `
{apiVersion: v1, kind: Service, metadata: {name: pg}, spec: {selector: {app: pg}, ports: [{port: 5432}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: pg}, spec: {minAvailable: 1, selector: {matchLabels: {app: pg}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg}
spec:
  serviceName: pg
  selector: {matchLabels: {app: pg}}
  template:
    metadata: {labels: {app: pg}}
    spec:
      containers:
      - {name: pg, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}}]
`
	cures := func(runs ...string) string {
		all := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifests)}}, "m.yaml", Options{Drills: []string{"drain"}, Runs: runs})
		return strings.Join(all.rows()[0].worst.Stuck[0].Cure, "\n")
	}
	guessed := cures()
	require.Contains(t, guessed, "kubectl patch pdb pg")
	require.NotContains(t, guessed, "--replicas=2")
	require.Contains(t, cures("pg=replicated"), "kubectl scale statefulset pg --replicas=2")
}
