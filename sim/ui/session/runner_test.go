package session

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/story"
)

// user drives a live session, and counts how often its world has started again.
type user struct {
	*Session
	t       *testing.T
	runner  *sim.Runner
	rec     *sim.Recording
	replays int
}

func newUser(t *testing.T, base *scenarios.Scenario) *user {
	u := &user{Session: NewLive(base), t: t}
	var last time.Duration
	u.runner = &sim.Runner{Seed: 1, Progress: func(now time.Duration) {
		if now < last {
			u.replays++
		}
		last = now
	}}
	t.Cleanup(func() { require.NoError(t, u.runner.Close()) })
	u.wait(0)
	return u
}

func (u *user) wait(d time.Duration) {
	u.Advance(u.End() + d)
	var err error
	u.rec, err = u.runner.Run(u.t.Context(), u.Scenario())
	require.NoError(u.t, err)
	require.Equal(u.t, u.End(), u.rec.Virtual)
}

func (u *user) give(at time.Duration, line string) {
	meaning, err := u.Read(story.Of(u.rec).World(), Line{Text: line, At: at})
	require.NoError(u.t, err)
	u.Act(meaning.Commands...)
	u.wait(0)
}

// agreesWithOneRun compares the session's recording with a run that never paused.
func (u *user) agreesWithOneRun() {
	whole := simulate(u.t, u.Scenario())
	line, a, b := sim.FirstDifference(whole.Events, u.rec.Events)
	require.Equal(u.t, whole.Hash, u.rec.Hash, "line %d:\n%s\n%s", line, a, b)
	verdicts := func(r *sim.Recording) []any {
		return []any{r.Lost, r.Clients, r.Failovers, r.Cutovers, r.Violations, r.Pods, len(r.History)}
	}
	require.Equal(u.t, verdicts(whole), verdicts(u.rec))
}

func TestCommandsAtThePresentNeedNoReplay(t *testing.T) {
	u := newUser(t, load(t, "primary-crash", ""))
	for _, line := range []string{"kill the primary of mysql", "cordon node-a && delete pod mysql-1", "cut node-b for 5s",
		"set image sts/mysql mysql=mysql:9"} {
		u.give(u.End(), line)
		require.Empty(t, u.Refusal(u.rec))
		for range 10 {
			u.wait(1237 * time.Millisecond)
			require.Empty(t, u.rec.Lost, "Raft loses no write, whenever one looks")
		}
		u.agreesWithOneRun() // which also runs another bubble while this one pauses
	}
	require.Zero(t, u.replays)
	require.Len(t, u.Branches(), 1)
	replays(t, u.Session, u.rec)
}

func TestCommandInThePastKeepsTheOldBranch(t *testing.T) {
	u := newUser(t, load(t, "primary-crash", ""))
	u.give(u.End(), "kill mysql-1")
	u.wait(5 * time.Second)
	first := u.rec.Hash
	u.give(70*time.Second, "kill mysql-2")
	require.Equal(t, []int{2, 1, 1}, []int{u.Branch(), len(u.Commands()), u.replays})
	replays(t, u.Session, u.rec) // it ends before the scenario's own step
	second := u.rec.Hash
	for i, hash := range []string{first, second} {
		require.NoError(t, u.Switch(i+1))
		u.wait(0)
		require.Equal(t, hash, u.rec.Hash)
	}
	require.Equal(t, 2, u.Unsaved(), "each branch has one command")
	require.ErrorContains(t, u.Switch(3), "no branch 3")
}

func TestRunnerGoesOnAfterACancelledRun(t *testing.T) {
	u := newUser(t, load(t, "primary-crash", ""))
	ctx, cancel := context.WithCancel(t.Context())
	u.runner.Progress = func(time.Duration) { cancel() }
	long := u.Scenario()
	long.For = Longest
	_, err := u.runner.Run(ctx, long)
	require.ErrorIs(t, err, context.Canceled)
	u.wait(time.Second)
	u.agreesWithOneRun()
}

// Each pause counts the lost writes, which reads every member's data. That must not disturb any model.
func TestPausesChangeNoRunOfTheLibrary(t *testing.T) {
	for i, entry := range scenarios.All() {
		if i%25 != 0 && os.Getenv("SIM_MUST_TEST") == "" {
			continue
		}
		t.Run(entry.Name, func(t *testing.T) {
			runs, err := scenarios.Find(entry.Name)
			require.NoError(t, err)
			const pauses = 7
			base := *runs[0]
			base.Planned, base.For = base.For, min(base.For, 10*time.Minute)/pauses
			u := newUser(t, &base)
			for range pauses - 1 {
				u.wait(base.For)
			}
			require.Zero(t, u.replays)
			u.agreesWithOneRun()
		})
	}
}

func TestFailedCommandEndsItsLine(t *testing.T) {
	u := newUser(t, load(t, "primary-crash", ""))
	u.give(u.End(), "rollout undo sts/mysql && delete pod mysql-2")
	u.wait(time.Second)
	require.NotEmpty(t, u.Refusal(u.rec))
	require.False(t, u.rec.Steps[len(u.rec.Steps)-1].Began)
	replays(t, u.Session, u.rec)
}

func TestServedSessionGoesOn(t *testing.T) {
	base := load(t, "primary-crash", "")
	base.Served = true
	u := newUser(t, base)
	u.give(u.End(), "kill the primary of mysql")
	u.wait(10 * time.Second)
	require.Zero(t, u.replays)
	u.agreesWithOneRun()
}
