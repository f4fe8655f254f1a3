package tui

import (
	"maps"
	"slices"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// help is the full-screen table of keys and signs.
type help struct{ from int }

// columnWidth is the width of a column of the help.
const columnWidth = 58

func (m *model) pressHelp(key tea.KeyPressMsg) {
	page := max(m.layout.area.h-3, 1)
	if by, scrolls := scrolling(key.String(), page, len(m.helpRows())); scrolls {
		m.scrollHelp(by)
	}
	switch key.String() {
	case "space":
		m.scrollHelp(page)
	case "esc", "q", "?", "enter", "f1":
		m.help = nil
	}
}

// scrollHelp scrolls the help, within its limits.
func (m *model) scrollHelp(by int) {
	m.help.from = max(min(m.help.from+by, len(m.helpRows())-m.layout.area.h+2), 0)
}

// helpColumns arranges the sections of the help in as many columns as fit.
func (m *model) helpColumns() [][]row {
	columns := make([][]row, max(min((m.layout.area.w-2)/columnWidth, 3), 1))
	var blocks [][]row
	for _, g := range m.keys() {
		blocks = append(blocks, m.helpOn(g))
	}
	blocks = append(blocks, m.helpOn(inTable), m.helpOnQuestions())
	blocks = append(blocks, m.helpOnSession(), m.legend())
	for _, block := range blocks {
		shortest := 0
		for i := range columns {
			if len(columns[i]) < len(columns[shortest]) {
				shortest = i
			}
		}
		columns[shortest] = append(append(columns[shortest], block...), row{})
	}
	return columns
}

// helpRows returns the whole help: the recipes, and below them the keys and signs.
func (m *model) helpRows() []row {
	return append(m.recipes(), beside(m.helpColumns(), min(columnWidth, m.layout.area.w-2), 1)...)
}

// recipes shows how to do the common tasks, with the names of this run.
func (m *model) recipes() []row {
	if m.story == nil || m.chooser != nil {
		return nil
	}
	const taskWidth = 19
	styles, key := &m.theme.styles, styleOf(m.theme.key)
	title := "Type one and press enter. Space plays or pauses; m skips ahead"
	if m.live == nil {
		title += "; :w saves"
	}
	rows := []row{{say(styles.title, title+".")}}
	add := func(task string, steps ...string) {
		r := row{say(styles.plain, task)}.pad(taskWidth)
		for i, step := range steps {
			if i > 0 {
				r = append(r, say(styles.faint, " then "))
			}
			if i > 0 && r.cells()+cells(step) > m.layout.area.w-2 {
				rows, r = append(rows, r), row{gap(taskWidth)}
			}
			r = append(r, say(key, step))
		}
		rows = append(rows, r)
	}
	explain := func(text string) { rows[len(rows)-1] = append(rows[len(rows)-1], say(styles.faint, "  "+text)) }
	add("list objects", ":pods  :sts  :pvc  :nodes")
	explain("or kubectl get, describe, …")
	for _, recipe := range command.Recipes(m.view.selected, m.view.scene, m.scenario()) {
		var steps []string
		for _, line := range recipe.Lines {
			steps = append(steps, ":"+line)
		}
		add(recipe.Task, steps...)
	}
	add("find a pod's PVC", ":pods", "V")
	explain("on the pod's row, where l shows its logs")
	return append(rows, nil)
}

// helpOn explains the keys of a group.
func (m *model) helpOn(g group) []row {
	rows := []row{{say(m.theme.styles.title, g.title)}}
	for _, b := range g.bindings {
		if b.what != "" {
			rows = append(rows, row{say(styleOf(m.theme.key), b.shown)}.pad(8))
			last := &rows[len(rows)-1]
			*last = append(*last, say(m.theme.styles.plain, " "+b.what))
		}
	}
	return rows
}

// helpOnQuestions explains what the command line accepts besides kubectl's words.
func (m *model) helpOnQuestions() []row {
	rows := []row{{say(m.theme.styles.title, "Questions: type : and one of these")}}
	for _, r := range command.Requests {
		if r.Word == "for" && m.live != nil {
			continue
		}
		line := row{say(styleOf(m.theme.key), r.Word)}.pad(8)
		rows = append(rows, append(line, say(m.theme.styles.plain, " "+r.Doc)))
	}
	return rows
}

// legend explains the signs.
func (m *model) legend() []row {
	rows := []row{{say(m.theme.styles.title, "Signs of pods, nodes and volumes")}}
	for _, s := range []story.State{
		story.Primary, story.Serving, story.Starting, story.Unready, story.Waiting, story.Ending, story.Failed, story.Apart, story.Broken,
	} {
		rows = append(rows, row{say(m.theme.styles.states[s], sign(s)+" "), say(m.theme.styles.plain, stateWords[s])})
	}
	rows = append(rows, row{}, row{say(m.theme.styles.title, "Moments on the timeline")})
	for _, of := range momentWords {
		rows = append(rows, row{say(m.theme.tone(of.Tone), momentSign(&of)+" "), say(m.theme.styles.plain, of.Text)})
	}
	rows = append(rows, row{say(m.theme.styles.bad, "╍"), say(m.theme.styles.plain, " no primary")})
	rows = append(rows, row{}, row{say(m.theme.styles.title, "Signs of events")})
	for _, kind := range slices.Sorted(maps.Keys(markWords)) {
		rows = append(rows, row{say(styleOf(m.theme.marks[kind]), markSign(kind)+" "), say(m.theme.styles.plain, markWords[kind])})
	}
	rows = append(rows, row{}, row{say(m.theme.styles.title, "Colours")})
	for _, c := range colourWords {
		rows = append(rows, row{say(c.of(&m.theme.styles), c.what)})
	}
	return rows
}

var stateWords = map[story.State]string{
	story.Primary: "Ready, and the primary", story.Serving: "Ready, or attached", story.Starting: "starting", story.Unready: "no longer Ready",
	story.Waiting: "waiting for a node or a volume", story.Ending: "being deleted", story.Failed: "failed, crash-looping or powered off",
	story.Apart: "cordoned, or not attached", story.Broken: "a fault is active",
}

var momentWords = []narration.Moment{
	{Cause: true, Tone: narration.Warn, Text: "a fault, or somebody's command"}, {Tone: narration.Bad, Text: "damage"}, {Tone: narration.Warn, Text: "trouble"},
	{Tone: narration.Good, Text: "recovery"}, {Tone: narration.Plain, Text: "any other moment"},
}

var markWords = map[story.MarkKind]string{
	story.FaultMark: "a fault begins", story.HealMark: "a fault ends", story.ElectionMark: "a leader or primary is elected", story.SplitMark: "a split vote: nobody won", story.LossMark: "a primary is lost",
	story.RecoverMark: "clients can write again", story.PassMark: "an expectation holds", story.FailMark: "an expectation or invariant fails",
}

func (m *model) helpLines(area rect) []string {
	return m.scrolledBox("help", m.helpRows(), m.help.from, area)
}
