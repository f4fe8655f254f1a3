package tui

import (
	"errors"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/workshop/oncall"
)

func (d *duty) ask(what purpose, text string) {
	d.prompt = &prompt{purpose: what, input: inputOf(text)}
	d.promptChanged()
}

// promptChanged applies a filter, or finds the completions of a command.
func (d *duty) promptChanged() {
	p := d.prompt
	if p.purpose == filtering {
		d.output().filter = p.input.Value()
	} else {
		p.lines = completions(p.input.Value(), d.shift.Suggest)
	}
	p.list = list{n: len(p.lines), at: -1}
}

func (d *duty) pressPrompt(key tea.KeyPressMsg) tea.Cmd {
	p := d.prompt
	switch p.edit(key, d.typed) {
	case lineCancelled:
		if d.prompt = nil; p.purpose == filtering {
			d.output().filter = ""
		}
	case lineEntered:
		return d.submit()
	case lineChanged:
		d.promptChanged()
	}
	return nil
}

// paste inserts text into the prompt, which it opens if necessary.
func (d *duty) paste(msg tea.PasteMsg) {
	if d.stage != dutyWorking {
		return
	}
	if d.prompt == nil {
		d.ask(commanding, "")
	}
	d.prompt.input, _ = d.prompt.input.Update(tea.PasteMsg{Content: strings.TrimSpace(msg.Content)})
	d.promptChanged()
}

// submit carries out the line of the prompt. A refused one closes it too, or it would take the next keys for text.
func (d *duty) submit() tea.Cmd {
	p := d.prompt
	line := strings.TrimSpace(p.input.Value())
	d.prompt = nil
	switch {
	case p.purpose == filtering, line == "":
	case line == "help", line == "?":
		d.openHelp()
	case line == "quit", line == "q":
		d.enter(dutyLeaving)
	default:
		d.typed = append(d.typed, line)
		cmd, err := d.give(line)
		if err != nil {
			d.refuse(err)
			d.note.text += " " + d.say(dutyRecall)
		}
		return cmd
	}
	return nil
}

// order carries out the line that a key stands for.
func (d *duty) order(line string) tea.Cmd {
	cmd, err := d.give(line)
	if err != nil {
		d.refuse(err)
	}
	return cmd
}

func (d *duty) give(line string) (tea.Cmd, error) {
	order, err := d.shift.Read(line, command.LocalFiles)
	switch {
	case err != nil:
		return nil, err
	case order.Edit != nil:
		draft, err := newDraft(order.Edit)
		if err != nil {
			return nil, err
		}
		d.editing = true
		return draft.open(), nil
	case order.Question != nil:
		d.outputs = append(d.outputs, dutyOutput(order.Question))
	default:
		d.waiting = append(d.waiting, line)
	}
	return nil, nil
}

func (d *duty) edited(msg editedMsg) tea.Cmd {
	line, again, err := msg.result()
	d.editing = again
	switch {
	case again:
		return msg.draft.open()
	case err != nil:
		d.refuse(err)
	case line == "":
		d.note = note{d.say(dutyUnchanged), hint}
	default:
		d.typed = append(d.typed, line)
		return d.order(line)
	}
	return nil
}

func (d *duty) refuse(err error) {
	d.note = note{refusalText(err), wrong}
	if errors.Is(err, oncall.ErrOnlyKubectl) {
		d.note.text = d.say(dutyOnlyKubectl)
	}
}
