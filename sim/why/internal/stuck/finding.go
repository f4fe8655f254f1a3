package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/story"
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

	Cited        citation      `json:"-"`
	LikeLater    bool          `json:"-"` // some of those in Like have been stuck for less long
	Related      []string      `json:"-"` // other objects whose trouble it is, too
	From         []int         `json:"-"` // the events that the chain is read back from
	Accused      int           `json:"-"` // the event that the rule puts it down to, if that is not simply where the chain begins; 0 for none
	Due          time.Duration `json:"-"` // when Until comes; 0 if that is not known
	Sides        bool          `json:"-"` // it is about the clients of sets that follow each other
	PodRule      int           `json:"-"` // which of the rules about pods found it; 0 for all others
	ProblemRules []string      `json:"-"` // the rules of troubles that Rule has
	UntilOf      string        `json:"-"` // Until with the name of its pod, for a finding about something else; "" if Until names it
	Owner        types.UID     `json:"-"` // the owner of the pod that it is about; "" for other objects
	HoldsUp      string        `json:"-"` // the one of its details that says which CronJob the pod holds up; "" if it holds up none

	Files map[string][]lang.Manifest `json:"-"` // what the cures apply

	Context string `json:"-"` // that its commands name, if it is about a real cluster

	Cause string       `json:"-"` // Because, without saying that it is a step
	Clock record.Clock `json:"-"` // how its texts give instants

	Unschedulable string `json:"-"` // the scheduler's own message about the pod, if it finds no node

	// What package cure needs to know, to tell whether a cure helps.
	Hoped   bool                `json:"-"` // Until is what is to be expected, and no more
	Newest  bool                `json:"-"` // it is about pods that have an old template
	Group   bool                `json:"-"` // it is about a set's members, not its pods
	Member  bool                `json:"-"` // it is about the member of a database in a pod, which is to serve
	Evicts  *corev1.Pod         `json:"-"` // the pod that is to be evicted
	Resized bool                `json:"-"` // it is about a resize, not about whether the pod runs or the claim is Bound
	Serves  bool                `json:"-"` // it is about the database in a pod, which is Ready
	Emptied bool                `json:"-"` // it is about the data that the database in a pod lacks
	Stale   bool                `json:"-"` // it is about old values that clients read, because the member in a pod has missed writes
	Later   []string            `json:"-"` // it is about these pods of a set, which are to be created and Ready
	Vacant  []string            `json:"-"` // claims whose volumes have nothing left to lose
	Clients []int               `json:"-"` // it is about these clients of a Service, by their indices, which are to be served
	Late    bool                `json:"-"` // some requests of these clients succeed, and each is to
	Deleted bool                `json:"-"` // it is about an object that was deleted and stays
	Anew    *appsv1.StatefulSet `json:"-"` // it is about a set that has to be created again
	Unled   *appsv1.StatefulSet `json:"-"` // it is about a set that has no primary
	Parts   *PartsGoal          `json:"-"` // it is about the parts of a database
	Follows bool                `json:"-"` // it is about a set that is to get the writes of another
	Urgent  bool                `json:"-"` // to wait for its end does harm
	Healed  bool                `json:"-"` // Until is the end of a fault, which may have done lasting damage
	Breaks  bool                `json:"-"` // it does more harm the longer it lasts: two primaries, or two processes of a pod

	Spell time.Duration `json:"-"` // it is about a container that ends again and again, and ran for so long the last time; or about a set that is scaled so often
	Takes time.Duration `json:"-"` // a start takes so much longer than usual, also after a cure

	Operated bool         `json:"-"` // it is about what the operator of a set has been asked for
	Instance store.Object `json:"-"` // it is about this instance of a ResourceGraphDefinition

	Federated bool `json:"-"` // it is about a Federated object that has not reached all its clusters

	Whole bool   `json:"-"` // it is about a whole cluster, or a link between two
	Cut   string `json:"-"` // it is about a link that this step has cut

	Symptom  Symptom `json:"-"` // what State says
	Probe    string  `json:"-"` // what the probe that fails has said last; "" if none does
	Detaches bool    `json:"-"` // it ends when a volume is detached by force

	DiskGone bool `json:"-"` // the pod's data went with the machine whose disk held it

	InTheWay []string `json:"-"` // the Deployments whose pods have the place that it needs

	Barred []policy.Connection `json:"-"` // it is about NetworkPolicies that are to allow these
	Behind *Finding            `json:"-"` // … and this follows from them; nil if nothing has failed yet

	ToSet *appsv1.StatefulSet `json:"-"` // it is about a Service that is to lead to this set, although its clients are still served

	Strangers []*corev1.Pod `json:"-"` // it is about a Service that is to lead to these pods no more
}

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
	case f.Breaks:
		return 2
	case len(f.Cure) > 0 && f.Cure[0].First && f.Cure[0].Typed():
		return 1
	}
	return 0
}

// PartsGoal is how well all parts of a database have to be for a finding to be over.
type PartsGoal struct {
	Database string
	Word     string // what its users call a part
	Intact   bool   // it is not enough that they take writes
}

// Reached reports whether the parts are so well in a frame.
func (g *PartsGoal) Reached(s *lang.Scenario, now *record.Frame) bool {
	d := story.Surveyed(s, g.Database, now.Members)
	return d != nil && (d.Worst() == story.Intact || !g.Intact && d.Worst() == story.Degraded)
}

// BorrowCure is the first cure that can be tried of another trouble from which this one follows.
func (f *Finding) BorrowCure(from *Finding) []Cure {
	at := slices.IndexFunc(from.Cure, func(c Cure) bool { return len(c.Do) > 0 && !c.Fallback })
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
