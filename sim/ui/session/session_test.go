package session

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// load reads a run of an embedded scenario.
func load(t testing.TB, name, variant string) *scenarios.Scenario {
	t.Helper()
	var c scenarios.Choice
	if variant != "" {
		c.Variants = []string{variant}
	}
	s, err := scenarios.Single(scenarios.Load(name, c))
	require.NoError(t, err)
	return s
}

func simulate(t testing.TB, s *scenarios.Scenario) *sim.Recording {
	t.Helper()
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

// made builds an action from the texts of its fields.
func made(t testing.TB, key string, texts map[string]string) scenarios.Action {
	t.Helper()
	for _, kind := range scenarios.Actions() {
		if kind.Key == key {
			do, err := kind.Make(texts)
			require.NoError(t, err)
			return do
		}
	}
	require.Fail(t, "no action "+key)
	return nil
}

// before returns the events of a trace up to just before an instant, one per line. A changed run has no
// events about expectations, so it numbers the others differently.
func before(rec *sim.Recording, at time.Duration) []string {
	var lines []string
	numbers := map[int]int{}
	for _, e := range rec.Events {
		if e.At < at && e.Kind != trace.KindExpectation {
			numbers[e.Seq] = len(lines) + 1
			e.Seq, e.Cause = numbers[e.Seq], numbers[e.Cause]
			lines = append(lines, fmt.Sprintf("%+v", e))
		}
	}
	return lines
}

// A command changes nothing before its instant, and a saved session replays to the same trace.
func TestForksLeaveThePastAlone(t *testing.T) {
	commands := []fork.Command{
		{Line: "kill mysql-0", Do: made(t, "kill", map[string]string{"target": "mysql-0"})},
		{Line: "cut node-a", Do: made(t, "partition", map[string]string{"from": "node node-a"}), Last: 20 * time.Second},
		{Line: "crash node-b", Do: made(t, "crash", map[string]string{"target": "node node-b"})},
	}
	for _, of := range [][2]string{{"primary-crash", ""}, {"partial-partition", "held"}, {"rolling-update-partition", ""}} {
		t.Run(of[0], func(t *testing.T) {
			base := load(t, of[0], of[1])
			s := New(base)
			unforked := simulate(t, s.Scenario())
			random := rand.New(rand.NewPCG(7, uint64(len(of[0]))))
			for _, d := range commands {
				d.At = time.Duration(random.Int64N(int64(base.For)))
				require.Zero(t, s.Act(d))
				forked := simulate(t, s.Scenario())
				require.Equal(t, before(unforked, d.At), before(forked, d.At), "%v at %v", d.Line, d.At)
				require.NotEqual(t, unforked.Hash, forked.Hash)
				replays(t, s, forked)
				s.Undo()
			}
		})
	}
}

// A command at the very instant at which a fault is healed leaves even the healing as it was.
func TestWhatWasSeenStays(t *testing.T) {
	s := New(load(t, "partial-partition", "held"))
	seen := simulate(t, s.Scenario())
	healed := slices.IndexFunc(seen.Events, func(e sim.Event) bool { return e.Verb == "heal" })
	scene := story.Of(seen).At(seen.Events[healed].At)
	d, err := command.Parse("cut node-b", scene, s.Scenario())
	require.NoError(t, err)
	s.Act(d)
	require.Equal(t, before(seen, scene.At+1), before(simulate(t, s.Scenario()), scene.At+1))

	scene.At = s.Base.For - 1
	_, err = s.Read(story.Of(seen).World(), Line{Text: "cut node-b", At: scene.At})
	require.NoError(t, err, "a command at the end extends the run")
}

// replays checks that the file written for a session gives the same run.
func replays(t testing.TB, s *Session, rec *sim.Recording) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.yaml")
	f, err := s.File(rec)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, f.Text, 0o600))
	again, err := scenarios.Single(scenarios.Load(file, scenarios.Choice{}))
	require.NoError(t, err, string(f.Text))
	require.Equal(t, rec.Hash, simulate(t, again).Hash, string(f.Text))
}

func TestActingIsAForkThatIsUndone(t *testing.T) {
	base := load(t, "primary-crash", "")
	steps := len(base.Steps)
	s := New(base)
	kill := made(t, "kill", map[string]string{"target": "mysql-0"})
	at := func(seconds int) fork.Command {
		return fork.Command{At: time.Duration(seconds) * time.Second, Line: fmt.Sprint("kill mysql-", seconds), Do: kill}
	}

	require.Equal(t, []int{0, 0, 0}, []int{s.Act(at(10)), s.Act(at(30)), s.Act(at(30))})
	require.Equal(t, 2, s.Act(at(20)), "what came later is left")
	require.Equal(t, []fork.Command{at(10), at(20)}, s.Commands())
	require.Len(t, base.Steps, steps)
	require.Len(t, s.Scenario().Steps, steps+2)

	back, ok := s.Undo()
	require.True(t, ok)
	require.Equal(t, 20*time.Second, back)
	require.Equal(t, []fork.Command{at(10), at(30), at(30)}, s.Commands(), "one undo takes the fork back")
	_, ok = s.Redo()
	require.True(t, ok)
	require.Equal(t, []fork.Command{at(10), at(20)}, s.Commands())
	s.Undo()
	require.Zero(t, s.Act(at(40)))
	_, ok = s.Redo()
	require.False(t, ok, "what was taken back is forgotten when something else is done")
	for range 4 {
		s.Undo()
	}
	require.Empty(t, s.Commands())
	_, ok = s.Undo()
	require.False(t, ok)
}

