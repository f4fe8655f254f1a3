package html

import (
	"math"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

// micros is an instant or a length of virtual time, in microseconds.
type micros int64

func us(d time.Duration) micros          { return micros(d.Microseconds()) }
func (m micros) duration() time.Duration { return time.Duration(m) * time.Microsecond }

// run is all that the page shows of one run.
type run struct {
	scenario, variant string

	Name    string   `json:"name"`
	Title   string   `json:"title"`
	Lineup  string   `json:"lineup,omitempty"` // what runs
	Length  micros   `json:"length"`
	Start   micros   `json:"start"` // just before the first fault
	Worst   micros   `json:"worst"` // the instant that one still picture should show
	Outcome outcome  `json:"outcome"`
	Moments []moment `json:"moments"`
	Later   *later   `json:"later,omitempty"`
	Periods []period `json:"periods"` // later ones cover earlier ones
	Pace    []pace   `json:"pace"`
	Film    *Film    `json:"film"`

	Lanes   []lane   `json:"lanes"`
	Bands   []band   `json:"bands"`
	Clients []client `json:"clients"`
	Events  told     `json:"events"`
	Details details  `json:"details"`
}

type (
	outcome struct {
		Tone     narration.Tone `json:"tone"`
		Headline string         `json:"headline"`
		Figures  []figure       `json:"figures"`
		Word     string         `json:"word"`
		Aside    string         `json:"aside"`
		Told     *figure        `json:"told,omitempty"` // without a label
	}
	// later is what monitoring does after the end of the run. Its times are labels, because the picture cannot go there.
	later struct {
		Title   string   `json:"title"`
		Moments []figure `json:"moments"`
	}
	figure struct {
		Label string         `json:"label"`
		Value string         `json:"value"`
		Note  string         `json:"note,omitempty"`
		Tone  narration.Tone `json:"tone,omitempty"`
	}
	moment struct {
		At    micros         `json:"at"`
		Seq   int            `json:"seq"`
		Tone  narration.Tone `json:"tone"`
		Cause bool           `json:"cause"`
		Text  string         `json:"text"`
		Own   bool           `json:"own,omitempty"`
		Minor bool           `json:"minor,omitempty"` // the list hides it until one asks for all
		In    string         `json:"in,omitempty"`    // for a cause: its cluster, and what it is about
		About []string       `json:"about,omitempty"`
	}
	period struct {
		From  micros         `json:"from"`
		Until micros         `json:"until"`
		Tone  narration.Tone `json:"tone"`
	}
	// pace is the speed of playback from an instant on, in virtual seconds per real second.
	pace struct {
		At    micros  `json:"at"`
		Speed float64 `json:"speed"`
	}
)

func runOf(s *story.Story, n *narration.Narration, c report.Context) *run {
	w := s.World()
	rec := w.Rec
	r := &run{
		scenario: rec.Scenario.Name, variant: rec.Scenario.Variant, Name: nameOf(rec.Scenario), Title: titleOf(rec.Scenario), Lineup: rec.Scenario.Lineup().String(),
		Length: us(max(rec.Virtual, time.Millisecond)), Start: us(opening(n)), Periods: []period{}, Outcome: outcomeOf(&n.Outcome), Moments: []moment{}, Pace: paceOf(n, rec.Virtual),
		Lanes: lanesOf(w), Bands: bandsOf(rec), Clients: clientsOf(rec), Details: detailsOf(rec, c),
	}
	hasCause := slices.ContainsFunc(n.Moments, func(m narration.Moment) bool { return m.Cause })
	if s.Subject() == story.Ordering && !hasCause {
		r.Start = 0 // the creation of the pods is the whole story
	}
	instants := []time.Duration{opening(n)}
	for i := range n.Moments {
		instants = append(instants, n.Moments[i].At)
		r.Moments = append(r.Moments, *momentOf(&n.Moments[i]))
	}
	for _, p := range n.Periods {
		r.Periods = append(r.Periods, period{us(p.From), us(p.Until), p.Tone})
	}
	r.Later, r.Film = laterOf(n), filmOf(w, instants)
	r.Periods = r.Film.withFailingBackups(r.Periods)
	r.Film.MarkFailing(rec, n.Outages)
	r.Worst, r.Events = r.worst(), tell(rec, r.asked())
	return r
}

// opening returns the instant at which the page opens: just before the first fault. Rather than empty nodes it shows the cluster once it is up,
// unless something goes wrong before that.
func opening(n *narration.Narration) time.Duration {
	first := slices.IndexFunc(n.Moments, func(m narration.Moment) bool { return m.Tone != narration.Plain })
	if n.Start() == 0 && first >= 0 && n.Moments[first].Tone == narration.Good {
		return n.Moments[first].At
	}
	return n.Start()
}

func outcomeOf(o *narration.Outcome) outcome {
	told := outcome{o.Tone, words.Printable(o.Headline), []figure{}, o.Shown, words.Printable(o.Aside), nil}
	if o.Told.Text != "" {
		told.Told = &figure{Value: o.Told.Text, Tone: o.Told.Tone}
	}
	for _, f := range o.Figures {
		told.Figures = append(told.Figures, figure{Label: words.Printable(f.Label), Value: words.Printable(f.Value), Tone: f.Tone})
	}
	return told
}

func laterOf(n *narration.Narration) *later {
	if len(n.Later) == 0 {
		return nil
	}
	l := &later{Title: n.LaterTitle()}
	for _, m := range n.Later {
		l.Moments = append(l.Moments, figure{Label: n.LateClock(m.At), Value: m.Text, Tone: m.Tone})
	}
	return l
}

func momentOf(m *narration.Moment) *moment {
	if m == nil {
		return nil
	}
	shown := &moment{At: us(m.At), Seq: m.Seq, Tone: m.Tone, Cause: m.Cause, Text: words.Printable(m.Text), Own: m.Own, Minor: m.Minor}
	if m.Cause {
		shown.In, shown.About = m.Cluster, m.About
	}
	return shown
}

// paceOf plays a run in thought, ten frames a second, and notes where the speed changes noticeably.
func paceOf(n *narration.Narration, length time.Duration) (all []pace) {
	const mostFrames = 100_000
	for at := time.Duration(0); at <= length; {
		speed := n.Pace(at)
		if len(all) == 0 || math.Abs(speed/all[len(all)-1].Speed-1) > 0.15 {
			all = append(all, pace{us(at), max(math.Round(speed*100)/100, 0.01)})
		}
		step := max(time.Duration(speed*float64(time.Second)/10), length/mostFrames, time.Millisecond)
		if next, ok := n.Next(at, false); ok {
			step = min(step, next.At-at)
		}
		at += step
	}
	return all
}

// worst returns the moment at which the cluster looks worst. Its tone counts too, because the picture cannot show all bad news.
func (r *run) worst() micros {
	at, most := (r.Start+r.Length)/2, math.MinInt
	for _, m := range r.Moments {
		trouble := map[narration.Tone]int{narration.Good: -4, narration.Warn: 2, narration.Bad: 6}[m.Tone] + r.Film.trouble(m.At)
		if m.At >= r.Start && trouble > most {
			at, most = m.At, trouble
		}
	}
	return at
}

// asked returns the events that the page refers to.
func (r *run) asked() (seqs []int) {
	for _, l := range r.Lanes {
		for _, sp := range l.Spans {
			seqs = append(seqs, sp.Seq)
		}
	}
	for _, m := range r.Moments {
		seqs = append(seqs, m.Seq)
	}
	for _, f := range r.Details.Failovers {
		seqs = append(seqs, f.CauseSeq)
		for _, p := range f.Phases {
			seqs = append(seqs, p.Seq)
		}
	}
	return seqs
}

// light returns a copy without what takes the most room and has the fewest readers: messages, and the single requests that move in the picture.
func (r *run) light() *run {
	light, film := *r, *r.Film
	light.Events.Rest, film.Requests, light.Film = "", [][4]int64{}, &film
	return &light
}
