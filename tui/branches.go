package tui

import (
	"errors"
	"fmt"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/command"
)

// branchWord begins the line that switches to a branch.
const branchWord = "branch"

// openBranches shows the branches as a menu.
func (m *model) openBranches() {
	var choices []command.Choice
	for _, b := range m.session.Branches() {
		title := fmt.Sprintf("%d  until %s, ", b.Number, words.Span(b.End))
		if n := len(b.Commands); n > 0 {
			title += counted(n, "command", "commands") + ", last: " + b.Commands[n-1].Text()
		} else {
			title += "no commands"
		}
		choices = append(choices, command.Choice{Title: title, Line: branchWord + " " + count(b.Number)})
	}
	if len(choices) == 1 {
		m.say(hint, "there is only one branch: go back in time and give a command to start another")
		return
	}
	m.popup = &popup{list: list{n: len(choices), at: m.session.Branch() - 1}, title: "branches", choices: choices,
		x: m.width / 8, y: m.layout.area.y + 2}
}

// switchBranch shows the branch with a number.
func (m *model) switchBranch(typed string) (tea.Cmd, error) {
	number, err := strconv.Atoi(typed)
	if err != nil {
		return nil, errors.New("branch needs a number, such as branch 1; the key B lists them")
	}
	restore := m.session.Checkpoint()
	if err := m.session.Switch(number); err != nil {
		return nil, err
	}
	r := running{doing: "replaying branch " + typed, at: m.view.at, done: "this is branch " + typed, takeBack: restore}
	return m.run(r), nil
}
