package whatif_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
)

var moreCases = flag.String("cases", "", "more folders of recorded cases, separated as in PATH")

// luck is how many seeds may be tried. The real scheduler draws among equal nodes, so what happened has to be one of our outcomes.
const luck = 20

// recorded is the result.json of a case: what was done to a real control plane between before.yaml.gz and after.yaml.gz, and what came of it.
type recorded struct {
	Drain, Also string // Also is drained at the same time, by a second kubectl
	Force       bool
	Timeout     int // of the drains, in seconds; 0: 40
	Lose        []string

	Finished bool     // all drains
	Left     []string // the pods on their nodes when they ended, except those of DaemonSets
}

// ending is what has to be predicted.
type ending struct {
	Finished bool
	Left     []string
	Pods     []string // the counts of each workload but the DaemonSets
}

func eachRecorded(t *testing.T, test func(t *testing.T, folder string)) {
	for _, parent := range append([]string{"testdata/clusters"}, filepath.SplitList(*moreCases)...) {
		results, err := filepath.Glob(filepath.Join(parent, "*", "result.json"))
		require.NoError(t, err)
		require.NotEmpty(t, results, "no case is in %s", parent)
		for _, result := range results {
			folder := filepath.Dir(result)
			t.Run(filepath.Base(folder), func(t *testing.T) { test(t, folder) })
		}
	}
}

func readRecorded(t *testing.T, folder, name string) *lang.Dump {
	data, err := os.ReadFile(filepath.Join(folder, name+".yaml.gz"))
	require.NoError(t, err)
	d, err := dumpfile.Parse(name, data)
	require.NoError(t, err)
	return d
}

func TestRecordedOutcomes(t *testing.T) {
	eachRecorded(t, func(t *testing.T, folder string) {
		data, err := os.ReadFile(filepath.Join(folder, "result.json"))
		require.NoError(t, err)
		var r recorded
		require.NoError(t, json.Unmarshal(data, &r))
		real := ending{r.Finished, append([]string{}, r.Left...), listed(podsByOwner(store.Load(readRecorded(t, folder, "after").Objects)))}
		base := scenarios.From(readRecorded(t, folder, "before"), time.Minute)
		var first ending
		for seed := uint64(1); seed <= luck; seed++ {
			rec, err := whatif.Play(t.Context(), base, r.steps(t, base, seed), whatif.Options{Seed: seed})
			require.NoError(t, err)
			ours := predicted(t, rec)
			if assert.ObjectsAreEqual(real, ours) {
				t.Logf("predicted with the seed %d", seed)
				return
			}
			if seed == 1 {
				first = ours
			}
		}
		require.Equal(t, real, first, "none of %d seeds has the real outcome; this is the first", luck)
	})
}

func (r recorded) steps(t *testing.T, base *scenarios.Scenario, seed uint64) []scenarios.Step {
	var actions []string
	if seed%2 == 0 { // either kubectl may have been the first
		r.Drain, r.Also = r.Also, r.Drain
	}
	for _, node := range []string{r.Drain, r.Also} {
		if node != "" {
			actions = append(actions, fmt.Sprintf("kubectl: drain %s --ignore-daemonsets --delete-emptydir-data --timeout=%ds --force=%t",
				node, cmp.Or(r.Timeout, 40), r.Force))
		}
	}
	for _, node := range r.Lose {
		actions = append(actions, "crash: node "+node)
	}
	with := *base
	for _, action := range actions {
		steps, err := scenarios.ParseStep(&with, fmt.Sprintf("{at: %v, %s}", whatif.Asked, action))
		require.NoError(t, err)
		with.Steps = append(with.Steps, steps...)
	}
	return with.Steps
}

// podsByOwner counts the pods of a real cluster.
func podsByOwner(view *store.View) map[measure.Ref]measure.Count {
	all := map[measure.Ref]measure.Count{}
	for pod := range store.All[*corev1.Pod](view) {
		owner := measure.OwnerOf(pod, view)
		c := all[owner]
		switch {
		case pod.DeletionTimestamp != nil:
			c.Terminating++
		case pod.Spec.NodeName == "":
			c.Pending++
		case condition.PodReady(pod):
			c.Ready++
		}
		all[owner] = c
	}
	return all
}

