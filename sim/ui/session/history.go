package session

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios/lang/fork"
)

// history holds the states that a user can return to.
type history struct {
	now      state
	earlier  []state // Undo returns to the last one
	undone   []state // Redo returns to the last one
	branches []state // the state in which the user left each branch
}

// state is the result of a change.
type state struct {
	at       time.Duration // the instant of the change
	commands []fork.Command
	end      time.Duration
	live     bool
	branch   int
}

func (h *history) clone() history {
	return history{h.now, slices.Clone(h.earlier), slices.Clone(h.undone), slices.Clone(h.branches)}
}

func (h *history) change(next state) {
	h.earlier, h.undone = append(h.earlier, h.now), nil
	h.enter(next)
}

func (h *history) enter(next state) {
	h.branches[h.now.branch] = h.now
	if next.branch == len(h.branches) {
		h.branches = append(h.branches, next)
	}
	h.now = next
}

// Checkpoint returns a function that forgets all changes after this call, for a change whose run fails.
func (h *history) Checkpoint() (restore func()) {
	was := h.clone()
	return func() { *h = was }
}

// Undo takes back the last change. It returns the instant of the change; ok is false if there is none.
func (h *history) Undo() (at time.Duration, ok bool) {
	at = h.now.at
	return at, h.move(&h.earlier, &h.undone)
}

// Redo restores the change that was undone last. It returns the instant of the change; ok is false if there is none.
func (h *history) Redo() (at time.Duration, ok bool) {
	ok = h.move(&h.undone, &h.earlier)
	return h.now.at, ok
}

// move enters the last state of one list, and adds the present state to the other.
func (h *history) move(from, to *[]state) bool {
	last := len(*from) - 1
	if last < 0 {
		return false
	}
	next := (*from)[last]
	*from, *to = (*from)[:last], append(*to, h.now)
	h.enter(next)
	return true
}

// Branch is one course of the run.
type Branch struct {
	Number   int // from 1
	Commands []fork.Command
	End      time.Duration
}

// Branch returns the number of the present branch.
func (h *history) Branch() int { return h.now.branch + 1 }

// Branches returns all branches, the oldest first.
func (h *history) Branches() (all []Branch) {
	for i, s := range h.branches {
		if i == h.now.branch {
			s = h.now
		}
		all = append(all, Branch{i + 1, s.commands, s.end})
	}
	return all
}

// Switch returns to a branch as the user left it.
func (h *history) Switch(number int) error {
	switch {
	case number < 1 || number > len(h.branches):
		return fmt.Errorf("there is no branch %d; the last one is branch %d", number, len(h.branches))
	case number == h.Branch():
		return fmt.Errorf("branch %d is on the screen already", number)
	}
	h.change(h.branches[number-1])
	return nil
}
