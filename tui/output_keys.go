package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/kinds"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
)

// inTable has the keys for the row under the cursor. They come before the usual meanings of these keys.
var inTable group

func init() {
	inTable = group{"In a table: :pods, :sts, :pvc or any resource", []binding{
		{keys: []string{"d"}, shown: "d", what: "describe the object", do: onRow("describe", "")},
		{keys: []string{"y"}, shown: "y", what: "show its YAML", do: onRow("get", " -o yaml")},
		{keys: []string{"l"}, shown: "l", what: "show its logs", do: showLogs("")},
		{keys: []string{"p"}, shown: "p", what: "show the logs of its previous container", do: showLogs(" --previous")},
		{keys: []string{"e"}, shown: "e", what: "edit it in $KUBE_EDITOR or $EDITOR", do: onRow("edit", "")},
		{keys: []string{"s"}, shown: "s", what: "scale it, or the pod's StatefulSet", do: (*model).askReplicas},
		{keys: []string{"c"}, shown: "c", what: "cordon a node", do: (*model).cordon},
		{keys: []string{"u"}, shown: "u", what: "uncordon a node; in other tables, undo", do: (*model).uncordonOrUndo},
		{keys: []string{"r"}, shown: "r", what: "drain a node, or restart a workload; asks first", do: moving((*model).askRestart)},
		{keys: []string{"ctrl+d"}, shown: "ctrl-d", what: "delete it; asks first", do: moving((*model).askDelete)},
		{keys: []string{"enter"}, shown: "enter", what: "open its menu", do: moving((*model).openMenu)},
		// pressOutput handles these, because they work in any output.
		{shown: "/", what: "filter the lines; !text hides those that match"},
		{shown: "← →", what: "scroll sideways, if the output is too wide"},
		{shown: "esc", what: "clear the filter, or go back"},
	}}
}

// forPanes are the keys whose effect an output would hide.
var forPanes = []string{"1", "2", "3", "4", "5", "6", "tab", "shift+tab", "v", "b", "p"}

// throughTables are the other keys that keep their usual meaning in a table. The rest would surprise a user of k9s.
var throughTables = []string{
	"space", "m", "M", "]", "[", "+", "=", "-", ",", ".", ">", "shift+left", "shift+right", "ctrl+left", "ctrl+right",
	"(", ")", "0", "B", "C", "w", "u", "ctrl+r", "?", "f1",
}

func worksInTables(key string) bool {
	leadsOn := slices.ContainsFunc(relations, func(r relation) bool { return r.key == key })
	return leadsOn || slices.Contains(throughTables, key) || slices.Contains(forPanes, key)
}

// pressOutput handles a key while an output is shown.
func (m *model) pressOutput(key string) tea.Cmd {
	o, in := m.output(), m.outputRect()
	// A table's width and rows change by themselves, so they must not decide whether a key moves in time.
	isGet := o.request.Word == "get" || len(o.rows) > 0
	pans := isGet || o.widest > in.w
	switch b := bindingIn([]group{inTable}, key); {
	case b != nil && len(o.rows) > 0:
		return b.do(m)
	case b != nil && isGet && key != "enter" && key != "u":
		m.say(hint, b.shown+" needs a row of a table; esc goes back")
		return nil
	}
	if showsEnd := o.top+in.h >= len(o.lines); key == "G" && m.isLive() && showsEnd { // the title promises that G returns to the present
		m.goTo(m.story.end())
	}
	switch by, scrolls := scrolling(key, in.h-1, len(o.lines)); {
	case scrolls:
		o.move(by, in)
	case key == "left" && pans:
		o.left -= in.w / 3
	case key == "right" && pans:
		o.left += in.w / 3
	case key == "/":
		return m.ask(filtering, o.filter)
	case key == "esc" && (m.running != nil || m.clock.target > 0):
		return m.escape()
	case key == "esc" && o.filter != "":
		o.filter = ""
	case key == "esc", key == "q", key == "enter":
		m.outputs = m.outputs[:len(m.outputs)-1]
	case key == "p" && o.request.Word == "logs":
		o.request.Logs.Previous, o.basis = !o.request.Logs.Previous, outputBasis{}
	case isGet && !worksInTables(key):
		m.say(hint, key+" does nothing here; esc goes back, ? lists the keys")
	default:
		if slices.Contains(forPanes, key) {
			m.outputs = nil
		}
		return m.pressBinding(key)
	}
	return nil
}

// scrolling returns by how many lines a key scrolls a text of a length.
func scrolling(key string, page, length int) (by int, scrolls bool) {
	page = max(page, 1)
	by, scrolls = map[string]int{
		"down": 1, "j": 1, "up": -1, "k": -1, "pgdown": page, "pgup": -page,
		"end": length, "G": length, "home": -length, "g": -length,
	}[key]
	return by, scrolls
}

// onRow returns the action of a key that gives a kubectl command for the object under the cursor.
func onRow(verb, flags string) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd { return m.order(verb + " " + m.target().String() + flags) }
}

