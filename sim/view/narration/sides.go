package narration

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// sideStep words a step on sets that follow each other.
func (t *teller) sideStep(e *record.Event, do lang.Action) wording {
	switch a := do.(type) {
	case lang.Demote:
		return join(admin, "demotes ", ref(a.Set), ", which stops taking writes")
	case lang.Promote:
		switch {
		case a.Force:
			return join(admin, "promotes ", ref(a.Set), " by force")
		case !a.Token:
			return join(admin, "promotes ", ref(a.Set), " without the token")
		}
		return join(admin, "promotes ", ref(a.Set))
	case lang.Follow:
		if a.Clone {
			return join(admin, "makes ", ref(a.Set), " a follower, to be cloned anew")
		}
		return join(admin, "makes ", ref(a.Set), " a follower")
	case lang.CutOver:
		return join("The operator begins the cut-over to ", ref(a.Set), ", with a limit of ", span(a.Timeout))
	case lang.EndConnections:
		return join(admin, "ends the connections to ", t.target(e, a.Target))
	}
	return nil
}

// tellSides tells how sets follow each other, and how the writes move between them.
func (t *teller) tellSides() {
	last, told := map[string]*record.Event{}, map[string]*draft{}
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		if e.Kind != trace.KindSide {
			continue
		}
		if _, own := e.Data.(trace.Source); !own {
			t.tellMove(e)
			if e.Reason == trace.ReasonInCharge {
				delete(last, e.Name)
			}
			continue
		}
		if before := last[e.Name]; before == nil || before.Reason != e.Reason || before.Data != e.Data {
			if d := told[e.Name]; d != nil && d.Tone == Good && e.Reason == trace.ReasonDiverged && e.At-d.At < tolerable { // it had seen only old files
				d.withdrawn = true
			}
			told[e.Name] = t.tellLink(e, before)
		}
		last[e.Name] = e
	}
}

// tellLink tells what the head of a set reports about its source. before is its last report, or nil.
func (t *teller) tellLink(e, before *record.Event) *draft {
	side, link := t.side(e.Cluster, e.Name), e.Data.(trace.Source)
	source := seenFrom(side, lang.Side{Set: link.Set, Cluster: link.Cluster})
	c := t.cutoverAt(side, e.At)
	early := c != nil && c.From == side && (c.Ended == 0 || e.At < c.Ended) // its source takes no writes yet
	switch {
	case e.Reason == trace.ReasonCopying && t.begun(e.At):
		return t.say(e, Plain, ref(e.Name), " starts to fetch a full copy from ", source)
	case e.Reason == trace.ReasonCutOff && !early:
		return t.say(e, Warn, ref(e.Name), " gets no writes from ", source)
	case e.Reason == trace.ReasonDiverged:
		return t.say(e, Bad, ref(e.Name), " cannot follow ", source, ": it has writes that ", source, " never got")
	case e.Reason == trace.ReasonCloned:
		return t.say(e, Warn, ref(e.Name), " throws away its own data for the copy from ", source)
	case e.Reason != trace.ReasonFollowing:
	case early && c.How == record.WithToken:
		return t.sayAt(c.Ended+1, Good, ref(e.Name), " follows ", source)
	case early:
	case before != nil && before.Reason == trace.ReasonCopying:
		return t.say(e, Good, ref(e.Name), " has a full copy, and follows ", source, " by ", link.By)
	case before != nil && before.Reason == trace.ReasonCutOff:
		return t.say(e, Good, ref(e.Name), " gets the writes from ", source, " again")
	default:
		return t.say(e, Good, ref(e.Name), " follows ", source)
	}
	return nil
}

// seenFrom names another set in a sentence about one: by its cluster alone, if both have the same name.
func seenFrom(own, other lang.Side) string {
	if other.Set == own.Set && other.Cluster != "" {
		return other.Cluster
	}
	return other.String()
}

