package tui

import (
	"runtime/debug"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/ui/sandbox"
)

// continuing gives options a runner, as sim tui does.
func continuing(t testing.TB, o Options) Options {
	runner := &sim.Runner{Seed: 1}
	t.Cleanup(func() { require.NoError(t, runner.Close()) })
	o.Continue = runner.Run
	return o
}

func atPresent(t testing.TB) *fakeTerminal {
	o := continuing(t, options("primary-crash"))
	o.AtPresent = true
	return opened(t, o, 120, 40)
}

func TestTimeContinuesAfterTheEnd(t *testing.T) {
	s := opened(t, continuing(t, options("primary-crash")), 120, 40)
	s.press("G", "space")
	end := s.view.at
	s.do(s.passTime(second))
	require.Equal(t, end+second, s.view.at)
	s.sees("live, 1x")
	s.press(">", ".")
	require.Equal(t, end+62*second, s.view.at)
	s.press("space")
	s.sees("live, paused")
	s.press(",")
	s.sees("looking back")
}

func TestCommandWaitsForTheAdvancingPresent(t *testing.T) {
	s := atPresent(t)
	end := s.view.at
	s.hold = true
	s.do(s.passTime(second))
	s.command("kill mysql-1")
	s.release()
	require.Equal(t, end+second+time.Millisecond, s.session.Commands()[0].At)
	require.Equal(t, 1, s.session.Branch())
	require.True(t, s.atPresent() && s.player.on)
	s.press("m")
	s.reads("mysql-1 is Ready again")
}

func TestLookingBackStopsTheClock(t *testing.T) {
	s := atPresent(t)
	s.press(",")
	require.False(t, s.player.on)
	s.press("G")
	require.True(t, s.player.on)
}

func TestCommandsAndSkipsKeepTheirOrder(t *testing.T) {
	s := atPresent(t)
	end := s.view.at
	s.hold = true
	s.command("for 130s")
	s.command("kill mysql-1")
	s.command("for 3s")
	s.command("kill mysql-2")
	s.release()
	require.InDelta(t, 130, (s.session.Commands()[0].At - end).Seconds(), 0.5)
	require.InDelta(t, 133, (s.session.Commands()[1].At - end).Seconds(), 0.5)
}

func TestEscapeStopsALongSkip(t *testing.T) {
	s := atPresent(t)
	end := s.view.at
	s.hold = true
	s.command("for 100h")
	s.sees("esc stops")
	s.press("esc")
	s.release()
	require.Equal(t, end+longestAdvance, s.view.at)
}

func TestBranchesAreKept(t *testing.T) {
	s := atPresent(t)
	s.command("kill mysql-1")
	first := s.story.Rec.Hash
	s.press(",", ",")
	s.command("kill mysql-2")
	s.sees("new branch 2")
	s.press("B")
	s.sees("last: kill mysql-1")
	s.press("up", "enter")
	require.Equal(t, first, s.story.Rec.Hash)
	s.press("u")
	s.sees("back on branch 2")
}

func TestCommandAtTheEndExtendsTheRunUntilItsEffect(t *testing.T) {
	s := opened(t, continuing(t, options("primary-crash")), 120, 40)
	s.press("G")
	s.command("crash node-b")
	require.Nil(t, s.prompt)
	s.press("r")
	require.Equal(t, 11*time.Minute, s.story.end(), "as in the browser")
	s.reads("Terminating")
	s.reads("Intervention: not fixed yet")
	s.reads("expectations do not judge it")
	require.True(t, s.story.Rec.Passed())
}

// The time from a command at the present until the screen shows it, in each sandbox and in a scenario that goes on.
func BenchmarkCommandAtThePresent(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(30)) // as in sim tui
	runs := []*scenarios.Scenario{load(b, "primary-crash", "")}
	for _, database := range sandbox.Databases() {
		run, err := sandbox.Of(database.Name, scenarios.Choice{})
		require.NoError(b, err)
		runs = append(runs, run)
	}
	for _, run := range runs {
		for _, age := range []time.Duration{9 * time.Minute, time.Hour} {
			b.Run(run.Name+"/"+age.String(), func(b *testing.B) {
				s := opened(b, continuing(b, Options{Runs: []*scenarios.Scenario{run}, AtPresent: true}), 160, 45)
				s.do(s.lengthen(age - run.For))
				for i := 0; b.Loop(); i++ {
					s.do(s.order([]string{"cordon ", "uncordon "}[i%2] + run.Cluster.Nodes[0].Name))
					s.View()
				}
				require.Len(b, s.session.Commands(), b.N)
			})
		}
	}
}
