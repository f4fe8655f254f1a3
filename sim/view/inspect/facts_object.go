package inspect

import (
	"fmt"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

func (a *asked) volumeFacts() *Facts {
	c := a.scene.Claim(a.Name)
	if c == nil {
		return nil
	}
	node := ""
	if p := a.scene.Pod(trace.Name(c.Namespace, c.Pod)); p != nil {
		node = p.Node
	}
	_, state := Attachment(c, node)
	f := &Facts{State: state, Rules: volumeRules(c, node), Lines: []Fact{
		{"is", attachedWords(c)}, {"claim", c.Phase + ", " + c.Size + ", class " + c.Class},
	}}
	if c.Name != "" {
		f.Lines = append(f.Lines, Fact{"volume", c.Name})
	}
	if c.Pod == "" {
		f.Lines = append(f.Lines, Fact{"used", "by no pod"})
	} else {
		f.Lines = append(f.Lines, Fact{"used", "by pod " + c.Pod})
	}
	return f
}

// attachedWords says where a volume is attached.
func attachedWords(v *story.Volume) string {
	var parts []string
	for _, p := range []struct {
		how   string
		nodes []string
	}{{"attached to ", v.Attached}, {"being attached to ", v.Attaching}, {"being detached from ", v.Detaching}} {
		if len(p.nodes) > 0 {
			parts = append(parts, p.how+strings.Join(p.nodes, ", "))
		}
	}
	switch {
	case v.Phase == "":
		return "there is no such claim"
	case len(parts) == 0 && v.Phase == "Bound":
		return "attached to no node"
	case len(parts) == 0:
		return v.Phase
	}
	return strings.Join(parts, ", ")
}

func (a *asked) serviceFacts() *Facts {
	s := a.scene.Service(a.Name)
	if s == nil {
		return nil
	}
	f := &Facts{State: story.Serving, Rules: serviceRules(s), Lines: []Fact{{"selects", s.Selector}}}
	if s.Headless {
		f.Lines = append(f.Lines, Fact{"is", "headless: its name resolves directly to its pods"})
	}
	if s.Unused {
		f.State = story.Apart
		return adding(f, "reaches", []string{"no pod yet"})
	}
	if len(s.Reaches) == 0 {
		f.State = story.Failed
		return adding(f, "reaches", []string{"no pod"})
	}
	var names []string
	for _, name := range s.Reaches {
		if a.scene.Pod(trace.Name(s.Namespace, name)) == nil {
			name += " (gone)"
		}
		names = append(names, name)
	}
	return adding(f, "reaches", names)
}

func (a *asked) setFacts() *Facts {
	s := a.scene.Set(a.Name)
	if s == nil {
		return nil
	}
	f := &Facts{State: story.Serving, Rules: setRules(s), Lines: []Fact{
		{"is", fmt.Sprint(s.Ready) + " of " + fmt.Sprint(s.Replicas) + " Ready, " + fmt.Sprint(s.Updated) + " at revision " + s.Update},
		{"makes", s.Policy + ", update strategy " + s.Strategy},
	}}
	if s.Ready < s.Replicas {
		f.State = story.Unready
	}
	if s.Current != s.Update {
		f.Lines = append(f.Lines, Fact{"update", "from " + s.Current + " to " + s.Update + ", partition " + fmt.Sprint(s.Partition)})
	}
	f.Lines = append(f.Lines, Database(a.scene, a.Thing)...)
	return adding(f, "image", []string{s.Image})
}
