package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/sandbox"
)

// chooser is a list of sandboxes and scenarios, or of the runs of one scenario. Typing filters it.
type chooser struct {
	list
	title   string
	entries []entry
	shown   []int // indexes of the entries that match the filter
	filter  string
	loading bool   // the entries are still being loaded
	opening string // the entry being opened
	within  bool   // opened from the library; esc goes back there
}

// entry is a line of the chooser.
type entry struct {
	topic, name, title string
	run                *lang.Scenario // nil for a scenario that is not open yet
	sandbox            bool           // name is that of a database
}

// libraryMsg delivers the embedded scenarios.
type libraryMsg []scenarios.Topic

// openedMsg delivers the runs of a scenario.
type openedMsg struct {
	name string
	runs []*lang.Scenario
	err  error
}

// browse shows the library.
func (m *model) browse() tea.Cmd {
	m.chooser = &chooser{title: "scenarios", loading: true}
	return func() tea.Msg { return libraryMsg(scenarios.ByTopic()) }
}

// browsed lists the library, if it is still wanted.
func (m *model) browsed(topics libraryMsg) {
	if m.chooser != nil && m.chooser.loading {
		filter := m.chooser.filter
		m.chooser = chooserOfLibrary(topics)
		if m.o.Sandbox != nil {
			m.chooser.offerSandboxes()
		}
		m.chooser.narrow(filter)
	}
}

func chooserOf(title string, entries []entry) *chooser {
	c := &chooser{title: title, entries: entries}
	c.narrow("")
	return c
}

// firstOfAll is the scenario to begin with: it has a failover, raft and clients, and ends well.
const firstOfAll = "primary-crash"

// chooserOfLibrary lists the scenario to begin with, then the others by topic.
func chooserOfLibrary(topics []scenarios.Topic) *chooser {
	var first, entries []entry
	for _, topic := range topics {
		for _, s := range topic.Scenarios {
			if s.Name == firstOfAll {
				first = append(first, entry{topic: "a first scenario", name: s.Name, title: s.Title})
				continue
			}
			entries = append(entries, entry{topic: topic.Name, name: s.Name, title: s.Title})
		}
	}
	entries = append(first, entries...)
	return chooserOf(count(len(entries))+" scenarios", entries)
}

// offerSandboxes puts the sandboxes before the library.
func (c *chooser) offerSandboxes() {
	const topic = "sandbox: a healthy database and a client, for you to change and break"
	var first []entry
	for _, d := range sandbox.Databases() {
		first = append(first, entry{topic: topic, name: d.Name, title: d.Title, sandbox: true})
	}
	c.title, c.entries = count(len(first))+" sandboxes and "+c.title, append(first, c.entries...)
}

// showPreface opens the text that comes before the run, if there is one.
func (m *model) showPreface() {
	if len(m.o.Preface) > 0 {
		m.reader = &reader{title: "your workload: press enter to begin", lines: m.o.Preface}
	}
}

func chooserOfRuns(runs []*lang.Scenario) *chooser {
	var entries []entry
	for _, s := range runs {
		name := s.Variant
		if name == "" {
			name = "default"
		}
		entries = append(entries, entry{topic: s.Name, name: name, title: s.Title, run: s})
	}
	return chooserOf("runs", entries)
}

// narrow keeps the entries that contain every word of a filter.
func (c *chooser) narrow(filter string) {
	filter = strings.TrimLeft(filter, "/") // elsewhere a search begins with this key
	c.filter, c.shown = filter, nil
	for i, e := range c.entries {
		text := strings.ToLower(e.topic + " " + e.name + " " + e.title)
		if all(strings.Fields(strings.ToLower(filter)), func(word string) bool { return strings.Contains(text, word) }) {
			c.shown = append(c.shown, i)
		}
	}
	c.list = list{n: len(c.shown)}
	// The beginning of a name selects that scenario, wherever it is in the list.
	if i := slices.IndexFunc(c.shown, func(i int) bool { return filter != "" && strings.HasPrefix(c.entries[i].name, strings.ToLower(filter)) }); i > 0 {
		c.at = i
	}
}

func all(words []string, holds func(string) bool) bool {
	for _, word := range words {
		if !holds(word) {
			return false
		}
	}
	return true
}