func listed(counts map[measure.Ref]measure.Count) (lines []string) {
	for owner, c := range counts {
		if owner.Kind != "DaemonSet" && c != (measure.Count{}) {
			lines = append(lines, fmt.Sprintf("%v: %+v", owner, c))
		}
	}
	slices.Sort(lines)
	return lines
}

func predicted(t *testing.T, rec *sim.Recording) ending {
	o := whatif.Read(rec)
	require.Empty(t, o.Failed)
	counts := map[measure.Ref]measure.Count{}
	for _, w := range o.Workloads {
		counts[w.Ref] = w.End
	}
	e := ending{Finished: len(o.Drains) > 0, Left: []string{}, Pods: listed(counts)}
	for _, d := range o.Drains {
		e.Finished = e.Finished && d.Finished
		e.Left = append(e.Left, leftBy(d, rec)...)
	}
	slices.Sort(e.Left)
	return e
}

// leftBy returns the pods that a drain leaves on its node: its blockers, or all if kubectl does not begin because of one.
func leftBy(d whatif.Drain, rec *sim.Recording) (names []string) {
	if len(d.Blockers) == 0 || d.Blockers[0].Reason != whatif.NoController {
		for _, b := range d.Blockers {
			names = append(names, b.Pod.Name)
		}
		return names
	}
	end := rec.Frames[len(rec.Frames)-1].Store
	for pod := range store.PodsOn(end, d.Node) {
		if measure.OwnerOf(pod, end).Kind != "DaemonSet" {
			names = append(names, pod.Name)
		}
	}
	return names
}

// Our scheduler gets the Pending pods of a dump without their conditions, and has to write the real one's messages again.
func TestRecordedMessages(t *testing.T) {
	compared := 0
	eachRecorded(t, func(t *testing.T, folder string) {
		for _, name := range []string{"before", "after"} {
			d, real := readRecorded(t, folder, name), map[store.Key]string{}
			for pod := range lang.Dumped[*corev1.Pod](d) {
				if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil && c.Reason == corev1.PodReasonUnschedulable {
					real[store.KeyOf(pod)], pod.Status.Conditions = c.Message, nil
				}
			}
			if len(real) == 0 {
				continue
			}
			rec := idle(t, d)
			for key, message := range real {
				if firstMessage(rec, key) != message {
					t.Logf("%s: the message of %s is not that of the dump's time", name, key)
					assert.Equal(t, message, firstMessage(idle(t, atLastAttempt(t, d, key)), key), "%s: %s", name, key)
				}
			}
			t.Logf("%s: %d messages", name, len(real))
			compared += len(real)
		}
	})
	require.Positive(t, compared)
}

func idle(t *testing.T, d *lang.Dump) *sim.Recording {
	rec, err := sim.Run(t.Context(), scenarios.From(d, whatif.Asked), sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

// atLastAttempt returns a dump without the pods that got their nodes after the real scheduler last tried a pod. Those cannot help it, so its
// message does not count them for up to five minutes.
func atLastAttempt(t *testing.T, d *lang.Dump, pod store.Key) *lang.Dump {
	var tried time.Time
	placed := map[types.UID]time.Time{}
	for other := range lang.Dumped[*kinds.Other](d) {
		if other.Kind != "Event" {
			continue
		}
		data, err := json.Marshal(other)
		require.NoError(t, err)
		var e corev1.Event
		require.NoError(t, json.Unmarshal(data, &e))
		about, at := e.InvolvedObject, e.EventTime.Time
		if e.Series != nil {
			at = e.Series.LastObservedTime.Time
		}
		if e.Reason == "Scheduled" {
			placed[about.UID] = at
		} else if e.Reason == "FailedScheduling" && about.Namespace == pod.Namespace && about.Name == pod.Name && at.After(tried) {
			tried = at
		}
	}
	require.NotZero(t, tried, "no event tells when %s was tried", pod)
	then := &lang.Dump{Name: d.Name, Taken: d.Taken, Version: d.Version}
	then.Objects = slices.DeleteFunc(slices.Clone(d.Objects), func(o kinds.Object) bool { return placed[o.GetUID()].After(tried) })
	return then
}

func firstMessage(rec *sim.Recording, key store.Key) string {
	for _, f := range rec.Frames {
		if pod, there := store.Get[*corev1.Pod](f.Store, key.Namespace, key.Name); there {
			if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil {
				return c.Message
			}
		}
	}
	return ""
}
