package stuck

import (
	"fmt"
	"strings"

	"statefulsim/controller/words"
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
}

// Task is one step of a runbook.
type Task struct {
	Phase    Phase    `json:"phase"`              // look, do or undo
	Index    int      `json:"index"`              // its place among all steps of the runbook in the profile
	Say      string   `json:"say"`                // the step in words
	Commands []string `json:"commands,omitempty"` // lines for one shell, to be typed as they stand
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
	return append(all, Entry{Manual: "see " + r.Source})
}

// Script returns those lines as one text. r may be nil.
func (r *Runbook) Script() string {
	var lines []string
	for _, e := range r.Entries() {
		lines = append(lines, e.String())
	}
	return strings.Join(lines, "\n")
}
