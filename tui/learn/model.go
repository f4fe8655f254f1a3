package learn

import (
	"context"
	"path/filepath"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

// model is the whole state of the program. Only Update changes it.
type model struct {
	ctx   context.Context
	o     Options
	guard func(work func() tea.Msg) tea.Cmd // makes a command of work that runs a world
	after func(time.Duration, func(time.Time) tea.Msg) tea.Cmd

	look          tui.Look
	styles        tui.Styles
	language      string
	width, height int

	progress *workshop.Progress
	course   *course
	lesson   *lesson // nil while the course is shown
	opening  string  // the lesson that is being read
	from     int     // the first visible line of the page
	follows  bool    // the choice has moved, and is to be visible
	note     string  // shown above the keys until the next key is pressed
	unkept   string  // why progress is not kept; "" if it is
}

func newModel(ctx context.Context, o Options) *model {
	m := &model{ctx: ctx, o: o, language: o.Language, progress: o.Progress, look: tui.Look{Dark: true, Colours: !o.NoColour}}
	m.guard, m.after = func(work func() tea.Msg) tea.Cmd { return work }, tea.Tick
	if m.progress == nil {
		m.progress = &workshop.Progress{}
	}
	m.repaint()
	return m
}

// Init opens the lesson, or the course.
func (m *model) Init() tea.Cmd {
	if m.o.Lesson != nil {
		return tea.Batch(tea.RequestBackgroundColor, m.enter(m.o.Lesson))
	}
	m.showCourse()
	return tea.RequestBackgroundColor
}

// repaint follows the colours of the terminal, and the language.
func (m *model) repaint() {
	m.look.Chinese = m.language == "zh"
	m.styles = m.look.Styles()
	if m.lesson != nil && m.lesson.picture != nil {
		m.lesson.picture.Look(m.look)
	}
}

// Update handles a message. The resulting command runs outside Update.
func (m *model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := m.take(msg)
	m.scroll(0)
	return m, cmd
}

func (m *model) take(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.width, m.height, m.follows = msg.Width, msg.Height, true
	case tea.BackgroundColorMsg:
		if msg.Color != nil {
			m.look.Dark = msg.IsDark()
			m.repaint()
		}
	case tea.ColorProfileMsg:
		m.look.Colours = !m.o.NoColour && msg.Profile > colorprofile.ASCII
		m.repaint()
	case tea.KeyPressMsg:
		return m.press(msg.String())
	case openedMsg:
		return m.opened(msg)
	case shownMsg:
		return m.shown(msg)
	case tickMsg:
		return m.tick(msg)
	case savedMsg:
		return m.saved(msg)
	case checkedMsg:
		m.checked(msg)
	case leftMsg:
		m.left(msg)
	}
	return nil
}

// press handles a key: those that work everywhere, then those of the stage.
func (m *model) press(key string) tea.Cmd {
	m.note = ""
	switch key {
	case "ctrl+c", "q":
		return m.quit()
	case "ctrl+z":
		return tea.Suspend // as in any program that runs in a shell
	case "l":
		m.language = map[string]string{"en": "zh", "zh": "en"}[m.language]
		m.repaint()
		return nil
	case "pgdown":
		m.scroll(m.room() - 1)
		return nil
	case "pgup":
		m.scroll(1 - m.room())
		return nil
	}
	if m.lesson == nil {
		return m.pressCourse(key)
	}
	return m.pressLesson(key)
}

// quit ends the program and everything it runs.
func (m *model) quit() tea.Cmd {
	if m.lesson != nil {
		m.lesson.close()
	}
	return tea.Quit
}

// file returns the path of a file in the learner's directory.
func (m *model) file(name string) string { return filepath.Join(m.o.Dir, name) }
