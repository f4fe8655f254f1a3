package narration_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

// views is what the views of a run show. Its checks read the sentences as a user does, and know nothing of how they were made.
type views struct {
	*narration.Narration
	world *story.World
	rec   *record.Recording
	found []string

	compared struct{ writes, commits, wins, captions int } // by the checks of the protocol
}

// contradictions holds the headline, the figures, the moments, the tables, the scenes and the film of a run against each other.
func contradictions(w *story.World, n *narration.Narration) []string {
	v := &views{Narration: n, world: w, rec: w.Rec}
	v.checkLengths()
	v.checkTables()
	v.checkTones()
	v.checkRequests()
	v.checkRelief()
	v.checkBar()
	v.checkLoss()
	v.checkScenes()
	v.checkFilm()
	v.checkMajorities()
	v.checkElectorates()
	v.checkCaptions()
	v.checkUndoing("story", n.Moments)
	v.checkFolding()
	v.checkNames()
	return v.found
}

func (v *views) fail(format string, args ...any) {
	v.found = append(v.found, fmt.Sprintf(format, args...))
}

func (v *views) downtime() narration.Figure { return v.Outcome.Figures[0] }

const length = `(\d[\d.]* (?:ms|s|min|h)(?: \d+ (?:s|min))?)\b`

var (
	anyLength     = regexp.MustCompile(length)
	headlineDown  = regexp.MustCompile(`(?:(?:was|is still) not \w+able|could not (?:write|read|be \w+)|on and off|had no (?:primary|leader|Ready pod)) (?:for|after) ` + length)
	headlineSum   = regexp.MustCompile(`add up to ` + length)
	clientsServed = regexp.MustCompile(`succeed again after ` + length)
	partsServed   = regexp.MustCompile(`(?:take writes|have an? \w+) again, after ` + length)
)

// find returns what the last group of a pattern matches, or "".
func find(pattern *regexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[len(m)-1]
	}
	return ""
}

// troubled returns the periods that the bar beside Play draws in amber or red, except those that are so only for the sake of members.
func (v *views) troubled() []narration.Period {
	return slices.DeleteFunc(slices.Clone(v.Periods), func(p narration.Period) bool { return p.Tone == narration.Good || p.Within })
}

// checkLengths checks that an outage has one length: in the headline, the figure, the moments, the bar and the failover.
func (v *views) checkLengths() {
	const near = 3 * time.Second
	figure := find(anyLength, v.downtime().Value)
	open := strings.Contains(v.downtime().Value, "and counting") // the figure includes earlier outages
	if said := cmp.Or(find(headlineSum, v.Outcome.Headline), find(headlineDown, v.Outcome.Headline)); said != "" && said != figure && !open {
		v.fail("length: the headline says %s, and the figure %s", said, v.downtime().Value)
	}
	for _, m := range v.Moments {
		said := find(clientsServed, m.Text)
		if said == "" {
			continue
		}
		if !slices.ContainsFunc(v.troubled(), func(p narration.Period) bool { return p.Until == m.At && words.Span(p.Until-p.From) == said }) {
			v.fail("length: the bar has no period for %q", m.Text)
		}
		for _, other := range v.Moments {
			if theirs := find(partsServed, other.Text); theirs != "" && theirs != said && (other.At-m.At).Abs() < near {
				v.fail("length: %q beside %q", m.Text, other.Text)
			}
		}
	}
	for _, f := range v.rec.Failovers {
		var lengths []string
		for _, p := range v.troubled() {
			if f.Recovered && p.Tone == narration.Bad && (p.From-f.At).Abs() < time.Second && (p.Until-f.End()).Abs() < time.Second {
				lengths = append(lengths, words.Span(p.Until-p.From))
			}
		}
		if lengths != nil && !slices.Contains(lengths, words.Span(f.Recovery)) {
			v.fail("length: a failover takes %s, and its outage %v", words.Span(f.Recovery), lengths)
		}
	}
}

// checkTables checks the outages in the tables that compare runs.
func (v *views) checkTables() {
	lengths := []time.Duration{report.RowTold(v.rec, v.Narration).Outage}
	if len(v.rec.Clients) > 0 {
		for _, c := range report.Compare(v.rec, v.rec, record.Headline, [2]string{}).Clients {
			lengths = append(lengths, time.Duration(c.First.LongestOutageSeconds*float64(time.Second)))
		}
	}
	for _, d := range lengths {
		if d > 0 && !slices.ContainsFunc(v.troubled(), func(p narration.Period) bool { return words.Span(p.Until-p.From) == words.Span(d) }) {
			v.fail("table: an outage of %s that the story does not have; the downtime is %s", words.Span(d), v.downtime().Value)
			return
		}
	}
}

