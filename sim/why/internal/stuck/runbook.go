package stuck

import (
	"cmp"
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

	Block string `json:"script,omitempty"` // all steps as one block to paste, which stops at the first failure
}

// Task is one step of a runbook.
type Task struct {
	Phase    Phase    `json:"phase"`              // look, do or undo
	Index    int      `json:"index"`              // its place among all steps of the runbook in the profile
	Say      string   `json:"say"`                // the step in words
	Commands []string `json:"commands,omitempty"` // lines for one bash with pipefail; do not go on after one that fails
	Confirm  bool     `json:"confirm,omitempty"`  // the reader has to judge their output before going on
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
	linked := r.Tasks[:r.lastCommand()+1] // nothing has to wait for the words after the last command
	isBlock := len(linked) > 0
	if isBlock {
		for _, line := range kubecmd.BlockStart(slices.ContainsFunc(linked, Task.waits)) {
			all = append(all, Entry{Command: line})
		}
	}
	if len(r.Assumes) > 0 {
		all = append(all, Entry{Manual: "This assumes " + words.And(r.Assumes) + ", which the manifests do not show."})
	}
	for i, t := range r.Tasks {
		lead := map[Phase]string{Look: " (look first)", Undo: " (afterwards)"}[t.Phase]
		all = append(all, Entry{Manual: fmt.Sprintf("%d%s: %s", i+1, lead, t.Say)})
		if i >= len(linked) {
			continue
		}
		for _, command := range t.links(i + 1) {
			all = append(all, Entry{Command: command})
		}
	}
	all = append(all, Entry{Manual: "see " + r.Source})
	if isBlock {
		all = append(all, Entry{Command: kubecmd.BlockLast}, Entry{Command: kubecmd.BlockEnd, flush: true})
	}
	return all
}

// waits reports whether the reader has something to do or to judge.
func (t Task) waits() bool { return len(t.Commands) == 0 || t.Confirm }

// lastCommand returns the index of the last step that has commands, or -1.
func (r *Runbook) lastCommand() int {
	last := len(r.Tasks) - 1
	for last >= 0 && len(r.Tasks[last].Commands) == 0 {
		last--
	}
	return last
}

// links returns the lines of a step in the block.
func (t Task) links(number int) (lines []string) {
	for _, command := range t.Commands {
		lines = append(lines, kubecmd.Link(command))
	}
	if t.waits() {
		lines = append(lines, kubecmd.Confirm(""))
	}
	lines[0] = kubecmd.Step(number) + " " + lines[0]
	return lines
}

// WithBlock returns a copy for JSON, which has the block if there are commands.
func (r Runbook) WithBlock() *Runbook {
	if r.lastCommand() >= 0 {
		r.Block = r.Script() + "\n"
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

// Joins reports whether one block can have the steps of both runbooks. Either may be nil.
func (r *Runbook) Joins(next *Runbook) bool { return r == nil || next == nil || r.ID == next.ID }

// then returns the runbook followed by the same one for other pods. Either may be nil.
func (r *Runbook) then(next *Runbook) *Runbook {
	if r == nil || next == nil || !r.Joins(next) {
		return cmp.Or(r, next)
	}
	pause := Task{Phase: Do, Say: "Do what the fix lists before: " + next.Does + "."}
	both := *r
	both.Does, both.Tasks = r.Does+"; "+next.Does, slices.Concat(r.Tasks, []Task{pause}, next.Tasks)
	return &both
}
