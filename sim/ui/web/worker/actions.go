package worker

import (
	"cmp"
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// thing is something in the picture.
type thing struct {
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	To      string `json:"to"`
	Cluster string `json:"cluster"`
}

var kindsOfThings = []string{"pod", "stray", "node", "zone", "volume", "service", "client", "fault", "cluster", "link", "data", "statefulset", "component"}

type (
	// clicked is a thing at an instant of a run.
	clicked struct {
		Spec  spec    `json:"spec"`
		At    *micros `json:"at"`
		Thing thing   `json:"thing"`
	}
	menu struct {
		Title     string     `json:"title"`
		Actions   []action   `json:"actions"`
		Questions []question `json:"questions"`
	}
	question struct {
		Line string `json:"line"`
		Says string `json:"says"`
		Word string `json:"word,omitempty"` // of a question: its command
	}
	action struct {
		question
		Danger bool `json:"danger"`
		Kills  bool `json:"kills,omitempty"`
	}
)

// actions lists what can be done to a thing. It leaves out what fork would not understand at that instant.
func actions(args clicked, tell func(any)) (*menu, error) {
	t := args.Thing
	if !slices.Contains(kindsOfThings, t.Kind) {
		return nil, fmt.Errorf("the picture has no thing of the kind %s: %s", words.Quoted(t.Kind), words.DidYouMean(t.Kind, kindsOfThings))
	}
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	if t.Kind == "cluster" {
		t.Cluster = t.Name
	}
	s, err := r.in(t.Cluster)
	if err != nil {
		return nil, err
	}
	scene, here := s.At(cmp.Or(args.At, new(micros)).instant()), p.session.OpenEnded().In(s.Here())
	m := &menu{Title: t.title(), Actions: []action{}, Questions: t.questions(scene, here)}
	for _, choice := range t.choices(scene, here) {
		if c, err := command.Parse(choice.Line, scene, here); err == nil {
			line := choice.Line
			if t.Kind == "cluster" { // the page may not know that a cluster is in itself
				line += " --context " + t.Name
			}
			_, kills := c.Do.(scenarios.Kill)
			m.Actions = append(m.Actions, action{question{Line: line, Says: choice.Title}, dangerous(c.Do), kills})
		}
	}
	if at := slices.IndexFunc(m.Actions, func(a action) bool { return a.Kills }); at >= 0 && t.Kind == "pod" {
		kill := m.Actions[at]
		kill.Line = cmp.Or(t.killByRole(scene, here), kill.Line)
		m.Actions = slices.Insert(slices.Delete(m.Actions, at, at+1), 0, kill)
	}
	return m, nil
}

// killByRole returns the line that kills a pod as the primary of its set, or "" if it is not beyond doubt the primary. With another seed another
// pod has that role, and the user who clicked on the primary means that one.
func (t *thing) killByRole(scene *story.Scene, s *scenarios.Scenario) string {
	pod := scene.Pod(t.Name)
	if pod == nil || pod.State != story.Primary || pod.Truth.Is != "" || pod.Rivals != nil || pod.OldLabel {
		return ""
	}
	line := "kill the primary of " + pod.Set
	if slices.ContainsFunc(scene.Sets, func(set story.Set) bool { return set.Name == pod.Set && set.Namespace != pod.Namespace }) {
		line = "kill the primary of " + pod.Namespace + "/" + pod.Set
	}
	if _, err := command.Parse(line, scene, s); err != nil {
		return ""
	}
	return line
}

func (t *thing) title() string {
	switch {
	case t.To != "":
		return "link between " + t.Name + " and " + t.To
	case t.Kind == "volume":
		return "claim " + t.Name
	case t.Kind == "stray":
		return "deleted pod " + t.Name
	}
	return t.Kind + " " + t.Name
}

// choices returns the menu of a thing.
func (t *thing) choices(scene *story.Scene, s *scenarios.Scenario) []command.Choice {
	switch t.Kind {
	case "link":
		for _, l := range s.AllLinks() {
			if t.To == "" && l.Name() == t.Name {
				return command.LinkMenu("cluster "+l.Between[0], "cluster "+l.Between[1], scene, s)
			}
		}
		return command.LinkMenu(t.Name, t.To, scene, s)
	case "fault":
		if at := slices.IndexFunc(scene.Links, func(l story.Link) bool { return words.Printable(l.Text) == t.Name }); at >= 0 {
			return command.Menu(inspect.Thing{Kind: "fault", Name: scene.Links[at].Cut.Step}, scene, s)
		}
	case "data":
		return command.Menu(inspect.Thing{Kind: "statefulset", Name: t.Name}, scene, s)
	case "stray":
		return t.ofStray(scene, s)
	}
	return command.Menu(inspect.Thing{Kind: t.Kind, Name: t.Name}, scene, s)
}

// ofStray returns the menu of the node on which a deleted pod still runs: no command reaches the pod itself.
func (t *thing) ofStray(scene *story.Scene, s *scenarios.Scenario) (all []command.Choice) {
	for node := range scene.Nodes() {
		if slices.ContainsFunc(node.Strays, func(p story.Stray) bool { return trace.Name(p.Namespace, p.Name) == t.Name }) {
			for _, c := range command.Menu(inspect.Thing{Kind: "node", Name: node.Name}, scene, s) {
				all = append(all, command.Choice{Title: "node " + node.Name + ": " + c.Title, Line: c.Line})
			}
		}
	}
	return all
}

// questions returns what the user can ask about a thing.
func (t *thing) questions(scene *story.Scene, s *scenarios.Scenario) []question {
	all, typed := []question{}, thing{Kind: t.Kind, Name: command.Written(inspect.Thing{Kind: t.Kind, Name: t.Name}, scene)}
	for _, c := range command.Questions(inspect.Thing{Kind: t.Kind, Name: t.Name}) {
		line := c.Line + " " + typed.object()
		if _, is, err := command.ParseRequest(line, inspect.Thing{}, scene, s); is && err == nil {
			all = append(all, question{line, c.Title, c.Line})
		}
	}
	return all
}

// object returns the thing as kubectl names it.
func (t *thing) object() string {
	if t.Kind == "volume" {
		return "pvc/" + t.Name
	}
	return t.Kind + "/" + t.Name
}

// dangerous reports whether a command can destroy data.
func dangerous(do scenarios.Action) bool {
	disk, _ := do.(lang.Disk)
	promote, _ := do.(lang.Promote)
	_, typed := do.(lang.Kubectl) // killing a process is a risky fix, but an ordinary fault
	return typed && fix.RiskOf(do) >= fix.Unsafe || disk.Fault == "lyingFsync" || promote.Force
}