// target returns the object that keys act on: the row under the cursor in a table, or else the selection.
func (m *model) target() describe.Ref {
	if object := m.output().object(); object.Name != "" {
		return object
	}
	return describe.RefOf(m.view.selected)
}

func showLogs(flags string) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd {
		if kind := m.target().Kind; kind != kinds.Pod && kind != kinds.StatefulSet {
			m.say(hint, "only pods have logs: type :pods to list them")
			return nil
		}
		return m.order("logs " + m.target().String() + flags)
	}
}

func (m *model) cordon() tea.Cmd {
	if m.target().Kind != kinds.Node {
		m.say(hint, "only nodes can be cordoned: type :nodes to list them")
		return nil
	}
	return m.order("cordon " + m.target().Name)
}

func (m *model) uncordonOrUndo() tea.Cmd {
	if m.target().Kind != kinds.Node {
		return m.pressBinding("u")
	}
	return m.order("uncordon " + m.target().Name)
}

func (m *model) askRestart() {
	object := m.target()
	var verb, line string
	switch object.Kind {
	case kinds.Node:
		verb, line = "drain", "drain "+object.Name+" --ignore-daemonsets --delete-emptydir-data"
	case kinds.StatefulSet, kinds.Deployment, kinds.DaemonSet:
		verb, line = "restart", "rollout restart "+object.String()
	default:
		m.say(hint, "r restarts a StatefulSet in :sts, and drains a node in :nodes")
		return
	}
	m.confirm(verb, []command.Choice{{Title: "no, leave it"}, {Title: "yes, " + verb + " it", Line: line}})
}

// confirm asks before a key does something disruptive to its target.
func (m *model) confirm(verb string, choices []command.Choice) {
	object := m.target()
	m.showMenu(verb+" "+object.Kind.String()+" "+object.Name+"?", choices, m.width/4, m.layout.area.y+2)
}

func (m *model) askReplicas() tea.Cmd {
	object := m.target()
	if set := command.SetOf(object.Thing(), m.view.scene); set != nil {
		object = describe.Ref{Kind: kinds.StatefulSet, Namespace: set.Namespace, Name: set.Name}
	}
	cmd := m.ask(commanding, "scale "+object.String()+" --replicas=")
	m.say(hint, "type the number of replicas; enter scales, esc cancels")
	return cmd
}

func (m *model) askDelete() {
	object := m.target()
	line := "delete " + object.String()
	choices := []command.Choice{{Title: "no, keep it"}, {Title: "yes, delete it", Line: line}}
	if object.Kind == kinds.Pod {
		choices = append(choices, command.Choice{Title: "force delete it", Line: line + " --grace-period=0 --force"})
	}
	m.confirm("delete", choices)
}

// outputKeys returns the line of keys for an output, the most useful first.
func (m *model) outputKeys() (keys []binding) {
	o := m.output()
	labels := []label{{"↑↓", "scroll"}, {"/", "filter"}}
	if o.request.Word == "logs" {
		labels = append(labels, label{"p", "previous"})
	}
	if len(o.rows) > 0 {
		labels = []label{{"enter", "act"}, {"d", "describe"}}
		switch o.object().Kind {
		case kinds.Pod:
			labels = append(labels, label{"l", "logs"}, label{"V", "PVC"}, label{"J", "sts"}, label{"O", "node"})
		case kinds.StatefulSet:
			labels = append(labels, label{"s", "scale"}, label{"r", "restart"}, label{"P", "pods"})
		case kinds.Node:
			labels = append(labels, label{"c", "cordon"}, label{"u", "uncordon"}, label{"r", "drain"}, label{"P", "pods"})
		case kinds.Service, kinds.PersistentVolumeClaim:
			labels = append(labels, label{"P", "pods"})
		}
		labels = append(labels, label{"y", "yaml"}, label{"e", "edit"}, label{"/", "filter"}, label{"ctrl-d", "delete"})
	}
	if o.widest > m.outputRect().w {
		labels = slices.Insert(labels, 2, label{"←→", "pan"})
	}
	for _, l := range append(labels, m.spaceLabel(), label{":", "command"}, label{", .", "step"}) {
		keys = append(keys, binding{brief: l})
	}
	return append(keys, binding{brief: label{"esc", "back"}, always: true}, *bindingOf("?"))
}

// clickOutput puts the cursor on a row. A second click or a right click opens the row's menu.
func (m *model) clickOutput(at tea.Mouse) {
	o, in := m.output(), m.layout.area.inside()
	clicked := slices.Index(o.rows, o.top+at.Y-in.y)
	if clicked < 0 || !in.has(at.X, at.Y) {
		return
	}
	again := clicked == o.cursor
	o.move(clicked-o.cursor, m.outputRect())
	if again || at.Button == tea.MouseRight {
		m.openMenuAt(at.X+1, at.Y+1)
	}
}
