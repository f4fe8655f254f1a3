package diagram

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

var played = map[string]*Diagrams{}

// play runs a scenario of the library: "name", which is its first run, or "name variant".
func play(t testing.TB, run string) *Diagrams {
	t.Helper()
	if played[run] == nil {
		fields := strings.Fields(run)
		all, err := scenarios.Load(fields[0], scenarios.Choice{Variants: fields[1:]})
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), all[0], sim.Options{Seed: 1})
		require.NoError(t, err)
		played[run] = Of(story.Of(rec))
	}
	return played[run]
}

func (d *Diagrams) lineupAt(at time.Duration) *Lineup { return &d.Lineups(d.story.At(at), "")[0] }

func TestSubjectsOfScenarios(t *testing.T) {
	for run, want := range map[string]story.Subject{
		"ordered-start": story.Ordering, "rolling-update-partition": story.Update, "primary-crash": story.Writes,
		"split-vote together": story.Election, "backup-silently-dead bug": story.Backups,
	} {
		s := play(t, run).story
		require.Equal(t, want, s.Subject(), run)
		require.Contains(t, s.Subjects(), want, run)

		// What happens in the run is enough, without a name or a topic.
		rec, scenario := *s.Rec, *s.Rec.Scenario
		rec.Scenario, scenario.Name, scenario.Teaches = &scenario, "mine", ""
		require.Equal(t, want, story.Of(&rec).Subject(), run)
	}
}

func TestSandboxFollowsWhatGoesOn(t *testing.T) {
	rec := *play(t, "rolling-update-partition").story.Rec
	scenario := *rec.Scenario
	rec.Scenario, scenario.Teaches, scenario.Planned = &scenario, "", time.Minute
	s := story.Of(&rec)
	require.Equal(t, story.Ordering, s.SubjectAt(5*time.Second))
	require.Equal(t, story.Update, s.SubjectAt(70*time.Second))
	require.Equal(t, story.Writes, s.SubjectAt(rec.Virtual))
}

// At every change of a pod, the pod drawn as next is the one that the controller really creates or deletes next,
// unless a step of the scenario comes in between.
func TestNextIsWhatTheControllerDoes(t *testing.T) {
	for _, run := range []string{
		"ordered-start", "scale-up-down", "rolling-update-partition", "statefulset-basics",
		"broken-rollout-wont-rollback", "partition-canary-surprises", "rolling-update-quorum-loss",
	} {
		d, compared := play(t, run), 0
		events := d.story.Rec.Events
		for i, e := range events {
			if e.Kind != "Pod" || len(d.story.At(e.At).Sets) == 0 {
				continue
			}
			l := d.lineupAt(e.At)
			checkAgainstFrame(t, l)
			for _, subject := range []story.Subject{story.Ordering, story.Update} {
				next := l.Next(subject)
				real, disturbed := nextAction(events[i:], subject)
				if disturbed || real == nil || subject == story.Update && next == nil && l.outdated == l.held {
					continue
				}
				require.NotNil(t, next, "%s at %v: %s %s follows", run, e.At, real.Verb, real.Name)
				require.Equal(t, real.Name, next.Pod, "%s, %s at %v", run, subject, e.At)
				require.Equal(t, real.Verb == trace.VerbCreate, next.Action == Create, "%s at %v", run, e.At)
				compared++
			}
		}
		require.Greater(t, compared, 5, run)
	}
}

// nextAction returns what the controller next does to a pod after the first event.
func nextAction(events []sim.Event, subject story.Subject) (action *sim.Event, disturbed bool) {
	for i := range events {
		e := &events[i]
		acts := e.Verb == trace.VerbDelete || e.Verb == trace.VerbCreate && subject == story.Ordering
		switch {
		case e.At == events[0].At:
		case e.Kind == trace.KindStep && e.Verb == trace.VerbBegin:
			return nil, true
		case e.Kind == "Pod" && e.Actor == "statefulset-controller" && acts:
			return e, false
		}
	}
	return nil, false
}

