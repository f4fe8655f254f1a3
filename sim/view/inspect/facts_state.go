package inspect

import (
	"slices"
	"strings"

	"statefulsim/sim/view/story"
)

// NodeState returns the state that a node's sign shows.
func NodeState(n *story.Node) story.State {
	switch {
	case n.Down != "":
		return story.Failed
	case n.Ready != "True":
		return story.Unready
	case n.Cordoned:
		return story.Apart
	}
	return story.Serving
}

// NodeTrouble lists what is wrong with a node.
func NodeTrouble(n *story.Node) (all story.Remarks) {
	add := func(phrase string) { all = append(all, story.Remark{Phrase: phrase}) }
	if n.Down != "" {
		add(n.Down)
	}
	switch n.Ready {
	case "True":
	case "":
		add("no Node object")
	default:
		add("NotReady")
	}
	if n.Cordoned {
		add("cordoned")
	}
	for _, key := range taintsOf(n) {
		all = append(all, story.Remark{Phrase: "taint ", Names: key})
	}
	return all
}

// taintsOf returns the keys of a node's taints, without those that only repeat its conditions.
func taintsOf(n *story.Node) (keys []string) {
	for _, taint := range n.Taints {
		key, _, _ := strings.Cut(taint, ":")
		key = strings.TrimPrefix(key, "node.kubernetes.io/")
		key, _, _ = strings.Cut(key, "=")
		if key == "unschedulable" || key == "not-ready" || key == "unreachable" || slices.Contains(keys, key) {
			continue
		}
		keys = append(keys, key)
	}
	return keys
}

// Attachment says where a volume is attached, as seen from a node. look is Serving if that is as it should be.
func Attachment(v *story.Volume, node string) (where story.Remark, look story.State) {
	elsewhere := slices.DeleteFunc(slices.Clone(v.Attached), func(n string) bool { return n == node })
	switch {
	case v.Phase == "":
		return story.Remark{Phrase: "no claim"}, story.Failed
	case v.Phase != "Bound":
		return story.Remark{Phrase: v.Phase}, story.Waiting
	case v.SkipsAttach && v.Pod != "" && node != "":
		return story.Remark{}, story.Serving
	case v.SkipsAttach:
		return story.Remark{Phrase: "not mounted"}, story.Apart
	case len(elsewhere) > 0 && v.Pod == "":
		return story.Remark{Phrase: "on ", Names: strings.Join(elsewhere, ", ")}, story.Apart
	case len(elsewhere) > 0 && !v.Shared:
		return story.Remark{Phrase: "on ", Names: strings.Join(elsewhere, ", ") + "!"}, story.Failed
	case slices.Contains(v.Detaching, node):
		return story.Remark{Phrase: "detaching"}, story.Unready
	case slices.Contains(v.Attached, node):
		return story.Remark{}, story.Serving
	case len(v.Attaching) > 0:
		return story.Remark{Phrase: "attaching"}, story.Starting
	case v.Pod != "" && node != "":
		return story.Remark{Phrase: "detached"}, story.Unready
	}
	return story.Remark{Phrase: "detached"}, story.Apart
}
