package report

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

const (
	mostArrows    = 40 // of a readable diagram
	mostFailovers = 5  // the most failovers in a diagram
	mostText      = 90 // characters of a text in it
)

// Mermaid writes a sequence diagram in Mermaid's language. The outcome and the moments are notes across the diagram. For each failover it shows
// the events from the loss of the primary to the first successful write, or without a failover the consequences of the first fault. The error is
// that of w.
func Mermaid(w io.Writer, rec *record.Recording, c Context) error {
	s := story.Of(rec)
	n := narration.Of(s)
	d := &diagram{ids: map[string]string{}, pods: podsOfPeers(rec), untold: n.Moments, length: rec.Virtual}
	d.across(n.Outcome.Headline)
	sequences := sequencesOf(s.World())
	for i := range sequences {
		d.sequence(&sequences[i])
	}
	d.moments(&record.Event{At: rec.Virtual, Seq: math.MaxInt})
	if more := len(rec.Failovers) - len(sequences); len(sequences) > 0 && more > 0 {
		d.across("… and " + words.Count(more, "more failover"))
	}
	if len(sequences) == 0 {
		d.note(d.outsider("scenario"), "there were no faults in this run")
	}
	return d.write(w, titleOf(rec)+", seed "+strconv.FormatUint(rec.Seed, 10), c.Reproduce)
}

// sequencesOf returns the first failovers of all clusters. Without any it returns the consequences of the first fault, in whichever clusters.
func sequencesOf(w *story.World) (sequences []sequence) {
	failovers := w.Rec.Failovers[:min(len(w.Rec.Failovers), mostFailovers)]
	for i := range failovers {
		in := slices.IndexFunc(w.Stories, func(s *story.Story) bool { return s.Here() == failovers[i].Cluster })
		sequences = append(sequences, failoverSequence(w.Stories[in], &failovers[i], mostArrows/len(failovers)))
	}
	if len(sequences) > 0 {
		return sequences
	}
	var events []*record.Event
	for _, s := range w.Stories {
		if fault := faultSequence(s, mostArrows/len(w.Stories)); fault != nil {
			events = append(events, fault.events...)
		}
	}
	if events == nil {
		return nil
	}
	return []sequence{{nil, inOrder(events)}}
}

// podsOfPeers maps the addresses of peers in messages to their pods.
func podsOfPeers(rec *record.Recording) map[string]string {
	pods := map[string]string{}
	for i := range rec.Events {
		e := &rec.Events[i]
		if address, opens := e.Data.(trace.Address); opens {
			pods[string(address)] = e.Name
		}
	}
	return pods
}

// diagram is a sequence diagram. Participants are in the order of their first appearance.
type diagram struct {
	pods         map[string]string // of peers, by their addresses
	ids          map[string]string // of participants, by their names
	participants []string
	outside      []string // the names that belong to no cluster
	lines        []string
	wide         []int              // the lines that are notes over all participants; they have only their texts yet
	untold       []narration.Moment // those that are not drawn yet
	length       time.Duration      // of the run
	cluster      string             // of the event that is being drawn
}

// outsider notes that a participant belongs to no cluster.
func (d *diagram) outsider(name string) string {
	if !slices.Contains(d.outside, name) {
		d.outside = append(d.outside, name)
	}
	return name
}

func (d *diagram) client(name string) string { return d.outsider("client " + name) }

// id declares a participant if it is new.
func (d *diagram) id(name string) string {
	if !slices.Contains(d.outside, name) {
		name = record.InCluster(name, d.cluster)
	}
	if d.ids[name] == "" {
		d.participants = append(d.participants, name)
		d.ids[name] = "p" + strconv.Itoa(len(d.participants))
	}
	return d.ids[name]
}

func (d *diagram) arrow(from, sign, to, text string) {
	d.lines = append(d.lines, d.id(from)+sign+d.id(to)+": "+mermaidText(text))
}

func (d *diagram) note(over, text string) {
	d.lines = append(d.lines, "Note over "+d.id(over)+": "+mermaidText(text))
}

// across writes a note over all participants, including those that appear later.
func (d *diagram) across(text string) {
	d.wide, d.lines = append(d.wide, len(d.lines)), append(d.lines, strings.Join(each(wrapped(words.Printable(text), mostText), mermaidText), "<br/>"))
}

// moments draws the moments that come before an event or belong to it. It reports whether one belongs to it.
func (d *diagram) moments(e *record.Event) (told bool) {
	for ; len(d.untold) > 0; d.untold = d.untold[1:] {
		m := &d.untold[0]
		if m.At > e.At || m.At == e.At && m.Seq > e.Seq {
			break
		}
		d.across(words.Clock(m.At, d.length) + " · " + m.Text)
		told = told || m.Seq == e.Seq
	}
	return told
}

func (d *diagram) write(w io.Writer, title, reproduce string) error {
	out := bufio.NewWriter(w)
	fmt.Fprintf(out, "%%%% reproduce: %s\nsequenceDiagram\n    title %s\n", mermaidComment(reproduce), mermaidText(title))
	for _, name := range d.participants {
		fmt.Fprintf(out, "    participant %s as %s\n", d.ids[name], mermaidText(name))
	}
	all := "p1"
	if last := len(d.participants); last > 1 {
		all += ",p" + strconv.Itoa(last)
	}
	for i, line := range d.lines {
		if slices.Contains(d.wide, i) {
			line = "Note over " + all + ": " + line
		}
		fmt.Fprintf(out, "    %s\n", line)
	}
	return out.Flush()
}

