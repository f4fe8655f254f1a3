package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/view/story/diagram"
)

// stop is a place in a drawing to which the partition's line can be dragged.
type stop struct {
	area      rect
	set       string
	partition int
	hasLine   bool
}

// movePartition returns the action of a key that moves the partition of the selected StatefulSet.
func movePartition(by int) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd {
		all := m.view.lineups()
		if len(all) == 0 {
			m.say(hint, "there is no StatefulSet at this instant")
			return nil
		}
		set := all[0]
		if len(all) > 1 && set.FullName() != m.view.selectedSet() {
			m.say(hint, "there are several StatefulSets: select one, or one of its pods, first")
			return nil
		}
		// After quick key presses, the screen does not show the earlier ones yet.
		if asked := m.view.pictures.asked; asked.set == set.FullName() {
			set.Partition = int32(asked.partition)
		}
		return m.setPartition(&set, int(min(set.Partition, set.Replicas))+by)
	}
}

// setPartition gives the command that the user could also type.
func (m *model) setPartition(set *diagram.Lineup, partition int) tea.Cmd {
	switch {
	case !set.HasPartition():
		m.say(hint, set.FullName()+" has the update strategy "+set.Strategy+": only RollingUpdate has a partition")
	case partition < 0:
		m.say(hint, "the partition is 0 already, so an update reaches every pod")
	case partition > int(set.Replicas) && set.Partition >= set.Replicas:
		m.say(hint, "the partition already keeps every pod from being updated")
	case partition != int(set.Partition):
		m.view.pictures.asked = stop{set: set.FullName(), partition: partition}
		return m.order("set partition " + set.FullName() + " " + count(partition))
	}
	return nil
}

// dragPartition lets the mouse move the partition's line, and reports whether the message was for that.
func (m *model) dragPartition(msg tea.MouseMsg) (cmd tea.Cmd, handled bool) {
	at, pictures := msg.Mouse(), &m.view.pictures
	in := m.layout.panes[subjectPane].inside()
	_, pressed := msg.(tea.MouseClickMsg)
	mayGrab := pressed && at.Button == tea.MouseLeft && in.has(at.X, at.Y)
	hidden := m.covered() || m.beside.on || in.w == 0
	if pressed || hidden {
		pictures.drag = nil
	}
	if hidden || pictures.drag == nil && !mayGrab {
		return nil, false
	}
	d, first := m.seen(subjectPane)
	x, y := at.X-in.x, at.Y-in.y+first
	switch msg.(type) {
	case tea.MouseClickMsg:
		if i := slices.IndexFunc(d.stops, func(s stop) bool { return s.hasLine && s.area.has(x, y) }); i >= 0 {
			pictures.drag = &d.stops[i]
		}
		return nil, pictures.drag != nil
	case tea.MouseMotionMsg:
		own := slices.DeleteFunc(d.stops, func(s stop) bool { return s.set != pictures.drag.set })
		if len(own) > 0 {
			nearest := slices.MinFunc(own, func(a, b stop) int { return a.area.distance(x, y) - b.area.distance(x, y) })
			pictures.drag = &nearest
		}
	case tea.MouseReleaseMsg:
		to := pictures.drag
		pictures.drag = nil
		for _, set := range m.view.lineups() {
			if set.FullName() == to.set && set.Line(to.partition) != set.Line(int(set.Partition)) {
				return m.setPartition(&set, to.partition), true
			}
		}
	}
	return nil, true
}

// distance returns how many cells a position is away from a rect.
func (r rect) distance(x, y int) int {
	return max(r.x-x, x-(r.x+r.w-1), 0) + max(r.y-y, y-(r.y+r.h-1), 0)
}
