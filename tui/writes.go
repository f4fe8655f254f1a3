package tui

import (
	"statefulsim/controller/words"
	"statefulsim/sim/story"
)

// The signs of a write in a log.
const confirmed, unconfirmed, notHere, lost = "■", "□", "·", "✗"

// The signs for the entries of a Raft log: applied, committed but not yet applied, and not committed.
const applied, committed, uncommitted = "█", "▓", "░"

func (v *view) logLegend() row {
	if len(v.ledgers) == 0 {
		return row{say(v.theme.styles.faint, "logs: "+applied+" applied  "+committed+" committed  "+uncommitted+" not committed")}
	}
	return row{say(v.theme.styles.faint, "writes: "+confirmed+" confirmed  "+unconfirmed+" not confirmed  "+notHere+" not here  "+lost+" lost")}
}

// raftLog draws a peer's writes. A served cluster records none, and a run without clients has none: then the log is a bar, relative to the longest.
func (v *view) raftLog(p *story.Peer, g *story.Group, width int) row {
	if len(v.ledgers) > 0 {
		return v.log(p.Pod, width)
	}
	look := v.theme.styles.term(p.Term, g.Term)
	if !p.Runs {
		look = v.theme.styles.faint
	}
	all := part(p.LastIndex, g.Last, width)
	known := part(min(p.Commit, p.LastIndex), g.Last, width)
	done := min(part(min(p.Applied, p.LastIndex), g.Last, width), known)
	return row{say(look, times(applied, done)+times(committed, known-done)+times(uncommitted, all-known)), gap(width - all)}
}

// log draws the latest writes of a pod's database, and which of them the pod has. The writes of two leaders have two colours.
func (v *view) log(pod string, width int) (r row) {
	styles := &v.theme.styles
	for i := range v.ledgers {
		l := &v.ledgers[i]
		log, has := l.LogOf(v.story.Rec.Scenario.Here, pod, v.at)
		if !has {
			continue
		}
		holds := l.Holds(log, v.at)
		for n := max(len(holds)-width, 0); n < len(holds); n++ {
			w := &l.Writes[n]
			look, sign := []style{styles.states[story.Primary], styles.newest}[w.Author%2], confirmed
			switch {
			case w.Lost <= v.at:
				look, sign = styles.bad, lost
			case !holds[n]:
				look, sign = styles.faint, notHere
			case w.Confirmed > v.at:
				sign = unconfirmed
			}
			r = append(r, say(look, sign))
		}
		break
	}
	return r
}

// losses counts the writes that have been lost so far.
func (v *view) losses() []row {
	n := 0
	for i := range v.ledgers {
		n += v.ledgers[i].LostBy(v.at)
	}
	if n == 0 {
		return nil
	}
	return []row{{say(v.theme.styles.bad, lost+" "+words.Count(n, "confirmed write")+" lost")}}
}
