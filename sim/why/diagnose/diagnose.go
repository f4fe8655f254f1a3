// Package diagnose answers the question of sim why: which instant to look at, what is stuck then, and what else the user should know.
package diagnose

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/why"
)

// Answer is what is stuck at an instant of a run.
type Answer struct {
	At       time.Duration
	Findings []why.Finding // nobody has tried their cures yet
	Fine     string        // what to say if nothing is stuck
	Earlier  string        // the introduction, if the answer is about an earlier instant than the end

	finder why.Finder // it has the bugs of the rules
	rec    *sim.Recording
	name   []string
	dump   bool // it is about a real cluster

	doubts inventory.List // what may be stuck in reality, but not in the run

	silent string // which of its nodes are silent, since one dead zone is behind many findings
}

// Look finds what is stuck at an instant. name is empty for everything, or has the name of one object. end says that the user asked about the run as
// a whole: if nothing is stuck at its end, Look finds what made a step fail, or what was stuck before a client lost its Service. The error says
// that nothing has the name. The answer gives instants as rec.Clock does.
func Look(rec *sim.Recording, at time.Duration, name []string, end bool) (a Answer, err error) {
	a = Answer{At: at, rec: rec, name: name, finder: why.Finder{Bugs: new(defect.List)}}
	a.Findings, a.Fine, err = a.stuckAt(rec, at, name)
	a.doubts = why.NotSimulated(rec, at, cmp.Or(name...))
	a.Fine = a.doubts.Until(at).Qualify(a.Fine)
	if err != nil || len(a.Findings) > 0 {
		return a, err
	}
	if !end {
		if len(name) == 0 {
			a.Findings = a.finder.Begun(rec, at)
		}
		return a, nil
	}
	if failure := why.FailedBy(rec); failure != nil {
		a.lookBack(rec, failure.At, name, "At the end "+a.Fine+". "+beforeFailure(rec, failure))
	}
	if v := why.VanishedService(rec); v != nil && len(a.Findings) == 0 {
		a.lookBack(rec, v.Before, name, fmt.Sprintf("Client %s gets no answer: the Service %s was deleted at %s. Before that, this was stuck:", v.Client, v.Service, rec.Clock.At(v.Deleted)))
	}
	return a, nil
}

// lookBack makes the answer one about an earlier instant, if something was stuck then.
func (a *Answer) lookBack(rec *sim.Recording, at time.Duration, name []string, introduction string) {
	if found, _, err := a.stuckAt(rec, at, name); err == nil && len(found) > 0 {
		a.At, a.Findings, a.Earlier = at, found, introduction
	}
}

// stuckAt finds what is stuck at an instant, of everything or of what is named, and what to say if that is nothing.
func (a *Answer) stuckAt(rec *sim.Recording, at time.Duration, name []string) (findings []why.Finding, fine string, err error) {
	if len(name) == 0 {
		return why.Together(a.finder.At(rec, at)), "nothing is stuck", nil
	}
	var each [][]why.Finding
	var fines []string
	var unknown []error
	for _, one := range why.Clusters(rec) {
		about, err := why.Named(one, at, name[0])
		if err != nil {
			unknown = append(unknown, errors.New(inCluster(one, err.Error())))
			continue
		}
		each, fines = append(each, a.finder.Of(one, at, about)), append(fines, inCluster(one, about.Fine()))
	}
	if each == nil {
		return nil, "", cmp.Or(leftOut(rec, name[0]), errors.Join(unknown...))
	}
	return why.Joined(each), strings.Join(fines, "; "), nil
}

// leftOut returns an error if a name is that of a manifest which the run does not have.
func leftOut(rec *sim.Recording, name string) error {
	for _, e := range inventory.OfRun(rec).With(inventory.UnknownKind, inventory.UnreadResource) {
		if e.Object.Name == path.Base(name) {
			return fmt.Errorf("%s is not simulated: %s", words.Printable(e.What()), e.Why())
		}
	}
	return nil
}

// beforeFailure introduces what made a step fail.
func beforeFailure(rec *sim.Recording, f *why.Failure) string {
	return fmt.Sprintf("At %s, shortly before %s failed, this was stuck:", rec.Clock.At(f.At), f.Step)
}

// inCluster puts the name of a recording's cluster before a clause, if the run has several.
func inCluster(rec *sim.Recording, clause string) string {
	if rec.Scenario.Here == "" {
		return clause
	}
	return "in " + rec.Scenario.Here + ", " + clause
}
