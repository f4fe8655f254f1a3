package tui

import (
	"slices"

	"statefulsim/sim/view/inspect"
)

// turn moves the focus to the next pane that is not empty.
func (m *model) turn(by int) {
	m.beside.on = false
	empty := m.emptyPanes()
	for m.focus = (m.focus + pane(by) + panes) % panes; empty[m.focus]; m.focus = (m.focus + pane(by) + panes) % panes {
	}
}

// move selects the next thing in the focused pane, in reading order. A pane without things scrolls.
func (m *model) move(by int) {
	in := m.layout.panes[m.focus].inside()
	if m.focus == eventsPane {
		m.step(by)
		return
	}
	d, _ := m.seen(m.focus)
	spots := d.spots
	if m.focus == inspectorPane || len(spots) == 0 {
		m.scroll(m.focus, by)
		return
	}
	at := slices.IndexFunc(spots, func(s spot) bool { return s.Thing == m.view.selected })
	if at < 0 {
		at = max(-by, 0) - 1 // start just outside the list
	}
	for at += by; at >= 0 && at < len(spots) && spots[at].Thing == m.view.selected; at += by {
	}
	if at < 0 || at >= len(spots) {
		m.scroll(m.focus, by)
		return
	}
	m.choose(spots[at].Thing)
	m.reveal(spots[at].y, in.h)
}

// choose selects a thing, and scrolls the inspector to the top.
func (m *model) choose(t inspect.Thing) {
	if t != m.view.selected {
		m.view.selected = t
		m.scrolled[inspectorPane] = 0
	}
}

// reveal scrolls the focused pane so that a line is visible.
func (m *model) reveal(y, height int) {
	at := &m.scrolled[m.focus]
	*at = min(max(*at, y-height+1), y)
}

func (m *model) page(by int) {
	h := m.layout.panes[m.focus].inside().h
	if m.focus == eventsPane {
		m.step(by * max(h-2, 1))
		return
	}
	m.scroll(m.focus, by*max(h-1, 1))
}

// scroll scrolls a pane, within its limits.
func (m *model) scroll(p pane, by int) {
	in := m.layout.panes[p].inside()
	to := max(m.scrolled[p]+by, 0)
	m.scrolled[p] = max(min(to, len(m.drawing(p, in.w, in.h+to).lines)-in.h), 0)
}

// firstThing returns the selection for a newly opened story: the primary, or otherwise any pod or node.
func (m *model) firstThing() (t inspect.Thing) {
	for _, zone := range m.view.scene.Zones {
		for _, node := range zone.Nodes {
			if t.Kind == "" {
				t = inspect.Thing{Kind: "node", Name: node.Name}
			}
			for _, pod := range node.Pods {
				if t.Kind == "node" || pod.Role == "primary" {
					t = podThing(&pod)
				}
				if pod.Role == "primary" {
					return t
				}
			}
		}
	}
	return t
}
