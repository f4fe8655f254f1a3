package learn

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

func TestTheFirstLessonDrawsItsLossWhenItHappens(t *testing.T) {
	lesson, err := lessons.Load("data-dies-with-the-container")
	require.NoError(t, err)
	showing, err := workshop.Show(t.Context(), lesson, 1)
	require.NoError(t, err)
	picture := tui.NewPicture(showing.Rec, tui.Look{})
	drawn := func(stop int) string {
		return ansi.Strip(strings.Join(picture.Draw(showing.Stops("en")[stop].At, 80, 18), "\n"))
	}
	require.NotContains(t, drawn(0), "lost")
	require.Contains(t, drawn(2), "300 lost")
	require.Contains(t, drawn(2), "!!!!")
	require.Contains(t, drawn(4), "430 lost")
}
