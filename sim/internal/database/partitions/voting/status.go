package voting

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// standing is what a member reports, as of its last review.
type standing struct {
	report  workload.MemberState
	trouble *trace.Trouble
	booted  bool
	alarmed string // the member whose full disk holds all writes back
	passes  depth  // the deepest probe that it passes
}

// Status returns the member's state.
func (s *Server) Status() workload.MemberState { return s.report }

// SetChanged reviews its trouble, since the remedy depends on the replicas of the set.
func (s *Server) SetChanged() {
	if s.Running() {
		s.Later(s.changed)()
	}
}

func (s *Server) assess() {
	was, alarmed := s.mood(), s.alarmed
	s.alarmed = s.whoseAlarm()
	if s.trouble = cmp.Or(s.off, s.troubled(s)); s.expelled || slices.Contains(s.banned, seat{s.ID, s.store}) {
		s.trouble = s.wasRemoved()
	}
	s.report = workload.MemberState{
		Role: s.role(), Relays: true, Trouble: s.trouble, Parts: s.partStates(), LastIndex: uint64(s.meta.Last()),
		Voters: s.meta.voters(), Missing: slices.DeleteFunc(slices.Clone(s.meta.voters()), s.present), Needs: s.meta.quorum(),
	}
	if fetching := len(slices.DeleteFunc(s.all(), func(g *group) bool { return !g.fetching })); fetching > 0 {
		s.report.Owes = "data of " + s.several(fetching) + " to fetch"
	}
	if s.mood() != was {
		s.changed()
	}
	if passes := s.health(); passes != s.passes || alarmed != s.alarmed {
		s.passes = passes
		s.After(0, func() { s.Host.Health(s.Host.Causing()) })
	}
}

func (s *Server) role() string {
	switch {
	case s.expelled:
		return "Removed"
	case s.off != nil:
		return "Disabled"
	case s.leaving:
		return "Draining"
	case slices.Contains(s.retiring, s.ID):
		return "Decommissioning"
	case !s.joined() || s.bootLimit > 0 && !s.booted:
		return "Starting"
	case s.meta.leading != nil && s.chief != "":
		return s.chief
	}
	return "Running"
}

// partStates returns the list that it has last reported, unless that has changed.
func (s *Server) partStates() []workload.PartState {
	next := workload.MemberState{Parts: make([]workload.PartState, len(s.parts))}
	for i, g := range s.parts {
		p := workload.PartState{Name: g.name, Leader: g.leader, Copies: g.copies, Missing: g.missing, Needs: len(g.copies)/2 + 1, Epoch: g.floor + g.epoch}
		if g.leader == "" && slices.ContainsFunc(g.copies, s.isOff) { // no leader says so
			p.Missing = slices.DeleteFunc(slices.Clone(g.copies), func(name string) bool { return !s.isOff(name) && !slices.Contains(g.missing, name) })
		}
		if s.options.Acknowledges == lang.AckLeader {
			p.Needs = 1
		}
		if s.trouble != nil && g.leading != nil {
			p.Blocked = s.trouble.Says
		} else if s.alarmed != "" && g.leading != nil {
			p.Blocked = "the disk alarm of " + s.alarmed + " blocks all publishers"
		}
		next.Parts[i] = p
	}
	if next.SameStanding(&workload.MemberState{Parts: s.report.Parts}) {
		return s.report.Parts
	}
	return next.Parts
}

func (s *Server) several(parts int) string {
	if parts == 1 {
		return "1 " + s.noun
	}
	return strconv.Itoa(parts) + " " + s.noun + "s"
}

func (s *Server) health() depth {
	switch {
	case s.off != nil:
		return listening
	case s.trouble != nil:
		return process
	case s.meta.leader == "" || !s.joined():
		return serving
	case slices.ContainsFunc(s.parts, func(g *group) bool {
		return slices.Contains(g.wanted, s.ID) && (g.leader == "" || g.fetching || !g.whole())
	}):
		return mapped
	}
	return current
}

// Ready answers the readiness probe. Unlike most members, it can fail a probe while it serves, and can keep its port closed.
func (s *Server) Ready() error {
	switch s.Options.Ready {
	case scenarios.ReadyProcess:
		return nil
	case scenarios.ReadyLeader:
		return s.fails(serving)
	}
	return s.Probed(s.Spec().ReadinessProbe)
}

// Probed answers any probe.
func (s *Server) Probed(probe *corev1.Probe) error {
	if probe == nil || s.asks == nil {
		return nil
	}
	asked := s.Host.Settings().Probe(probe)
	if s.alarmed != "" && asked.Sends("*alarms") && (s.alarm || !asked.Sends("*local*alarms")) {
		return errors.New("the disk alarm of " + s.alarmed + " is in effect")
	}
	return s.fails(s.asks(probe, asked))
}

func (s *Server) fails(asked depth) error {
	switch {
	case asked <= s.passes:
		return nil
	case s.trouble != nil:
		return errors.New(s.trouble.Says)
	case s.passes == mapped:
		return errors.New("a JetStream stream is not current")
	}
	return errors.New(noMetaLeader)
}

// minority returns the trouble of a member that misses the majority of the meta group. That needs a person if the others cannot come back.
func (s *Server) minority(says, source string) *trace.Trouble {
	voters := s.meta.voters()
	gone, back := s.ScaledAway(voters)
	emptied := count(voters, func(name string) bool {
		return slices.Contains(s.peer(name).said.blanks, s.meta.id) && s.peer(name).said.store != s.stores[name]
	})
	switch {
	case len(gone) > 0 && len(voters)-len(gone) < s.meta.quorum():
		return &trace.Trouble{Says: says + ", and the StatefulSet has too few replicas for a majority", Source: source,
			Rule:     "Scaling down removes pods, not members. The members without a pod still count, and only a majority can remove them.",
			Remedies: []trace.Remedy{{Steps: []trace.Order{back}, Note: "Bring the members back. Then remove them from the cluster one at a time."}}}
	case emptied > 0 && len(voters)-emptied < s.meta.quorum() && !s.votesEmpty:
		return &trace.Trouble{Says: says + ", and too many of them have lost their data", Source: source,
			Rule:     "A member with an empty volume has no vote until a leader has sent it the data, and the others are too few to elect one.",
			Remedies: append(s.standAlone(len(voters)-emptied), s.restore())}
	}
	return &trace.Trouble{Says: says}
}

// action names a runbook of the software, with this member as its subject.
func (s *Server) action(name string) trace.Action {
	return trace.Action{Runbook: s.Options.Preset + "/" + name, Roles: trace.Roles{trace.Subject: {s.ID}}}
}

// restore is the remedy for a majority that has lost its data. The kind without a preset has no runbooks.
func (s *Server) restore() trace.Remedy {
	if s.Options.Preset == "" {
		return trace.Remedy{Note: "Bring the old volumes back, or restore a backup into a new cluster.", Loses: true}
	}
	return trace.Remedy{Action: s.action("restore"), Loses: true}
}

func (s *Server) wasRemoved() *trace.Trouble {
	t, remedy := s.removed, trace.Remedy{Note: "Scale the StatefulSet down, or delete the pod's claim and the pod, so that it joins as a new member."}
	for _, v := range s.Pod.Spec.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil {
			remedy.Steps = append(remedy.Steps, kubecmd.Named(store.PersistentVolumeClaim, s.Pod.Namespace, claim.ClaimName).Delete(kubecmd.NoWait).Order())
		}
	}
	remedy.Steps = append(remedy.Steps, kubecmd.On(s.Pod).Delete().Order())
	t.Remedies = []trace.Remedy{remedy}
	return &t
}
