package tui

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
)

// atCanary opens an update that has stopped at partition 2.
func atCanary(t *testing.T, width, height int) *fakeTerminal {
	s := opened(t, options("rolling-update-partition"), width, height)
	s.goTo(75 * time.Second)
	s.sees("The update stops at partition 2.")
	return s
}

func TestOpensOnTheSubjectAndSwitches(t *testing.T) {
	s := atCanary(t, 80, 24)
	require.Regexp(t, `mysql-0 .* mysql-1 .*┃.* mysql-2 `, s.screen())
	for _, tab := range []string{"[2 raft]", "[1 cluster]", "[6 order]", "[6 update]"} {
		s.press("p")
		s.sees(tab)
		s.whole()
	}
}

func TestChosenPaneStays(t *testing.T) {
	for key, want := range map[string]pane{"a": subjectPane, "1": clusterPane} {
		s := opened(t, options("primary-crash"), 80, 24)
		s.press(key, ":")
		s.typed("set partition mysql 2")
		s.press("enter")
		require.Equal(t, want, s.focus, key)
	}
}

func TestKeysMoveThePartition(t *testing.T) {
	s := atCanary(t, 80, 24)
	for _, want := range []int32{1, 0, 0} {
		s.press("(")
		require.Equal(t, want, s.view.scene.Sets[0].Partition)
	}
	s.sees("the partition is 0 already")
}

func TestQuickKeysAddUp(t *testing.T) {
	s := atCanary(t, 80, 24)
	s.hold = true
	s.press("(", "(")
	s.release()
	s.goTo(76 * time.Second)
	require.Zero(t, s.view.scene.Sets[0].Partition)
}

func TestMouseDragsThePartition(t *testing.T) {
	for _, width := range []int{50, 160} { // a list, and cards
		s := atCanary(t, width, 45)
		at := func(place int) tea.Mouse {
			d, _ := s.seen(subjectPane)
			in, area := s.layout.panes[subjectPane].inside(), d.stops[place].area
			return tea.Mouse{X: in.x + area.x, Y: in.y + area.y, Button: tea.MouseLeft}
		}
		s.send(tea.MouseClickMsg(at(2)))
		s.send(tea.MouseMotionMsg(at(1)))
		s.sees("partition 1")
		require.Zero(t, s.session.Unsaved(), "only releasing the line changes the run")
		s.send(tea.MouseReleaseMsg(at(1)))
		require.EqualValues(t, 1, s.view.scene.Sets[0].Partition)
	}
}

func TestLargeTerminalIsUsed(t *testing.T) {
	s := opened(t, options("primary-crash"), 160, 45)
	d, _ := s.seen(clusterPane)
	require.LessOrEqual(t, s.layout.panes[clusterPane].inside().h-len(d.lines), 3)
	s.sees("6 order")
}

func TestBackupLegendHasOnlyWhatIsDrawn(t *testing.T) {
	s := opened(t, optionsOf(t, "backup-silently-dead", "bug"), 80, 24)
	s.sees("✓ completed")
	require.NotContains(t, s.screen(), "missed")
	s.goTo(5*time.Hour + 30*time.Minute)
	require.Regexp(t, `backups +✓ +✓ +! +○ +○ `, s.screen())
	s.sees("○ missed")
	s.sees("the last 3 h 30 min")
}

func TestLessonsDrawTheSubjectInChinese(t *testing.T) {
	p := NewPicture(recorded("rolling-update-partition"), Look{Chinese: true})
	require.Contains(t, ansi.Strip(strings.Join(p.Draw(75*time.Second, 78, 14), "\n")), "更新停在 partition 2")
	for width := 1; width < 130; width += 7 {
		for _, line := range p.Draw(90*time.Second, width, 14) {
			require.LessOrEqual(t, ansi.StringWidth(line), width)
		}
	}
}
