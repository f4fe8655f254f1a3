package lang

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// LineOf returns the file and the line in which the manifests have a line of a script that a pod runs, or "" if they have neither the script nor
// the object after which the pod is named. Of several objects with the same script it takes that one.
func (s *Scenario) LineOf(namespace, pod, script string, line int) string {
	all := slices.Concat(s.Objects, s.Others)
	for i := range s.Steps {
		if k, is := s.Steps[i].Do.(Kubectl); is {
			for _, name := range slices.Sorted(maps.Keys(k.Files)) {
				all = append(all, k.Files[name]...)
			}
		}
	}
	named := func(m Manifest) int {
		if name := m.Object.GetName(); strings.HasPrefix(pod, name) && cmp.Or(m.Object.GetNamespace(), namespace) == namespace {
			return len(name)
		}
		return 0
	}
	slices.SortStableFunc(all, func(a, b Manifest) int { return cmp.Compare(named(b), named(a)) })
	for _, m := range all {
		if n := scalarOf(m.root, script); n != nil {
			at := n.Place
			if n.Style == source.Block && at.In != nil {
				at.Line += lineIn(at.In.Lines[min(at.In.Line+at.Line, len(at.In.Lines)):], n.Text, line)
			}
			return source.Pos{File: at.Pos().File, Line: at.Pos().Line}.String()
		}
	}
	if len(all) > 0 && named(all[0]) > 0 && all[0].Pos.Line > 0 { // its script is made of variables
		return source.Pos{File: all[0].Pos.File, Line: all[0].Pos.Line}.String()
	}
	return ""
}

// lineIn returns which line of a block, counted from 1, begins a line of its text. A folded block has more lines than its text.
func lineIn(block []string, text string, line int) int {
	lines := strings.Split(text, "\n")
	before := len(strings.Fields(strings.Join(lines[:min(max(line-1, 0), len(lines))], " ")))
	for i, written := range block {
		if before -= len(strings.Fields(written)); before < 0 {
			return i + 1
		}
	}
	return 1
}

// scalarOf finds the value that a script was made of. The kubelet may have put variables in the place of each $(NAME).
func scalarOf(n *source.Node, script string) *source.Node {
	if n == nil || script == "" {
		return nil
	}
	if n.Text == script {
		return n
	}
	if head, _, has := strings.Cut(n.Text, "$("); has && strings.HasPrefix(script, head) {
		if tail := n.Text[strings.LastIndex(n.Text, ")")+1:]; head+tail != "" && strings.HasSuffix(script, tail) {
			return n
		}
	}
	for _, value := range n.Values {
		if found := scalarOf(value, script); found != nil {
			return found
		}
	}
	return nil
}
