package tui

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// drawRaft shows each raft group: its leader and term, its votes, the lengths of its logs, and which peers are behind. It shows any other database by its
// members.
func drawRaft(v *view, width, height int) drawing {
	rows := v.losses()
	extras := map[int][]row{} // by the row before which they belong
	brief := v.crowded(width, height)
	for i := range v.scene.Groups {
		g := &v.scene.Groups[i]
		if story.Reports(g.Runs) {
			if some, more := v.members(g, width, brief); some != nil {
				extras[len(rows)+len(some)] = more
				rows = append(append(rows, some...), nil)
			}
			continue
		}
		rows = append(append(rows, v.raftGroup(g, width, height-len(rows))...), nil)
	}
	for i := range v.scene.Sets {
		s := &v.scene.Sets[i]
		if name := trace.Name(s.Namespace, s.Name); !slices.ContainsFunc(v.scene.Groups, func(g story.Group) bool { return g.Set == name }) {
			rows = append(rows, v.withoutRaft(name, v.story.Rec.Scenario.Runs.Named(name), width)...)
		}
	}
	if len(rows) == 0 {
		rows = wrap(piece{}, v.theme.styles.faint, "There is no StatefulSet yet.", width)
	}
	for len(rows) > 0 && rows[len(rows)-1] == nil {
		rows = rows[:len(rows)-1]
	}
	for at := len(rows); at >= 0 && len(rows) < height; at-- {
		rows = slices.Insert(rows, at, extras[at][:min(len(extras[at]), height-len(rows))]...)
	}
	return v.draw(most(rows, height, v.theme.styles.faint), width, height)
}

// At roomForHeading the lengths of logs get a label, and at roomForLogs their latest writes are drawn. besideLogs is the width of everything else in such a
// line except the pod's name.
const roomForHeading, roomForLogs, besideLogs = 50, 64, 46

// besideShortLogs is besideLogs for a narrower pane, which leaves it to the drawing how far a peer is behind.
const besideShortLogs = 36

// usualLag is how many committed entries a healthy follower may not have applied yet.
const usualLag = 5

// raftGroup shows the peers of a group, then their timers and tallies. The legend and the requests for votes get the
// room that is left.
func (v *view) raftGroup(g *story.Group, width, height int) []row {
	e := v.electorate(g)
	peers, legend := v.peers(g, e, width)
	campaigns := v.campaigns(e, width)
	rows := append([]row{v.leads(g, e)}, peers...)
	if legend != nil && len(rows)+len(campaigns) < height {
		rows = append(rows, legend)
	}
	rows = append(rows, campaigns...)
	if room := height - len(rows); room > 1 && !v.picture {
		rows = append(rows, v.votes(g, width, room)...)
	}
	return rows
}

// leads says who leads a group, and in which term.
func (v *view) leads(g *story.Group, e *story.Electorate) row {
	styles := &v.theme.styles
	headline := say(styles.bad, v.text(e.Headline()))
	if e.Leader != "" {
		headline = say(styles.states[story.Primary], "★ "+v.text(e.Headline()))
	}
	commit, last := count(g.Commit), count(g.Last)
	progress := lang.Text{"en": "committed " + commit + " of " + last, "zh": "已提交 " + commit + "/" + last}
	title := say(styles.title, g.Set+"  ").of(inspect.Thing{Kind: "statefulset", Name: g.Set})
	return row{title, headline, say(styles.faint, "  "+v.text(progress))}
}

// peers shows the role, the term and the log of each peer.
func (v *view) peers(g *story.Group, e *story.Electorate, width int) (rows []row, legend row) {
	styles := &v.theme.styles
	var lines [][]row
	names, heading := 0, v.text(lang.Text{"en": "log ", "zh": "日志 "})
	if width < roomForHeading {
		heading = ""
	}
	for i := range g.Peers {
		names = max(names, min(cells(g.Peers[i].Pod), max(8, width/4)))
	}
	var logs []row
	if width >= roomForLogs {
		logs, legend = v.logs(g, e, min(40, max(6, width-besideLogs-names)))
	} else if width >= roomForHeading {
		logs, legend = v.logs(g, e, max(4, width-besideShortLogs-names))
	}
	term := v.text(lang.Text{"en": "term ", "zh": "任期 "})
	for i := range g.Peers {
		p := &g.Peers[i]
		role, look := v.text(e.Members[i].Title()), styles.plain
		switch {
		case !p.Runs:
			look = styles.faint
		case p.Leads:
			look = styles.states[story.Primary]
		}
		log := row{say(styles.plain, heading+count(e.Members[i].Stored))}
		if p.Behind > 0 {
			log = append(log, say(styles.warn, v.text(lang.Text{"en": " behind ", "zh": " 落后 "})+count(p.Behind)))
		} else if p.Lag > 0 {
			look := styles.faint
			if p.Lag > usualLag {
				look = styles.warn
			}
			log = append(log, say(look, " "+count(p.Lag)+v.text(lang.Text{"en": " to apply", "zh": " 条待应用"})))
		}
		if logs != nil && width < roomForLogs {
			log = log[:1]
		}
		line := []row{
			{say(styles.states[peerState(p)], " "+peerSign(p)+" "), say(styles.plain, short(p.Pod, max(8, width/4))).of(inspect.Thing{Kind: "pod", Name: p.Pod})},
			{say(look, role)},
			{say(styles.term(p.Term, g.Term), term+count(p.Term))},
		}
		if logs != nil {
			line = append(line, logs[i])
		}
		lines = append(lines, append(line, log))
	}
	return table(lines), legend
}

