package tui

import (
	"context"
	"image/color"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/record"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/why"
)

// framesPerSecond is how often time advances during playback, and the highest rate at which the screen is drawn.
const framesPerSecond = 30

// model is the whole state of the program. Only Update changes it.
type model struct {
	ctx context.Context
	o   Options

	theme         *theme
	dark, colours bool
	width, height int
	layout        layout
	scrubber      scrubber

	live     *live            // nil unless the model is attached to a running world
	chooser  *chooser         // while a scenario is being chosen
	session  *session.Session // nil before a scenario is chosen
	story    *indexedStory    // nil before the first run has ended
	view     view
	focus    pane
	zoomed   bool
	level    record.Level // of the events in the list
	scrolled [panes]int
	player   player
	clock    clock
	running  *running // the run under way
	runs     int      // the number of runs started
	waiting  []order  // commands given during a run

	prompt *prompt // the line being typed
	popup  *popup  // the menu of a thing
	help   *help
	key    string // of the session whose story is shown
	beside futures
	reader *reader // a text that fills the screen
	proofs *prover
	note   note // shown above the keys until the next key is pressed

	outputs []*output // the answers that are open; the last one is on the screen
	editing editing

	typed   []string // the commands typed so far, including invalid ones
	sought  string   // the last text searched for
	leaving bool     // the user asked to leave while commands are unsaved
}

// note is a message from the program, styled by its tone.
type note struct {
	text string
	tone tone
}

// tone is the kind of a note.
type tone uint8

const (
	hint tone = iota
	done
	wrong
)

func newModel(ctx context.Context, o Options) *model {
	m := &model{ctx: ctx, o: o, dark: true, colours: !o.NoColour, layout: layoutOf(shape{}), proofs: &prover{results: map[trouble][]why.Finding{}}}
	m.repaint()
	return m
}

// Init opens the requested run, or the list to choose one from.
func (m *model) Init() tea.Cmd {
	if m.live != nil {
		return tea.Batch(tea.RequestBackgroundColor, m.poll())
	}
	switch len(m.o.Runs) {
	case 0:
		return tea.Batch(tea.RequestBackgroundColor, m.browse())
	case 1:
		m.showPreface()
		return tea.Batch(tea.RequestBackgroundColor, m.open(m.o.Runs[0]))
	}
	m.chooser = chooserOfRuns(m.o.Runs)
	return tea.RequestBackgroundColor
}

// repaint sets the theme.
func (m *model) repaint() {
	m.theme = newTheme(m.dark, m.colours)
	m.view.theme = m.theme
}

// background adapts the theme to the terminal's background.
func (m *model) background(c color.Color) {
	if c == nil {
		return
	}
	m.dark = tea.BackgroundColorMsg{Color: c}.IsDark()
	m.repaint()
}

// say shows a note.
func (m *model) say(t tone, text string) { m.note = note{text, t} }
