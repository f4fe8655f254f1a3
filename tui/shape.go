package tui

import (
	"time"

	"statefulsim/sim/view/story"
)

// shape returns what the layout depends on now.
func (m *model) shape() shape {
	s := shape{
		w: m.width, h: m.height, focus: m.focus, zoomed: m.zoomed,
		wanted: m.captionLength(), outcome: m.outcomeLength(),
		compared: m.beside.on && m.chooser == nil, several: m.hasClusters(),
		empty: m.emptyPanes(), members: m.memberLines(), subject: paneOf(m.view.pictures.subject),
	}
	if m.story != nil && s.w >= wideWidth && s.h >= wideHeight {
		s.cluster = m.clusterLines(s.leftWidth()-2, s.h*3/5)
	}
	return s
}

// clusterRoom is the most lines that the cluster pane has needed in a size.
type clusterRoom struct {
	story                *story.Story
	width, height, lines int
}

// clusterLines returns how many lines the cluster pane needs, with its border.
// It samples the whole story and never shrinks, so that the panes stand still during playback.
func (m *model) clusterLines(width, height int) int {
	const samples, border, spare = 3, 2, 1
	room := &m.view.kept().clusterRoom
	if room.width != width || room.height != height {
		*room = clusterRoom{width: width, height: height}
	}
	for i := time.Duration(samples); room.story != m.view.story && i > 0 && room.lines < height; i-- {
		v := m.view
		v.at = m.story.end() / samples * i
		v.scene = v.story.At(v.at)
		room.lines = max(room.lines, newCluster(&v, width).neededLines(height))
	}
	room.story = m.view.story
	return room.lines + spare + border
}
