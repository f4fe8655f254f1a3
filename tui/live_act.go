package tui

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
)

type sessionWord struct{ word, does string }

// sessionWords are the commands that are about a running world's time or session, with their explanations.
var sessionWords = []sessionWord{
	{"status", "the time, the faults in force, and KUBECONFIG"},
	{"pause", "stop the cluster's time"},
	{"resume", "go on at the speed before the pause"},
	{"speed", "set the speed: speed 100x, or speed full"},
	{"step", "let time pass at once: step 10m"},
}

// aboutSession reports whether a line leaves the cluster as it is. With a component, stop is a fault.
func aboutSession(line string) bool {
	first, _, _ := strings.Cut(line, " ")
	return line == "stop" || line == "quit" || first == "for" || slices.ContainsFunc(sessionWords, func(w sessionWord) bool { return w.word == first })
}

var errServedPast = errors.New(
	"you are looking back, and the past of a served cluster cannot change: G returns to the present")

// actNow sends a command to the running world.
func (m *model) actNow(line string) (tea.Cmd, error) {
	if !m.atPresent() {
		return nil, errServedPast
	}
	return m.tellWorld(line), nil
}

// repliedMsg delivers the world's reply to a line.
type repliedMsg struct {
	line  string
	reply []string
	err   error
}

// tellWorld sends a line outside Update, since a step can take long.
func (m *model) tellWorld(line string) tea.Cmd {
	if line == "stop" || line == "quit" {
		return m.quit()
	}
	m.say(hint, line+"…")
	ctx, world, cluster := m.ctx, m.live.World, m.story.Here()
	return func() tea.Msg {
		reply, err := world.Do(ctx, line, cluster)
		return repliedMsg{line, reply, err}
	}
}

// replied shows a reply: as a note, or on the whole screen if it has several lines.
func (m *model) replied(msg repliedMsg) {
	m.live.now, m.live.speed = m.live.World.Clock()
	if msg.line == "status" {
		msg.reply = append(msg.reply, "", m.live.Connect)
	}
	switch {
	case msg.err != nil:
		m.say(wrong, "refused: "+msg.err.Error())
	case len(msg.reply) > 1 && !m.covered():
		m.note = note{}
		m.read(&reader{title: words.Printable(msg.line), write: func(*model) []string { return msg.reply }})
	default:
		m.say(done, strings.Join(msg.reply, " "))
	}
}

func (m *model) pauseWorld() tea.Cmd {
	if _, speed := m.live.World.Clock(); speed == 0 {
		return m.tellWorld("resume")
	}
	return m.tellWorld("pause")
}

// paceWorld returns the action of a key that gives the world the next speed above or below its own. A paused world counts as one at 1x.
func paceWorld(by int) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd {
		_, speed := m.live.World.Clock()
		if speed == 0 {
			speed = 1
		}
		if by > 0 && speed >= speeds[len(speeds)-1] {
			return m.tellWorld("speed full")
		}
		return m.tellWorld(fmt.Sprintf("speed %gx", nextSpeed(speed, by)))
	}
}

func telling(line string) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd { return m.tellWorld(line) }
}

// refusing returns the binding of a key that has no use in a running world. The help leaves it out.
func refusing(why string) binding {
	return binding{do: moving(func(m *model) { m.say(wrong, why) })}
}

// endSession quits if it is asked twice, since clients lose their cluster.
func (m *model) endSession() tea.Cmd {
	if m.leaving {
		return m.quit()
	}
	m.leaving = true
	m.say(wrong, "press q again to end the session and its cluster")
	return nil
}

// forward is a key that moves ahead in time. In the present it stays there, and does not go back to the last event.
func forward(do func(*model) tea.Cmd) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd {
		if m.atPresent() {
			m.say(hint, thePresent)
			return nil
		}
		return do(m)
	}
}

const thePresent = "this is the present: > lets time pass at once"

// liveBindings returns the table of keys for a running world.
func liveBindings() []group {
	const final = "a served cluster cannot undo or redo, since its clients have seen what happened: heal ends a fault"
	other := map[string]binding{
		"space":  {shown: "space", brief: label{"space", "pause"}, what: "pause or resume the cluster", do: (*model).pauseWorld},
		"+":      {shown: "+ -", what: "run the cluster faster or slower", do: paceWorld(1)},
		"-":      {do: paceWorld(-1)},
		"a":      {shown: "a", what: "back to 1x", do: telling("speed 1x")},
		">":      {shown: ">", what: "let 10 s pass at once", do: telling("step 10s")},
		"right":  {do: forward(bindingOf("right").do)},
		"home":   {shown: "g G", what: "the beginning or the present; also home and end", do: bindingOf("home").do},
		"u":      refusing(final),
		"ctrl+r": refusing(final),
		"b":      refusing("a served cluster has only one history: to compare, open the saved session with sim tui"),
		"B":      refusing("a served cluster has only one history: to branch, open the saved session with sim tui"),
		"w":      refusing("sim serve saves the session when it ends, unless it has --no-save"),
		"o":      refusing("this terminal belongs to the served cluster: open other scenarios with sim tui"),
		"q":      {shown: "q", brief: label{"q", "end"}, what: "end the session", do: (*model).endSession},
	}
	all := slices.Clone(bindings)
	for i := range all {
		all[i].bindings = slices.Clone(all[i].bindings)
		if all[i].title == acting.title {
			all[i].title = "Change the cluster now"
		}
		for j, was := range all[i].bindings {
			if b, differs := other[was.keys[0]]; differs {
				b.keys, b.rank, b.always = was.keys, was.rank, was.always
				all[i].bindings[j] = b
			}
		}
	}
	return all
}
