package check

import (
	"bufio"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// The size of the card for one database. What it shows is the same at any width, so it is chosen for the narrowest terminal.
const (
	screenLines   = 30
	screenColumns = 80
	mostFindings  = 6 // unless more fail the card
	mostShoulds   = 3
	mostDrills    = 4 // that a finding names
)

// gist is what a card keeps of its suite for the findings.
type gist struct {
	symptoms  []symptom
	subject   string // of the first line: "mq (RabbitMQ 4.2, 3 pods)"
	plural    bool
	databases int
	warnings  int  // the lines of those that follow the card
	alerting  bool // the user has asked about alerts
}

func (l *lab) gist() gist {
	f := gist{symptoms: l.symptoms}
	f.alerting = l.watch != nil && (l.watch.Must || l.watch.Given.Rules != nil || l.watch.Given.Alertmanager != nil)
	for _, w := range Urgent(l.Warnings()) {
		f.warnings += rowsOf("warning: " + w.String() + "\n")
	}
	var names, programs []string
	pods := 0
	for _, s := range l.base.holdersFirst() {
		if s.Replicas > 0 {
			names, programs = append(names, trace.Name(s.Namespace, s.Name)), withNew(programs, l.base.Title(&s))
			pods += int(*cmp.Or(s.Spec.Replicas, new(int32(1))))
		}
	}
	f.databases = len(programs)
	if f.subject, f.plural = words.And(names), len(names) > 1; len(names) > 3 {
		f.subject = words.Count(len(names), "set")
	} else if len(programs) == 1 {
		f.subject += " (" + joined(", ", programs[0], words.Count(pods, "pod")) + ")"
	}
	return f
}

// Urgent returns the warnings that are printed with the short card, without their excerpts: those for which there is something to do.
func Urgent(warnings []scenarios.Problem) (urgent []scenarios.Problem) {
	for _, w := range warnings {
		if w.Excerpt = ""; w.Cure != "" || w.Unsimulated || w.Refused {
			urgent = append(urgent, w)
		}
	}
	return urgent
}

// headline is the first line of the card, after its mark.
func (c *Card) headline() string { return joined(" ", c.Scope, c.survival()) }

// survival says what the sets survive.
func (c *Card) survival() string {
	rows := slices.DeleteFunc(c.rows(), func(r row) bool { return r.drill.ID == starting.ID })
	incomplete := c.Interrupted || len(c.Bugs) > 0
	if len(rows) == 0 || incomplete || c.gist.subject == "" || c.survived && c.mark == "FAIL" { // the last for its alerts
		if !c.survived {
			return joined("; ", c.summary, c.unjudged())
		}
		return c.summary
	}
	var attended []string
	var survived, unknown, accepted, podsOnly int
	for _, r := range rows {
		switch {
		case r.worst.noModel() != "" && r.worst.Verdict == NotSimulated && r.worst.ofPods().Survived():
			podsOnly++
			unknown++
		case r.worst.attended():
			attended = append(attended, r.drill.ID)
		case r.worst.Survived():
			survived++
		case r.worst.Verdict == NotSimulated:
			unknown++
		case !r.worst.fails():
			accepted++
		}
	}
	count := fmt.Sprintf("%d of %s", survived, words.Count(len(rows), "failure"))
	if survived == len(rows) && survived > 1 {
		count = fmt.Sprintf("all %d failures", survived)
	}
	parts := []string{c.gist.subject + map[bool]string{false: " survives ", true: " survive "}[c.gist.plural] + count}
	if podsOnly > survived+len(attended) { // no model fits
		parts[0] = fmt.Sprintf("%s: the pods get through %d of %d failures", c.gist.subject, survived+podsOnly, len(rows))
		unknown -= podsOnly
	}
	mayNotStart := !c.partly && slices.ContainsFunc(c.Advice, func(a Advice) bool { return a.stops() })
	if onlySetFailed := c.partly && !c.several; mayNotStart || onlySetFailed {
		parts[0] += map[bool]string{false: " if it starts", true: " if they start"}[c.gist.plural]
	}
	if c.partly && c.several {
		parts = append(parts, "not all of them start")
	}
	if n := len(attended); n > 2 {
		parts = append(parts, fmt.Sprintf("%d need someone to step in", n))
	} else if n > 0 { // there may be no room for their findings
		parts = append(parts, words.And(attended)+words.Plural(n, " needs", " need")+" someone to step in")
	}
	if accepted > 0 {
		parts = append(parts, fmt.Sprintf("%d %s accepted", accepted, words.Plural(accepted, "is", "are")))
	}
	if unknown > 0 {
		parts = append(parts, fmt.Sprintf("%d %s open", unknown, words.Plural(unknown, "is", "are")))
	}
	if musts := c.score().must; musts > 0 && c.failing() == nil {
		parts = append(parts, words.Count(musts, "thing")+" must change")
	}
	return joined("; ", append(parts, c.unmeasured(), c.unjudged())...) + "."
}

// screen is what a card shows of its findings, and its last line.
type screen struct {
	findings []Finding
	left     int // the findings and the advice that it does not show
	last     string
}

// forced reports whether a finding stands on the card whatever room there is.
func (f *Finding) forced() bool { return f.Kind == FailedDrill || f.must }

// screen chooses what fits. Each finding begins as one sentence; then its cause and its remedy are added, the most valuable first.
func (c *Card) screen() screen {
	all := c.Findings()
	s := screen{last: c.lastLine()}
	if c.Detailed { // To do has the rest
		for _, f := range all {
			if f = f.withoutRemedy(); f.Drills != nil || f.Kind == Undecided {
				s.findings = append(s.findings, f)
			}
		}
		return s
	}
	shown := make([]*Finding, len(all))
	gather := func() screen {
		s.findings, s.left = nil, len(all)+c.thoughts()
		for _, f := range shown {
			if f != nil {
				s.findings, s.left = append(s.findings, *f), s.left-1
			}
		}
		return s
	}
	more := min(max(c.gist.databases, 1), 4) - 1
	room := screenLines + 10*more - min(c.gist.warnings, screenLines/3)
	grow := func(most int, wanted func(*Finding) bool, size func(Finding) Finding) {
		for i := range all {
			was := shown[i]
			if !wanted(&all[i]) || was == nil && (most == 0 || !all[i].forced() && len(gather().findings) >= mostFindings+2*more) {
				continue
			}
			shown[i] = new(size(all[i]))
			if !(was == nil && all[i].forced()) && c.height(gather()) > room {
				shown[i] = was
			} else if was == nil {
				most--
			}
		}
	}
	kind := func(k FindingKind, slight bool) func(*Finding) bool {
		return func(f *Finding) bool { return f.Kind == k && f.slight == slight && !f.common }
	}
	simulated := func(f *Finding) bool { return f.run != nil && f.Kind != Undecided }
	grow(len(all), (*Finding).forced, Finding.bare)
	urgent := func(f *Finding) bool { return f.urgent && f.Kind != Undecided }
	deciding := func(f *Finding) bool { return f.urgent && f.Kind == Undecided }
	asking := func(f *Finding) bool { // never in place of a question that decides more
		for i := range all {
			if deciding(&all[i]) && shown[i] == nil {
				return false
			}
		}
		return kind(Undecided, false)(f)
	}
	grow(2+more, deciding, Finding.bare)
	grow(0, deciding, Finding.explained)
	if !slices.ContainsFunc(all, func(f Finding) bool { return deciding(&f) }) {
		grow(1, asking, Finding.explained)
	}
	grow(0, func(f *Finding) bool { return f.Kind == FailedDrill }, Finding.explained)
	grow(0, func(f *Finding) bool { return simulated(f) && f.Tried != "" && f.forced() }, Finding.whole)
	grow(2, urgent, Finding.bare)
	grow(2, kind(WeakSpot, false), Finding.explained)
	grow(0, func(f *Finding) bool { return f.Kind == MustChange }, Finding.explained)
	grow(1, kind(ShouldDo, false), Finding.bare)
	grow(1, kind(Undecided, true), Finding.bare)
	grow(2, asking, Finding.explained)
	grow(more+1, kind(WeakSpot, false), Finding.explained)
	grow(mostShoulds-1, kind(ShouldDo, false), Finding.bare)
	grow(0, func(f *Finding) bool { return simulated(f) || f.must }, Finding.whole)
	grow(0, func(f *Finding) bool { return f.urgent || kind(Undecided, true)(f) }, Finding.whole)
	grow(2, kind(Waived, false), Finding.explained)
	grow(0, kind(ShouldDo, false), Finding.explained)
	grow(1, kind(WeakSpot, true), Finding.explained)
	grow(0, func(f *Finding) bool { return f.Kind == ShouldDo || f.Kind == WeakSpot }, Finding.whole)
	common := func(f *Finding) bool { return f.common && !f.slight }
	if left := gather().left - c.thoughts(); left == 1 { // it never stands in place of a better finding
		grow(1, common, Finding.bare)
	}
	return gather()
}

// bare is a finding as one sentence.
func (f Finding) bare() Finding {
	f = f.explained()
	f.Why, f.Cause, f.Tried = "", "", ""
	return f
}

// explained is a finding without its remedy.
func (f Finding) explained() Finding { return f.whole().withoutRemedy() }

// whole is all of a finding that the short card has.
func (f Finding) whole() Finding {
	if f.Vain, f.Milder = nil, nil; f.aside {
		f.Why = ""
	}
	return f
}

// thoughts counts the advice that is no finding.
func (c *Card) thoughts() (n int) {
	for i := range c.Advice {
		if a := &c.Advice[i]; a.Severity == rules.Could && !slices.ContainsFunc(c.gist.symptoms, func(s symptom) bool { return s.mendedBy(a.tip) }) {
			n++
		}
	}
	return n
}

// lastLine says what to know before any change, whether anybody is paged, and whether the data has a backup.
func (c *Card) lastLine() string {
	var bare, by []string
	for _, copied := range c.Copies {
		if copied.none {
			bare = append(bare, copied.Set)
		} else if copied.By != "" && !copied.fails {
			by = withNew(by, copied.By)
		}
	}
	var backup, alerts string
	switch {
	case bare != nil && !c.gist.plural:
		backup = "Nothing in these files restores the data."
	case bare != nil:
		backup = "Nothing in these files restores the data of " + words.And(bare) + "."
	case by != nil && !c.gist.plural:
		backup = "For backups there is " + words.And(by) + "."
	}
	if c.Alerts != nil && !c.alerting() {
		alerts = "Alerts: " + c.Alerts.Verdict + "."
	}
	var warnings []string
	for _, warning := range c.warnings() {
		warnings = append(warnings, warning+".")
	}
	return joined(" ", append(warnings, alerts, backup)...)
}

// alerting reports whether the alerts have sections of their own.
func (c *Card) alerting() bool { return c.Detailed || c.chosen || c.gist.alerting }

// more says what the card leaves out, and how to get it.
func (s *screen) more(how string) string {
	if s.left > 0 {
		return fmt.Sprintf("%s, all drills and assumptions: %s", words.Count(s.left, "more finding"), how)
	}
	return "All drills, assumptions and limits: " + how
}

// height is how many lines a screen takes in the narrowest terminal.
func (c *Card) height(s screen) int {
	var text strings.Builder
	p := page{out: bufio.NewWriter(&text), width: screenColumns}
	p.prose(c.mark+"  ", c.headline())
	p.screen(c, s)
	p.out.Flush()
	return rowsOf(text.String())
}

// rowsOf is how many lines a text takes in the narrowest terminal.
func rowsOf(text string) (lines int) {
	for line := range strings.Lines(text) {
		lines += max(utf8.RuneCountInString(line)+screenColumns-2, screenColumns) / screenColumns // the terminal wraps long YAML
	}
	return lines
}

// sign stands before a finding.
func (f *Finding) sign() string {
	switch {
	case f.Kind == FailedDrill:
		return "✗"
	case f.Kind == Undecided:
		return "?"
	case f.Kind == Waived:
		return "-"
	}
	return "!"
}

// tags are the ids for --drills, --accept and sim explain: those beside the first sentence, and those beside the cause.
func (f *Finding) tags(all bool) (first, cause string) {
	drills := f.Drills
	if more := len(drills) - mostDrills + 1; more > 1 && !all {
		drills = append(slices.Clone(drills[:mostDrills-1]), fmt.Sprintf("%d more", more))
	}
	advice := f.Rule
	if f.must {
		advice = "must: " + advice
	}
	if f.Where != "" && (f.Remedy == nil || f.Remedy.Edits == nil) {
		advice = joined(", ", advice, path.Base(f.Where))
	}
	if f.Cause != "" {
		return strings.Join(drills, ", "), advice
	}
	return joined("; ", strings.Join(drills, ", "), advice), ""
}

// screen writes the findings and the last line.
func (p page) screen(c *Card, s screen) {
	for i := range s.findings {
		f := &s.findings[i]
		if i == 0 || f.sign() != s.findings[i-1].sign() || f.Cause != "" || s.findings[i-1].Cause != "" {
			p.section("")
		}
		p.finding(f, c.Detailed)
	}
	if !c.Detailed {
		p.section("")
		p.tagged("", s.last, s.more(map[bool]string{false: "add ", true: "tick "}[p.sheet != nil]+p.verbose()))
	}
}

func (p page) finding(f *Finding, detailed bool) {
	const indent = "  "
	first, cause := f.tags(detailed)
	p.tagged(f.sign()+" ", f.Says, first)
	if p.sheet != nil {
		p.sheet.about(f)
	}
	tried := f.Tried
	p.below(indent, f.Why, "")
	if f.Remedy != nil && f.Remedy.Edits != nil {
		p.below(indent, f.Cause, cause)
	} else {
		p.below(indent, joined(" ", f.Cause, sentence(tried)), cause)
	}
	if f.Milder != nil {
		p.below(indent, "Milder in: "+strings.Join(f.Milder, ", ")+".", "")
	}
	if f.Vain != nil {
		p.below(indent, "Tried in vain: "+strings.Join(f.Vain, ", ")+".", "")
	}
	if f.Remedy == nil {
		return
	}
	for _, edit := range f.Remedy.Edits {
		p.paste(indent, edit, tried)
		tried = ""
	}
	p.below(indent, f.Remedy.Heed, "")
	if f.Remedy.Command != "" {
		p.command(indent+"  ", f.Remedy.Command)
	}
}

// paste writes YAML below its place, or beside that if it is short.
func (p page) paste(indent string, edit Pasted, tag string) {
	where, single := edit.Where+":", !strings.Contains(edit.YAML, "\n")
	switch line := indent + where + "  " + edit.YAML; {
	case p.sheet != nil && single:
		p.sheet.detail("place", where)
		p.sheet.tagged("code", edit.YAML, tag)
	case p.sheet != nil:
		p.sheet.tagged("place", where, tag)
		p.sheet.detail("code", edit.YAML)
	case single && utf8.RuneCountInString(line) <= p.width:
		p.beside([]string{line}, tag)
	case single:
		p.prose(indent, where)
		p.beside([]string{indent + "  " + edit.YAML}, tag)
	default:
		p.tagged(indent, where, tag)
		p.verbatim(indent+"  ", edit.YAML)
	}
}

// tagged writes prose with a tag at the right margin.
func (p page) tagged(mark, text, tag string) {
	if p.sheet != nil {
		p.sheet.add(Item{Mark: strings.TrimSpace(mark), Text: words.Printable(text), Tag: words.Printable(tag)})
		return
	}
	p.beside(words.Lines(mark, text, p.width), tag)
}

// below is like tagged, for what belongs to the item above. It writes nothing if there is no text.
func (p page) below(indent, text, tag string) {
	switch {
	case text == "":
	case p.sheet == nil:
		p.tagged(indent, text, tag)
	default:
		p.sheet.tagged("prose", text, tag)
	}
}

// beside writes lines, and a tag at the end of the last one, or below it if there is no room.
func (p page) beside(lines []string, tag string) {
	const gap = 2
	last := len(lines) - 1
	room := func(line, tag string) int { return p.width - utf8.RuneCountInString(line+tag) }
	switch {
	case tag == "":
	case strings.TrimSpace(lines[last]) == "" && room("", tag) >= 0:
		lines[last] = tag
	case p.width == 0 || room(lines[last], tag) >= gap:
		lines[last] += strings.Repeat(" ", max(room(lines[last], tag), gap)) + tag
	default:
		for _, line := range words.Lines("", tag, p.width-gap) {
			lines = append(lines, strings.Repeat(" ", max(room("", line), 0))+line)
		}
	}
	for _, line := range lines {
		p.line(line)
	}
}
