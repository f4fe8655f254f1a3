package tui

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWordsForTime(t *testing.T) {
	s := atPresent(t)
	at := s.view.at
	s.command("pause")
	s.command("step 7s")
	s.sees("live, paused")
	require.Equal(t, at+7*second, s.view.at)
	s.command("speed 10x")
	s.sees("live, 10x")
	for _, line := range []string{"speed", "speed NaN", "step -1s"} {
		s.command(line)
		require.Equal(t, wrong, s.note.tone, line)
	}
}
