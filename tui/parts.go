package tui

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// The signs of copies and of parts. A leader is no star, which stands for the primary of a whole set.
var (
	copySigns   = [...]string{story.NoCopy: "·", story.Leading: "◆", story.InSync: "●", story.Behind: "◐", story.Away: "✗"}
	copyWords   = [...]string{story.Leading: "leads", story.InSync: "in sync", story.Behind: "behind", story.Away: "away"}
	healthSigns = [...]string{story.Intact: "▁", story.Degraded: "▃", story.Unwritable: "▆", story.Offline: "█"}
)

// roomForRoles is the width from which the grid leaves some room for the roles of the members.
const roomForRoles = 70

// grid is the parts of a database by its members.
type grid struct {
	*view
	data  *story.Data
	width int
	peers []story.Peer // of all its sets: those that keep copies first
	parts []int        // the columns
	each  int          // how many parts a column stands for
	named bool         // the columns have room for the names of their parts
}

// divided shows a database that cuts its data into parts: a summary, a line for each member with a column for each part, and what ails the parts and the
// members. If it is brief, it leaves out the latter.
func (v *view) divided(d *story.Data, width int, brief bool) []row {
	g := &grid{view: v, data: d, width: width, peers: peersOf(v.scene, d)}
	g.measure()
	lines := [][]row{g.head()}
	for i := range d.Holders {
		lines = append(lines, g.line(&g.peers[i], &d.Holders[i]))
	}
	rows := slices.Concat(g.headline(), table(lines), []row{g.legend()}, g.others())
	if brief {
		return rows
	}
	return append(rows, g.troubles()...)
}

// peersOf returns the members of all sets of a database, including those that still have copies although their set no longer wants them.
func peersOf(scene *story.Scene, d *story.Data) []story.Peer {
	holders, others := make([]story.Peer, len(d.Holders)), []story.Peer{}
	for i := range holders {
		holders[i].Pod = d.Holders[i].Pod
	}
	for i := range scene.Groups {
		for _, p := range scene.Groups[i].Peers {
			if at := slices.IndexFunc(holders, func(h story.Peer) bool { return h.Pod == p.Pod }); at >= 0 {
				holders[at] = p
			} else if scene.Groups[i].Data == d {
				others = append(others, p)
			}
		}
	}
	return append(holders, others...)
}

// measure chooses the columns: they get what the other cells of the lines leave, but at least a third of the pane.
func (g *grid) measure() {
	var names, roles, shares int
	for i := range g.data.Holders {
		p := &g.peers[i]
		names, roles, shares = max(names, g.name(p).cells()), max(roles, g.standing(p).cells()), max(shares, cells(g.data.Holders[i].Share()))
	}
	if g.width < roomForRoles {
		roles = 0
	}
	room := max(g.width-names-shares-min(roles, g.width/6)-6, g.width/3, 1)
	g.parts, g.each = g.data.Columns(room)
	for _, part := range g.parts {
		room -= cells(g.data.Parts[part].Name) + 4
	}
	g.named = room >= -2
}

func (g *grid) headline() []row {
	serving := 0
	for i := range g.peers {
		if g.peers[i].Runs && g.peers[i].Trouble == nil {
			serving++
		}
	}
	text := fmt.Sprintf("%s; %d of %s %s", g.data.Summary(), serving, words.Count(len(g.peers), "member"), words.Plural(serving, "serves", "serve"))
	return wrap(say(g.theme.styles.title, g.data.Name+"  ").of(inspect.Thing{Kind: "statefulset", Name: g.data.Name}), g.healthLook(g.data.Worst()), text, g.width)
}

// head returns the cells above the members: the health of each part.
func (g *grid) head() []row {
	health := func(x int) (string, style) {
		p := &g.data.Parts[g.parts[x]]
		return healthSigns[p.Health], g.healthLook(p.Health)
	}
	var bar row
	if g.named {
		for x, part := range g.parts {
			sign, look := health(x)
			bar = append(bar, gap(min(x, 1)*2), say(look, sign+" "+g.data.Parts[part].Name))
		}
	} else {
		bar = strip(len(g.parts), health)
	}
	return []row{{say(g.theme.styles.faint, "   health")}, bar}
}