// sequence draws events, and the ends of the phases of a failover.
func (d *diagram) sequence(t *sequence) {
	if f := t.failover; f != nil {
		d.moments(&record.Event{At: f.At})
		d.across("Failover of " + subjectOf(f) + " at " + words.Seconds(f.At))
	}
	for _, e := range t.events {
		if told := d.moments(e); !told || e.Kind != trace.KindStep && e.Kind != trace.KindPrimary { // those would only repeat their moment
			d.event(e)
		}
		if f := t.failover; f != nil {
			d.phases(f, e.Seq)
		}
	}
	if f := t.failover; f != nil && !f.Recovered {
		d.across(Unrecovered(f))
	}
}

// phases adds a note for the phases that an event ended.
func (d *diagram) phases(f *record.Failover, seq int) {
	var over []string
	for _, phase := range f.Phases {
		if phase.Seq == seq {
			over = append(over, phase.Name+" "+words.Millis(phase.Took))
		}
	}
	if len(over) > 0 {
		d.across(strings.Join(over, ", "))
	}
}

// event draws an event: as an arrow from the actor to the object, or as a note.
func (d *diagram) event(e *record.Event) {
	d.cluster = e.Cluster
	at := words.Millis(e.At) + " "
	actor := d.participant(e)
	switch e.Kind {
	case trace.KindMessage:
		d.message(e, at)
		return
	case trace.KindRequest:
		d.request(e, at)
		return
	case trace.KindContainer:
		if pod := e.Pod(); actor != pod {
			d.arrow(actor, "->>", pod, at+story.Sentence(e, record.Headline))
			return
		}
	case trace.KindMachine, trace.KindPrimary, trace.KindPeer, trace.KindInstance, trace.KindMember, trace.KindStep, trace.KindExpectation, trace.KindInvariant, trace.KindWorld, trace.KindName, trace.KindTerminal:
		d.note(actor, at+story.Sentence(e, record.Headline))
		return
	case "EndpointSlice":
		d.arrow(actor, "->>", "Services", at+e.Name+because(e.Detail))
		return
	}
	switch e.Verb {
	case trace.VerbCreate, trace.VerbUpdate, trace.VerbDelete, trace.VerbRemove, trace.VerbEvent:
		d.arrow(actor, "->>", "API server", at+story.Sentence(e, record.Headline))
	default:
		d.note(actor, at+story.Sentence(e, record.Headline))
	}
}

// message draws a message between peers.
func (d *diagram) message(e *record.Event, at string) {
	m, _ := e.Data.(trace.Message)
	from, to := m.From, cmp.Or(d.pods[m.To], m.To)
	if e.Data == nil { // between members, which the name of the event has
		from, to, _ = strings.Cut(e.Name, "→")
	}
	sign := map[string]string{"answer": "-->>", "lose": "-x"}[e.Verb]
	switch {
	case from == "" || to == "":
		d.note(d.participant(e), at+story.Sentence(e, record.Headline))
		return
	case sign == "":
		sign = "->>"
	}
	text := e.Reason + because(e.Detail)
	switch e.Verb {
	case trace.VerbAnswer:
		text = "answer to " + text
	case trace.VerbLose:
		text = e.Reason + " is lost" + because(e.Detail)
	}
	d.arrow(from, sign, to, at+text)
}

// request draws the result of a client's attempt.
func (d *diagram) request(e *record.Event, at string) {
	if ack, done := e.Data.(trace.Ack); done {
		d.arrow(d.participant(e), "-->>", d.client(ack.Client), at+story.Sentence(e, record.Headline))
		return
	}
	request, _ := e.Data.(trace.Request)
	d.arrow(d.client(request.Client), "-x", "Services", at+story.Sentence(e, record.Headline))
}

// participant returns the name of an event's actor. For a process in a pod it is the pod.
func (d *diagram) participant(e *record.Event) string {
	switch kind, name := e.ActorParts(); kind {
	case "":
		if name == "" || name == "step" {
			return d.outsider("scenario")
		}
		return name
	case trace.ActorClient:
		return d.client(name)
	case trace.ActorPeer, trace.ActorAgent, trace.ActorInstance:
		return name
	default:
		if (lang.Process{Kind: kind}).Stores() { // a member
			return name
		}
		return kind + " " + name
	}
}

// endWord matches the word that ends blocks of a diagram in any position.
var endWord = lazy.Regexp(`(?i)\bend\b`)

// mermaidText returns text for a diagram. Every character that could be read as syntax is written as its number.
func mermaidText(s string) string {
	s = words.Short(words.Printable(s))
	if utf8.RuneCountInString(s) > mostText {
		s = string([]rune(s)[:mostText-1]) + "…"
	}
	var b strings.Builder
	ends := endWord.FindAllStringIndex(s, -1)
	for i, r := range s {
		if len(ends) > 0 && ends[0][0] == i {
			ends = ends[1:]
			fmt.Fprintf(&b, "#%d;", r)
			continue
		}
		if r < utf8.RuneSelf && !plainInMermaid(r) {
			fmt.Fprintf(&b, "#%d;", r)
			continue
		}
		b.WriteRune(r)
	}
	if b.Len() == 0 {
		return "-"
	}
	return b.String()
}

// plainInMermaid reports whether an ASCII character never has a special meaning.
func plainInMermaid(r rune) bool {
	return r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || strings.ContainsRune(" .,()/=-_+'", r)
}

// mermaidComment returns a command for a comment. Even there Mermaid reads %%{ as a directive, so it is split by two quotes, which a shell
// ignores.
func mermaidComment(command string) string {
	return strings.ReplaceAll(words.Printable(command), "%%{", "%%''{")
}