// checkAgainstFrame checks that the words of a lineup agree with the pods that it draws.
func checkAgainstFrame(t *testing.T, l *Lineup) {
	t.Helper()
	require.True(t, slices.IsSortedFunc(l.Slots, func(a, b Slot) int { return a.Index - b.Index }))
	for _, turn := range l.Turns {
		if turn.After.Pod != "" && turn.After.Until == Ready {
			awaited := l.slotOf(turn.After.Pod).Pod
			require.True(t, awaited == nil || !awaited.Ready, "%+v waits for a pod that is Ready", turn)
		}
	}
	for _, subject := range []story.Subject{story.Ordering, story.Update} {
		caption := l.Caption(subject)
		require.NotContains(t, caption["en"]+caption["zh"], "%!")
		for place, slot := range l.Slots {
			if slot.Wanted && strings.Contains(caption["en"], "all pods as Ready") {
				require.True(t, slot.Pod.Ready)
			}
			if slot.Wanted && strings.Contains(caption["en"], "the same revision") {
				require.True(t, slot.Revision.Target)
			}
			if slot.Held {
				require.Less(t, place, l.Line(int(l.Partition)))
			}
		}
	}
}

func TestCanary(t *testing.T) {
	d := play(t, "rolling-update-partition")
	l := d.lineupAt(75 * time.Second)
	var letters string
	for _, slot := range l.Slots {
		letters += slot.Revision.Letter()
	}
	require.Equal(t, "AAB", letters)
	require.Equal(t, 2, l.Line(int(l.Partition)))
	require.Nil(t, l.Next(story.Update))
	canary := l.Slots[2]
	require.Equal(t, []Change{Kept, Kept, Changed}, []Change{canary.Name.Change, canary.PVC.Change, canary.IP.Change})
	require.Empty(t, l.Slots[1].IP.Change)
	require.Less(t, d.story.Rec.Requests[0].From, d.story.Rec.Steps[0].From, "the writer starts before the canary")
}

func TestBackupsThatSilentlyStop(t *testing.T) {
	for variant, want := range map[string][]BackupState{
		"bug":      {Completed, Completed, Stuck, Missed, Missed},
		"deadline": {Completed, Completed, Failed, Failed, Failed},
		"cure":     {Completed, Completed, Completed, Completed, Completed},
	} {
		timeline := play(t, "backup-silently-dead "+variant).Timeline()
		var states []BackupState
		for _, b := range timeline.Backups {
			states = append(states, b.StateAt(timeline.Length))
		}
		require.Equal(t, want, states, variant)
		require.Nil(t, timeline.RestoreAt(30*time.Minute).From)
	}
	timeline := play(t, "backup-silently-dead bug").Timeline()
	require.Equal(t, 2*time.Hour, timeline.RestoreAt(timeline.Length).Reaches.Round(time.Minute))
}

// These scenarios restore their newest backup, so the picture must have foretold exactly what they lose.
func TestRestoreLosesWhatWasDrawn(t *testing.T) {
	for _, run := range []string{
		"backup-of-a-lagging-replica", "backup-never-restored", "backup-empty-file",
		"restored-etcd-and-its-watchers", "snapshot-in-the-claim-template",
	} {
		d := play(t, run)
		var disaster time.Duration
		for _, write := range d.story.Rec.Lost {
			disaster = max(disaster, write.At)
		}
		require.NotZero(t, disaster, run)
		require.Equal(t, len(d.story.Rec.Lost), d.Timeline().RestoreAt(disaster).Loses, run)
	}
}

func TestDestroyedBackupsRestoreNothing(t *testing.T) {
	for _, run := range []string{
		"backup-replaces-the-good-copy", "snapshot-deleted-too-early",
		"snapshots-in-the-storage-that-fails", "namespace-deleted-with-its-snapshots",
	} {
		timeline := play(t, run).Timeline()
		require.Equal(t, Deleted, timeline.Backups[0].StateAt(timeline.Length), run)
		require.Nil(t, timeline.RestoreAt(timeline.Length).From, run)
	}
}

func TestGoodBackupHidesNoOtherDatabase(t *testing.T) {
	write := []*invariants.Operation{{Call: 1, Return: 2}}
	timeline := Timeline{
		writes: map[string][]*invariants.Operation{"a": write, "b": write},
		Backups: []*Backup{
			{Series: "CronJob b", Phases: []Phase{{3, Failed}}},
			{Series: "CronJob a", Of: "a", Reaches: 4, Phases: []Phase{{4, Completed}}},
		},
	}
	restore := timeline.RestoreAt(5)
	require.Equal(t, 1, restore.Loses)
	require.Len(t, restore.Trouble, 1)
}

func BenchmarkLineups(b *testing.B) {
	d := play(b, "rolling-update-partition")
	scene := d.story.At(90 * time.Second)
	for b.Loop() {
		d.Lineups(scene, "")
	}
}
