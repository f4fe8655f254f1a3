package tui

import (
	"cmp"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

func podThing(p *story.Pod) inspect.Thing {
	return inspect.Thing{Kind: "pod", Name: trace.Name(p.Namespace, p.Name)}
}

// podRow describes a pod: its state, its name, and anything notable about it.
func (c *cluster) podRow(p *story.Pod, width int) row {
	styles := &c.theme.styles
	look, slow := c.look(p), c.slowness(p)
	name := styles.plain
	if p.State == story.Primary {
		name = look
	}
	r := row{say(look, sign(p.State)+" "), say(name, c.podName(p, max(8, width-14))).of(podThing(p))}
	if p.Truth.Is != "" {
		r = append(r, say(styles.warn, ": "+c.in(p.Truth.Is))) // truthRows has room for the rest
	}
	if p.Cut {
		r = append(r, say(styles.warn, " "+c.cutSign()))
	}
	if p.Restarts > 0 {
		r = append(r, say(styles.warn, " ↻"+count(p.Restarts)))
	}
	revision := c.revisionOf(p)
	if revision != "" {
		r = append(r, say(styles.strong, " "+revision))
	}
	if trouble := podTrouble(p); trouble.Phrase != "" && (!p.Off || p.Truth.Is == "") {
		r = append(r, say(look, " "+c.remark(trouble)))
	}
	if slow != "" {
		r = append(r, say(look, " "+slow))
	}
	switch {
	case p.Truth.Is != "" && p.State == story.Primary && p.Rivals == nil: // the star shows its label
	case p.Rivals != nil:
		r = append(r, say(look, " ★ "+c.in("takes writes, as does ")+strings.Join(p.Rivals, ", ")))
	case p.Role == "primary" && p.State != story.Primary:
		r = append(r, say(styles.states[story.Primary], " ★ "+c.in("primary")))
	case p.Role == "primary":
		r = append(r, say(look, " "+c.in("primary")))
	case p.Role != "":
		r = append(r, say(styles.faint, " "+c.in(cmp.Or(dataless(c.scene, podThing(p).Name), p.Role))))
	}
	if share := say(styles.faint, " "+c.scene.Holder(podThing(p).Name).Share()); share.cells > 1 && r.cells()+share.cells <= width {
		r = append(r, share)
	}
	if hash := say(styles.faint, " "+p.Revision); revision != "" && !c.picture && r.cells()+hash.cells <= width {
		r = append(r, hash)
	}
	return r
}

// truthRows says where the API server's view of a pod is not the truth. Pods with the same truth share a row.
func (c *cluster) truthRows() (rows []row) {
	var truths []story.Truth
	pods := map[story.Truth]row{}
	for p := range c.scene.Pods() {
		if p.Truth.Is == "" {
			continue
		}
		if pods[p.Truth] == nil {
			truths = append(truths, p.Truth)
		}
		pods[p.Truth] = append(pods[p.Truth], gap(1), say(c.look(p), sign(p.State)+" "+c.podName(p, 24)).of(podThing(p)))
	}
	for _, truth := range truths {
		who, text := pods[truth][1:], say(c.theme.styles.warn, ": "+truth.Remarks().In(c.in))
		if who.cells()+text.cells <= c.width {
			rows = append(rows, append(who, text))
			continue
		}
		rows = append(append(rows, append(who, say(text.style, ":"))), wrap(gap(2), text.style, truth.Remarks().In(c.in), c.width)...)
	}
	return rows
}

// podTrouble returns kubectl's word for a pod's state, or nothing if the pod is Running and Ready.
func podTrouble(p *story.Pod) story.Remark {
	switch {
	case p.Boots:
		return story.Remark{Phrase: "not running: its machine is starting"}
	case p.Off:
		return story.Remark{Phrase: "not running: its machine is off"}
	case p.Twice != nil:
		return story.Remark{Phrase: "runs twice: on ", Names: strings.Join(p.Twice, " and on ")}
	case p.Status != "Running":
		return story.Remark{Phrase: p.Status}
	case !p.Ready:
		return story.Remark{Phrase: "not Ready"}
	}
	return story.Remark{}
}

// revisionOf returns the sign for a pod's revision if its set has two, or if the pod is at neither.
func (c *cluster) revisionOf(p *story.Pod) string {
	set := c.sets[trace.Name(p.Namespace, p.Set)]
	switch {
	case set == nil || set.Current == "": // the set's status has not been written yet
		return ""
	case set.Current == set.Update && p.Revision == set.Current:
		return ""
	}
	return c.letter(set, p.Revision)
}

// strayRow describes containers that still run although their pod was deleted.
func (c *cluster) strayRow(s *story.Stray, width int) row {
	look := c.theme.styles.states[story.Broken]
	thing := inspect.Thing{Kind: "pod", Name: trace.Name(s.Namespace, s.Name)}
	return row{say(look, sign(story.Broken)+" "), say(look, short(s.Name, max(8, width-14))).of(thing), say(look, " "+c.in("still runs, though deleted"))}
}

// volume describes a claim, and where its volume is attached as seen from a node.
func (c *cluster) volume(v *story.Volume, node string, width int) row {
	attached, look := inspect.Attachment(v, node)
	where := c.remark(attached)
	style := c.theme.styles.states[look]
	if look == story.Serving {
		style = c.theme.styles.faint
	}
	room := max(8, width-cells(where)-3)
	name := trace.Name(v.Namespace, v.Claim)
	r := row{say(style, volumeSign(v)+" "), say(style, short(v.Claim, room)).of(inspect.Thing{Kind: "volume", Name: name})}
	if where != "" {
		r = append(r, say(style, " "+where))
	}
	return r
}

// volumeSign is the short form of volume: a sign, and a word if the volume is not attached where it is needed.
func (c *cluster) volumeSign(v *story.Volume, node string) row {
	where, look := inspect.Attachment(v, node)
	p := say(c.theme.styles.faint, volumeSign(v))
	if look != story.Serving {
		p = say(c.theme.styles.states[look], volumeSign(v)+" "+c.remark(where))
	}
	return row{p.of(inspect.Thing{Kind: "volume", Name: trace.Name(v.Namespace, v.Claim)})}
}

// volumeSign returns the sign that shows whether a volume is attached anywhere.
func volumeSign(v *story.Volume) string {
	if len(v.Attached) > 0 {
		return "▣"
	}
	return "▢"
}
