package narration

import (
	"cmp"
	"math"
	"slices"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// outage is a period in which clients were not served as usual.
type outage struct {
	audience
	client      string // "" if it affects all clients of the audience
	kind        outageKind
	from, until time.Duration
	open        bool          // it lasted until the end
	first       bool          // no request had succeeded before
	parts       []string      // of the data, if the database has any
	share       float64       // of the keys that these hold; 0: all
	failed      int           // requests
	takes       time.Duration // if it is slow: the median
	gaps        Outages       // those that it joins, if it is patchy or slow
}

// audience is the clients that write to a set, or those that read from it.
type audience struct {
	set    string
	called string // the database, or the part of it that these clients keep to: the shard “users 1-1000”
	unit   string // what a share of its data is a share of: "keys", "queues"
	writes bool
}

type outageKind int

const (
	down   outageKind = iota // no request succeeds
	patchy                   // some do
	slow                     // all do, but take much longer
)

// findOutages returns the outages of all clients, in order of time. One that all clients of an audience share is returned once.
func (t *teller) findOutages() (all []outage) {
	clients := t.Rec.Scenario.Clients
	requests := byClient(t.Rec)
	groups, order := map[audience][]*user{}, []audience{}
	for i := range clients {
		if len(requests[i]) == 0 || !t.has(i) || t.leadsNowhere(i) {
			continue
		}
		who := t.audienceOf(i)
		gaps, divided := t.gapsByPart(who, i, requests[i])
		own := slices.Clone(gaps)
		if !divided {
			gaps = slices.DeleteFunc(t.gaps(who, i, requests[i]), func(o outage) bool { return t.staged(o.from) })
			own = patches(gaps)
		}
		t.outlast(own, who)
		for _, s := range slowdowns(requests[i]) { // requests that have waited out a gap are not slow
			if !slices.ContainsFunc(gaps, func(g outage) bool {
				overlap := min(g.until, s.until) - max(g.from, s.from)
				return overlap > (s.until-s.from)/2 || divided && overlap > 0
			}) {
				own = append(own, s)
			}
		}
		for j := range own {
			own[j].audience, own[j].client = who, clients[i].Name
		}
		if groups[who] == nil {
			order = append(order, who)
		}
		groups[who] = append(groups[who], &user{clients[i].From, t.lastRequest(i), own})
	}
	for _, who := range order {
		all = append(all, shared(groups[who])...)
	}
	slices.SortStableFunc(all, func(a, b outage) int { return cmp.Compare(a.from, b.from) })
	return all
}

func (t *teller) audienceOf(client int) audience {
	set, c := t.database(client), &t.Rec.Scenario.Clients[client]
	who := audience{set, t.calledBy(c, set), "keys", c.Writes}
	if c.Part != "" {
		who.called = "the " + story.ShortPartWord(t.runs(set)) + " “" + c.Part + "”"
	}
	if !story.HasKeys(t.runs(set)) {
		who.unit = t.noun(set)
	}
	return who
}

// user is a client, with the time in which it sends requests.
type user struct {
	from, until time.Duration
	outages     []outage
}

// lastRequest returns until when a client sends requests.
func (t *teller) lastRequest(client int) time.Duration {
	return cmp.Or(min(t.Rec.Scenario.Clients[client].Until, t.Rec.Virtual), t.Rec.Virtual)
}

// gaps returns the periods in which a client asked and got no success. The time that a database needs for its first start is not one.
func (t *teller) gaps(who audience, client int, requests []record.Request) (all []outage) {
	const long = 2 * time.Second // a wait without an error that people notice
	interval := time.Duration(float64(time.Second) / t.Rec.Scenario.Clients[client].Rate)
	var last, over time.Duration // the latest success, and the end of the latest gap
	sent := make([]time.Duration, len(requests))
	for i := range requests {
		sent[i] = requests[i].From
	}
	slices.Sort(sent)
	gap := outage{from: -1, first: true}
	for _, r := range requests {
		succeeded := r.Outcome == invariants.Acknowledged
		if !succeeded && r.From < over { // it was sent into the last gap, and has only now timed out
			continue
		}
		if r.From < over && r.Part != "" && gap.from < 0 { // or it has succeeded only now, at a later attempt
			last = r.Until
			continue
		}
		if gap.from < 0 { // requests overlap, so the first to end need not be the first that waited
			gap.from = max(r.From, last)
			if i, _ := slices.BinarySearch(sent, last); i < len(sent) {
				gap.from = min(gap.from, sent[i])
			}
		}
		if gap.until = r.Until; !succeeded {
			gap.failed++
			continue
		}
		waited := gap.until - gap.from // a client that seldom asks cannot tell how long ago that began
		if t.align(&gap, who, interval) || gap.failed > 0 || gap.until-gap.from >= long && waited >= long/2 {
			if over = gap.until; last > 0 || t.begun(gap.until) {
				all = extended(all, gap)
			} else {
				t.waited[client] = true
			}
		}
		last, gap = r.Until, outage{from: -1}
	}
	if gap.failed > 0 {
		gap.open, gap.until = true, max(gap.until, t.lastRequest(client))
		t.align(&gap, who, interval)
		all = extended(all, gap)
	}
	return all
}

// extended adds a gap. One that begins as the last one ends continues it: a single lucky request is no recovery.
func extended(all []outage, gap outage) []outage {
	if n := len(all) - 1; n >= 0 && gap.from-all[n].until < 200*time.Millisecond {
		all[n].until, all[n].open, all[n].failed = gap.until, gap.open, all[n].failed+gap.failed
		return all
	}
	return append(all, gap)
}

// align moves the beginning of a gap back to its cause, which a client feels only with its next request. It reports whether the gap is that of a
// failover: then both have the same length wherever they are shown.
func (t *teller) align(gap *outage, who audience, interval time.Duration) (failover bool) {
	const least = 100 * time.Millisecond
	if gap.failed == 0 && gap.until-gap.from < least {
		return false
	}
	asked := gap.from
	for i := range t.Rec.Failovers {
		if f := &t.Rec.Failovers[i]; f.Set == who.set && asked-interval-least <= f.At && f.At < gap.until {
			if !failover && f.At < asked+noticeable { // a request that was under way is no reason to begin earlier
				gap.from = f.At
			}
			failover = true
		}
	}
	for _, cause := range t.causes {
		if !failover && asked-interval <= cause.At && cause.At <= asked+least && cause.At < gap.until {
			gap.from = cause.At
		}
	}
	return failover
}

// patches joins short gaps that follow each other closely: then some requests succeed and some do not.
func patches(gaps []outage) (all []outage) {
	const closely, least = 30 * time.Second, 5
	for len(gaps) > 0 {
		n, joined, failing := 1, gaps[0], gaps[0].until-gaps[0].from
		for n < len(gaps) && gaps[n].from-joined.until < closely {
			joined.until, joined.open, joined.failed = gaps[n].until, gaps[n].open, joined.failed+gaps[n].failed
			failing += gaps[n].until - gaps[n].from
			n++
		}
		switch joined.gaps = gaps[:n]; {
		case n < least:
			all = append(all, gaps[:n]...)
		case joined.failed == 0:
			joined.kind, joined.takes = slow, failing/time.Duration(n)
			all = append(all, joined)
		default:
			joined.kind = patchy
			all = append(all, joined)
		}
		gaps = gaps[n:]
	}
	return all
}

// slowdowns returns the long periods in which the requests of a client succeed, but take ten times as long as its first ones did.
func slowdowns(requests []record.Request) (all []outage) {
	const least, long, felt = 10, 20 * time.Second, 100 * time.Millisecond
	var took []time.Duration
	for i := 0; i < len(requests) && len(took) < least; i++ {
		if r := &requests[i]; r.Outcome == invariants.Acknowledged {
			took = append(took, r.Until-r.From)
		}
	}
	if len(took) == 0 {
		return nil
	}
	usual := median(took)
	took = nil
	var spell outage
	fast := 0 // in a row
	end := func(open bool) {
		if len(took) >= least && spell.until-spell.from >= long {
			spell.kind, spell.takes, spell.open = slow, median(took), open
			all = append(all, spell)
		}
		took = nil
	}
	for _, r := range requests {
		switch takes := r.Until - r.From; {
		case r.Outcome != invariants.Acknowledged:
			end(false)
		case takes >= felt && takes/10 >= usual:
			if took == nil {
				spell = outage{from: r.From}
			}
			took, spell.until, fast = append(took, takes), r.Until, 0
		default:
			if fast++; fast == least {
				end(false)
			}
		}
	}
	end(true)
	return all
}

func median(all []time.Duration) time.Duration {
	slices.Sort(all)
	return all[len(all)/2]
}

// alike reports whether two outages are nearly the same.
func (o *outage) alike(other *outage) bool {
	overlap := min(o.until, other.until) - max(o.from, other.from)
	return o.kind == other.kind && math.Abs(o.share-other.share) < 0.2 && max(o.until-o.from, other.until-other.from)-overlap <= max(2*time.Second, overlap/10)
}

// shared returns the outages of the clients of one audience. If all that send requests at the time have nearly the same one, the shortest stands for them.
func shared(clients []*user) (all []outage) {
	for _, c := range clients {
		for _, o := range c.outages {
			everybody, covered := true, false
			for _, other := range clients {
				at := slices.IndexFunc(other.outages, func(theirs outage) bool { return o.alike(&theirs) })
				switch {
				case at >= 0:
					theirs := &other.outages[at]
					covered = covered || cmp.Or(cmp.Compare(theirs.until-theirs.from, o.until-o.from), cmp.Compare(theirs.client, o.client)) < 0
				case other.from < o.until && other.until > o.from+time.Second:
					everybody = false
				}
			}
			if everybody {
				o.client = ""
			}
			if !everybody || !covered {
				all = append(all, o)
			}
		}
	}
	return all
}

// byClient returns the requests of each client. It counts them first, since growing the lists of a long run is slow.
func byClient(rec *record.Recording) [][]record.Request {
	counts := make([]int, len(rec.Scenario.Clients))
	for i := range rec.Requests {
		counts[rec.Requests[i].Client]++
	}
	requests := make([][]record.Request, len(counts))
	for client, count := range counts {
		requests[client] = make([]record.Request, 0, count)
	}
	for _, r := range rec.Requests {
		requests[r.Client] = append(requests[r.Client], r)
	}
	return requests
}
