package inspect

import (
	"fmt"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

func (a *asked) podFacts() *Facts {
	p := a.scene.Pod(a.Name)
	if p == nil {
		return nil
	}
	is := p.Status
	if p.Ready {
		is += ", Ready"
	} else if p.Status == "Running" {
		is += ", not Ready"
	}
	if p.Role != "" {
		is += ", " + p.Role
	}
	where, node := "no node", a.scene.Node(p.Node)
	if node != nil {
		where = p.Node + after(NodeTrouble(node).String())
	}
	f := &Facts{State: p.State, Lines: []Fact{{"is", is}, {"on", where}}}
	f.Lines = append(f.Lines, Database(a.scene, a.Thing)...)
	if p.Restarts > 0 {
		f.Lines = append(f.Lines, Fact{"restarts", fmt.Sprint(p.Restarts)})
	}
	set := a.scene.Set(trace.Name(p.Namespace, p.Set))
	if set != nil {
		f.Lines = append(f.Lines, Fact{"set", set.Name + ", ordinal " + fmt.Sprint(p.Ordinal) + ", " + revisionWords(p, set)})
	}
	for i := range p.Volumes {
		f.Lines = append(f.Lines, Fact{"volume", p.Volumes[i].Claim + ": " + attachedWords(&p.Volumes[i])})
	}
	if p.Cut || node != nil && node.Cut {
		f.Lines = append(f.Lines, Fact{"network", hitByFault})
	}
	if len(p.Services) > 0 {
		f.Lines = append(f.Lines, Fact{"reached", "by " + strings.Join(p.Services, ", ")})
	} else {
		f.Lines = append(f.Lines, Fact{"reached", "by no Service"})
	}
	f.Rules = podRules(p, node, set)
	return f
}

// after formats an addition in parentheses, if there is one.
func after(more string) string {
	if more == "" {
		return ""
	}
	return " (" + more + ")"
}

// revisionWords says which revision a pod is at.
func revisionWords(p *story.Pod, set *story.Set) string {
	switch {
	case set.Current == "" || p.Revision == set.Update && set.Current == set.Update:
		return "revision " + p.Revision
	case set.Current == set.Update:
		return "revision " + p.Revision + "; the set has moved on to " + set.Update
	case p.Update:
		return "the new revision " + p.Revision
	case p.Revision == set.Current:
		return "the old revision " + p.Revision
	}
	return "revision " + p.Revision + ", older than the set's current and update revisions"
}
