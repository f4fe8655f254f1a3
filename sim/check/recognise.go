package check

import (
	"cmp"
	"fmt"
	"io/fs"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
)

// Recognition is what a card assumes of some manifests.
type Recognition struct {
	Runs     []string            // what runs in the sets, in lines of what a scenario has under runs; none for a set that runs no database
	StandIns []string            // for each process that only stands in for the software of its set, what that means
	Written  []string            // the Services through which clients write data that a set keeps, as "namespace/name"
	Missing  []string            // the objects that the manifests refer to but do not contain, one line for each kind
	Warnings []scenarios.Problem // those that a card comes with
}

// Recognise finds out what runs in the sets of some manifests, files of the directory fsys. The error is of type scenarios.Problems if the manifests are at fault.
func Recognise(fsys fs.FS, manifests []string) (Recognition, error) {
	b, err := newBaseScenario(fsys, "check", manifests, Options{restores: true})
	if err != nil {
		return Recognition{}, err
	}
	r := Recognition{Runs: b.lines(), Warnings: b.warnings, Missing: b.around(b.options).Missing()}
	b.servePeerServices()
	for i := range b.Sets {
		s := &b.Sets[i]
		if note := b.standIn(s); note != "" {
			r.StandIns = append(r.StandIns, note)
		}
		if _, kind := b.Recognised(s); !s.Stores() || kind.Stateless {
			continue
		}
		for _, c := range b.clients {
			name := c.service.Namespace + "/" + c.service.Name
			if c.writes && (rules.Selects(c.service, s, "") || rules.Selects(c.service, s, rules.Primary)) && !slices.Contains(r.Written, name) {
				r.Written = append(r.Written, name)
			}
		}
	}
	return r, nil
}

// standIn says what it means that a set runs a general process in place of its software; "" if it does not.
func (b *baseScenario) standIn(s *rules.Set) string {
	if d := s.Operated(); d != nil {
		return "The entry for " + s.Name + " repeats what " + d.String() + " says now. Delete it, and the run follows later changes to that resource."
	}
	if s.Shipped() {
		return s.Name + " is sim's model of what the Presslabs operator makes. Failover times and lost writes are those of the simulated operator, not of Orchestrator."
	}
	if !s.Stores() || s.Modelled() || s.Replicas < 2 {
		return ""
	}
	process, does := rules.KindOf(s.Runs), "one primary takes all writes and replicas copy them"
	if process == scenarios.Raft {
		does = "all pods form one group whose leader commits each write to a majority"
	}
	const means = "Results about pods, volumes and Services apply. Failover times and lost writes are those of the stand-in."
	program, kind := b.Recognised(s)
	if program == nil {
		return fmt.Sprintf("sim does not recognise the software of %s. The process %s is a stand-in: %s. %s", s.Name, process, does, means)
	}
	runs := s.Name + " runs " + cmp.Or(kind.Name, program.Called(rules.MainContainer(s).Image)) + ", " + kind.Clause()
	if kind.Stateless {
		return fmt.Sprintf("%s. These pods keep no data of their own, so the scenario has no writer for them. The process %s is a stand-in that only picks "+
			"the active pod: ignore what it reports about replication and lost writes.", runs, process)
	}
	return fmt.Sprintf("%s. The process %s is only a stand-in for that: %s. %s", runs, process, does, means)
}