// checkTones checks that the figures explain the colour of the headline.
func (v *views) checkTones() {
	has := func(tone narration.Tone) bool {
		return slices.ContainsFunc(v.Outcome.Figures, func(f narration.Figure) bool { return f.Tone == tone })
	}
	if tone := v.Outcome.Tone; tone == narration.Bad && !has(narration.Bad) || tone == narration.Good && has(narration.Bad) {
		figures, _ := json.Marshal(v.Outcome.Figures)
		v.fail("tone: the %s headline %q beside %s", tone, v.Outcome.Headline, figures)
	}
}

// checkRequests holds the downtime and the lost writes against what the clients got.
func (v *views) checkRequests() {
	lost := measure.LostWrites(v.rec)
	if figure := v.Outcome.Figures[1]; (lost > 0) != (figure.Value == words.Thousands(lost)) || lost > 0 && v.Outcome.Tone != narration.Bad {
		v.fail("requests: %d writes are lost, and the figure says %s", lost, figure.Value)
	}
	served, failed := map[int]bool{}, 0
	for _, r := range v.rec.Requests {
		switch {
		case !v.rec.Scenario.Clients[r.Client].Writes:
		case r.Outcome == invariants.Acknowledged:
			served[r.Client] = true
		case served[r.Client] && r.From >= v.Start():
			failed++
		}
	}
	if failed > 0 && v.downtime().Value == "none" {
		v.fail("requests: no downtime, although %d writes failed", failed)
	}
	for _, p := range v.troubled() {
		writers, unharmed := 0, 0
		for i, c := range v.rec.Scenario.Clients {
			from, until := max(p.From, c.From), min(p.Until, cmp.Or(c.Until, p.Until))
			if c.Writes && until-from > 5*time.Second {
				silence := measure.LongestSilence(v.rec, i, from, until)
				if writers++; silence < (until-from)/4 && !v.readsFail(p) {
					unharmed++
				}
			}
		}
		if p.Tone == narration.Bad && writers > 0 && unharmed == writers {
			v.fail("requests: down from %v to %v, although all clients wrote on", p.From, p.Until)
		}
	}
}

func (v *views) readsFail(p narration.Period) bool {
	return slices.ContainsFunc(v.rec.Requests, func(r record.Request) bool {
		return !v.rec.Scenario.Clients[r.Client].Writes && r.Outcome != invariants.Acknowledged && p.From <= r.Until && r.Until <= p.Until
	})
}

var partsBack = regexp.MustCompile(`(?i)all .+ of \S+ (?:take writes|have an? \w+) again`)

// checkRelief checks that the return of a database is not green while a client's writes go on failing.
func (v *views) checkRelief() {
	const asksAgain = 3 * time.Second
	for _, m := range v.Moments {
		if m.Tone != narration.Good || !partsBack.MatchString(m.Text) {
			continue
		}
		for i, outages := range v.Outages {
			if c := &v.rec.Scenario.Clients[i]; c.Writes && slices.ContainsFunc(outages.Failing(), func(p narration.Period) bool { return p.From <= m.At && m.At+asksAgain < p.Until }) {
				v.fail("relief: %q is green at %v, while %s goes on failing", m.Text, m.At, c.Name)
			}
		}
	}
}

// checkBar checks that the bar is not green while two primaries confirm writes, or when a member has just lost its power.
func (v *views) checkBar() {
	check := func(at time.Duration, what string) {
		tone := narration.Plain
		for _, p := range v.Periods {
			if p.From <= at && at < p.Until {
				tone = p.Tone
			}
		}
		if tone == narration.Good {
			v.fail("bar: green at %v, during %s", at, what)
		}
	}
	for _, s := range v.rec.SplitBrains {
		if s.Writes > 0 {
			check((s.From+cmp.Or(s.Until, v.rec.Virtual))/2, "a split brain")
		}
	}
	for i, l := range v.rec.Lives {
		replaced := slices.ContainsFunc(v.rec.Lives[i+1:], func(next record.Life) bool {
			return next.Pod == l.Pod && next.Cluster == l.Cluster && next.From <= l.Until
		})
		if l.Dark && !replaced {
			check(l.Until, "the power cut of "+l.Pod)
		}
	}
}

