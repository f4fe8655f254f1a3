package check

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// Undisturbed is the cluster in which the drills of some manifests would take place.
type Undisturbed struct {
	Scenario *scenarios.Scenario // without steps; it has Recovers, and is long enough for all pods to start
	Warnings []scenarios.Problem
	Refused  []scenarios.Refusal
	Missing  []string      // the objects that the manifests refer to and sim adds, one line for each kind
	Running  []string      // sentences on what runs in each StatefulSet
	Settles  time.Duration // how long Ready pods take to count as available
}

// WithoutDrills builds the cluster for some manifests, whether they start or not. The error is as for New.
func WithoutDrills(ctx context.Context, files *scenarios.Given, o Options) (*Undisturbed, error) {
	o.Drills, o.scalable = []string{starting.ID}, true
	suite, err := New(ctx, files, "", files.Names(), o)
	if err != nil {
		return nil, err
	}
	b := suite.base
	if b.idle() != "" { // no drill needs a cluster for that, but a user can scale up
		b.runs, b.text = b.chosenProcesses(), b.written(quotedNames(b.manifests), o).String()
	}
	b.servePeerServices()
	s, err := b.scenario(&run{drill: &starting, patience: b.patience()})
	if err != nil {
		return nil, err
	}
	u := &Undisturbed{Scenario: s, Warnings: Urgent(b.warnings), Refused: b.refused,
		Missing: b.around(o).Missing(), Settles: b.untilAvailable()}
	for i := range b.Sets {
		set := &b.Sets[i]
		name := trace.Name(set.Namespace, set.Name)
		u.Running = append(u.Running, suite.whatRuns(set, s.Runs.Of(set.StatefulSet)))
		u.Running = append(u.Running, b.unproven(set)...)
		if note := b.scalingNote(set); note != "" {
			u.Running = append(u.Running, note)
		}
		if replicas := identity.Replicas(set.StatefulSet); replicas > mostReplicas {
			u.Running = append(u.Running, fmt.Sprintf("%s starts with %d of its %d replicas.", name, mostReplicas, replicas))
		}
	}
	if !suite.baseline.Survived() { // it also knows of mistakes that no model acts out
		u.Running = append(u.Running, "sim check finds a problem with the start: "+suite.baseline.Reason+".")
	}
	for _, why := range b.unlabelled() {
		u.Running = append(u.Running, why+".")
	}
	return u, nil
}

// servePeerServices adds clients at each database's headless Service if the manifests have no clients. The Service may be
// only assumed. No drill judges by such a client, but a user who has given only a StatefulSet wants to see writes.
func (b *baseScenario) servePeerServices() {
	if len(b.clients) > 0 {
		return
	}
	completed, err := scenarios.Parse(b.file, []byte(b.text), b.used)
	if err != nil {
		return // whoever builds the scenario reports it
	}
	for i := range b.Sets {
		set := &b.Sets[i]
		service := scenarios.PeerService(set.StatefulSet, completed.Objects)
		if service != nil && set.Stores() && !set.Served {
			b.serve(service)
		}
	}
}

// whatRuns says whether a set runs a model of its software or only a stand-in.
func (b *Suite) whatRuns(s *rules.Set, p lang.Process) string {
	const plain = "runs only a stand-in, which starts, answers every request and stores nothing"
	name, standIn := trace.Name(s.Namespace, s.Name), b.base.standIn(s)
	program, kind := b.base.Recognised(s)
	switch {
	case slices.Contains(b.undone, s.Name):
		return fmt.Sprintf("%s %s. %s.", name, plain, b.refuted)
	case !p.Stores() && program == nil:
		return fmt.Sprintf("%s %s: sim does not recognise its software.", name, plain)
	case !p.Stores():
		return fmt.Sprintf("%s %s. The manifests describe %s, %s.", name, plain,
			program.Called(rules.MainContainer(s).Image), kind.Clause())
	case standIn != "" && s.Operated() == nil:
		return standIn
	case p.Product() != "" && p.Name() != scenarios.Raft:
		return fmt.Sprintf("%s runs sim's model of %s.", name, p.Product())
	}
	return fmt.Sprintf("%s runs a general database as a stand-in: %s.", name,
		lang.Database{Process: p, Members: int(s.Replicas)})
}
