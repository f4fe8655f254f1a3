package check

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/measure"
)

// onVolume is a MySQL of one pod whose data is in a volume of the pod.
func onVolume(source string) string {
	manifest, _, _ := strings.Cut(kept("1", "image: 'mysql:8.4', args: [--datadir=/data]"), "  volumeClaimTemplates")
	return manifest + "      volumes: [{name: data, " + source + "}]\n"
}

const oneNodeOnly = "      nodeSelector: {kubernetes.io/hostname: rack-7}\n"

const blockingPDB = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: db}}}
`

func findingIn(t *testing.T, c *Card, drill string) Finding {
	t.Helper()
	all := c.Findings()
	at := slices.IndexFunc(all, func(f Finding) bool { return slices.Contains(f.Drills, drill) })
	require.NotEqual(t, -1, at, all)
	return all[at]
}

func TestLooseningAPDBOverAnEmptyDirIsNoPlainFix(t *testing.T) {
	c := cardOf(t, onVolume("emptyDir: {}")+blockingPDB, "drain")
	f := findingIn(t, c, "drain")
	require.NotContains(t, f.Says, "loses", "the pod was not evicted")
	require.Equal(t, "budget-blocks", f.Rule)
	require.Nil(t, f.Remedy)
	require.Contains(t, f.Tried, "loses all its data in drain. Do not make this change before you have fixed no-data-volume")
	require.Contains(t, c.Results[1].Stuck[0].Cure[0], "db loses all its data")
}

func TestFixLoosensAPDBOnlyOnceTheDataIsSafe(t *testing.T) {
	file := scenarios.GivenFile{Name: "m.yaml", Data: []byte(onVolume("emptyDir: {}") + blockingPDB)}
	files := new(scenarios.Given).With(file)
	check := func(_ context.Context, files *scenarios.Given, _ []string) (*Card, error) {
		// To accept a blocked drain is not to accept a loss.
		return card(t, files, file.Name, Options{Drills: []string{"drain"}, Accept: []string{"drain=by hand"}}), nil
	}
	before, _ := check(t.Context(), files, nil)

	alone, err := (&Search{Check: check, Only: []string{"budget-blocks"}}).Fix(t.Context(), files, before)
	require.NoError(t, err)
	require.Empty(t, alone.Changes)
	require.Equal(t, "with this change, the database loses all its data in drain", alone.Left[0].Why)

	both, err := (&Search{Check: check}).Fix(t.Context(), files, before)
	require.NoError(t, err)
	require.True(t, both.Passed, both.Verdict)
	require.Equal(t, Yes, both.Results[1].Verdict)
}

func TestACauseNamesItsLossInOtherDrills(t *testing.T) {
	pinned := onVolume("hostPath: {path: /srv/db}") + oneNodeOnly
	f := findingIn(t, cardOf(t, pinned, "out-of-service", "restart"), "out-of-service")
	require.Nil(t, f.Remedy)
	require.Contains(t, f.Tried, "loses all its data in out-of-service and restart")
}

func TestADrillThatDoesNotRecoverCountsItsLoss(t *testing.T) {
	_, results := ran(t, onVolume("emptyDir: {}")+oneNodeOnly, "out-of-service")
	r := results["out-of-service"]
	require.Equal(t, No, r.Verdict)
	require.True(t, r.outcome().Down)
	require.Equal(t, measure.AllData, r.outcome().Loss.Extent)
}

func TestTheStatedResultHoldsInEachNamedDrill(t *testing.T) {
	set := &rules.Set{StatefulSet: baseOf(t, kept("3", threeOfEtcd)).Sets[0].StatefulSet}
	change := &rules.Tip{Rule: &rules.Rule{ID: "some"}}
	down := func(drill string, by *rules.Tip, verdict string, seconds float64) symptom {
		return symptom{Result: Result{Drill: drill, Verdict: No, Reason: "no quorum"}, harm: measure.StaysDown,
			set: set, sufferers: []*rules.Set{set}, cause: by,
			after: &Result{Drill: drill, Verdict: verdict, Services: []Service{{Outage: seconds}}}}
	}
	c := &Card{gist: gist{symptoms: []symptom{down("kill", change, Yes, 5), down("hang", change, Yes, 80),
		down("drain", change, Lost, 5), down("update", nil, No, 0)}}}
	all, _ := c.consequences()
	require.Len(t, all, 3)
	require.Equal(t, []string{"kill", "hang"}, all[0].Drills)
	require.Contains(t, all[0].Tried, "back within 80 s")
}

func TestWhatWasStuckBeforeIsNotBlamed(t *testing.T) {
	const orphan = `---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: orphan}
spec: {volumeSnapshotClassName: absent, source: {persistentVolumeClaimName: data-db-0}}
`
	_, results := ran(t, kept("3", threeOfEtcd)+orphan, "bad-update")
	stuck := results["bad-update"].Stuck
	require.NotEmpty(t, stuck)
	require.False(t, slices.ContainsFunc(stuck, func(s Stuck) bool { return strings.Contains(s.Object, "orphan") }))
}

// Redis writes a snapshot on SIGTERM, so only a kill loses the writes since the last one.
func TestACleanStopIsNotBlamedOnSnapshots(t *testing.T) {
	base := baseOf(t, kept("3", `image: "redis:7.4", args: [--save, "300 1"]`))
	rec := &sim.Recording{Failovers: []sim.Failover{{Set: "db", OldPrimary: "db-2", NewPrimary: "db-0", LostWrites: 4}}}
	for drill, reason := range map[string]string{"all-killed": "appendonly", "all-deleted": "db-0 became the primary"} {
		e := evidence{Suite: &Suite{base: base}, r: &run{drill: &drills[drillNumber(drill)-1]}, rec: rec}
		why := e.whyLost(&hit{Set: &base.Sets[0], name: "db"}).why
		require.Contains(t, why, reason)
	}
}
