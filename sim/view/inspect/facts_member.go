package inspect

import (
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// Database describes the database of a set, or the member in a pod, in the words of its kind. It returns nil for anything else, and for the kinds that
// report no state of their own.
func Database(scene *story.Scene, t Thing) (lines []Fact) {
	for i := range scene.Groups {
		g := &scene.Groups[i]
		if !story.Reports(g.Runs) {
			continue
		}
		if t.Kind == "statefulset" && t.Name == g.Set {
			lines = append(lines, Fact{"database", g.Runs.Software() + ": " + g.Headline()})
			for _, part := range g.PartLines() {
				lines = append(lines, Fact{"data", part})
			}
		}
		for j := range g.Peers {
			if p := &g.Peers[j]; p.Runs && t.Kind == "pod" && t.Name == p.Pod {
				lines = append(lines, Fact{"member", g.Runs.Software() + ": " + story.Standing(&p.MemberState, g.Runs.Is().Turn)})
				lines = append(lines, reasonOf(p.Trouble)...)
			}
		}
	}
	if h := scene.Holder(t.Name); h != nil && t.Kind == "pod" {
		lines = append(lines, Fact{"data", h.Share()})
	}
	return lines
}

// reasonOf returns the rule behind a trouble, if there is one.
func reasonOf(trouble *trace.Trouble) []Fact {
	if trouble == nil || trouble.Rule == "" {
		return nil
	}
	return []Fact{{"because", trouble.Rule + after(trouble.Source)}}
}