var tellsLoss = regexp.MustCompile(`without [\d,]+ confirmed write|confirmed writes? (?:is|are) (?:lost|missing)`)

// checkLoss checks that one of the moments that views list at first tells of lost writes if there are any, and none otherwise.
func (v *views) checkLoss() {
	told := slices.ContainsFunc(narration.Major(v.Moments), func(m narration.Moment) bool { return !m.Own && tellsLoss.MatchString(m.Text) })
	if lost := measure.LostWrites(v.rec); told != (lost > 0) {
		v.fail("loss: %d writes are lost; the short story tells of a loss: %v", lost, told)
	}
}

// conditions are the sentences that state what a scene shows. holds gets each name in the first group of the pattern.
var conditions = []struct {
	says  *regexp.Regexp
	holds func(s *story.Scene, name string) bool
}{
	{regexp.MustCompile(`^(.+?)(?: \(with .*\))? loses? power\.`), ofNode(func(n *story.Node) bool { return n.Down != "" })},
	{regexp.MustCompile(`(?i)^power is restored to (.+)\.`), ofNode(func(n *story.Node) bool { return n.Down != "no power" })},
	{regexp.MustCompile(`(?i)^(power) is restored\.`), func(s *story.Scene, _ string) bool {
		return len(s.Faults) > 0 || !slices.ContainsFunc(slices.Collect(s.Nodes()), func(n *story.Node) bool { return n.Down == "no power" })
	}},
	{regexp.MustCompile(`(?i)^(the machines?) (?:is|are) switched on again`), func(s *story.Scene, _ string) bool {
		return len(s.Faults) > 0 || !slices.ContainsFunc(slices.Collect(s.Nodes()), func(n *story.Node) bool { return n.Down == "is off" })
	}},
	{regexp.MustCompile(`(?i)^(the network) is restored`), func(s *story.Scene, _ string) bool { return len(s.Links) == 0 || len(s.Faults) > 0 }},
	{regexp.MustCompile(`admin (?:drains|cordons) ([^(.]+)`), ofNode(func(n *story.Node) bool { return n.Cordoned })},
	{regexp.MustCompile(`admin uncordons ([^(.]+)`), ofNode(func(n *story.Node) bool { return !n.Cordoned })},
	{regexp.MustCompile(`notices that (.+) ha(?:s|ve) gone silent`), ofNode(func(n *story.Node) bool { return n.Ready != "True" })},
	{regexp.MustCompile(`hears from (.+) again`), ofNode(func(n *story.Node) bool { return n.Ready == "True" })},
	{regexp.MustCompile(`^(\S+) is Ready(?: again)?[.,]`), ofPod(func(p *story.Pod) bool { return p.Ready && !p.Off })},
	{regexp.MustCompile(`^(.+) (?:is|are) stuck Pending`), ofPod(func(p *story.Pod) bool { return !p.Ready })},
	{regexp.MustCompile(`^(\S+) is stuck Terminating`), ofPod(func(p *story.Pod) bool { return p.Deleting })},
	{regexp.MustCompile(`(?i)^(?:all \d+|both) pods of (\S+) are Ready`), func(s *story.Scene, set string) bool { return ready(s, set) >= int(s.Set(set).Replicas) }},
	{regexp.MustCompile(`(?i)^no pod of (\S+) is Ready`), func(s *story.Scene, set string) bool { return ready(s, set) == 0 }},
}

func ofNode(holds func(*story.Node) bool) func(*story.Scene, string) bool {
	return func(s *story.Scene, name string) bool { return s.Node(name) == nil || holds(s.Node(name)) }
}

func ofPod(holds func(*story.Pod) bool) func(*story.Scene, string) bool {
	return func(s *story.Scene, name string) bool { return s.Pod(name) == nil || holds(s.Pod(name)) }
}

func ready(s *story.Scene, set string) (n int) {
	for p := range s.Pods() {
		if p.Ready && !p.Deleting && strings.HasPrefix(trace.Name(p.Namespace, p.Name), set+"-") && (p.Set == "" || trace.Name(p.Namespace, p.Set) == set) {
			n++
		}
	}
	return n
}

var (
	inCluster = regexp.MustCompile(`^In \S+, `)
	leads     = regexp.MustCompile(`^(\S+) (?:takes over as|is) the (?:primary|leader)(?:\.|,| again)`)
)

func namesIn(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || r == ',' })
}

