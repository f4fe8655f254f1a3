package tui

import (
	"fmt"
	"io"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
)

// order is a line that waits for the run under way.
type order struct {
	session.Line
	present bool          // it was given at the present, which may have moved on
	longer  time.Duration // if not 0, it only lets this time pass
}

// give executes a line at the instant on the screen: it answers a question or changes the world. With --context it
// shows that cluster. The error says what is wrong with the line.
func (m *model) give(text string) (tea.Cmd, error) {
	if m.live != nil && aboutSession(text) {
		return m.tellWorld(text), nil
	}
	if cmd, is, err := m.timeWord(text); is {
		return cmd, err
	}
	if word, number, _ := strings.Cut(text, " "); word == branchWord && m.live == nil {
		return m.switchBranch(number)
	}
	if rest, cluster, err := command.CutContext(text, m.session.Base); err == nil && command.IsEdit(rest) {
		m.showCluster(cluster)
		return m.edit(rest)
	}
	line := session.Line{Text: text, At: m.view.at, Cluster: m.story.Here(), Selected: m.view.selected}
	line.Files = command.LocalFiles
	return m.execute(order{Line: line, present: m.atPresent() || m.leadsToPresent()})
}

func (m *model) execute(o order) (tea.Cmd, error) {
	if o.longer > 0 {
		return m.lengthenNow(o.longer), nil
	}
	if o.present {
		o.At = m.story.end()
	}
	meaning, err := m.session.Read(m.story.world, o.Line)
	if err != nil {
		return nil, err
	}
	m.showCluster(meaning.Story.Here())
	switch {
	case meaning.Request != nil:
		return m.answer(meaning.Request), nil
	case m.live != nil:
		return m.actNow(o.Text)
	case m.running != nil:
		m.say(hint, "queued until the current run has finished")
	case m.clock.target > 0:
		m.say(hint, "queued until the fast forward ends; esc ends it now")
	case !m.clock.busy:
		return m.act(meaning.Commands), nil
	}
	m.waiting = append(m.waiting, o)
	return nil, nil
}

// act adds commands to the session, and runs it.
func (m *model) act(commands []fork.Command) tea.Cmd {
	if !m.session.Live() {
		m.player.stop()
	}
	restore, branch := m.session.Checkpoint(), m.session.Branch()
	m.session.Act(commands...)
	m.clock.failed = ""
	at, text := commands[0].At, commands[len(commands)-1].Text()
	said := "done at " + m.view.clock(at) + ": " + text
	switch {
	case m.session.Branch() != branch:
		said = fmt.Sprintf("new branch %d, B returns to the old one; %s", m.session.Branch(), said)
	case !m.session.Live():
		said += "; b compares"
	case m.clock.paused:
		said += "; space lets time pass"
	}
	return m.run(running{doing: "running with " + text, at: at, acts: true, done: said, takeBack: restore})
}

// order executes a command from a menu or a key.
func (m *model) order(line string) tea.Cmd {
	cmd, err := m.give(line)
	if err != nil {
		m.say(wrong, err.Error())
	}
	return cmd
}

// actWaiting executes the next waiting command. If it no longer makes sense, it is dropped along with those after it.
func (m *model) actWaiting() tea.Cmd {
	if len(m.waiting) == 0 || m.running != nil || m.clock.busy || m.clock.target > 0 {
		return nil
	}
	next := m.waiting[0]
	m.waiting = m.waiting[1:]
	cmd, err := m.execute(next)
	if err != nil {
		m.waiting = nil
		m.say(wrong, "not done: "+next.Text+": "+err.Error())
	}
	return cmd
}

// undo takes back the last command: a waiting one, the one being run, or the last one done.
func (m *model) undo() tea.Cmd {
	if n := len(m.waiting); n > 0 {
		m.say(hint, "not done: "+m.waiting[n-1].Text)
		m.waiting = m.waiting[:n-1]
		return nil
	}
	if m.running != nil && m.running.acts {
		return m.escape()
	}
	restore, was := m.session.Checkpoint(), m.session.Clone()
	at, ok := m.session.Undo()
	if !ok {
		m.say(hint, "nothing to undo")
		return nil
	}
	said := "undone"
	switch commands := was.Commands(); {
	case was.Branch() != m.session.Branch():
		said = "back on branch " + count(m.session.Branch())
	case len(commands) > len(m.session.Commands()):
		said += ": " + commands[len(commands)-1].Text()
	}
	// Go to just before it, so that a command given in its place gets the same instant.
	return m.run(running{doing: "undoing", at: at - 1, done: said + "; ctrl-r redoes it", takeBack: restore})
}

func (m *model) redo() tea.Cmd {
	restore := m.session.Checkpoint()
	at, ok := m.session.Redo()
	if !ok {
		m.say(hint, "nothing to redo")
		return nil
	}
	return m.run(running{doing: "redoing", at: at, done: "redone; u undoes it", takeBack: restore})
}

// onRaftSet returns the action of a key that gives a command about a raft group.
func onRaftSet(format string) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd {
		set, ok := command.GroupOf(m.view.selected, m.view.scene)
		switch {
		case ok:
			return m.order(fmt.Sprintf(format, set))
		case len(m.view.scene.Groups) == 0:
			m.say(hint, "no database is running at this instant")
		default:
			m.say(hint, "there are several databases: select a pod of one first")
		}
		return nil
	}
}

// wroteMsg reports that saving has ended.
type wroteMsg struct {
	session *session.Session
	name    string
	file    session.File
	err     error
}

// askFile asks for the file to save to.
func (m *model) askFile() tea.Cmd { return m.ask(saving, m.session.FileName()) }

// save writes the story to a file as a scenario.
func (m *model) save(name string) tea.Cmd {
	if m.running != nil && m.running.before == nil { // while it settles, the story on the screen is whole
		m.say(wrong, "still running; save when this run has finished")
		return nil
	}
	file, err := m.session.File(m.story.Rec)
	if err != nil {
		m.say(wrong, err.Error())
		return nil
	}
	msg, write := wroteMsg{session: m.session, name: name, file: file}, m.o.Write
	return func() tea.Msg {
		msg.err = write(name, func(w io.Writer) error {
			_, err := w.Write(file.Text)
			return err
		})
		return msg
	}
}

// wrote reports that the file was saved. If saving failed, it asks for another name, unless the user has moved on.
func (m *model) wrote(msg wroteMsg) {
	if msg.err != nil {
		if m.session == msg.session && !m.covered() {
			m.ask(saving, msg.name)
		}
		m.say(wrong, msg.err.Error())
		return
	}
	msg.session.Saved(msg.file)
	m.say(done, fmt.Sprintf("saved: sim run %s --seed %d replays it", words.Printable(msg.name), msg.file.Seed))
}
