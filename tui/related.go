package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/kinds"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
)

// relation is a way from an object to those that belong to it.
type relation struct {
	key, name string
	kind      kinds.Kind
}

var relations = []relation{
	{"J", "StatefulSet", kinds.StatefulSet}, {"O", "node", kinds.Node},
	{"V", "PVCs", kinds.PersistentVolumeClaim}, {"P", "pods", kinds.Pod},
}

// onSelection returns the keys that show more about the selected object, in the panes and in tables.
func onSelection() group {
	g := group{"The selected object", []binding{{
		keys: []string{"d"}, shown: "d", brief: label{"d", "describe"}, rank: 7, what: "describe it",
		do: func(m *model) tea.Cmd { return m.order("describe") },
	}}}
	for _, r := range relations {
		g.bindings = append(g.bindings, binding{keys: []string{r.key}, shown: r.key, what: "go to its " + r.name, do: r.follow})
	}
	return g
}

func (r relation) follow(m *model) tea.Cmd {
	line := command.Related(m.target().Thing(), r.kind, m.view.scene)
	if line == "" {
		m.say(hint, "the selection leads to no "+r.name)
		return nil
	}
	return m.order(line)
}

// objectChoices returns the menu entries that only the terminal has.
func (m *model) objectChoices(object describe.Ref) (choices []command.Choice) {
	add := func(title, line string) {
		if line != "" {
			choices = append(choices, command.Choice{Title: title, Line: line})
		}
	}
	thing, scene := object.Thing(), m.view.scene
	if thing.Kind == "" {
		add("describe it", "describe "+object.String())
	}
	if set := command.SetOf(thing, scene); set != nil && object.Kind == kinds.StatefulSet {
		if m.live == nil { // a served cluster takes one command at a time
			add("start a canary update", strings.Join(command.Canary(set, scene, m.scenario()), " && "))
		}
		add("watch its rollout", "rollout status "+object.String())
	}
	for _, r := range relations {
		add("go to its "+r.name+" ("+r.key+")", command.Related(thing, r.kind, scene))
	}
	add("show its YAML", "get "+object.String()+" -o yaml")
	add("edit it", "edit "+object.String())
	return choices
}
