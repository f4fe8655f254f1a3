package html

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// rowsOf returns the state of everything in a scene.
func rowsOf(rec *record.Recording, scene *story.Scene) (rows []filmRow) {
	add := func(r filmRow) {
		r.Name, r.On = words.Printable(r.Name), words.Printable(r.On)
		for i := range r.Notes {
			r.Notes[i] = words.Printable(r.Notes[i])
		}
		rows = append(rows, r)
	}
	for n := range scene.Nodes() {
		notes := notesOf(inspect.NodeTrouble(n))
		if n.Cut {
			notes = append(notes, "cut off")
		}
		add(filmRow{Is: "node", Name: n.Name, State: string(inspect.NodeState(n)), Notes: notes, Off: n.Down != "" && !n.Boots(), zone: n.Zone})
		for i := range n.Strays {
			name := trace.Name(n.Strays[i].Namespace, n.Strays[i].Name)
			add(filmRow{Is: "stray", Name: name, On: n.Name, State: string(story.Broken), Leads: leads(rec, scene.At, name, n.Name),
				Notes: []string{"still running although deleted"}})
		}
	}
	for p := range scene.Pods() {
		truth := notesOf(p.Truth.Remarks())
		if rec.Powerless(rec.Scenario.Here, scene.At) { // no control plane is left that could be wrong about it
			truth = nil
		}
		share := scene.Holder(trace.Name(p.Namespace, p.Name)).Share()
		r := filmRow{Is: "pod", Name: trace.Name(p.Namespace, p.Name), On: p.Node, State: string(p.State),
			Truth: truth, Share: share, member: p.Role != "" || p.OldLabel || share != ""}
		r.Leads = leads(rec, scene.At, r.Name, p.Node)
		r.notePod(rec, scene, p)
		add(r)
	}
	for _, d := range scene.Data {
		rows = append(rows, partRows(d)...)
	}
	for i := range scene.Links {
		if c := scene.Links[i].Cut; len(c.From.Clusters) == 0 || len(c.To.Clusters) == 0 { // a link between clusters shows its own faults
			add(filmRow{Is: "fault", Name: scene.Links[i].Text, State: c.Action, OneWay: c.OneWay, Sides: wallSides(rec, scene, c)})
		}
	}
	for i := range scene.Claims {
		v := &scene.Claims[i]
		nodes := slices.Concat(v.Attached, v.Detaching)
		if len(nodes) == 0 && v.Name != "" {
			nodes = resting(rec, scene, v)
		}
		for _, node := range nodes {
			state := story.Serving
			if node != "" && scene.Stranded(v, node) {
				state = story.Broken
			}
			add(filmRow{Is: "volume", Name: trace.Name(v.Namespace, v.Claim), On: node, State: string(state), Volume: words.Printable(v.Name)})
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

// resting returns where to draw a volume that is not attached: with its pod if that runs, as on a local disk, and otherwise beside the nodes. A
// volume that no member has used yet is left out.
func resting(rec *record.Recording, scene *story.Scene, v *story.Volume) (nodes []string) {
	if pod := scene.Pod(trace.Name(v.Namespace, v.Pod)); v.SkipsAttach && pod != nil && pod.Node != "" {
		return []string{pod.Node}
	}
	for i := range rec.Lives {
		if l := &rec.Lives[i]; l.Volume == v.Name && l.From <= scene.At {
			nodes = []string{""}
			if pod := scene.Pod(l.Pod); scene.At < l.Until || l.Ended == 0 || pod != nil && pod.Node == l.Node {
				nodes[0] = l.Node
			}
		}
	}
	return nodes
}

// wallSides returns the things on each side of a network fault.
func wallSides(rec *record.Recording, scene *story.Scene, cut *record.Cut) [][]string {
	sides := [][]string{{}, {}}
	add := func(is, name string, at record.Place) {
		at.Cluster = rec.Scenario.Here
		for i, side := range []record.Side{cut.From, cut.To} {
			if side.Has(at) && !cut.Except.Has(at) {
				sides[i] = append(sides[i], is+" "+words.Printable(name))
			}
		}
	}
	for n := range scene.Nodes() {
		add("node", n.Name, record.Place{Node: n.Name, Zone: n.Zone})
		for _, p := range n.Pods {
			add("pod", trace.Name(p.Namespace, p.Name), record.Place{Pod: p.Namespace + "/" + p.Name, Node: n.Name, Zone: n.Zone})
		}
	}
	for _, c := range rec.Scenario.Clients {
		add("client", c.Name, record.Place{Client: c.Name, Zone: c.Zone})
	}
	return sides
}

func notesOf(remarks story.Remarks) (notes []string) {
	for _, r := range remarks {
		notes = append(notes, r.String())
	}
	return notes
}

// notePod notes what distinguishes a pod: its state or role, what it is in its database if that is something else, and its revision while
// its set is being updated.
func (r *filmRow) notePod(rec *record.Recording, scene *story.Scene, p *story.Pod) {
	var notes []string
	label := "" // it is the most important fact unless the pod has a trouble
	if trouble := r.podTrouble(p); trouble != "" {
		notes = []string{trouble}
	} else if label = p.Role; label == "replica" && r.Leads {
		r.Notes, r.Promoted = []string{"new primary", "still labelled replica"}, true
		return
	} else if r.Truth == nil && starts(rec, scene.At, r.Name) { // without a probe for it, its pod is Ready already
		notes, label = []string{"starting"}, ""
	}
	for i := range scene.Groups {
		for _, peer := range scene.Groups[i].Peers {
			switch {
			case !peer.Runs || peer.Pod != trace.Name(p.Namespace, p.Name):
			case story.Reports(scene.Groups[i].Runs):
				notes, label = append(notes, peer.Role), "" // its own word instead of its label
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
	if r.Notes = notes; label != "" {
		r.Notes = slices.Insert(notes, 0, label)
	}
}

// leads reports whether the database itself has made a process its primary, whatever the label of its pod says.
func leads(rec *record.Recording, at time.Duration, pod, node string) bool {
	return slices.ContainsFunc(rec.Primaries, func(p record.Primary) bool {
		return p.Part == "" && p.Pod == pod && p.Node == node && p.From <= at && (at < p.Until || p.Until == rec.Virtual)
	})
}

// starts reports whether the member in a pod that has had one is yet to open its files.
func starts(rec *record.Recording, at time.Duration, pod string) (had bool) {
	for i := range rec.Lives {
		if l := &rec.Lives[i]; l.Pod == pod && l.From <= at {
			if had = true; at < l.Until || l.Ended == 0 {
				return false
			}
		}
	}
	return had
}

// podTrouble returns what is wrong with a pod, or "". It sets the fields of the row that go with that note.
func (r *filmRow) podTrouble(p *story.Pod) string {
	switch {
	case p.Twice != nil:
		return "runs twice"
	case p.Boots:
		return "its machine is starting"
	case p.Off:
		return "its machine is off"
	case p.Rivals != nil:
		r.Count = len(p.Rivals) + 1
		return "one of {count} primaries"
	case p.Status != "Running":
		r.Done = p.Status == "Completed"
		return p.Status
	case !p.Ready:
		r.Unready = true
		return "not Ready"
	}
	return ""
}

// trouble says how bad a thing looks: 0 if it is fine, 2 if it is broken, and otherwise 1.
func (r *filmRow) trouble() int {
	switch state := story.State(r.State); {
	case state == story.Broken || state == story.Failed || r.Truth != nil || r.Is == "fault":
		return 2
	case r.Is == "service" && state == "" && r.To == nil, (r.Is == "pod" || r.Is == "node" || r.Is == "data") && state != story.Serving && state != story.Primary && !r.Done:
		return 1
	}
	return 0
}
