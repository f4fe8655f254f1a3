package tui

import (
	"errors"
	"fmt"
	"io"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/scenarios/fork"
	"statefulsim/sim/command"
	"statefulsim/sim/session"
	"statefulsim/sim/story"
)

// order is a command given at an instant.
type order struct {
	at   time.Duration
	line string
	in   string // the cluster
}

// act adds a command to the scenario, right after the instant of the scene, and runs the scenario again. A command given during a run waits for the
// run to end. The error says what is wrong with the line.
func (m *model) act(line string, scene *story.Scene, cluster string) (tea.Cmd, error) {
	if fork.JustAfter(scene.At) >= m.story.end() {
		return nil, errors.New("the run ends here: press > to extend it, or the comma key to go back a second")
	}
	d, err := command.Parse(line, scene, m.session.Scenario().In(cluster))
	if err != nil {
		return nil, err
	}
	if m.running != nil {
		m.waiting = append(m.waiting, order{scene.At, line, cluster})
		m.say(hint, "queued until the current run has finished")
		return nil, nil
	}
	m.player.stop()
	said := "done at " + m.view.clock(d.At) + ": " + d.Text()
	if left := m.session.Act(d); left > 0 {
		said += "; " + "dropped " + counted(left, "later command", "later commands") + " (u undoes that)"
	}
	said += "; b compares"
	return m.run(running{doing: "running with " + line, at: d.At, acts: true, done: said, takeBack: func() { m.session.Undo() }}), nil
}

// give executes a line at the present instant: it answers a question or changes the world. With --context it first shows that cluster.
func (m *model) give(line string) (tea.Cmd, error) {
	line, cluster, err := command.CutContext(line, m.session.Base)
	if err != nil {
		return nil, err
	}
	m.showCluster(cluster)
	if m.live != nil && aboutSession(line) {
		return m.tellWorld(line), nil
	}
	if r, is, err := command.ParseRequest(line, m.view.selected, m.view.scene, m.scenario()); is {
		if err != nil {
			return nil, err
		}
		return m.answer(&r), nil
	}
	if m.live != nil {
		return m.actNow(line)
	}
	return m.act(line, m.view.scene, m.story.Here())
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
	if len(m.waiting) == 0 {
		return nil
	}
	next := m.waiting[0]
	m.waiting = m.waiting[1:]
	cmd, err := m.act(next.line, m.story.in(next.in).At(next.at), next.in)
	if err != nil {
		m.waiting = nil
		m.say(wrong, "not done: "+next.line+": "+err.Error())
	}
	return cmd
}

// undo takes back the last command: a waiting one, the one being run, or the last one done.
func (m *model) undo() tea.Cmd {
	if n := len(m.waiting); n > 0 {
		m.say(hint, "not done: "+m.waiting[n-1].line)
		m.waiting = m.waiting[:n-1]
		return nil
	}
	if m.running != nil && m.running.acts {
		return m.escape()
	}
	at, ok := m.session.Undo()
	if !ok {
		m.say(hint, "nothing to undo")
		return nil
	}
	// Go to just before it, so that a command given in its place gets the same instant.
	return m.run(running{doing: "undoing", at: at - 1, done: "undone; ctrl-r redoes it", takeBack: func() { m.session.Redo() }})
}

func (m *model) redo() tea.Cmd {
	at, ok := m.session.Redo()
	if !ok {
		m.say(hint, "nothing to redo")
		return nil
	}
	return m.run(running{doing: "redoing", at: at, done: "redone; u undoes it", takeBack: func() { m.session.Undo() }})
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
	if m.running != nil {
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
