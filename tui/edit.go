package tui

import (
	"errors"
	"os"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
)

// editing is an edit under way. The clock stands still meanwhile.
type editing struct {
	draft  *draft
	waits  bool // the editor has yet to be opened
	resume bool // a served cluster was paused for it
}

// edit carries out kubectl edit.
func (m *model) edit(line string) (tea.Cmd, error) {
	if m.editing.waits {
		return nil, errors.New("another edit is waiting until the current run has finished")
	}
	if m.live != nil && !m.atPresent() {
		return nil, errServedPast
	}
	object, err := command.ParseEdit(line, m.view.selected, m.view.scene, m.scenario())
	if err != nil {
		return nil, err
	}
	edit, err := session.NewEdit(m.story.Rec, m.view.at, object)
	if err != nil {
		return nil, err
	}
	d, err := newDraft(edit)
	if err != nil {
		return nil, err
	}
	m.editing = editing{draft: d}
	m.player.stop()
	if m.live != nil && m.live.speed > 0 {
		m.editing.resume = true
		return tea.Sequence(m.tellQuietly("pause"), d.open()), nil
	}
	m.editing.waits = true
	return nil, nil
}

// openEditor opens a waiting draft once nothing is being simulated, because waiting for the editor would stall a run.
func (m *model) openEditor() tea.Cmd {
	if !m.editing.waits || m.clock.busy || m.running != nil {
		return nil
	}
	m.editing.waits = false
	return m.editing.draft.open()
}

// edited applies what the user has saved.
func (m *model) edited(msg editedMsg) tea.Cmd {
	line, again, err := msg.result()
	if again {
		return m.editing.draft.open()
	}
	var resume tea.Cmd
	if m.editing.resume {
		resume = m.tellQuietly("resume")
	}
	m.editing = editing{}
	switch {
	case err != nil:
		m.say(wrong, err.Error())
	case line == "":
		m.say(hint, "edit cancelled, no changes made")
	default:
		m.typed = append(m.typed, line) // the cluster may still refuse it
		if resume == nil {
			return m.order(line)
		}
		return tea.Sequence(m.order(line), resume) // no time may pass before the change
	}
	return resume
}

// tellQuietly is tellWorld for a line that the user has not typed: only an error is shown.
func (m *model) tellQuietly(line string) tea.Cmd {
	ctx, world := m.ctx, m.live.World
	return func() tea.Msg {
		if _, err := world.Do(ctx, line, ""); err != nil {
			return repliedMsg{line: line, err: err}
		}
		return nil
	}
}

// cancelWaitingEdit drops an edit whose editor has not opened yet.
func (m *model) cancelWaitingEdit() {
	if m.editing.waits {
		_ = os.Remove(m.editing.draft.file) // it has no changes
		m.editing = editing{}
	}
}
