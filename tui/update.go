package tui

import (
	"slices"

	"github.com/charmbracelet/colorprofile"

	tea "charm.land/bubbletea/v2"
)

// Update handles a message. The resulting command runs outside Update.
func (m *model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := tea.Batch(m.take(msg), m.keepTime(), m.openEditor())
	m.prepare()
	if prove := m.prove(); prove != nil {
		cmd = tea.Batch(cmd, prove)
	}
	return m, cmd
}

func (m *model) take(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.width, m.height = msg.Width, msg.Height
	case tea.BackgroundColorMsg:
		m.background(msg.Color)
	case tea.ColorProfileMsg:
		m.colours = !m.o.NoColour && msg.Profile > colorprofile.ASCII
		m.repaint()
	case tea.KeyPressMsg:
		return pressApart(msg, m.prompt != nil, m.press)
	case tea.PasteMsg:
		m.paste(msg)
	case tea.MouseMsg:
		return m.mouse(msg)
	case tickMsg:
		return m.tick(msg)
	case libraryMsg:
		m.browsed(msg)
	case openedMsg:
		return m.opened(msg)
	case ranMsg:
		return m.ran(msg)
	case advancedMsg:
		return m.advanced(msg)
	case wasMsg:
		m.foundWas(msg)
	case calmMsg:
		if int(msg) == m.proofs.number && m.proofs.now != (trouble{}) {
			return m.startProof()
		}
	case provedMsg:
		m.proved(msg)
	case pollMsg:
		return m.poll()
	case fetchedMsg:
		return m.fetched(msg)
	case repliedMsg:
		m.replied(msg)
	case editedMsg:
		return m.edited(msg)
	case wroteMsg:
		m.wrote(msg)
	}
	return nil
}

// prepare updates what depends only on the size and the story.
func (m *model) prepare() {
	m.followSubject()
	if want := m.shape(); m.layout.shape != want {
		m.layout = layoutOf(want)
	}
	if m.story != nil {
		m.scrubber.prepare(m.story, m.layout.scrubber.w, m.theme)
		m.prepareBeside()
	}
	m.prepareOutput()
}

// press passes a key to whatever is on top.
func (m *model) press(key tea.KeyPressMsg) tea.Cmd {
	switch key.String() {
	case "ctrl+c":
		return m.quit()
	case "ctrl+z":
		if m.live != nil {
			m.say(wrong, "ctrl-z would freeze the server for its clients: space pauses the cluster")
			return nil
		}
		return tea.Suspend // as in any program that runs in a shell
	}
	if mayLeave := m.prompt != nil || slices.Contains([]string{"q", "o", ":"}, key.String()); !mayLeave {
		m.leaving = false
	}
	m.note = note{}
	switch {
	case m.popup != nil:
		return m.pressPopup(key)
	case m.prompt != nil:
		return m.pressPrompt(key)
	case key.String() == ":" && m.chooser == nil:
		return m.pressBinding(":")
	case m.help != nil:
		m.pressHelp(key)
	case m.reader != nil:
		m.pressReader(key)
	case m.chooser != nil:
		return m.pressChooser(key)
	case m.output() != nil:
		return m.pressOutput(key.String())
	default:
		return m.pressBinding(key.String())
	}
	return nil
}

// leave does something that closes the session. If there are unsaved commands, it must be asked twice.
func (m *model) leave(do func() tea.Cmd) tea.Cmd {
	if m.session != nil && m.session.Unsaved() > 0 && !m.leaving {
		m.leaving = true
		advice := "press w to save"
		if len(m.session.Branches()) > 1 {
			advice = "press w in each branch (B) to save"
		}
		m.say(wrong, counted(m.session.Unsaved(), "command is", "commands are")+" not saved: "+advice+", or the same key again to discard")
		return nil
	}
	m.leaving = false
	return do()
}

// quit ends the program and everything it runs.
func (m *model) quit() tea.Cmd {
	m.cancelRun()
	m.proofs.stop()
	return tea.Quit
}
