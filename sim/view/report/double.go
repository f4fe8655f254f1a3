package report

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// doubles reports each pod that ran twice at the same time: where, how long, and why. Consecutive doubles of one pod on the same nodes are
// combined.
func (p *page) doubles(rec *record.Recording) {
	if len(rec.Doubles) == 0 {
		return
	}
	p.heading("Pods that ran twice at the same time")
	for i := 0; i < len(rec.Doubles); {
		d, n := &rec.Doubles[i], i+1
		for n < len(rec.Doubles) && rec.Doubles[n].Cluster == d.Cluster && rec.Doubles[n].Pod == d.Pod && rec.Doubles[n].Container == d.Container && rec.Doubles[n].Nodes == d.Nodes {
			n++
		}
		p.double(rec, d)
		if again := n - i - 1; again > 0 {
			p.put(plain("    "), plain("and "+words.Count(again, "more time")+" until "+words.Seconds(rec.Doubles[n-1].Until)))
		}
		i = n
	}
}

func (p *page) double(rec *record.Recording, d *record.Double) {
	where, first := d.Where(), "the container on "+d.Nodes[0]
	if d.Nodes[0] == d.Nodes[1] {
		where, first = "twice on "+d.Nodes[0], "the first container"
	}
	p.put(plain("  "), bad(record.InCluster(d.Pod, d.Cluster)), plain(": container "+d.Container+" ran "+where+" from "+words.Seconds(d.From)+
		" to "+words.Seconds(d.Until)+" ("+words.Seconds(d.Until-d.From)+")"))
	if d.Apart > 0 {
		p.chain(rec, "why "+first+" was not stopped:", d.Apart)
	}
	p.chain(rec, "why a second container started on "+d.Nodes[1]+":", d.Began)
	if d.Ended > 0 {
		p.chain(rec, "how the overlap ended:", d.Ended)
	} else {
		p.put(plain("    "), plain("both were still running at the end"))
	}
}

// chain writes the causes of an event, the first cause first, under a title.
func (p *page) chain(rec *record.Recording, title string, seq int) {
	p.put(plain("    "), plain(title))
	var events []*record.Event
	for e := rec.Event(seq); e != nil; e = rec.Event(e.Cause) {
		if e.Level != record.Detail {
			events = append(events, e)
		}
	}
	for _, e := range slices.Backward(events) {
		p.put(plain("      "), faint(clock(e.At)+"  "), faint(actorOf(e)+"  "), faint(story.Sentence(e, record.Headline)))
	}
}
