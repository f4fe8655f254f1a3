package html

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/explain"
	"statefulsim/sim/record"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// rowsOf returns the state of everything in a scene.
func rowsOf(rec *record.Recording, scene *story.Scene) (rows []filmRow) {
	add := func(r filmRow) {
		r.Name, r.On, r.Note, r.Truth = words.Printable(r.Name), words.Printable(r.On), words.Printable(r.Note), words.Printable(r.Truth)
		rows = append(rows, r)
	}
	for n := range scene.Nodes() {
		note := explain.NodeTrouble(n)
		if n.Cut {
			note = strings.TrimPrefix(note+", cut off", ", ")
		}
		add(filmRow{Is: "node", Name: n.Name, State: string(explain.NodeState(n)), Note: note})
		for i := range n.Strays {
			add(filmRow{Is: "stray", Name: trace.Name(n.Strays[i].Namespace, n.Strays[i].Name), On: n.Name, State: string(story.Broken), Note: "still running although deleted"})
		}
	}
	for p := range scene.Pods() {
		truth := p.Truth
		if rec.Powerless(rec.Scenario.Here, scene.At) { // no control plane is left that could be wrong about it
			truth = ""
		}
		share := scene.Holder(trace.Name(p.Namespace, p.Name)).Share()
		add(filmRow{Is: "pod", Name: trace.Name(p.Namespace, p.Name), On: p.Node, State: string(p.State), Note: strings.Join(podNotes(rec, scene, p), ", "),
			Truth: truth, Share: share, member: p.Role != "" || p.OldLabel || share != ""})
	}
	for _, d := range scene.Data {
		rows = append(rows, partRows(d)...)
	}
	for i := range scene.Links {
		if c := scene.Links[i].Cut; len(c.From.Clusters) == 0 || len(c.To.Clusters) == 0 { // a link between clusters shows its own faults
			add(filmRow{Is: "fault", Name: scene.Links[i].Text})
		}
	}
	for i := range scene.Claims {
		v := &scene.Claims[i]
		for _, node := range slices.Concat(v.Attached, v.Detaching) {
			add(filmRow{Is: "volume", Name: trace.Name(v.Namespace, v.Claim), On: node, State: string(attachedState(scene, v, node))})
		}
	}
	for i := range scene.Services {
		r := filmRow{Is: "service", Name: trace.Name(scene.Services[i].Namespace, scene.Services[i].Name)}
		if scene.Services[i].Unused {
			r.State = "unused"
		}
		for _, pod := range scene.Services[i].Reaches {
			r.To = append(r.To, words.Printable(trace.Name(scene.Services[i].Namespace, pod)))
		}
		add(r)
	}
	return rows
}

// podNotes returns what distinguishes a pod: its state or role, what it is in its database if that is something else, and its revision while
// its set is being updated.
func podNotes(rec *record.Recording, scene *story.Scene, p *story.Pod) (notes []string) {
	if podNote(p) == "replica" && tookOver(rec, scene.At, p) {
		return []string{"new primary", "still labelled replica"}
	}
	if note := podNote(p); note != "" {
		notes = append(notes, note)
	}
	for i := range scene.Groups {
		for _, peer := range scene.Groups[i].Peers {
			switch {
			case !peer.Runs || peer.Pod != trace.Name(p.Namespace, p.Name):
			case story.Reports(scene.Groups[i].Runs):
				notes = append(slices.DeleteFunc(notes, func(note string) bool { return note == p.Role }), peer.Role) // its own word instead of its label
				if peer.Trouble != nil {
					notes = append(notes, "does not serve")
				}
			case peer.Role == "Candidate":
				notes = append(notes, "candidate")
			case peer.Role == "Leader" && p.Role != "primary":
				notes = append(notes, "leads")
			}
		}
	}
	if set := scene.Set(trace.Name(p.Namespace, p.Set)); p.Set != "" && set != nil && set.Current != set.Update && set.Current != "" {
		notes = append(notes, map[bool]string{true: "new revision", false: "old revision"}[p.Update])
	}
	return notes
}

// tookOver reports whether the database itself has made a pod its primary, whatever the label says.
func tookOver(rec *record.Recording, at time.Duration, p *story.Pod) bool {
	return slices.ContainsFunc(rec.Primaries, func(primary record.Primary) bool {
		return primary.Part == "" && primary.Pod == trace.Name(p.Namespace, p.Name) && primary.From <= at && at < primary.Until
	})
}

// podNote returns the most important fact about a pod.
func podNote(p *story.Pod) string {
	switch {
	case p.Twice != nil:
		return "runs twice"
	case p.Off:
		return "its machine is off"
	case p.Rivals != nil:
		return "one of " + strconv.Itoa(len(p.Rivals)+1) + " primaries"
	case p.Status != "Running":
		return p.Status
	case !p.Ready:
		return "not Ready"
	}
	return p.Role
}

// attachedState returns the state of a volume on a node. It is Broken if the pod that needs the volume is on another node.
func attachedState(scene *story.Scene, v *story.Volume, node string) story.State {
	if pod := scene.Pod(trace.Name(v.Namespace, v.Pod)); v.Pod != "" && pod != nil && pod.Node != node {
		return story.Broken
	}
	return story.Serving
}

// trouble says how bad a thing looks: 0 if it is fine, 2 if it is broken, and otherwise 1.
func (r *filmRow) trouble() int {
	switch state := story.State(r.State); {
	case state == story.Broken || state == story.Failed || r.Truth != "" || r.Is == "fault":
		return 2
	case r.Is == "service" && state == "" && r.To == nil, (r.Is == "pod" || r.Is == "node" || r.Is == "data") && state != story.Serving && state != story.Primary && r.Note != "Completed":
		return 1
	}
	return 0
}
