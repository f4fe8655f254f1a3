package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/sim/view/story"
	"statefulsim/tui/internal/film"
)

// The film shows the failover from just before it to the outcome, with every moment. It is the same each time.
func TestFilm(t *testing.T) {
	rec := simulate(t, load(t, "primary-crash", ""))
	f := Film(rec)
	screens := func(i int) string { return ansi.Strip(f.Frames[i].Screen) }
	require.Contains(t, screens(0), "★ mysql-0 primary")
	require.Contains(t, screens(len(f.Frames)-1), "★ mysql-2 primary")
	told := indexStory(rec).told
	require.Contains(t, screens(len(f.Frames)-1), told.Outcome.Headline)
	for _, m := range told.Moments {
		long := slices.ContainsFunc(f.Frames, func(f film.Frame) bool {
			return f.For > time.Second && strings.Contains(ansi.Strip(f.Screen), words.Clock(m.At, rec.Virtual)+"  "+beginning(m.Text))
		})
		require.True(t, long || m.At < told.Start(), m.Text)
	}
	for i := range f.Frames {
		require.Equal(t, f.Height, strings.Count(f.Frames[i].Screen, "\n")+1)
	}
	require.Equal(t, f, Film(rec))
}

// What clients went through is counted on from the last instant, and is the same as counted from the beginning.
func TestCountsUntilNow(t *testing.T) {
	s := story.Of(simulate(t, load(t, "primary-crash", "")))
	v := view{story: s, memo: &memo{}}
	for _, at := range []time.Duration{0, 70 * time.Second, 78 * time.Second, 75 * time.Second, 119 * time.Second, 120 * time.Second} {
		v.at = at
		fresh := view{story: s, at: at}
		for i, c := range fresh.soFar() {
			want, got := c.Buckets[0], v.soFar()[i].Buckets[0]
			require.Equal(t, [4]int{want.OK, want.Failed, want.Unknown, want.Lost}, [4]int{got.OK, got.Failed, got.Unknown, got.Lost}, "%s at %s", c.Name, at)
		}
	}
	require.Equal(t, s.Rec.Clients[0].Acknowledged, v.soFar()[0].Buckets[0].OK)
}
