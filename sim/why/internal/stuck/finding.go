package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/jsonout"
)

// Finding is one thing that is stuck.
type Finding struct {
	Object   string        `json:"object"`              // kind and name, "Pod mysql-1", with its namespace in front of the name unless that is "default"
	Cluster  string        `json:"cluster,omitempty"`   // where it is, or one end of a link; "" in a run with only one
	State    string        `json:"state"`               // as kubectl shows it
	Since    time.Duration `json:"-"`                   // since when it waits, counted from the start of the run
	Rule     string        `json:"rule"`                // what holds it back
	Source   string        `json:"source"`              // where upstream has that rule: a file and its function, or a page of the documentation
	Details  []string      `json:"details"`             // what was seen that the rule was applied to; may be empty
	Because  string        `json:"because"`             // the step of the scenario that it is put down to; "" if there is none
	Chain    []Step        `json:"chain"`               // from the first cause to the last event about it
	Cure     []Cure        `json:"cure"`                // the first is the one to try
	Losing   []Cure        `json:"losesData,omitempty"` // those that lose data, if one of the others does not
	Runbooks []*Runbook    `json:"runbooks,omitempty"`  // the steps of those cures that are remedies of a database; filled in for JSON only
	Tried    []Trial       `json:"tried"`               // the cures that were tried, also those that do not help; empty before package cure has tried any
	Links    []string      `json:"links"`               // where it is known
	Like     []string      `json:"like,omitempty"`      // further objects that are stuck in the same way
	Forever  bool          `json:"forever"`             // nothing that is under way ends it
	Until    string        `json:"until"`               // what ends it, and when; "" if Forever

	Bugs defect.List `json:"bugs,omitempty"` // of sim, in the trials of its cures

	// What led to it. Complete makes Chain, Because and Cause of the first two.
	From    []int  `json:"-"` // the events that the chain is read back from
	Accused int    `json:"-"` // the event that is to blame, if that is not where the chain begins; 0 for none
	Cause   string `json:"-"` // Because, without saying that it is a step

	// What Until says, as values.
	Due     time.Duration `json:"-"` // when it comes; 0 if that is not known
	Ending  Ending        `json:"-"`
	Hoped   bool          `json:"-"` // it is to be expected, and no more
	UntilOf string        `json:"-"` // Until with the name of its pod, for other findings; "" if Until names the pod

	// What State and Details say, as values.
	Symptom     Symptom     `json:"-"`
	Probe       string      `json:"-"` // what the probe that fails has said last; "" if none does
	Unscheduled Unscheduled `json:"-"`

	// What it takes to try the fixes.
	Goal   Goal                       `json:"-"`
	Files  map[string][]lang.Manifest `json:"-"` // what they apply
	Vacant []string                   `json:"-"` // PVCs whose volumes have nothing left to lose

	// How it relates to other findings.
	Related   []string  `json:"-"` // other objects whose trouble it is, too
	Owner     types.UID `json:"-"` // of its pod or PVC; findings of one owner may be merged
	PodRule   int       `json:"-"` // which of the rules about pods found it, from 1; 0 for all others
	LikeLater bool      `json:"-"` // some of those in Like have been stuck for less long

	// How it is shown.
	Cited   citation     `json:"-"`
	Clock   record.Clock `json:"-"` // how its texts give instants
	Context string       `json:"-"` // that its commands name, if it is about a real cluster
}

// Unscheduled is why a pod finds no node. It is zero in other findings.
type Unscheduled struct {
	Message  string   // the scheduler's own
	InTheWay []string // the Deployments whose pods have the place that it needs
	DiskGone bool     // its data went with the machine whose disk held it
}

// Ending is an end of a finding that other packages ask for.
type Ending int

// The endings.
const (
	OtherEnding  Ending = iota
	FaultHealed         // a fault ends, which may have done lasting damage
	ForcedDetach        // a volume is detached by force
)

// Symptom is a state that other packages ask for.
type Symptom int

// The symptoms.
const (
	OtherSymptom Symptom = iota
	NoLeader
	FailsRequests
	ServesNobody
	SeveralPrimaries
	NotReady // a pod runs, and is not Ready
)

// Trial is a cure that was tried: the run was made again, and went on with the cure from the instant that was looked at.
type Trial struct {
	Cure    string   `json:"cure"`              // the commands as they were run, with && between them
	Helps   bool     `json:"helps"`             // it frees what is stuck, and sooner than waiting does
	Outcome string   `json:"outcome"`           // its outcome: "mysql-0 is Ready 34 s later"
	Costs   []string `json:"costs"`             // what is lost, broken or worse than without it; empty: nothing
	Applies string   `json:"applies,omitempty"` // what is in the file that it applies

	Refused bool   `json:"-"` // a command could not be done
	Manual  string `json:"-"` // what the cure is if it has no commands
}

