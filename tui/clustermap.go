package tui

import (
	"slices"

	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// The levels of detail of the cluster map, from a line for each volume to a sign for each pod.
const (
	volumesToo = iota // zones with a heading, and a line for each pod and each volume
	podsToo           // volumes are signs after their pods
	noHeadings        // zone names follow the nodes
	oneLine           // pods follow their node on its line, with their names
	signsAlone        // pods are signs after their node, with several nodes in a line
	noNames           // nodes are signs, too
	briefest   = noNames
)

const (
	narrowest = 26 // minimum width of a zone's column
	roomy     = 36 // minimum width of each column within a zone
	apart     = 2  // gap between columns
)

// first returns the finest level of detail that could fit, however many columns there are.
func (c *cluster) first(height int) (detail int) {
	nodes, pods, volumes := 0, 0, 0
	for i := range c.scene.Zones {
		for j := range c.scene.Zones[i].Nodes {
			nodes++
			for k := range c.scene.Zones[i].Nodes[j].Pods {
				pods++
				volumes += len(c.scene.Zones[i].Nodes[j].Pods[k].Volumes)
			}
		}
	}
	room := height * max(1, (c.width+apart)/(narrowest+apart))
	switch {
	case nodes > room:
		return signsAlone
	case nodes+pods > room:
		return oneLine
	case nodes+pods+volumes > room:
		return podsToo
	}
	return volumesToo
}

// roughly draws the map of zones, nodes and pods at a level of detail.
func (c *cluster) roughly(detail int) []row {
	switch detail {
	case noHeadings, oneLine:
		return c.flow(detail)
	case signsAlone, noNames:
		return c.grid(detail == signsAlone)
	}
	zones := c.scene.Zones
	across := even(len(zones), (c.width+apart)/(narrowest+apart)) // zones side by side
	width := (c.width - (across-1)*apart) / across
	var rows []row
	for some := range slices.Chunk(zones, across) {
		var blocks [][]row
		for i := range some {
			blocks = append(blocks, c.zone(&some[i], width, detail))
		}
		if len(rows) > 0 && detail == volumesToo {
			rows = append(rows, nil)
		}
		rows = append(rows, beside(blocks, width, apart)...)
	}
	return rows
}

// even returns how many columns, at most the given number, arrange n blocks in equally full lines.
func even(n, most int) int {
	most = max(most, 1)
	lines := max((n+most-1)/most, 1)
	return max((n+lines-1)/lines, 1)
}

// zone draws a zone with its nodes, in as many columns as they need and the width allows.
func (c *cluster) zone(z *story.Zone, width, detail int) (rows []row) {
	if name := z.Name; name != "" {
		head := say(c.theme.styles.title, short(name, width-4)).of(inspect.Thing{Kind: "zone", Name: name})
		rows = append(rows, row{head, say(c.theme.styles.faint, " "+times("─", width-head.cells-1))})
	}
	columns := even(len(z.Nodes), (width+apart)/(roomy+apart))
	each := (width - (columns-1)*apart) / columns
	var blocks [][]row
	for i := range z.Nodes {
		blocks = append(blocks, c.node(&z.Nodes[i], each, detail))
	}
	for some := range slices.Chunk(blocks, columns) {
		rows = append(rows, beside(some, each, apart)...)
	}
	return rows
}

// flow draws the nodes in columns, without headings. If a node's line has no room for the names of its pods, all pods become signs.
func (c *cluster) flow(detail int) (rows []row) {
	var nodes []*story.Node
	for i := range c.scene.Zones {
		for j := range c.scene.Zones[i].Nodes {
			nodes = append(nodes, &c.scene.Zones[i].Nodes[j])
		}
	}
	columns := even(len(nodes), (c.width+apart)/(roomy+apart))
	width := (c.width - (columns-1)*apart) / columns
	for some := range slices.Chunk(nodes, columns) {
		var blocks [][]row
		for _, n := range some {
			block := c.node(n, width, detail)
			if detail == oneLine && block[0].cells() > width {
				return c.grid(true)
			}
			blocks = append(blocks, block)
		}
		rows = append(rows, beside(blocks, width, apart)...)
	}
	return rows
}

// node draws a node with its pods.
func (c *cluster) node(n *story.Node, width, detail int) []row {
	line := c.nodeRow(n, width, detail)
	if detail == oneLine {
		for i := range n.Pods {
			p := &n.Pods[i]
			line = append(line, gap(1), say(c.look(p), sign(p.State)+c.podName(p, 16)).of(podThing(p)))
		}
		for i := range n.Strays {
			line = append(line, gap(1), say(c.theme.styles.states[story.Broken], sign(story.Broken)+short(n.Strays[i].Name, 16)))
		}
		return []row{line}
	}
	rows := []row{line}
	if last := len(line) - 1; detail <= podsToo && line.cells() > width && inspect.NodeTrouble(n) != nil {
		// What is wrong with a node matters too much to be cut off.
		rows = append([]row{line[:last]}, wrap(gap(2), line[last].style, line[last].text, width)...)
	}
	for i := range n.Strays {
		rows = append(rows, append(row{gap(2)}, c.strayRow(&n.Strays[i], width-2)...))
	}
	for i := range n.Pods {
		p := &n.Pods[i]
		line := append(row{gap(2)}, c.podRow(p, width-2)...)
		for j := range p.Volumes {
			if detail > volumesToo {
				line = append(append(line, gap(1)), c.volumeSign(&p.Volumes[j], p.Node)...)
			}
		}
		rows = append(rows, line)
		for j := range p.Volumes {
			if detail == volumesToo {
				rows = append(rows, append(row{gap(4)}, c.volume(&p.Volumes[j], p.Node, width-8)...))
			}
		}
	}
	return rows
}

// nodeRow describes a node's machine and its Node object.
func (c *cluster) nodeRow(n *story.Node, width, detail int) row {
	styles := &c.theme.styles
	state := inspect.NodeState(n)
	r := row{say(styles.states[state], sign(state)+" "), say(styles.strong, short(n.Name, max(8, width/2))).of(inspect.Thing{Kind: "node", Name: n.Name})}
	if n.Cut {
		r = append(r, say(styles.warn, " "+c.cutSign()))
	}
	if trouble := inspect.NodeTrouble(n); trouble != nil {
		r = append(r, say(styles.states[state], " "+trouble.In(c.in)))
	}
	if detail == noHeadings && n.Zone != "" {
		r = append(r, say(styles.faint, " "+n.Zone))
	}
	return r
}

// grid shows the nodes side by side, with their pods as signs.
func (c *cluster) grid(names bool) (rows []row) {
	styles := &c.theme.styles
	var boxes []row
	widest := 0
	for i := range c.scene.Zones {
		for j := range c.scene.Zones[i].Nodes {
			n := &c.scene.Zones[i].Nodes[j]
			state := inspect.NodeState(n)
			name := "▏"
			if names {
				name = short(n.Name, 12) + " "
			}
			look := styles.faint
			if state != story.Serving {
				look, name = styles.states[state], sign(state)+name
			}
			box := row{say(look, name).of(inspect.Thing{Kind: "node", Name: n.Name})}
			for k := range n.Pods {
				p := &n.Pods[k]
				box = append(box, say(c.look(p), sign(p.State)).of(podThing(p)))
			}
			box = append(box, say(styles.states[story.Broken], times(sign(story.Broken), len(n.Strays))))
			boxes = append(boxes, box)
			widest = max(widest, box.cells())
		}
	}
	widest = max(1, min(widest, c.width))
	for some := range slices.Chunk(boxes, max(1, (c.width+apart)/(widest+apart))) {
		columns := make([][]row, len(some))
		for i := range some {
			columns[i] = some[i : i+1]
		}
		rows = append(rows, beside(columns, widest, apart)...)
	}
	return rows
}
