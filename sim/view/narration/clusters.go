package narration

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// A run with several clusters has a teller for each. What all of them say alike is about the whole run, and is said once. Every other sentence
// names its cluster. Clients that use several clusters have further tellers, whose sentences name none.

// chorus is the tellers of a run with several clusters.
type chorus struct {
	whole    *teller // it has the recording of all clusters, and no findings
	clusters []*teller
	roaming  []*teller
}

// ofClusters narrates a run with several clusters. s is the story of one of them.
func ofClusters(s *story.Story) *Narration {
	rec := s.Rec.All
	c, roams := &chorus{whole: &teller{Story: &story.Story{Rec: rec}}}, roamers(rec)
	for _, name := range rec.Scenario.ClusterNames() {
		own, stay, roam := s, map[int]bool{}, map[int]bool{}
		if name != s.Rec.Scenario.Here {
			own = story.Of(rec.Of(name))
		}
		for i := range rec.Scenario.Clients {
			if rec.Scenario.ClusterOr(rec.Scenario.Clients[i].In) == name {
				stay[i], roam[i] = !roams[i], roams[i]
			}
		}
		t := newTeller(own, stay)
		c.clusters, c.roaming = append(c.clusters, t), append(c.roaming, t.ofRoamers(roam))
	}
	for _, t := range slices.Concat(c.clusters, c.roaming) {
		c.whole.unfilled = append(c.whole.unfilled, t.unfilled...)
	}
	c.whole.byClient = outagesOf(slices.Concat(c.clusters, c.roaming)...)
	facts, figures, main := c.findings()
	n := &Narration{Moments: c.moments(), Outcome: c.whole.outcomeOf(facts, figures), Periods: c.periods(main),
		LongestOutage: main.longestOutage(), Outages: c.whole.byClient, end: rec.Virtual}
	for _, t := range c.clusters {
		n.Undecided = max(n.Undecided, t.undecided)
	}
	return n
}

// roamers returns the clients that have used another cluster than their own, or may at any time.
func roamers(rec *record.Recording) map[int]bool {
	roams, clients := map[int]bool{}, rec.Scenario.Clients
	for i := range clients {
		roams[i] = clients[i].Domain == lang.ClusterSetDomain
	}
	for i := range rec.History {
		if op := &rec.History[i]; op.Cluster != rec.Scenario.ClusterOr(clients[op.Client].In) {
			roams[op.Client] = true
		}
	}
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Kind == trace.KindClient {
			roams[slices.IndexFunc(clients, func(c lang.Client) bool { return c.Name == e.Name })] = true
		}
	}
	return roams
}

// ofRoamers returns a teller that goes only by what some clients felt: the state of their first cluster says little about them.
func (t *teller) ofRoamers(clients map[int]bool) *teller {
	r := &teller{Story: t.Story, clients: clients, causes: t.causes, commands: t.commands, staging: t.staging, waited: map[int]bool{}}
	r.outages = r.findOutages()
	r.tellClients()
	return r
}

// has reports whether the teller speaks for a client.
func (t *teller) has(client int) bool { return t.clients == nil || t.clients[client] }

// here returns the teller's cluster.
func (t *teller) here() string { return t.Rec.Scenario.Here }

// everywhere reports whether something holds for the tellers of all clusters.
func (c *chorus) everywhere(holds func(*teller) bool) bool {
	return !slices.ContainsFunc(c.clusters, func(t *teller) bool { return !holds(t) })
}

func (c *chorus) moments() []Moment {
	type saying struct {
		at   time.Duration
		seq  int
		text string
	}
	heard := map[saying]int{}
	for _, t := range c.clusters {
		for _, d := range t.drafts {
			heard[saying{d.At, d.Seq, d.sentence().String()}]++
		}
	}
	for i, t := range c.clusters {
		for _, d := range t.drafts {
			switch {
			case heard[saying{d.At, d.Seq, d.sentence().String()}] < len(c.clusters):
				d.Cluster = t.here()
			case i > 0:
				continue
			}
			c.whole.drafts = append(c.whole.drafts, d)
		}
	}
	c.whole.tellFallbacks()
	for _, t := range c.roaming {
		c.whole.drafts = append(c.whole.drafts, t.drafts...)
	}
	return c.whole.moments()
}

// ordinary matches the first words that have a capital letter only because they begin a sentence.
var ordinary = lazy.Regexp(`^(The|That|An?|All|Both|No|Nothing|Nobody|None|Some|Someone|Something|Every|One|Two|Power|Whatever|Writes|Reads|Clients)\b`)

// within puts the name of a cluster before a sentence.
func within(cluster, sentence string) string { return "In " + cluster + ", " + lower(sentence) }

func lower(sentence string) string {
	// Names keep their case.
	return ordinary.ReplaceAllStringFunc(sentence, strings.ToLower)
}

// tellFallbacks tells when clients change their cluster by themselves.
func (t *teller) tellFallbacks() {
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		if move, is := e.Data.(trace.Move); is && e.Reason == trace.ReasonFailedOver {
			t.sayOf(e, Plain, join(client(e.Name)), phrase{one: " gives up on " + move.From + " and fails over to " + move.To, many: " give up on " + move.From + " and fail over to " + move.To})
		}
	}
}