// line returns the cells of a member's line.
func (g *grid) line(p *story.Peer, h *story.Holder) []row {
	copyIn := func(x int) (string, style) {
		c := h.Copies[g.parts[x]]
		return copySigns[c], g.copyLook(c)
	}
	var bar row
	if g.named {
		for x, part := range g.parts {
			sign, look := copyIn(x)
			bar = append(bar, gap(min(x, 1)*2), say(look, sign), gap(cells(g.data.Parts[part].Name)+1))
		}
	} else {
		bar = strip(len(g.parts), copyIn)
	}
	return []row{g.name(p), bar, {say(g.theme.styles.plain, h.Share())}, g.standing(p)}
}

// others lists the members that keep no copies, as many in a line as fit.
func (g *grid) others() (rows []row) {
	for i := len(g.data.Holders); i < len(g.peers); i++ {
		one := slices.Concat(g.name(&g.peers[i]), row{gap(1)}, g.standing(&g.peers[i]))
		if n := len(rows) - 1; n >= 0 && rows[n].cells()+1+one.cells() <= g.width {
			rows[n] = slices.Concat(rows[n], row{gap(1)}, one)
		} else {
			rows = append(rows, one)
		}
	}
	return rows
}

func (g *grid) name(p *story.Peer) row {
	styles := &g.theme.styles
	return row{say(styles.states[peerState(p)], " "+peerSign(p)+" "), say(styles.plain, short(p.Pod, max(8, g.width/4))).of(inspect.Thing{Kind: "pod", Name: p.Pod})}
}

func (g *grid) standing(p *story.Peer) row {
	if !p.Runs {
		return row{say(g.theme.styles.faint, "down")}
	}
	return row{say(g.theme.styles.plain, p.Role)}
}

func (g *grid) legend() (r row) {
	for c := story.Leading; c <= story.Away; c++ {
		if !slices.ContainsFunc(g.data.Holders, func(h story.Holder) bool { return h.Counts[c] > 0 }) {
			continue
		}
		r = append(r, say(g.copyLook(c), " "+copySigns[c]), say(g.theme.styles.faint, " "+copyWords[c]+" "))
	}
	if g.each > 1 {
		r = append(r, say(g.theme.styles.faint, " a column is the worst of "+g.data.Count(g.each)))
	}
	return r
}

// troubles says what ails the worst parts, and what worries the members.
func (g *grid) troubles() (rows []row) {
	ailments, rest := g.data.Ailments(), 0
	for i := range ailments {
		if a := &ailments[i]; i < mostParts {
			rows = append(rows, wrap(say(g.healthLook(a.Health), " "+healthSigns[a.Health]+" "), g.theme.styles.plain, a.String(), g.width)...)
		} else {
			rest += len(a.Parts)
		}
	}
	if rest > 0 {
		rows = append(rows, row{say(g.theme.styles.faint, "   … and "+g.data.Count(rest)+" more")})
	}
	for i := range g.peers {
		for _, worry := range story.Worries(&g.peers[i].MemberState) {
			if g.peers[i].Runs {
				rows = append(rows, wrap(say(g.theme.styles.plain, "   "+short(g.peers[i].Pod, max(8, g.width/4))+" "), g.theme.styles.warn, worry, g.width)...)
			}
		}
	}
	return rows
}

func (v *view) healthLook(h story.Health) style {
	styles := &v.theme.styles
	return [...]style{story.Intact: styles.good, story.Degraded: styles.warn, story.Unwritable: styles.bad, story.Offline: styles.bad}[h]
}

func (v *view) copyLook(c story.Copy) style {
	styles := &v.theme.styles
	return [...]style{story.NoCopy: styles.faint, story.Leading: styles.states[story.Primary], story.InSync: styles.good, story.Behind: styles.warn, story.Away: styles.bad}[c]
}