// tellMove tells what a person or an operator has done to a set.
func (t *teller) tellMove(e *record.Event) {
	switch e.Reason {
	case trace.ReasonInCharge:
		t.tellPromotion(e)
	case trace.ReasonSwitched:
		t.say(e, Plain, "The operator switches the Service ", string(e.Data.(trace.Switched)), " to ", ref(e.Name))
	case trace.ReasonClosed:
		t.say(e, Plain, "The operator ends the connections to ", ref(e.Name))
	case trace.ReasonUndone:
		t.say(e, Warn, ref(e.Name), " ", e.Detail)
	}
}

func (t *teller) tellPromotion(e *record.Event) {
	c := t.cutoverAt(t.side(e.Cluster, e.Name), e.At)
	if c == nil {
		return
	}
	switch old, lacks := seenFrom(c.To, c.From), t.lackedAt(c); {
	case c.How == record.Undone:
		t.say(e, Plain, ref(e.Name), " takes the writes again")
	case c.How == record.WithToken:
		t.say(e, Good, ref(e.Name), " has every write from ", old, ", and takes over")
	case lacks > 0:
		t.say(e, Bad, ref(e.Name), " takes over from ", old, ", without ", amount(words.Count(lacks, "confirmed write"))).loses = true
	default:
		t.say(e, Plain, ref(e.Name), " takes over from ", old)
	}
}

// twoSides words that two sets of a database took writes at once.
func twoSides(b *record.SplitBrain, lasted time.Duration) string {
	first, second := b.Sides[0], b.Sides[len(b.Sides)-1]
	if first.Set == second.Set {
		return first.Set + " had two primaries for " + words.Span(lasted) + ", in " + first.Cluster + " and in " + second.Cluster
	}
	return first.String() + " and " + second.String() + " both took writes for " + words.Span(lasted)
}

// inClusters names the primaries of several sets, each with its cluster.
func inClusters(b *record.SplitBrain) (pods []string) {
	for i, side := range b.Sides {
		pods = append(pods, record.InCluster(b.Names[i], side.Cluster))
	}
	return pods
}

// calledBy returns the name under which a story tells of the database of a client. One whose sets have different names goes by the client's Service.
func (t *teller) calledBy(c *lang.Client, set string) string {
	own := t.side(t.here(), set)
	for _, sides := range t.Rec.Scenario.Followed() {
		if slices.Contains(sides, own) && slices.ContainsFunc(sides, func(s lang.Side) bool { return s.Set != own.Set }) {
			return trace.Name(c.Namespace, c.Service)
		}
	}
	return t.called(set)
}

// side returns a set as one of those that hold its database.
func (t *teller) side(cluster, set string) lang.Side {
	return lang.Side{Cluster: cluster, Set: t.Rec.Scenario.In(cluster).Runs.Key(trace.SplitName(set))}
}

// lackedAt counts the writes that a cut-over has lost, and that were confirmed before the promotion.
func (t *teller) lackedAt(c *record.Cutover) (n int) {
	for _, w := range t.Rec.Lost {
		if w.At <= c.Ended && w.At >= c.LostFrom && w.Cluster == c.From.Cluster {
			n++
		}
	}
	return min(n, c.Lost)
}

// cutoverAt returns the last cut-over from or to a set that has begun by an instant, or nil.
func (t *teller) cutoverAt(side lang.Side, at time.Duration) *record.Cutover {
	for i := range slices.Backward(t.Rec.Cutovers) {
		if c := &t.Rec.Cutovers[i]; c.Began <= at && (c.From == side || c.To == side) {
			return c
		}
	}
	return nil
}

// promoted reports whether a pod becomes the primary because its set is put in charge, which has its own sentence.
func (t *teller) promoted(p *record.Primary) bool {
	c := t.cutoverAt(t.side(p.Cluster, p.Set), p.From)
	return c != nil && c.Ended > 0 && c.Ended <= p.From && p.From < c.Ended+noticeable
}

func setName(set string) string {
	_, name := trace.SplitName(set)
	return name
}
