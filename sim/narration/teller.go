package narration

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/record"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// teller collects what there is to say about a run. The moments and the outcome come from the same findings, so they cannot disagree.
type teller struct {
	*story.Story
	drafts  []*draft
	clients map[int]bool // those that it speaks for; nil: all

	causes    []*record.Event // the steps that are moments
	commands  []command       // what people did, including what only prepares
	staging   []time.Duration // when steps put a primary in place before the story begins
	outages   []outage
	sets      []*set
	waited    map[int]bool    // the clients that asked before the database had started
	erased    map[string]bool // the claims whose volumes have lost their data
	held      time.Duration   // the longest time for which a budget delayed an eviction
	kills     []kill
	shortages []*shortage
	stalls    []*stall
	undecided time.Duration // see Narration.Undecided
	jobs      []*jobs.Run
}

func newTeller(s *story.Story, clients map[int]bool) *teller {
	t := &teller{Story: s, clients: clients, waited: map[int]bool{}, erased: map[string]bool{}, jobs: jobs.In(s.Rec.Events)}
	if s.Rec.Scenario.KeepsTemplates() { // its sets have no pods
		t.tellSteps()
		t.tellEvents()
		return t
	}
	// Moments of the same instant keep this order. Steps come first, since the others ask what was a cause.
	for _, tell := range []func(){t.tellSteps, t.tellEvents, t.tellOperators, t.tellPolicies, t.tellJobs, t.tellInstances, t.tellSets, t.tellPrimaries, t.tellSides, t.findTroubles, t.tellParts, t.tellClients, t.tellStalls, t.tellAbsences, t.tellDoubles} {
		tell()
	}
	return t
}

// draft is a moment whose sentence can still take further subjects.
type draft struct {
	Moment
	phrase
	who       []string
	teething  bool // it is about a first start, and matters only if that never succeeds
	withdrawn bool // what happened next made it untrue
}

// phrase is a sentence without its subject and its full stop.
type phrase struct {
	before    string // "Kubernetes evicts "
	one, many string // after one subject, and after several: " is stuck", " are stuck". If many is "", one serves for both
	waits     bool   // nothing follows from it at once, so it can wait for further subjects
	plural    string // instead of before if there are several; may be ""
}

// say adds a moment at an event.
func (t *teller) say(e *record.Event, tone Tone, sentence string) *draft {
	return t.add(Moment{At: e.At, Seq: e.Seq, Tone: tone}, phrase{before: sentence})
}

// sayOf adds a moment about something of which there may be several at once.
func (t *teller) sayOf(e *record.Event, tone Tone, who string, p phrase) *draft {
	return t.add(Moment{At: e.At, Seq: e.Seq, Tone: tone}, p, who)
}

// sayAt adds a moment that has no event of its own.
func (t *teller) sayAt(at time.Duration, tone Tone, sentence string) *draft {
	return t.add(Moment{At: at, Tone: tone}, phrase{before: sentence})
}

func (t *teller) add(m Moment, p phrase, who ...string) *draft {
	d := &draft{Moment: m, phrase: p, who: who}
	t.drafts = append(t.drafts, d)
	return d
}

// sentence returns the text of a draft without its full stop.
func (d *draft) sentence() string {
	if len(d.who) > 1 {
		return cmp.Or(d.plural, d.before) + list(slices.SortedFunc(slices.Values(d.who), story.CompareNames)) + cmp.Or(d.many, d.one)
	}
	return d.before + list(d.who) + d.one
}

// finished makes a sentence of a text that may contain what users and programs wrote.
func finished(text string) string {
	if text = capital(strings.TrimRight(words.Short(words.Printable(text)), ". ")); strings.HasSuffix(text, " …") {
		return text
	}
	return text + "."
}

// capital capitalizes a sentence, unless it begins with a name.
func capital(text string) string {
	switch first, _, _ := strings.Cut(text, " "); first {
	case "the", "a", "all", "every", "one", "node", "nodes", "zone", "client", "pods", "writes", "reads", "some":
		return strings.ToUpper(text[:1]) + text[1:]
	}
	return text
}

// list names up to four things, and counts the rest of a longer list.
func list(names []string) string {
	const most = 4
	switch {
	case len(names) == 0:
		return ""
	case len(names) > most:
		names = append(slices.Clone(names[:most-1]), words.Thousands(len(names)-most+1)+" more")
	}
	return words.And(names)
}

// invalid matches what the API server says around the reason why it rejects an object.
var invalid = lazy.Regexp(`^The \w+ "[^"]*" is invalid: |Invalid value: \{.*\}: `)

// brief returns the part of an error that people read: without its wrappers, and at most a line long.
func brief(message string) string {
	const most = 150
	message, _, _ = strings.Cut(message, "\n")
	message, _, _ = strings.Cut(message, ".  Got {") // a Go value follows
	for _, wrapper := range []string{"desc = ", "Error from server", "error: "} {
		if _, rest, found := strings.Cut(message, wrapper); found {
			if message = rest; strings.HasPrefix(rest, " (") { // the reason of an API error
				_, message, _ = strings.Cut(rest, "): ")
			}
		}
	}
	message = invalid.ReplaceAllString(message, "")
	if runes := []rune(words.Short(message)); len(runes) > most {
		cut := string(runes[:most])
		return strings.TrimRight(cut[:max(strings.LastIndexByte(cut, ' '), 1)], ",:;.") + " …"
	}
	return strings.TrimSpace(message)
}

// begun reports whether a fault or a command has disturbed the cluster by an instant. Until then it is only starting.
func (t *teller) begun(at time.Duration) bool { return len(t.causes) > 0 && t.causes[0].At <= at }

// mentioned reports whether a sentence in a period has some words in it.
func (t *teller) mentioned(text string, from, until time.Duration) bool {
	return slices.ContainsFunc(t.drafts, func(d *draft) bool { return from <= d.At && d.At <= until && strings.Contains(d.sentence(), text) })
}

// justCaused reports whether a fault or a command came so shortly before an instant that its sentence covers what happens then.
func (t *teller) justCaused(at time.Duration) bool {
	return slices.ContainsFunc(t.causes, func(c *record.Event) bool { return c.At <= at && at-c.At < 100*time.Millisecond })
}

// byStep reports whether an event is the direct effect of a step, whose own moment tells it.
func (t *teller) byStep(e *record.Event) bool {
	cause := t.Event(e.Cause)
	return cause != nil && cause.Kind == trace.KindStep && cause.At == e.At
}

// after returns an object as it is after an event, and before as it was until then. The name has its namespace unless that is "default".
func after[T store.Object](t *teller, e *record.Event, name string) (T, bool) {
	namespace, plain := trace.SplitName(name)
	return store.Get[T](story.ViewAfter(t.Rec, e), namespace, plain)
}

func before[T store.Object](t *teller, e *record.Event, name string) (T, bool) {
	namespace, plain := trace.SplitName(name)
	return store.Get[T](story.ViewBefore(t.Rec, e), namespace, plain)
}