// Step is one event of a chain of causes.
type Step struct {
	Seq   int           `json:"seq"` // its number in the trace
	At    time.Duration `json:"-"`   // counted from the start of the run
	Actor string        `json:"actor"`
	What  string        `json:"what"`

	Cluster string `json:"cluster,omitempty"` // where it happened, if that is not the finding's cluster

	repeated bool // the next step says the same in plain words
}

// About reports whether the finding is about an object, alone or among others.
func (f *Finding) About(object string) bool {
	return f.Object == object || slices.Contains(f.Like, object) || slices.Contains(f.Related, object)
}

// UsualPatience is how long something may be on its way before it counts as stuck, where the rule alone does not tell that it is:
// longer than a pod of the default latencies needs to start.
const UsualPatience = 30 * time.Second

// Urgency ranks findings: what does more harm the longer it lasts, then what needs a command at once so that no copy is lost, then all others.
func (f *Finding) Urgency() int {
	switch {
	case f.Breaks():
		return 2
	case len(f.Cure) > 0 && f.Cure[0].First && f.Cure[0].Typed():
		return 1
	}
	return 0
}

// BorrowCure is the first cure that can be tried of another trouble from which this one follows.
func (f *Finding) BorrowCure(from *Finding) []Cure {
	at := slices.IndexFunc(from.Cure, func(c Cure) bool { return c.Triable() && !c.Fallback })
	if at < 0 {
		return nil
	}
	f.Needs(from.Files)
	c := from.Cure[at]
	c.Heals = false // it does that already
	c.Note = Clauses("fixes "+from.Object, c.Note)
	return []Cure{c}
}

// Involves reports whether a step of the scenario is part of what led to a finding.
func (f *Finding) Involves(rec *record.Recording, step string) bool {
	return slices.ContainsFunc(f.Chain, func(s Step) bool {
		e := cmp.Or(rec.All, rec).Event(s.Seq)
		return e != nil && e.Kind == trace.KindStep && e.Name == step
	})
}

// Few is how many pods that are stuck in the same way are explained one by one. Of more than that, one stands for all: whoever reads a thousand
// explanations has read none.
const Few = 5

// Headline is what is stuck, since when, and whether that ends.
func (f *Finding) Headline() string {
	object := f.Object
	if n := len(f.Like); n > Few {
		object += " and " + words.Thousands(n) + " more"
	} else if n > 0 {
		kind, name, _ := strings.Cut(object, " ")
		object = kind + "s " + words.And(append([]string{name}, f.Others()...))
	}
	since := " since "
	if f.LikeLater {
		since = ", the first since "
	}
	if since += f.Clock.At(f.Since); f.undated() {
		since = ""
	}
	return fmt.Sprintf("%s: %s%s%s", f.placed(object), f.State, since, f.outlook())
}

// undated reports whether the finding is about a real cluster whose dump does not show since when it is so.
func (f *Finding) undated() bool {
	_, dated := f.Clock.Date(0)
	return dated && f.Since >= 0
}

// Others are the names of the objects that are stuck in the same way.
func (f *Finding) Others() (names []string) {
	for _, like := range f.Like {
		_, name, _ := strings.Cut(like, " ")
		names = append(names, name)
	}
	return names
}

// outlook ends the headline.
func (f *Finding) outlook() string {
	if f.Forever {
		return ". This will not resolve on its own."
	}
	return ", until " + f.Until
}

// Steps is the chain without the events that the next one repeats in plain words.
func (f *Finding) Steps() []Step {
	return slices.DeleteFunc(slices.Clone(f.Chain), func(s Step) bool { return s.repeated })
}

// InVain are the cures that were tried and do not help, with their outcomes.
func (f *Finding) InVain() (lines []string) {
	for _, e := range f.InVainEntries() {
		lines = append(lines, e.String())
	}
	return lines
}

// InVainEntries are the cures that were tried and do not help, each with its outcome.
func (f *Finding) InVainEntries() (all []Entry) {
	for i := range f.Tried {
		if t := &f.Tried[i]; !t.Helps && (!t.Refused || len(f.Cure) == 0) {
			e := Entry{Manual: t.Manual, Known: Clauses(t.Outcome, t.Applies)}
			if t.Manual == "" {
				e.Command = t.Cure
			}
			all = append(all, e)
		}
	}
	return all
}

// MarshalJSON adds the instant in seconds, in a real cluster also as a date, and leaves no list null.
func (f Finding) MarshalJSON() ([]byte, error) {
	type plain Finding
	since := ""
	if date, dated := f.Clock.Date(f.Since); dated && !f.undated() {
		since = date.Round(time.Second).Format(time.RFC3339)
	}
	return jsonout.Marshal(struct {
		plain
		SinceSeconds float64 `json:"sinceSeconds"`
		Date         string  `json:"since,omitempty"`
	}{plain(f), f.Since.Seconds(), since})
}

// MarshalJSON adds the instant in seconds.
func (s Step) MarshalJSON() ([]byte, error) {
	type plain Step
	return jsonout.Marshal(struct {
		plain
		AtSeconds float64 `json:"atSeconds"`
	}{plain(s), s.At.Seconds()})
}
