package story

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// Link is a network fault, with its description.
type Link struct {
	Cut  *record.Cut
	Text string // "node-a ✂ node-b, node-c"; ‖ means that messages are held, ≈ that they are degraded
}

// signs shows what a fault does to messages. If it affects only one direction, an arrow follows.
var signs = map[string]string{"partition": "✂", "hold": "‖", "degrade": "≈"}

// findFaults finds the faults in force, including those of the network and of the control plane.
func (now *instant) findFaults() {
	for name, lane := range now.story.index.lanes[FaultLane] {
		if span := now.story.at(lane, now.scene.At); span != nil {
			now.scene.Faults = append(now.scene.Faults, Fault{Step: name, Text: span.Text, Since: span.From, Seq: span.Seq})
		}
	}
	slices.SortFunc(now.scene.Faults, func(a, b Fault) int { return cmp.Compare(a.Seq, b.Seq) })
	for i := range now.scene.Faults {
		if absent, is := now.story.index.absent[now.scene.Faults[i].Step]; is {
			now.scene.Absent = append(now.scene.Absent, absent)
		}
	}
	for i := range now.story.Rec.Cuts {
		if cut := &now.story.Rec.Cuts[i]; cut.Lasts(now.scene.At) {
			now.scene.Links = append(now.scene.Links, Link{cut, cutInWords(cut)})
		}
	}
}

// findSteps finds the steps that are under way.
func (now *instant) findSteps() {
	rec, at := now.story.Rec, now.scene.At
	for i, step := range rec.Steps {
		underWay := step.Began && step.From <= at && (!step.Over || step.Until > at)
		if underWay && i < len(rec.Scenario.Steps) {
			now.scene.UnderWay = append(now.scene.UnderWay, StepName(rec.Scenario, i))
		}
	}
}

// absences describes, by step, the effects on control plane components.
func absences(s *lang.Scenario) map[string]Absence {
	absent := map[string]Absence{}
	for i := range s.Steps {
		switch a := s.Steps[i].Do.(type) {
		case lang.Stop:
			absent[StepName(s, i)] = Absence{a.Component, "stopped"}
		case lang.Slow:
			absent[StepName(s, i)] = Absence{a.Component, "slow by " + a.By.String()}
		case lang.Stale:
			absent[StepName(s, i)] = Absence{a.Component, "stale"}
		}
	}
	return absent
}

// cut reports whether a network fault in force names a place on one of its sides. A side that is a whole cluster names nothing in it.
func (now *instant) cut(p record.Place) bool {
	p.Cluster = now.story.Here()
	return slices.ContainsFunc(now.scene.Links, func(l Link) bool {
		c := *l.Cut
		c.From.Clusters, c.To.Clusters = nil, nil
		return (!c.From.Except && c.From.Has(p) || !c.To.Except && c.To.Has(p)) && !c.Except.Has(p)
	})
}

// isolated reports whether a network fault in force affects messages between a place and the control plane.
func (now *instant) isolated(p record.Place) bool {
	p.Cluster = now.story.Here()
	api := record.Place{Cluster: p.Cluster, ControlPlane: true}
	return slices.ContainsFunc(now.scene.Links, func(l Link) bool { return l.Cut.Hits(p, api) || l.Cut.Hits(api, p) })
}

// cutInWords describes the two sides of a network fault, and its effect on messages between them.
func cutInWords(cut *record.Cut) string {
	from, to := sideOf(cut.From), sideOf(cut.To)
	switch {
	case cut.To.Except && names(cut.To) == names(cut.From):
		to = "everything else"
	case cut.From.Except && names(cut.From) == names(cut.To):
		from = "everything else"
	case !cut.From.Except && !cut.To.Except && from == to:
		to = "each other"
	}
	sign := signs[cut.Action]
	if cut.OneWay {
		sign += "→"
	}
	text := from + " " + sign + " " + to
	if except := names(cut.Except); except != "" {
		text += ", except " + except
	}
	return text
}

// sideOf describes one side.
func sideOf(s record.Side) string {
	listed := names(s)
	switch {
	case s.Except && listed == "":
		return "everything"
	case s.Except:
		return "everything but " + listed
	case listed == "":
		return "nothing"
	}
	return listed
}

// names lists the members of a side.
func names(s record.Side) string {
	var all []string
	for _, pod := range s.Pods {
		all = append(all, strings.TrimPrefix(pod, corev1.NamespaceDefault+"/"))
	}
	all = append(all, s.Nodes...)
	for _, zone := range s.Zones {
		all = append(all, "zone "+zone)
	}
	for _, client := range s.Clients {
		all = append(all, "client "+client)
	}
	for _, cluster := range s.Clusters {
		all = append(all, "cluster "+cluster)
	}
	if s.ControlPlane {
		all = append(all, "the control plane")
	}
	return strings.Join(all, ", ")
}
