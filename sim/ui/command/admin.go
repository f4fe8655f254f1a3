package command

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// admin parses "admin db-0 nodetool repair". A command with quotes of its own goes into the other kind of quotes.
func (t *parser) admin(rest []string) (lang.Action, error) {
	if len(rest) < 2 {
		return nil, mistake("admin needs a pod and a command of its database", "admin db-0 nodetool repair")
	}
	pod := t.bare(rest[:1])[0]
	if err := cmp.Or(t.missing("pod", podKind, pod), t.unique(podKind, pod)); err != nil {
		return nil, err
	}
	return lang.Admin{Target: lang.Target{Kind: lang.TargetPod, Name: pod, Text: pod}, Command: strings.Join(rest[1:], " ")}, nil
}

// members returns the pods whose databases can have commands.
func (t *parser) members() (names []string) {
	for _, pod := range podsOf(t.scene) {
		if story.Reports(t.scenario.Runs.In(pod.Namespace, pod.Set)) {
			names = append(names, t.homes.called(podKind, pod.Namespace, pod.Name))
		}
	}
	return names
}

// advised returns the commands for a pod that the members of any database name as remedies at present, as they are typed.
func (t *parser) advised(pod string) (commands []string) {
	for i := range t.scene.Groups {
		for _, peer := range t.scene.Groups[i].Peers {
			if !peer.Runs || peer.Trouble == nil {
				continue
			}
			for _, remedy := range peer.Trouble.Remedies {
				for _, order := range remedy.Steps {
					if namespace, name := trace.SplitName(order.Pod); lang.Means(pod, namespace, name) && !slices.Contains(commands, asTyped(order.Command)) {
						commands = append(commands, asTyped(order.Command))
					}
				}
			}
		}
	}
	return commands
}

// asTyped protects the quotes in a command from the parser, which removes them.
func asTyped(command string) string {
	return strings.NewReplacer(`'`, `"'"`, `"`, `'"'`).Replace(command)
}
