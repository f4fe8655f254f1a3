package tui

import (
	"context"
	"io"
	"strings"
	"sync"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// fakeTerminal runs the program without a terminal. Commands are executed at once, except for ticks and whatever is held.
type fakeTerminal struct {
	*model
	t     testing.TB
	hold  bool // runs wait for release
	held  []tea.Cmd
	ticks []tickMsg
	gone  bool // the program has ended
	files map[string]string
}

// recorded runs each embedded scenario once for all tests.
var recorded = func() func(name string) *sim.Recording {
	known := map[string]func() *sim.Recording{}
	var lock sync.Mutex
	return func(name string) *sim.Recording {
		lock.Lock()
		defer lock.Unlock()
		if known[name] == nil {
			known[name] = sync.OnceValue(func() *sim.Recording {
				s, err := scenarios.Single(scenarios.Find(name))
				if err != nil {
					panic(err)
				}
				rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1, Logs: true})
				if err != nil {
					panic(err)
				}
				return rec
			})
		}
		return known[name]()
	}
}()

// options returns the recorded run for an embedded scenario; anything else really runs.
func options(name string) Options { return optionsFor(recorded(name)) }

// optionsOf returns options for one of a scenario's runs.
func optionsOf(t testing.TB, name, variant string) Options {
	return optionsFor(simulate(t, load(t, name, variant)))
}

func optionsFor(rec *sim.Recording) Options {
	return Options{
		Runs: []*scenarios.Scenario{rec.Scenario},
		Open: scenarios.Find,
		Run: func(ctx context.Context, s *scenarios.Scenario) (*sim.Recording, error) {
			if len(s.Steps) == len(rec.Scenario.Steps) && s.Name == rec.Scenario.Name && s.For == rec.Scenario.For {
				return rec, nil
			}
			return sim.Run(ctx, s, sim.Options{Seed: 1})
		},
	}
}

// opened shows a scenario on a screen of the given size.
func opened(t testing.TB, o Options, width, height int) *fakeTerminal {
	s := &fakeTerminal{t: t, files: map[string]string{}}
	if o.Write == nil {
		o.Write = s.write
	}
	s.model = newModel(t.Context(), o)
	s.send(tea.WindowSizeMsg{Width: width, Height: height})
	s.do(s.Init())
	return s
}

func (s *fakeTerminal) write(file string, fill func(io.Writer) error) error {
	if _, there := s.files[file]; there {
		return &exists{file}
	}
	var b strings.Builder
	err := fill(&b)
	s.files[file] = b.String()
	return err
}

type exists struct{ file string }

func (e *exists) Error() string { return e.file + " exists already: choose another name" }

func (s *fakeTerminal) send(msg tea.Msg) {
	switch msg := msg.(type) {
	case tea.BatchMsg:
		for _, cmd := range msg {
			s.do(cmd)
		}
		return
	case tea.QuitMsg:
		s.gone = true
		return
	case pollMsg: // tests poll when they want to
		return
	case tickMsg:
		s.ticks = append(s.ticks, msg)
		return
	}
	_, cmd := s.Update(msg)
	s.do(cmd)
}

func (s *fakeTerminal) do(cmd tea.Cmd) {
	switch {
	case cmd == nil:
	case s.hold:
		s.held = append(s.held, cmd)
	default:
		s.send(cmd())
	}
}

// release executes what was held.
func (s *fakeTerminal) release() {
	held := s.held
	s.hold, s.held = false, nil
	for _, cmd := range held {
		s.do(cmd)
	}
}

// press presses keys, by their names in the table of keys.
func (s *fakeTerminal) press(keys ...string) {
	for _, k := range keys {
		s.send(keyOf(k))
	}
}

// typed types a text.
func (s *fakeTerminal) typed(text string) {
	for _, r := range text {
		s.send(tea.KeyPressMsg{Code: r, Text: string(r)})
	}
}

var namedKeys = map[string]tea.KeyPressMsg{
	"enter": {Code: tea.KeyEnter}, "esc": {Code: tea.KeyEscape}, "tab": {Code: tea.KeyTab}, "shift+tab": {Code: tea.KeyTab, Mod: tea.ModShift},
	"space": {Code: tea.KeySpace, Text: " "}, "up": {Code: tea.KeyUp}, "down": {Code: tea.KeyDown}, "left": {Code: tea.KeyLeft}, "right": {Code: tea.KeyRight},
	"shift+left": {Code: tea.KeyLeft, Mod: tea.ModShift}, "shift+right": {Code: tea.KeyRight, Mod: tea.ModShift}, "home": {Code: tea.KeyHome}, "end": {Code: tea.KeyEnd},
	"pgup": {Code: tea.KeyPgUp}, "pgdown": {Code: tea.KeyPgDown}, "backspace": {Code: tea.KeyBackspace}, "delete": {Code: tea.KeyDelete},
	"ctrl+r": {Code: 'r', Mod: tea.ModCtrl}, "ctrl+c": {Code: 'c', Mod: tea.ModCtrl}, "ctrl+w": {Code: 'w', Mod: tea.ModCtrl}, "ctrl+u": {Code: 'u', Mod: tea.ModCtrl}, "f1": {Code: tea.KeyF1},
}

func keyOf(name string) tea.KeyPressMsg {
	if k, known := namedKeys[name]; known {
		return k
	}
	return tea.KeyPressMsg{Code: []rune(name)[0], Text: name}
}

// screen returns the screen without colours.
func (s *fakeTerminal) screen() string { return ansi.Strip(s.View().Content) }

func (s *fakeTerminal) sees(text string) {
	s.t.Helper()
	require.Contains(s.t, s.screen(), text)
}

// whole checks that the screen has the right size.
func (s *fakeTerminal) whole() {
	lines := strings.Split(s.View().Content, "\n")
	if s.height > 0 {
		require.Len(s.t, lines, s.height)
	}
	for _, line := range lines {
		require.LessOrEqual(s.t, ansi.StringWidth(line), s.width, line)
	}
}

// load reads a run of an embedded scenario.
func load(t testing.TB, name, variant string) *scenarios.Scenario {
	t.Helper()
	var c scenarios.Choice
	if variant != "" {
		c.Variants = []string{variant}
	}
	s, err := scenarios.Single(scenarios.Load(name, c))
	require.NoError(t, err)
	return s
}

func simulate(t testing.TB, s *scenarios.Scenario) *sim.Recording {
	t.Helper()
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}
