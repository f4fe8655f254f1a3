package tui

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// mostParts is how many parts of the data the pane lists.
const mostParts = 4

// members shows a database in the words of its kind: a headline, a line for each member with what worries it below, and the parts of its data.
// If it is brief, it has only the headline and the members. The first set of a database in parts stands for all its sets.
// The extras are timers, tallies and the legend, which a pane shows if it has room left.
func (v *view) members(g *story.Group, width int, brief bool) (rows, extras []row) {
	if g.Data != nil {
		if first := slices.IndexFunc(v.scene.Groups, func(other story.Group) bool { return other.Data == g.Data }); v.scene.Groups[first].Set != g.Set {
			return nil, nil
		}
		return v.divided(g.Data, width, brief), nil
	}
	styles := &v.theme.styles
	look := styles.plain
	switch {
	case !g.Serves() || v.splitOf(g.Set) != "":
		look = styles.bad
	case g.Leader != "":
		look = styles.states[story.Primary]
	}
	rows = wrap(say(styles.title, g.Set+"  ").of(inspect.Thing{Kind: "statefulset", Name: g.Set}), look, v.splitOf(g.Set)+g.Headline(), width)
	lines := make([][]row, len(g.Peers))
	e := v.electorate(g)
	logs, legend := make([]row, len(g.Peers)), row(nil)
	if width >= roomForLogs && g.Last > 0 {
		logs, legend = v.logs(g, e, min(24, max(6, width-besideLogs-cells(g.Set)-8)))
	}
	for i := range g.Peers {
		p := g.Peers[i]
		if e != nil {
			p.LastIndex = e.Members[i].Stored // a crash may have cost it entries
		}
		lines[i] = v.member(&p, g, logs[i], width)
	}
	if extras = v.campaigns(e, width); legend != nil {
		extras = append(extras, legend)
	}
	if brief {
		return append(rows, table(lines)...), extras
	}
	for i, line := range table(lines) {
		rows = append(rows, line)
		if p := &g.Peers[i]; p.Runs {
			for _, worry := range story.Worries(&p.MemberState) {
				rows = append(rows, wrap(gap(5), styles.warn, worry, width)...)
			}
		}
	}
	parts := g.PartLines()
	for _, part := range parts[:min(len(parts), mostParts)] {
		rows = append(rows, wrap(gap(1), styles.faint, part, width)...)
	}
	if more := len(parts) - mostParts; more > 0 {
		rows = append(rows, row{say(styles.faint, " … and "+words.Count(more, "more part"))})
	}
	return rows, extras
}

// crowded reports whether the pane would hide members if it told everything about the first ones.
func (v *view) crowded(width, height int) bool {
	lines := 0
	for i := range v.scene.Groups {
		if g := &v.scene.Groups[i]; story.Reports(g.Runs) {
			rows, _ := v.members(g, width, false)
			all := len(rows)
			needed := all - min(len(g.PartLines()), mostParts)
			if g.Data != nil { // its members come first
				rows, _ = v.members(g, width, true)
				needed = len(rows)
			}
			if needed > 0 && lines+needed > height {
				return true
			}
			lines += all + min(all, 1)
		}
	}
	return false
}

// dataless returns the role of a member that holds no data, which its label would call a replica, or "".
func dataless(scene *story.Scene, pod string) string {
	for i := range scene.Groups {
		for j := range scene.Groups[i].Peers {
			if p := &scene.Groups[i].Peers[j]; p.Pod == pod && (p.Role == "sentinel" || strings.EqualFold(p.Role, "arbiter")) {
				return strings.ToLower(p.Role)
			}
		}
	}
	return ""
}

// splitOf returns the warning with which the headline of a set begins while it has two primaries, or "".
func (v *view) splitOf(set string) string {
	if span := v.span(inspect.Thing{Kind: string(story.LeaderLane), Name: set}); span != nil && span.State == story.Broken {
		return "TWO PRIMARIES: " + span.Text + "; "
	}
	return ""
}

// member returns the cells of a member's line: its name, its role, its turn and its position.
func (v *view) member(p *story.Peer, g *story.Group, log row, width int) []row {
	styles := &v.theme.styles
	name := row{say(styles.states[peerState(p)], " "+peerSign(p)+" "), say(styles.plain, short(p.Pod, max(8, width/4))).of(inspect.Thing{Kind: "pod", Name: p.Pod})}
	if !p.Runs && log == nil {
		return []row{name, {say(styles.faint, "down")}}
	}
	look, role := styles.plain, p.Role
	if !p.Runs {
		look, role = styles.faint, "down"
	} else if p.Leads {
		look = styles.states[story.Primary]
	}
	line := []row{name, {say(look, role)}}
	if kind := g.Runs.Is(); kind.Turn != "" && g.Term > 0 {
		line = append(line, row{say(styles.term(p.Term, g.Term), story.Turn(kind.Turn, p.Term))})
	}
	if g.Last == 0 {
		return line
	}
	position := row{say(styles.plain, count(p.LastIndex)+words.Plural(int(p.LastIndex), " entry", " entries"))}
	if p.Behind > 0 && g.Leader != "" { // without a leader, members need not have the same entries
		position = append(position, say(styles.warn, ", behind "+count(p.Behind)))
	}
	if width >= roomForLogs {
		line = append(line, log)
	}
	return append(line, position)
}
