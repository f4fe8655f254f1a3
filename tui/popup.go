package tui

import (
	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/command"
)

// popup is the menu of a thing.
type popup struct {
	list
	title   string
	choices []command.Choice
	x, y    int // the preferred position
}

// openMenu shows the menu of the selected thing, in the middle of the screen.
func (m *model) openMenu() {
	m.openMenuAt(m.width/4, m.layout.area.y+2)
}

func (m *model) openMenuAt(x, y int) {
	t, object := m.view.selected, m.target()
	title := t.Kind + " " + t.Name
	if m.output() != nil {
		t, title = object.Thing(), object.Kind.String()+" "+object.Name
	} else if m.focus == eventsPane || t.Kind == "" {
		m.say(hint, "select a pod or a node first: press 1, then ↓")
		return
	}
	choices := command.Menu(t, m.view.scene, m.scenario())
	if object.Name != "" {
		choices = append(choices, m.objectChoices(object)...)
	}
	if choices = append(choices, command.Questions(t)...); len(choices) == 0 {
		m.say(hint, "this "+t.Kind+" has no menu; press : to type a command")
		return
	}
	m.showMenu(title, choices, x, y)
}

// showMenu opens a menu. An entry without a line only closes it.
func (m *model) showMenu(title string, choices []command.Choice, x, y int) {
	m.popup = &popup{list: list{n: len(choices)}, title: words.Printable(title), choices: choices, x: x, y: y}
}

func (m *model) pressPopup(key tea.KeyPressMsg) tea.Cmd {
	p := m.popup
	if p.press(key.String(), m.popupRect().h-2) {
		return nil
	}
	switch key.String() {
	case "j":
		p.move(1)
	case "k":
		p.move(-1)
	case "enter", "space":
		return m.pick()
	case "tab", ":":
		m.popup = nil
		return m.ask(commanding, p.choices[p.at].Line)
	case "esc", "q":
		m.popup = nil
	}
	return nil
}

// pick executes the chosen entry.
func (m *model) pick() tea.Cmd {
	line := m.popup.choices[m.popup.at].Line
	m.popup = nil
	if line == "" {
		return nil
	}
	return m.order(line)
}

// popupRect returns the position of the menu: the preferred one, moved as needed to fit on the screen.
func (m *model) popupRect() rect {
	p, area := m.popup, m.layout.area
	w := cells(p.title) + 6
	for _, c := range p.choices {
		w = max(w, cells(words.Printable(c.Title))+4)
	}
	r := rect{p.x, p.y, min(w, area.w), min(p.n+2, area.h)}
	r.x = max(min(r.x, area.x+area.w-r.w), area.x)
	r.y = max(min(r.y, area.y+area.h-r.h), area.y)
	return r
}

// overlay draws the open menu and the completions over the rest of the screen.
func (m *model) overlay(lines []string) {
	if m.popup != nil {
		r := m.popupRect()
		texts := make([]string, len(m.popup.choices))
		for i, c := range m.popup.choices {
			texts[i] = c.Title
		}
		laid(lines, m.listBox(m.popup.list, texts, m.popup.title, r.w, r.h), r.x, r.y)
	}
	if p := m.prompt; p != nil && p.n > 0 {
		r := m.completionRect()
		laid(lines, m.listBox(p.list, p.shown, "tab completes", r.w, r.h), r.x, r.y)
	}
}

// listBox draws a list to choose from, in a border.
func (m *model) listBox(l list, texts []string, title string, width, height int) []string {
	first := l.first(height - 2)
	var lines []string
	for i := first; i < min(first+height-2, len(texts)); i++ {
		r := row{say(m.theme.styles.plain, " "+texts[i]+" ")}
		if i == l.at {
			r = underCursor(row{say(m.theme.styles.plain, "▸"+texts[i])}.pad(width-2), m.theme)
		}
		lines = append(lines, r.paint(width-2))
	}
	title = m.theme.focused.Render(title)
	if below := len(texts) - first - len(lines); below > 0 {
		title += m.theme.faint.Render("  ↓ " + count(below) + " more")
	}
	return bordered(lines, title, width, height, true, m.theme)
}
