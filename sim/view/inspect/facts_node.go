package inspect

import (
	"slices"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

func (a *asked) nodeFacts() *Facts {
	n := a.scene.Node(a.Name)
	if n == nil {
		return nil
	}
	machine, is := "runs", "its Node object is gone"
	if n.Down != "" {
		machine = n.Down
	}
	if n.Ready != "" {
		is = "condition Ready is " + n.Ready
	}
	if n.Cordoned {
		is += ", cordoned"
	}
	f := &Facts{State: NodeState(n), Rules: nodeRules(n), Lines: []Fact{{"is", is}, {"machine", machine}}}
	if n.Down != "" { // the machine comes first, as in the node's lane
		slices.Reverse(f.Lines)
	}
	if n.Zone != "" {
		f.Lines = append(f.Lines, Fact{"zone", n.Zone})
	}
	if len(n.Taints) > 0 {
		f.Lines = append(f.Lines, Fact{"taints", strings.Join(n.Taints, ", ")})
	}
	if n.Cut {
		f.Lines = append(f.Lines, Fact{"network", hitByFault})
	}
	return adding(f, "pods", podNames(n.Pods))
}

const hitByFault = "a fault affects its messages"

func podNames(pods []story.Pod) (names []string) {
	for i := range pods {
		names = append(names, trace.Name(pods[i].Namespace, pods[i].Name)+" "+pods[i].Status)
	}
	return names
}

func (a *asked) zoneFacts() *Facts {
	i := slices.IndexFunc(a.scene.Zones, func(z story.Zone) bool { return z.Name == a.Name })
	if i < 0 {
		return nil
	}
	f := &Facts{State: story.Serving}
	var names []string
	for j := range a.scene.Zones[i].Nodes {
		n := &a.scene.Zones[i].Nodes[j]
		names = append(names, strings.TrimSpace(n.Name+" "+NodeTrouble(n).String()))
		if NodeState(n) != story.Serving {
			f.State = story.Unready
		}
	}
	if len(names) == 0 {
		names = []string{"none"}
	}
	return adding(f, "nodes", names)
}
