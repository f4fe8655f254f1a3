package tui

import (
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// drawInspector explains the selected thing in words: what it is, what it is waiting for, what cures it, and which rules apply to it. If nothing is
// selected, it explains the selected event.
func drawInspector(v *view, width, height int) drawing {
	w := &writer{view: v, width: width}
	if v.selected.Kind == "" {
		w.event(height)
	} else {
		w.thing()
	}
	return v.draw(w.most(height), width, height)
}

// writer writes the inspector's text.
type writer struct {
	*view
	width int
	rows  []row
}

// most returns the lines that fit. If some are cut off at the end, the last line says how many.
func (w *writer) most(height int) []row {
	if len(w.rows) > height && height > 0 {
		return append(w.rows[:height-1:height-1], row{say(w.theme.styles.faint, "… "+count(len(w.rows)-height+1)+" more lines")})
	}
	return w.rows
}

func (w *writer) line(r ...piece) { w.rows = append(w.rows, r) }

func (w *writer) blank() {
	if n := len(w.rows); n > 0 && w.rows[n-1] != nil {
		w.rows = append(w.rows, nil)
	}
}

// prose writes a text with a label in front.
func (w *writer) prose(what string, i style, text string) {
	if text == "" {
		return
	}
	w.rows = append(w.rows, wrap(say(w.theme.styles.faint, padded(what)), i, text, w.width)...)
}

// padded extends a label to the common width.
func padded(what string) string { return what + spaces(max(0, 9-cells(what))) }

// thing explains the selected thing: first what is wrong with it, why, and how to cure that; then what led to it and what it is; finally the rules
// that apply to it.
func (w *writer) thing() {
	facts := inspect.About(w.story, w.scene, w.selected)
	var look style
	if facts == nil {
		w.line(say(w.theme.styles.strong, w.selected.Kind+" "+w.selected.Name))
		w.prose("", w.theme.styles.faint, "It does not exist at this instant.")
	} else {
		look = w.theme.styles.states[facts.State]
		w.line(say(look, sign(facts.State)+" "), say(w.theme.styles.strong, w.selected.Kind+" "+w.selected.Name))
		w.prose(facts.Lines[0].What, look, facts.Lines[0].Text+w.since())
	}
	if w.selected.Kind == "pod" {
		if p := w.scene.Pod(w.selected.Name); p != nil {
			w.prose("in fact", w.theme.styles.warn, p.Truth.String())
		}
	}
	found, how := w.curesOf(trouble{Story: w.story, At: w.at, About: w.selected})
	for i := range found {
		w.finding(&found[i], how)
		w.blank()
	}
	if facts != nil {
		for _, f := range facts.Lines[1:] {
			w.prose(f.What, w.theme.styles.plain, f.Text)
		}
	}
	w.latest()
	w.rules(facts, found)
}

// rules writes the general rules, with their upstream sources.
func (w *writer) rules(facts *inspect.Facts, found []why.Finding) {
	rule := func(text, source string) {
		w.blank()
		w.prose("rule", w.theme.styles.faint, text)
		w.prose("", w.theme.styles.faint, source)
	}
	for i := range found {
		text, _ := found[i].Apart()
		if text == "" {
			text = "from upstream:"
		}
		rule(text, found[i].Source)
	}
	if facts != nil && len(found) == 0 {
		for _, r := range facts.Rules {
			rule(r.Text, r.Source)
		}
	}
}

// since says since when the thing has been in its state, or "" if it has no lane.
func (w *writer) since() string {
	if s := w.span(w.selected); s != nil && s.State != story.Broken { // which is not what its status says
		return ", since " + w.clock(s.From)
	}
	return ""
}

// span returns the current span of a thing's lane, or nil if there is none.
func (v *view) span(t inspect.Thing) *story.Span {
	lane := v.lane(t)
	if lane == nil {
		return nil
	}
	for i := range lane.Spans {
		if s := &lane.Spans[i]; s.From <= v.at && (v.at < s.Until || s.Until == v.story.Rec.Virtual) {
			return s
		}
	}
	return nil
}

// finding explains why something is stuck: whether it resolves itself, the reason, what cures it, and what led to it.
func (w *writer) finding(f *why.Finding, how progress) {
	styles := &w.theme.styles
	what, look, state := "stuck", styles.warn, ""
	if f.Breaks() {
		what, look = "broken", styles.bad
	}
	if w.selected.Kind != "pod" || f.Breaks() { // otherwise the state of a pod is already shown
		state = f.State + " since " + w.clock(f.Since) + ", "
	}
	if f.Forever {
		w.prose(what, styles.bad, state+"will not recover on its own")
	} else {
		w.prose(what, look, state+"until "+f.Until)
	}
	_, here := f.Apart()
	w.prose("why", styles.plain, here)
	for _, detail := range f.Details {
		w.prose("", styles.plain, detail)
	}
	w.prose("cause", styles.strong, f.Cause)
	w.cures(f, how)
	w.chain(f.Chain)
}

// mostCures is how many cures are shown for a thing; the command "why" shows them all.
const mostCures = 2

// cures says what helps, and whether it was tried.
func (w *writer) cures(f *why.Finding, how progress) {
	styles := &w.theme.styles
	if len(f.Cure) == 0 {
		if how == tried {
			w.prose("fix", styles.plain, "none of the fixes tried helps")
		}
		return
	}
	for i := range f.Cure[:min(len(f.Cure), mostCures)] {
		cure, look := &f.Cure[i], styles.strong
		if cure.Tried {
			look = styles.good
		}
		w.prose([]string{"fix", "or"}[min(i, 1)], look, cure.What())
		if how == trying && i == 0 {
			w.prose("", styles.warn, "… trying this fix in the background")
		}
		w.prose("", styles.faint, cure.Comment().String())
	}
	if f.Context == cmdline.UnknownContext {
		w.prose("", styles.faint, cmdline.ContextHint)
	}
	if slices.ContainsFunc(f.Cure, func(c why.Cure) bool { return c.Runbook != nil }) {
		w.prose("", styles.faint, "y tries every fix, and shows its steps")
	} else if how == tried || len(f.Cure) > mostCures {
		w.prose("", styles.faint, "y tries every fix")
	}
}

// chain lists the events that led here, starting with the first cause. It omits the middle of a long chain.
func (w *writer) chain(chain []why.Step) {
	const most = 5
	for i := range chain {
		if skipped := len(chain) - most; skipped > 0 && i > 0 && i <= skipped {
			if i == 1 {
				w.line(say(w.theme.styles.faint, padded("")+"… "+counted(skipped, "more event", "more events")))
			}
			continue
		}
		if e := w.story.Event(chain[i].Seq); e != nil {
			w.happened([]string{"led here", ""}[min(i, 1)], e)
		}
	}
}

// latest lists the latest events of the selected thing.
func (w *writer) latest() {
	events := w.lately()
	if len(events) == 0 {
		return
	}
	w.blank()
	for i, e := range events {
		w.happened([]string{"last", ""}[min(i, 1)], e)
	}
}

// happened writes an event in at most two lines.
func (w *writer) happened(what string, e *record.Event) {
	first := say(w.theme.styles.faint, padded(what)+w.stamp(e.At)+" ")
	rows := wrap(first, w.theme.styles.plain, e.Actor+" "+words.Short(story.Sentence(e, record.Normal)), w.width)
	if len(rows) > 2 {
		rows[1][1] = say(w.theme.styles.plain, rows[1][1].text+" …")
	}
	w.rows = append(w.rows, rows[:min(len(rows), 2)]...)
}

// event explains the selected event: what led to it, and what it led to.
func (w *writer) event(height int) {
	chain := w.story.Chain(w.seq)
	if len(chain) == 0 {
		w.prose("", w.theme.styles.faint, "Nothing has happened yet. Select a pod or a node to see its details.")
		return
	}
	e := chain[len(chain)-1]
	w.rows = append(w.rows, wrap(say(w.theme.styles.strong, strings.TrimSpace(w.stamp(e.At))+" "), w.theme.styles.strong, e.Actor+" "+story.Sentence(e, record.Detail), w.width)...)
	w.blank()
	effects := w.story.Effects(w.seq)
	w.because(chain[:len(chain)-1], max(2, height-len(w.rows)-min(len(effects), 3)-1))
	if len(effects) == 0 {
		return
	}
	w.blank()
	left := max(2, height-len(w.rows))
	for i, effect := range effects {
		if i == left-1 && len(effects) > left {
			w.line(say(w.theme.styles.faint, padded("")+"and "+count(len(effects)-i)+" more"))
			break
		}
		w.happened([]string{"led to", ""}[min(i, 1)], effect)
	}
}

// because lists the causes of an event, the nearest first. It omits the middle of a long chain, because the first cause matters most.
func (w *writer) because(causes []*record.Event, room int) {
	for i := len(causes) - 1; i >= 0; i-- {
		nearest := len(causes) - 1 - i
		if skipped := i; nearest >= room-2 && skipped > 1 {
			w.line(say(w.theme.styles.faint, padded("")+"… "+count(skipped)+" more; the first:"))
			i = 0
		}
		w.happened("because", causes[i])
	}
}
