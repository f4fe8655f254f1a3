package tui

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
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
}

func TestCommandAtTheEndExtendsTheRunUntilItsEffect(t *testing.T) {
	s := opened(t, continuing(t, options("primary-crash")), 120, 40)
	s.press("G")
	s.command("crash node-b")
	require.Nil(t, s.prompt)
	s.press("r")
	s.reads("Terminating")
	s.reads("Intervention: not fixed yet")
	s.reads("expectations do not judge it")
	require.True(t, s.story.Rec.Passed())
}

// The time from a command at the present until the screen shows it.
func BenchmarkCommandAtThePresent(b *testing.B) {
	for _, age := range []string{"7m", "58m"} {
		b.Run(age, func(b *testing.B) {
			s := atPresent(b)
			s.command("for " + age)
			for i := 0; b.Loop(); i++ {
				s.do(s.order([]string{"cordon node-a", "uncordon node-a"}[i%2]))
				s.View()
			}
			b.ReportMetric(float64(len(s.story.Rec.Events)), "events")
			b.ReportMetric(float64(len(s.story.Rec.Frames)), "frames")
		})
	}
}
