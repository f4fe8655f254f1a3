package tui

import (
	"slices"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// cluster holds what the cluster pane is drawn from.
type cluster struct {
	*view
	width int
	pods  map[string]*story.Pod // the pods of the scene, by namespaced name
	sets  map[string]*story.Set // the sets of the scene, by namespaced name
	names map[string]int        // how many pods have a name
}

// drawCluster shows the sets, the zones with their nodes and pods, the pods without a node, the Services with the pods they reach, and the faults in
// force. Parts that do not fit are abbreviated, then replaced with a count.
func drawCluster(v *view, width, height int) drawing {
	c := newCluster(v, width)
	first := c.first(height)
	parts := []section{
		{rows: c.setRows(), least: max(1, height/6)},
		{rows: c.roughly(first), least: max(1, height/3)},
		{rows: c.truthRows(), least: max(2, height/6)},
		{rows: c.unboundRows(), least: max(1, height/8)},
		{rows: c.serviceRows(), least: max(1, height/6)},
		{rows: c.faultRows(), least: max(1, height/6)},
	}
	const theMap = 1
	empty := height/24 > 0 // whether blank lines separate the parts
	room := height
	if empty {
		room -= len(slices.DeleteFunc(slices.Clone(parts), func(s section) bool { return len(s.rows) == 0 })) - 1
	}
	for detail := first + 1; len(parts[theMap].rows) > share(room, parts)[theMap] && detail <= briefest; detail++ {
		parts[theMap].rows = c.roughly(detail)
	}
	var rows []row
	for i, n := range share(room, parts) {
		if empty && i > 0 && len(rows) > 0 && n > 0 {
			rows = append(rows, nil)
		}
		rows = append(rows, most(parts[i].rows, n, v.theme.styles.faint)...)
	}
	return v.draw(rows, width, height)
}

// neededLines returns how many lines show the cluster in full detail, up to a limit.
func (c *cluster) neededLines(limit int) int {
	if c.first(limit) != volumesToo {
		return limit
	}
	all := slices.Concat(c.setRows(), c.roughly(volumesToo), c.truthRows(), c.unboundRows(), c.serviceRows(), c.faultRows())
	return min(len(all), limit)
}

// section is a part of a pane. least is how many of its lines are shown even when room is short.
type section struct {
	rows  []row
	least int
}

// share divides the lines of a pane. Each section first gets its minimum, starting with the last, because faults matter most. The rest is then shared
// out in the same order.
func share(height int, sections []section) []int {
	given := make([]int, len(sections))
	for _, all := range []bool{false, true} {
		for i, s := range slices.Backward(sections) {
			want := len(s.rows)
			if !all {
				want = min(want, s.least)
			}
			more := min(want-given[i], height)
			given[i] += more
			height -= more
		}
	}
	return given
}

func newCluster(v *view, width int) *cluster {
	c := &cluster{view: v, width: width, pods: map[string]*story.Pod{}, sets: map[string]*story.Set{}, names: map[string]int{}}
	for i := range v.scene.Sets {
		s := &v.scene.Sets[i]
		c.sets[trace.Name(s.Namespace, s.Name)] = s
	}
	for p := range v.scene.Pods() {
		c.pods[trace.Name(p.Namespace, p.Name)] = p
		c.names[p.Name]++
	}
	return c
}

// podName returns the name of a pod in at most so many cells, with its namespace if another pod has the same name.
func (c *cluster) podName(p *story.Pod, width int) string {
	if c.names[p.Name] < 2 {
		return short(p.Name, width)
	}
	name := short(p.Name, max(width/2, width-cells(p.Namespace)-1))
	return short(p.Namespace, max(3, width-cells(name)-1)) + "/" + name
}

// setRows shows the progress of each set. An update gets its own line if it does not fit beside that.
func (c *cluster) setRows() []row {
	styles := &c.theme.styles
	var lines [][]row
	for i := range c.scene.Sets {
		s := &c.scene.Sets[i]
		name := trace.Name(s.Namespace, s.Name)
		ready := styles.good
		if s.Ready < s.Replicas {
			ready = styles.warn
		}
		line := []row{
			{say(styles.title, short(name, c.width/3)).of(inspect.Thing{Kind: "statefulset", Name: name})},
			{say(ready, count(s.Ready)+"/"+count(s.Replicas)+" Ready")},
		}
		revisions := c.revisions(s)
		if s.Current != s.Update && line[0].cells()+line[1].cells()+revisions.cells()+4 > c.width {
			lines = append(lines, line, []row{append(row{gap(2)}, revisions...)})
			continue
		}
		lines = append(lines, append(line, revisions))
	}
	return table(lines)
}

// revisions returns a set's revision, and the progress of an update.
func (c *cluster) revisions(s *story.Set) (r row) {
	styles := &c.theme.styles
	if s.Current == s.Update || s.Current == "" {
		r = row{say(styles.faint, "revision "+s.Update)}
	} else {
		r = row{say(styles.strong, c.letter(s, s.Current)), say(styles.faint, " "+s.Current+" → "),
			say(styles.strong, c.letter(s, s.Update)), say(styles.faint, " "+s.Update),
			say(styles.plain, "  "+count(s.Updated)+" of "+count(s.Replicas)+" updated")}
	}
	if s.Partition > 0 {
		r = append(r, say(styles.plain, "  partition "+count(s.Partition)))
	}
	if s.Image != "" {
		r = append(r, say(styles.faint, "  "+s.Image))
	}
	return r
}

// letter returns the letter that a revision also has in the picture of an update.
func (c *cluster) letter(s *story.Set, hash string) string {
	return c.diagrams().Letter(c.scene.At, s, hash)
}

// unboundRows lists the pods without a node, and the claims without a pod.
func (c *cluster) unboundRows() (rows []row) {
	styles := &c.theme.styles
	for i := range c.scene.Unbound {
		p := &c.scene.Unbound[i]
		r := append(row{say(styles.warn, c.in("no node")+" ")}, c.podRow(p, c.width-8)...)
		for j := range p.Volumes {
			r = append(append(r, gap(2)), c.volume(&p.Volumes[j], p.Node, c.width/3)...)
		}
		rows = append(rows, r)
	}
	for i := range c.scene.Claims {
		if claim := &c.scene.Claims[i]; claim.Pod == "" {
			rows = append(rows, append(row{say(styles.faint, c.in("no pod")+"  ")}, c.volume(claim, "", c.width/2)...))
		}
	}
	return rows
}

// serviceRows lists the pods that each Service reaches.
func (c *cluster) serviceRows() []row {
	styles := &c.theme.styles
	var lines [][]row
	for i := range c.scene.Services {
		s := &c.scene.Services[i]
		name := trace.Name(s.Namespace, s.Name)
		to := row{say(styles.faint, "→ ")}
		if s.Unused {
			to = row{say(styles.faint, "→ "+c.in("no pod yet"))}
		} else if len(s.Reaches) == 0 {
			to = row{say(styles.bad, "→ "+c.in("no pod"))}
		}
		for j, pod := range s.Reaches {
			if j > 0 {
				to = append(to, gap(1))
			}
			full := trace.Name(s.Namespace, pod)
			state, look := sign(story.Failed)+" "+c.in("gone")+" ", styles.bad
			if p := c.pods[full]; p != nil {
				state, look = sign(p.State)+" ", styles.states[p.State]
			}
			to = append(to, say(look, state+short(pod, 24)).of(inspect.Thing{Kind: "pod", Name: full}))
		}
		lines = append(lines, []row{{say(styles.plain, short(name, c.width/3)).of(inspect.Thing{Kind: "service", Name: name})}, to})
	}
	return table(lines)
}

// cutSign returns the sign for the worst network fault in force: cutting, holding or degrading traffic.
func (v *view) cutSign() string {
	worst := "≈"
	for i := range v.scene.Links {
		switch v.scene.Links[i].Cut.Action {
		case "partition":
			return "✂"
		case "hold":
			worst = "‖"
		}
	}
	return worst
}

// faultText returns the sentence with which a fault began, or else its step as the scenario has it.
func (v *view) faultText(f *story.Fault) string {
	for _, m := range v.moments {
		if e := v.story.Event(m.Seq); m.Cause && m.At == f.Since && e != nil && e.Kind == trace.KindStep && e.Name == f.Step {
			return m.Text
		}
	}
	return f.Text
}

// faultRows lists the injected faults: network cuts, other faults, and control plane components that are down.
func (c *cluster) faultRows() (rows []row) {
	styles := &c.theme.styles
	cuts := map[string]bool{}
	for i := range c.scene.Links {
		l := &c.scene.Links[i]
		cuts[l.Cut.Step] = true
		rows = append(rows, row{say(styles.warn, l.Text).of(inspect.Thing{Kind: "fault", Name: l.Cut.Step}), say(styles.faint, "  "+l.Cut.Action+", since "+c.clock(l.Cut.At))})
	}
	for i := range c.scene.Faults {
		f := &c.scene.Faults[i]
		if !cuts[f.Step] {
			rows = append(rows, row{say(styles.warn, "▼ "+c.faultText(f)).of(inspect.Thing{Kind: "fault", Name: f.Step}), say(styles.faint, "  since "+c.clock(f.Since)+", "+f.Step)})
		}
	}
	for _, absent := range c.scene.Absent {
		rows = append(rows, row{say(styles.bad, "✗ "+absent.String()).of(inspect.Thing{Kind: "component", Name: absent.Component})})
	}
	return rows
}
