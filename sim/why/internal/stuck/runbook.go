package stuck

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
)

// Runbook is how a person carries out a remedy of a database, for the pods of one run.
type Runbook struct {
	ID      string   `json:"id"`                // the profile and its runbook: "etcd/replace-member"
	Does    string   `json:"does"`              // what it is
	Ran     string   `json:"ran,omitempty"`     // the real software on which its commands have run; "" if it has only words
	Without string   `json:"without,omitempty"` // why it has only words here, although commands for other set-ups have run
	Assumes []string `json:"assumes,omitempty"` // the settings that its commands rest on and that could not be read
	Tasks   []Task   `json:"steps"`             // in this order
	Source  string   `json:"source"`            // the maker's page

	Confirms bool `json:"confirms,omitempty"` // its commands wait for the reader's yes
}

// Task is one step of a runbook.
type Task struct {
	Phase    Phase    `json:"phase"`              // look, do or undo
	Index    int      `json:"index"`              // its place among all steps of the runbook in the profile
	Say      string   `json:"say"`                // the step in words
	Commands []string `json:"commands,omitempty"` // its links of the block; see kubecmd.Link
}

// Phase is a part of a runbook.
type Phase string

// The phases, in their order.
const (
	Look Phase = "look"
	Do   Phase = "do"
	Undo Phase = "undo"
)

// Basis says what the reader can rely on.
func (r *Runbook) Basis() string {
	switch {
	case r.Ran != "":
		return "run on " + r.Ran
	case r.Without != "":
		return "in words only, since " + r.Without
	}
	return "in words only, not run on a real server"
}

// Entries returns the steps as lines for a shell: each a command or a comment. r may be nil.
func (r *Runbook) Entries() (all []Entry) {
	if r == nil {
		return nil
	}
	isBlock := slices.ContainsFunc(r.Tasks, Task.hasCommands)
	if isBlock {
		for _, line := range kubecmd.BlockStart(r.Confirms) {
			all = append(all, Entry{Command: line})
		}
	}
	if len(r.Assumes) > 0 {
		all = append(all, Entry{Manual: "This assumes " + words.And(r.Assumes) + ", which the manifests do not show."})
	}
	for i, t := range r.Tasks {
		lead := map[Phase]string{Look: " (look first)", Undo: " (afterwards)"}[t.Phase]
		all = append(all, Entry{Manual: fmt.Sprintf("%d%s: %s", i+1, lead, t.Say)})
		for _, command := range t.Commands {
			all = append(all, Entry{Command: command})
		}
	}
	all = append(all, Entry{Manual: "see " + r.Source})
	if isBlock {
		all = append(all, Entry{Command: kubecmd.BlockLast}, Entry{Command: kubecmd.BlockEnd, flush: true})
	}
	return all
}

func (t Task) hasCommands() bool { return len(t.Commands) > 0 }

// lastCommand returns the index of the last step that has commands, or -1.
func (r *Runbook) lastCommand() int {
	last := len(r.Tasks) - 1
	for last >= 0 && !r.Tasks[last].hasCommands() {
		last--
	}
	return last
}

// Link turns the commands into the links of a block. The block waits for the reader at each step that has only words, and after each
// whose output has to be judged; judged has these by Index.
func (r *Runbook) Link(judged map[int]bool) {
	for i := range r.lastCommand() + 1 {
		t := &r.Tasks[i]
		for j, line := range t.Commands {
			t.Commands[j] = kubecmd.Link(line)
		}
		if !t.hasCommands() || judged[t.Index] {
			t.Commands, r.Confirms = append(t.Commands, kubecmd.Confirm("")), true
		}
		t.Commands[0] = kubecmd.Step(i+1) + " " + t.Commands[0]
	}
}

// Framed returns a copy whose commands, taken in order, are the whole block.
func (r Runbook) Framed() *Runbook {
	if last := r.lastCommand(); last >= 0 {
		r.Tasks = slices.Clone(r.Tasks)
		r.Tasks[0].Commands = append(kubecmd.BlockStart(r.Confirms), r.Tasks[0].Commands...)
		r.Tasks[last].Commands = append(slices.Clip(r.Tasks[last].Commands), kubecmd.BlockLast, kubecmd.BlockEnd)
	}
	return &r
}

// Script returns those lines as one text. r may be nil.
func (r *Runbook) Script() string {
	var lines []string
	for _, e := range r.Entries() {
		lines = append(lines, e.String())
	}
	return strings.Join(lines, "\n")
}