func (m *model) pressChooser(key tea.KeyPressMsg) tea.Cmd {
	c := m.chooser
	if c.press(key.String(), m.layout.area.h/2) {
		return nil
	}
	switch k := key.String(); k {
	case "enter":
		if c.n > 0 {
			return m.openEntry(c.entries[c.shown[c.at]])
		}
	case "backspace":
		letters := []rune(c.filter)
		c.narrow(string(letters[:max(len(letters)-1, 0)]))
	case "esc":
		return m.closeChooser()
	case "f1":
		m.help = &help{}
	default:
		if key.Text != "" {
			c.narrow(c.filter + key.Text)
		}
	}
	return nil
}

// closeChooser clears the filter first. Without a filter it returns to where the chooser was opened.
func (m *model) closeChooser() tea.Cmd {
	c := m.chooser
	switch {
	case c.filter != "":
		c.narrow("")
	case c.within:
		return m.browse()
	case m.session != nil:
		m.chooser = nil
	default:
		return tea.Quit
	}
	return nil
}

// openEntry opens the chosen entry.
func (m *model) openEntry(e entry) tea.Cmd {
	if e.run != nil {
		return m.open(e.run)
	}
	m.chooser.opening = e.name
	read := m.o.Open
	if of := m.o.Sandbox; e.sandbox {
		read = func(database string) ([]*lang.Scenario, error) {
			s, err := of(database)
			return []*lang.Scenario{s}, err
		}
	}
	return func() tea.Msg {
		runs, err := read(e.name)
		return openedMsg{e.name, runs, err}
	}
}

// opened continues with a scenario that was read, if it is still the one last chosen. If it has several runs, the user chooses one.
func (m *model) opened(msg openedMsg) tea.Cmd {
	switch {
	case m.chooser == nil || m.chooser.opening != msg.name:
	case msg.err != nil:
		m.say(wrong, msg.err.Error())
	case len(msg.runs) == 1:
		return m.open(msg.runs[0])
	default:
		m.chooser = chooserOfRuns(msg.runs)
		m.chooser.within = true
	}
	return nil
}

// chooserKeys returns the keys to show. What esc does must match closeChooser.
func (m *model) chooserKeys() []binding {
	keys := []binding{{brief: label{"↑↓", "choose"}}, {brief: label{"enter", "open"}}, {brief: label{"a-z", "search"}}}
	esc := label{"esc", "quit"}
	if m.chooser.filter != "" || m.chooser.within || m.session != nil {
		esc.does = "back"
	}
	return append(keys, binding{brief: esc, always: true})
}

// rows returns the visible lines, grouped under topics. For each line, entries has its index in shown, or -1 for a topic.
func (c *chooser) rows(t *theme, width int) (rows []row, entries []int) {
	topic := ""
	add := func(r row, entry int) { rows, entries = append(rows, r), append(entries, entry) }
	for i, at := range c.shown {
		e := c.entries[at]
		if e.topic != topic {
			topic = e.topic
			add(row{say(t.styles.title, " "+topic)}, -1)
		}
		r := row{say(t.styles.strong, "   "+e.name)}.pad(min(34, width/2))
		r = append(r, say(t.styles.plain, " "+e.title))
		if i == c.at {
			r[0] = say(t.styles.strong, " ▸ "+e.name)
			r = underCursor(r.pad(width), t)
		}
		add(r, i)
	}
	return rows, entries
}

// window returns the lines that fit, with the chosen one in the middle.
func (c *chooser) window(t *theme, width, height int) (rows []row, entries []int) {
	rows, entries = c.rows(t, width)
	chosen := 0
	for y, entry := range entries {
		if entry == c.at {
			chosen = y
		}
	}
	l := list{n: len(rows), at: chosen}
	first := l.first(height)
	last := min(first+height, len(rows))
	return rows[first:last], entries[first:last]
}

func (m *model) chooserLines(area rect) []string {
	c := m.chooser
	rows, _ := c.window(m.theme, area.w-2, area.h-2)
	if len(c.entries) > 0 && len(rows) == 0 {
		rows = []row{{say(m.theme.styles.faint, " Nothing has these words. Press esc to see the whole list.")}}
	}
	lines := make([]string, len(rows))
	for i, r := range rows {
		lines[i] = r.paint(area.w - 2)
	}
	title := m.theme.focused.Render(c.title)
	if c.filter != "" {
		title = m.theme.focused.Render(counted(c.n, "match", "matches")) +
			m.theme.strong.Render(" for "+say(style{}, c.filter).text)
	}
	return bordered(lines, title, area.w, area.h, true, m.theme)
}
