package tui

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Both futures are shown at the same instant, whichever was run last.
func TestBothFutures(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("b")
	s.sees("nothing to compare yet")
	before := s.story
	s.command("delete pod mysql-2")
	s.press("end", "b")
	at, differ := s.session.Parting(before.told, s.story.told)
	require.True(t, differ)
	require.Equal(t, at, s.view.at, "it opens at the first difference")
	require.Greater(t, at, s.session.Commands()[0].At)
	s.goTo(80 * second)
	s.press("right")
	require.Same(t, before, s.beside.was, "the previous story is not run again")
	s.sees("─ before ")
	s.sees("with: delete pod mysql-2")
	require.Contains(t, s.differenceNow(), "mysql-2 is ContainerCreating (was Ready, primary)")
	s.sees("right now  " + beginning(s.differenceNow()))
	s.sees(before.told.Outcome.Figures[0].Value + " → " + s.story.told.Outcome.Figures[0].Value)
	s.press(".")
	require.Equal(t, s.view.at, s.beside.view.at)

	s.command("kill mysql-1")
	s.sees("with: kill mysql-1")
	require.Equal(t, s.session.Before().Key(), s.beside.key)
	s.press("u")
	s.sees("with: delete pod mysql-2")
	require.Equal(t, before.Rec.Hash, s.beside.was.Rec.Hash, "it is run again")
	s.press("esc")
	require.False(t, s.beside.on)
	s.press("b", "u")
	require.False(t, s.beside.on, "there is nothing to compare with")
	for _, size := range sizes {
		s := opened(t, options("primary-crash"), size.width, size.height)
		s.command("kill mysql-1")
		s.press("b")
		s.whole()
	}
}

func TestClosingTheComparisonReturnsToThePresent(t *testing.T) {
	s := atPresent(t)
	s.command("kill mysql-1")
	s.press(".", ".", "b")
	require.False(t, s.atPresent())
	s.press("esc")
	require.True(t, s.atPresent())
}