// checkScenes holds each moment against the scene that the picture shows with it.
func (v *views) checkScenes() {
	for _, m := range v.Moments {
		text := inCluster.ReplaceAllString(m.Text, "")
		for _, s := range v.world.Stories {
			if m.Cluster != "" && m.Cluster != s.Here() || m.Own && v.world.Several() {
				continue
			}
			for _, c := range conditions {
				for _, name := range namesIn(find(c.says, text)) {
					if !c.holds(s.At(m.At), name) {
						v.fail("scene: %q is not true of %s at %v", m.Text, name, m.At)
						break
					}
				}
			}
			if pod := find(leads, text); pod != "" && !slices.ContainsFunc(s.Lanes, func(l story.Lane) bool {
				return l.Kind == story.LeaderLane && slices.ContainsFunc(l.Spans, func(sp story.Span) bool {
					_, name := trace.SplitName(pod)
					return sp.From <= m.At && m.At < sp.Until && strings.Contains(sp.Text, name)
				})
			}) {
				v.fail("scene: %q, but it does not lead at %v", m.Text, m.At)
			}
		}
	}
}

// undoings pairs the sentences that end something with those that begin it. The earlier one names what the first group of the later one does.
var undoings = [][2]*regexp.Regexp{
	{regexp.MustCompile(`admin uncordons (?:the nodes |node )?([^ ,.]+)`), regexp.MustCompile(`(?i)drain|\bcordon`)},
	{regexp.MustCompile(`hears from (?:node )?([^ ,]+).* again`), regexp.MustCompile(`gone silent`)},
	{regexp.MustCompile(`(?i)power is restored()`), regexp.MustCompile(`power|dies|goes down`)},
	{regexp.MustCompile(`(?i)the network is restored()`), regexp.MustCompile(`(?i)network|cut|link`)},
	{regexp.MustCompile(`succeed again()`), regexp.MustCompile(`fail|stall`)},
	{regexp.MustCompile(`are fast again()`), regexp.MustCompile(`slow`)},
	{regexp.MustCompile(`serves the image again()`), regexp.MustCompile(`registry`)},
	{regexp.MustCompile(`The frozen process continues()`), regexp.MustCompile(`freez|hang|frozen`)},
	{regexp.MustCompile(`The split brain ends()`), regexp.MustCompile(`Split brain`)},
	{regexp.MustCompile(`Only one (\S+) is left`), regexp.MustCompile(`A second`)},
	{regexp.MustCompile(`fully replicated again()`), regexp.MustCompile(`under-replicated|no writes|ha(s|ve) no`)},
	{regexp.MustCompile(`(DNS|storage system|object store) works again`), regexp.MustCompile(`.`)},
}

// checkUndoing checks that nothing ends in a list of moments that has not begun in it.
func (v *views) checkUndoing(list string, moments []narration.Moment) {
	for i, m := range moments {
		for _, pair := range undoings {
			if end := pair[0].FindStringSubmatch(m.Text); end != nil && !m.Own && !slices.ContainsFunc(moments[:i], func(earlier narration.Moment) bool {
				return pair[1].MatchString(earlier.Text) && (strings.Contains(earlier.Text, end[1]) || strings.Contains(earlier.Text, " more "))
			}) {
				v.fail("undoing: nothing in the %s leads to %q", list, m.Text)
			}
		}
	}
}

// checkFolding checks the moments that views list at first.
func (v *views) checkFolding() {
	major := narration.Major(v.Moments)
	if len(major) > narration.MostMoments || len(major) < min(len(v.Moments), narration.MostMoments-1) {
		v.fail("folding: %d of %d moments are listed", len(major), len(v.Moments))
	}
	if len(major) < len(v.Moments) {
		v.checkUndoing("short story", major)
	}
}

// hole matches what is left of a sentence in which a name or a number is missing.
var hole = regexp.MustCompile(`^[ ,.:]|  | [,:;)]| \.( |$)|\(\)|“”|%!|[{}]\w|\b(of|to|from|on) (is|are|was|were|has|have)\b|\b(of|the)\.$`)

func (v *views) checkNames() {
	texts := slices.Clone(v.Outcome.Sentences)
	for _, f := range v.Outcome.Figures {
		texts = append(texts, f.Label+": "+f.Value+".")
	}
	for _, m := range slices.Concat(v.Moments, v.Later) {
		texts = append(texts, m.Text)
	}
	for _, text := range texts {
		if hole.MatchString(text) {
			v.fail("name: %q has a hole", text)
		}
	}
}
