package stuck

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// The components that findings wait for.
const (
	ApiServer = "kube-apiserver"
	CsiDriver = "csi-driver"
)

// Outage is a fault that keeps a component of the control plane from its work.
type Outage struct {
	snapshot.Fault
	Text string // what is wrong, as a clause
	Cure string
}

// OutageOf returns what keeps a component, or the API server that it depends on, from its work; nil if nothing does.
func (s *Snapshot) OutageOf(component string) *Outage {
	for _, f := range s.FaultsOf("stop", "stale", "slow") {
		if hit, i := idlenessOf(f); hit == component || hit == ApiServer {
			return i
		}
	}
	return nil
}

// idlenessOf returns the component that a fault keeps from its work, or "" if the fault only delays it a little.
func idlenessOf(f snapshot.Fault) (component string, i *Outage) {
	switch do := f.Step.Do.(type) {
	case lang.Stop:
		if do.Component == CsiDriver {
			return CsiDriver, &Outage{f, "the CSI driver is not running", "install the CSI driver or restart its controller pods"}
		}
		return do.Component, &Outage{f, do.Component + " is not running", "start " + do.Component + " again"}
	case lang.Stale:
		if do.Component == ApiServer {
			return ApiServer, &Outage{f, "the API server's watches deliver no changes", "restart " + ApiServer}
		}
		return do.Component, &Outage{f, "the watches of " + do.Component + " deliver no changes", "restart " + do.Component + ": it then relists everything"}
	case lang.Slow:
		if do.By >= UsualPatience {
			return do.Component, &Outage{f, do.Component + " is " + words.Length(do.By) + " behind with its work", "find out what slows " + do.Component + " down and fix that"}
		}
	}
	return "", nil
}

// BlameOutage puts a finding down to the component that would have to act next, and reports whether that is idle. task says what the component has to do.
func BlameOutage(s *Snapshot, f *Finding, component, task string) bool {
	i := s.OutageOf(component)
	if i == nil || !s.Impatient(i.Begun.At) {
		return false
	}
	f.Rule = strings.TrimSpace(f.Rule + " " + task + ", but " + i.Text + ".")
	f.From, f.Accused = append(f.From, i.Begun.Seq), i.Begun.Seq
	f.Cure = []Cure{Repair(i.Cure)}
	return true
}

// ComponentSource is where upstream says what each component does.
const ComponentSource = "kubernetes.io/docs/concepts/overview/components"

// LastWork is the last event that gave the controller of a set something to do: a change of the set, or the end of a pod that is missing now.
func (s *Snapshot) LastWork(set *appsv1.StatefulSet) *record.Event {
	last := s.Last("StatefulSet", snapshot.NameOf(set), func(e *record.Event) bool { return e.Verb == trace.VerbCreate || e.Verb == trace.VerbUpdate })
	for _, name := range s.Absent(set) {
		if gone := s.LastAbout("Pod", trace.Name(set.Namespace, name), trace.VerbRemove, ""); gone != nil && (last == nil || gone.Seq > last.Seq) {
			last = gone
		}
	}
	return last
}
