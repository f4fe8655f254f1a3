package paging

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/words"
)

// group is the alerts of one route that agree in the labels of its group_by. Its first alert starts a timer: it is flushed after
// group_wait, then after every group_interval, until a flush leaves it empty.
type group struct {
	*dispatch
	route  *route
	coming []int // have not fired yet
	held   []int // have fired, and no flush has seen them resolved
	logs   []log // one for each integration; they outlive an empty group
}

// log is the last message of a group to an integration.
type log struct {
	at               time.Duration
	firing, resolved map[string]bool
}

func (g *group) run() {
	slices.SortStableFunc(g.coming, func(a, b int) int { return cmp.Compare(g.alerts[a].FiredAt, g.alerts[b].FiredAt) })
	for len(g.coming) > 0 {
		timer := "group_wait (" + words.Length(g.route.wait) + ")"
		for at := g.alerts[g.coming[0]].FiredAt + g.route.wait; ; at = g.nextFlush(at) {
			if at > g.until {
				return
			}
			if g.flush(at, timer); len(g.held) == 0 {
				break
			}
			timer = "group_interval (" + words.Length(g.route.interval) + ")"
		}
	}
}

// nextFlush returns the next flush at which something can have changed, so that the work does not grow with the length of the run.
func (g *group) nextFlush(last time.Duration) time.Duration {
	next := g.until + 1
	if i, _ := slices.BinarySearch(g.changes, last+1); i < len(g.changes) {
		next = g.changes[i]
	}
	for _, l := range g.logs {
		if due := l.at + g.route.repeat + 1; len(l.firing) > 0 && due > last {
			next = min(next, due)
		}
	}
	if g.route.hasPeriods() {
		next = min(next, g.start.Add(last).Truncate(time.Minute).Add(time.Minute).Sub(g.start))
	}
	return last + (next-last+g.route.interval-1)/g.route.interval*g.route.interval
}

func (g *group) flush(at time.Duration, timer string) {
	for len(g.coming) > 0 && g.alerts[g.coming[0]].FiredAt <= at {
		g.held, g.coming = append(g.held, g.coming[0]), g.coming[1:]
	}
	muted := g.route.mutedAt(g.start.Add(at))
	var firing []int
	now := log{at, map[string]bool{}, map[string]bool{}}
	for _, i := range g.held {
		by, inhibited := g.inhibitor(i, at)
		switch {
		case inhibited:
			g.holdBack(i, words.Printable(by)+" inhibited it")
		case muted != "":
			g.holdBack(i, muted)
		case g.alerts[i].firesAt(at):
			firing, now.firing[g.identities[i]] = append(firing, i), true
			delete(now.resolved, g.identities[i]) // it has fired again
			g.holdBack(i, "Alertmanager had sent it before, and does not send it again within repeat_interval ("+words.Length(g.route.repeat)+")")
		default:
			now.resolved[g.identities[i]] = true
			g.holdBack(i, "it resolved within "+timer)
		}
	}
	g.held = slices.DeleteFunc(g.held, func(i int) bool { return !g.alerts[i].firesAt(at) })
	if len(now.firing)+len(now.resolved) > 0 {
		g.send(now, firing)
	}
}

// send passes the state of the group to each integration for which it is news.
func (g *group) send(now log, firing []int) {
	n := Notification{At: now.at, Receiver: g.route.receiver.name, Firing: firing}
	for k, via := range g.route.receiver.integrations {
		last := g.logs[k]
		if !now.isNews(last, via, g.route.repeat) {
			continue
		}
		n.Via, g.logs[k] = append(n.Via, via), now
		for _, i := range firing {
			if !last.firing[g.identities[i]] {
				n.New = append(n.New, i)
			}
		}
	}
	if slices.Sort(n.New); len(n.Via) > 0 && len(firing) > 0 {
		n.New = slices.Compact(n.New)
		g.sent = append(g.sent, n)
	}
}

func (l log) isNews(last log, via Integration, repeat time.Duration) bool {
	if len(l.firing) == 0 {
		return len(last.firing) > 0
	}
	return !subset(l.firing, last.firing) || via.sendsResolved && !subset(l.resolved, last.resolved) || l.at-last.at > repeat
}

func subset(some, all map[string]bool) bool {
	for key := range some {
		if !all[key] {
			return false
		}
	}
	return true
}