// findings returns the facts and figures of the whole run, and the teller that they take the downtime from.
func (c *chorus) findings() (all []fact, figures []Figure, main *teller) {
	main, service := c.service()
	intervention, lost, facts := main.intervention(), main.lostWrites(), map[*teller][]fact{}
	for _, t := range c.clusters {
		facts[t] = t.facts(t.availability().fact)
	}
	for _, t := range c.clusters {
		own := t.availability().fact
		for _, f := range facts[t] {
			if f != t.division() && !c.everywhere(func(other *teller) bool { return slices.Contains(facts[other], f) }) {
				f.text = within(t.here(), f.text)
			}
			if f.text != own.text && f.text != within(t.here(), own.text) && !slices.Contains(all, f) {
				all = append(all, f)
			}
		}
	}
	for _, t := range slices.Concat(c.clusters, c.roaming) {
		if f := t.intervention(); severity[f.Tone] < severity[intervention.Tone] {
			intervention = f
		}
	}
	return append(all, service.fact, c.stillDark()), []Figure{service.figure, lost, intervention}, main
}

// service returns the worst availability that clients had. Without clients it returns the worst of any cluster.
func (c *chorus) service() (main *teller, worst availability) {
	tellers := slices.DeleteFunc(slices.Concat(c.roaming, c.clusters), func(t *teller) bool {
		return !slices.ContainsFunc(t.Rec.Requests, func(r record.Request) bool { return t.has(r.Client) }) || t.availability().fact.text == ""
	})
	if len(tellers) == 0 {
		tellers = c.clusters
	}
	rank := func(t *teller) (int, int64) {
		a := t.availability()
		if a.fact.text == "" && len(t.sets) == 0 {
			return len(severity), 0
		}
		return severity[a.figure.Tone], -int64(total(t.worstOutages()))
	}
	main = slices.MinFunc(tellers, func(a, b *teller) int {
		toneOfA, lengthOfA := rank(a)
		toneOfB, lengthOfB := rank(b)
		return cmp.Or(cmp.Compare(toneOfA, toneOfB), cmp.Compare(lengthOfA, lengthOfB))
	})
	worst, told := main.worstAvailability()
	others := main.casualtiesBeside(told)
	for _, t := range tellers {
		if t == main {
			continue
		}
		for _, other := range t.casualtiesBeside(casualty{}) {
			if slices.Contains(c.clusters, t) {
				other.name = record.InCluster(other.name, t.here())
			}
			others = append(others, other)
		}
	}
	if worst.fact.text != "" && len(c.clusters) > 1 && slices.Contains(c.clusters, main) {
		worst.fact.text = within(main.here(), worst.fact.text)
	}
	return main, worst.with(others)
}

// stillDark words which clusters are without power at the end.
func (c *chorus) stillDark() fact {
	rec := c.whole.Rec
	dark := slices.DeleteFunc(rec.Scenario.ClusterNames(), func(name string) bool { return !rec.Powerless(name, rec.Virtual) })
	if len(dark) == 0 {
		return fact{}
	}
	return fact{tone: Warn, text: words.Plural(len(dark), "The cluster ", "The clusters ") + list(dark) + words.Plural(len(dark), " is", " are") + " still down"}
}

// periods returns those of all tellers, the worst last. The run counts as down only where the figure for downtime says so.
func (c *chorus) periods(main *teller) (all []Period) {
	for _, t := range slices.Concat(c.clusters, c.roaming) {
		for _, p := range t.periods() {
			if p.Tone == Bad && t != main {
				p.Tone = Warn
			}
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b Period) int { return cmp.Compare(severity[b.Tone], severity[a.Tone]) })
	return all
}

// globalFault words a fault of whole clusters, or of the links between them.
func (t *teller) globalFault(e *record.Event, do lang.Action) (begin, end wording) {
	whole := func(target lang.Target) bool { return len(t.Rec.Scenario.ClustersOf(target)) > 0 }
	link := func(from, to lang.Target) string { return "The link between " + from.Name + " and " + to.Name }
	switch a := do.(type) {
	case lang.Crash:
		if whole(a.Target) {
			return join(t.target(e, a.Target), " loses power, control plane included"), join("Power is restored in ", a.Target.Name)
		}
		if a.Target.Kind == lang.TargetUnion && slices.ContainsFunc(a.Target.Among, whole) {
			return join(t.target(e, a.Target), " lose power"), join("Power is restored")
		}
	case lang.Partition:
		if whole(a.From) && whole(a.To) && !a.OneWay && a.Except.Text == "" {
			return join(link(a.From, a.To), " is cut"), join(link(a.From, a.To), " is restored")
		}
	case lang.Degrade:
		if whole(a.From) && whole(a.To) && a.From.Text != a.To.Text {
			return join(link(a.From, a.To), " ", degraded(a)), join(link(a.From, a.To), " is back to normal")
		}
	}
	return nil, nil
}