// Steps are named after what was typed, and each name is unique. Steps without a name in the file get one, so that commands can heal them.
func TestStepsHaveNames(t *testing.T) {
	base := load(t, "primary-crash", "")
	base.Steps[0].Name = "step 1"
	s := New(base)
	kill := made(t, "kill", map[string]string{"target": "mysql-0"})
	for _, line := range []string{"kill mysql-0", "kubectl  Delete pod/mysql-0", "kill mysql-0", "!!", strings.Repeat("kill ", 40)} {
		s.Act(fork.Command{Line: line, Do: kill})
	}
	s.Act(fork.Command{Line: "heal step 1", Do: made(t, "heal", map[string]string{"step": "step 1"})})
	var names []string
	for _, step := range s.Scenario().Steps {
		names = append(names, step.Name)
	}
	require.Equal(t, []string{"step 1", "kill-mysql-0", "delete-pod-mysql-0", "kill-mysql-0-2", "you", "kill-kill-kill-kill-kill-kill-kill-kill", "heal-step-1"}, names)
	require.Equal(t, "step 1", base.Steps[0].Name)
	replays(t, s, simulate(t, s.Scenario()))
}

// A file counts for the commands that it was made with, even if it is stored after the next command.
func TestUnsavedCommands(t *testing.T) {
	s := New(load(t, "primary-crash", ""))
	kill := fork.Command{At: time.Second, Line: "kill mysql-0", Do: made(t, "kill", map[string]string{"target": "mysql-0"})}
	require.Zero(t, s.Unsaved())
	s.Act(kill)
	require.Equal(t, "primary-crash-session.yaml", s.FileName())
	f, err := s.File(&sim.Recording{Seed: 1})
	require.NoError(t, err)
	s.Act(kill)
	s.Saved(f)
	require.Equal(t, 2, s.Unsaved())
	require.Equal(t, "primary-crash-session-2.yaml", s.FileName())
	s.Undo()
	require.Zero(t, s.Unsaved())
}

func TestFurther(t *testing.T) {
	for length, by := range map[time.Duration]time.Duration{10 * time.Second: time.Minute, 30 * time.Minute: 5 * time.Minute, 4 * time.Hour: time.Hour} {
		require.Equal(t, by, New(&scenarios.Scenario{For: length}).Further())
	}
}

// The comparison opens at the first consequence of the command, not at the command itself.
func TestParting(t *testing.T) {
	s := New(&scenarios.Scenario{})
	s.Act(fork.Command{At: 5 * time.Second})
	was := &narration.Narration{Moments: []narration.Moment{{At: 8 * time.Second, Text: "The backup ends."}}}
	now := &narration.Narration{Moments: []narration.Moment{{At: 5 * time.Second, Cause: true, Text: "node-a loses power."}, was.Moments[0]}}
	at, differ := s.Parting(was, now)
	require.Equal(t, []any{5 * time.Second, false}, []any{at, differ})
	now.Moments = append(now.Moments, narration.Moment{At: time.Minute, Text: "Kubernetes evicts db-0."})
	at, differ = s.Parting(was, now)
	require.Equal(t, []any{time.Minute, true}, []any{at, differ})
}

// A session plays the run of its scenario, whose names of steps decide random choices. Its file keeps them, although a sequence moves the steps.
func TestUnnamedStepsKeepTheirRun(t *testing.T) {
	base := load(t, "primary-crash", "")
	base.Steps, base.Expect, base.Moments, base.Notes, base.Clients, base.For = nil, nil, nil, nil, nil, time.Minute
	for _, text := range []string{"{at: 30s, sequence: [{kill: mysql-0}, {after: 1s, kill: mysql-1}]}", "{name: step 2, at: 40s, degrade: {from: mysql-0, loss: 0.3}}"} {
		steps, err := scenarios.ParseStep(base, text)
		require.NoError(t, err)
		base.Steps = append(base.Steps, steps...)
	}
	s := New(base)
	rec := simulate(t, s.Scenario())
	require.Equal(t, simulate(t, base).Hash, rec.Hash)
	for _, line := range []string{"heal step 2", `heal "step 2"`, "heal step-2"} {
		heal, err := command.Parse(line, story.Of(rec).At(50*time.Second), base)
		require.NoError(t, err, line)
		require.Equal(t, scenarios.Heal{Step: "step 2"}, heal.Do)
		if len(s.Commands()) == 0 {
			s.Act(heal)
		}
	}
	replays(t, s, simulate(t, s.Scenario()))
}