// peerSign returns the one-cell sign of a peer's role.
func peerSign(p *story.Peer) string {
	switch {
	case !p.Runs:
		return "✗"
	case p.Leads:
		return "★"
	case p.Seeks:
		return "?"
	case p.Trouble != nil:
		return "!"
	}
	return "●"
}

func peerState(p *story.Peer) story.State {
	switch {
	case !p.Runs:
		return story.Failed
	case p.Seeks || p.Trouble != nil:
		return story.Unready
	case p.Leads:
		return story.Primary
	}
	return story.Serving
}

// asking is one round of requests for votes: the first request, and all answers.
type asking struct {
	first   *story.Vote
	answers row
}

// votes shows the last election, with who asked whom and the answers. Each round takes one line, or two if it is too long. If there are too many
// rounds, pre-votes are dropped first, then the oldest.
func (v *view) votes(g *story.Group, width, room int) []row {
	all, each := v.askings(g), 1
	if slices.ContainsFunc(v.asked(all, 1, g.Term), func(r row) bool { return r.cells() > width }) {
		each = 2
	}
	const enough = 6
	most := min(enough, max(room/each, 1))
	if len(all) <= most {
		return v.asked(all, each, g.Term)
	}
	skipped := 0
	for ; len(all) > max(most-1, 1); skipped++ {
		i := max(slices.IndexFunc(all, func(a asking) bool { return a.first.Pre }), 0)
		all = slices.Delete(all, i, i+1)
	}
	rows := v.asked(all, each, g.Term)
	if len(rows) < room {
		rows = append(rows, row{say(v.theme.styles.faint, " … and "+words.Count(skipped, "earlier request"))})
	}
	return rows
}

// askings groups the votes into rounds, in order.
func (v *view) askings(g *story.Group) (all []asking) {
	for i := range g.Votes {
		vote := &g.Votes[i]
		at := slices.IndexFunc(all, func(a asking) bool { return sameAsking(a.first, vote) })
		if at < 0 {
			all = append(all, asking{vote, v.answer(vote, g.Leader != "")})
			continue
		}
		all[at].answers = append(append(all[at].answers, say(v.theme.styles.faint, ", ")), v.answer(vote, g.Leader != "")...)
	}
	return all
}

// asked draws each round in the given number of lines.
func (v *view) asked(all []asking, lines int, newest uint64) (rows []row) {
	var single [][]row
	for _, a := range all {
		if lines > 1 {
			rows = append(rows, v.asks(a.first, newest), append(row{gap(5)}, a.answers...))
			continue
		}
		single = append(single, []row{v.asks(a.first, newest), a.answers})
	}
	return append(rows, table(single)...)
}

// asks says when a peer asked for votes, in which term, and which peer it was.
func (v *view) asks(first *story.Vote, newest uint64) row {
	styles := &v.theme.styles
	what := "  vote      "
	if first.Pre {
		what = "  pre-vote  "
	}
	return row{say(styles.faint, " "+v.clock(first.At)+"  "), say(styles.term(first.Term, newest), "term "+count(first.Term)), say(styles.faint, what),
		say(styles.plain, short(first.From, 20)).of(inspect.Thing{Kind: "pod", Name: first.From}), say(styles.faint, " asks:")}
}

// sameAsking reports whether two votes belong to the same peer and round.
func sameAsking(a, b *story.Vote) bool {
	return a.From == b.From && a.Term == b.Term && a.Pre == b.Pre
}

// answer shows the answer to a request for a vote. Until the election is decided an answer may still come.
func (v *view) answer(vote *story.Vote, decided bool) row {
	styles := &v.theme.styles
	said := say(styles.faint, " …")
	switch {
	case decided && !vote.Answered && !vote.Lost:
		said = say(styles.warn, " no answer")
	case vote.Answered && vote.Granted:
		said = say(styles.good, " yes")
	case vote.Answered:
		said = say(styles.bad, " no")
	case vote.Lost:
		said = say(styles.warn, " lost")
	}
	return row{say(styles.plain, vote.To).of(inspect.Thing{Kind: "pod", Name: vote.To}), said}
}

// withoutRaft describes a set that has no group. If they replicate, it says which pod leads and since when.
func (v *view) withoutRaft(set string, p lang.Process, width int) (rows []row) {
	styles := &v.theme.styles
	title := say(styles.title, set+"  ").of(inspect.Thing{Kind: "statefulset", Name: set})
	if p.Kind != lang.Replicated {
		return wrap(title, styles.faint, "no elections: its pods run a plain program", width)
	}
	look, leads := styles.bad, "no leader"
	if span := v.span(inspect.Thing{Kind: string(story.LeaderLane), Name: set}); span != nil {
		look, leads = styles.states[story.Primary], "★ "+span.Text
		if span.State == story.Broken {
			look, leads = styles.bad, "TWO PRIMARIES: "+span.Text
		}
		leads += ", since " + v.clock(span.From)
	}
	rows = wrap(title, look, leads, width)
	return append(rows, wrap(gap(1), styles.faint, replication(&p, v.scene.Set(set)), width)...)
}

// replication says how the pods of a set without elections work together.
func replication(p *lang.Process, set *story.Set) string {
	begins := "Replication is " + p.Replication.Mode + ", without elections. "
	switch {
	case set != nil && set.Replicas == 1:
		return "A single server: there is no replica to take over."
	case p.Replication.Failover == lang.FailoverNever:
		return begins + "The replicas copy the primary's log. None takes over if it fails."
	}
	return begins + "An operator promotes one pod. The others copy its log."
}
