package html

import (
	"html/template"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/explain"
	"statefulsim/sim/report"
	"statefulsim/sim/story"
)

// page is the data for the template.
type page struct {
	Title, About string
	Policy       string
	Style        template.CSS
	Script       template.JS
	Runs         []run
	Chart        *chart
	Compared     *compared // nil for a single run
	Data         data
}

// data is the data for the script.
type data struct {
	Length  int64          `json:"length"` // of the axis, in microseconds
	Opens   [2]int64       `json:"opens"`  // the period that the page shows first
	Starts  int64          `json:"starts"` // where the picture of the cluster starts
	Film    *Film          `json:"film"`   // null for two runs, and for runs with too much to show
	Runs    []told         `json:"runs"`
	Clients [][][][5]int64 `json:"clients"` // by run and client: clientRow.Bars
}

// run describes one run.
type run struct {
	At        int    // its index among the runs
	Side      string // "A" or "B" if there are two runs
	Seed      uint64
	Hash      string // of its trace
	Name      string
	Title     string
	Passed    bool
	Verdict   string // a single word
	Outcome   string // … and the sentence that goes with it
	Figures   []figure
	Failovers []waterfall
	Judged    []judged
	Lines     []line
	More      int // the number of headlines beyond Lines
	Pods      []pod
	Clients   []sim.ClientResult
	Commands  []*report.Command
	YAML      string
	Reproduce string
	Repeated  string
	Links     []string
}

// figure is one of the key figures of a run.
type figure struct{ Name, Value, Note, Tone string }

// judged is the verdict on an expectation or an invariant.
type judged struct {
	Sign, Verdict string // a sign and a word, so that colour is not needed
	Tone          string
	Name, Note    string
	Why           string
	At            time.Duration
}

// pod is the state of a pod at the end of the run.
type pod struct {
	sim.PodState
	Name string
}

func newPage(stories []*story.Story, contexts []report.Context) *page {
	p := &page{}
	var recs []*sim.Recording
	for _, s := range stories {
		recs = append(recs, s.Rec)
	}
	length := longest(recs)
	var clients [][]clientRow
	for i, s := range stories {
		rows := clientRows(s, length)
		clients = append(clients, rows)
		bars := [][][5]int64{}
		for _, r := range rows {
			bars = append(bars, r.Bars)
		}
		p.Data.Clients = append(p.Data.Clients, bars)
		p.Data.Runs = append(p.Data.Runs, tell(s.Rec, asked(s)))
		r := newRun(i, s.Rec, contexts[i])
		if len(stories) > 1 {
			r.Side = sides[i]
		}
		p.Runs = append(p.Runs, r)
	}
	p.Chart = newChart(stories, clients)
	p.Data.Length = p.Chart.Length.Microseconds()
	p.Data.Opens = [2]int64{0, p.Data.Length}
	if len(stories) == 1 {
		from, until, starts := stories[0].Focus()
		p.Data.Opens, p.Data.Starts = [2]int64{from.Microseconds(), until.Microseconds()}, starts.Microseconds()
	}
	return p
}

func newRun(at int, rec *sim.Recording, c report.Context) run {
	r := run{
		At: at, Seed: rec.Seed, Hash: rec.Hash, Name: nameOf(rec.Scenario), Title: titleOf(rec.Scenario), Passed: rec.Passed(), Figures: figures(rec),
		Failovers: waterfalls(at, rec), Judged: judgedOf(rec), Clients: rec.Clients, Commands: report.Commands(rec),
		YAML: yamlOf(rec.Scenario), Reproduce: words.Printable(c.Reproduce), Links: rec.Scenario.Links,
	}
	r.Verdict, r.Outcome = explain.Verdict(rec)
	r.Outcome = words.Printable(r.Outcome)
	r.Lines, r.More = headlines(at, rec)
	for _, s := range rec.Pods {
		r.Pods = append(r.Pods, pod{s, qualified(s.Namespace, s.Name)})
	}
	if c.Runs > 0 {
		r.Repeated = words.Count(c.Runs, "run") + " with this seed, " + words.Count(c.DistinctTraces, "different trace")
	}
	return r
}

func titleOf(s *scenarios.Scenario) string {
	if s.Title == "" {
		return nameOf(s)
	}
	return words.Printable(s.Title)
}

// figures returns the key figures of a run.
func figures(rec *sim.Recording) (all []figure) {
	row := report.RowOf(rec)
	switch {
	case row.Recovery == 0 && row.Stuck == 0:
	case row.Stuck > 0:
		all = append(all, figure{"Recovery", "not recovered", words.Count(row.Stuck, "failover") + " of " + words.Thousands(row.Failovers), "bad"})
	case row.Failovers == 1:
		all = append(all, figure{Name: "Recovery", Value: words.Seconds(row.Recovery), Note: "until clients wrote again"})
	default:
		all = append(all, figure{Name: "Recovery", Value: words.Seconds(row.Recovery), Note: "the slowest of " + words.Thousands(row.Failovers)})
	}
	if len(rec.Clients) > 0 {
		all = append(all, lostFigure(rec, row.LostWrites))
	}
	if len(rec.Old) > 0 {
		all = append(all, figure{"Old reads", words.Thousands(len(rec.Old)), "missed an acknowledged write", "bad"})
	}
	held := 0
	for _, o := range rec.Expectations {
		if o.Passed {
			held++
		}
	}
	if len(rec.Expectations) > 0 {
		all = append(all, figure{"Expectations", words.Thousands(held) + " of " + words.Thousands(len(rec.Expectations)), "met", toneIf(held < len(rec.Expectations))})
	}
	all = append(all, invariantsFigure(rec),
		figure{Name: "Events", Value: words.Thousands(rec.Total()), Note: "in " + lengthOf(rec) + " of virtual time" + forgotten(rec)})
	return all
}

// forgotten says from when on the page has all events, if some were discarded.
func forgotten(rec *sim.Recording) string {
	if rec.Whole == 0 {
		return ""
	}
	return "; messages from before " + words.Seconds(rec.Whole) + " are not kept"
}

// lengthOf returns the length of a run. If the run was interrupted, it adds the planned length.
func lengthOf(rec *sim.Recording) string {
	if rec.Interrupted {
		return words.Seconds(rec.Virtual) + " of " + words.Seconds(rec.Scenario.For)
	}
	return words.Seconds(rec.Virtual)
}

func lostFigure(rec *sim.Recording, lost int) figure {
	acknowledged := 0
	for i, c := range rec.Scenario.Clients {
		if c.Writes && i < len(rec.Clients) {
			acknowledged += rec.Clients[i].Acknowledged
		}
	}
	return figure{"Lost writes", words.Thousands(lost), "of " + words.Thousands(acknowledged) + " acknowledged", toneIf(lost > 0)}
}

func toneIf(bad bool) string { return map[bool]string{true: "bad"}[bad] }

// invariantsFigure counts the violated invariants. Violations that the scenario is about do not count as failures.
func invariantsFigure(rec *sim.Recording) figure {
	count := func(violations []sim.Violation) int {
		names := map[string]bool{}
		for _, v := range violations {
			names[v.Invariant] = true
		}
		return len(names)
	}
	broken, intended := count(rec.Violations), count(rec.Broken)
	switch {
	case broken > 0:
		return figure{"Invariants", words.Thousands(broken) + " broken", "which should always hold", "bad"}
	case intended > 0:
		return figure{Name: "Invariants", Value: words.Thousands(intended) + " broken", Note: "as intended"}
	}
	return figure{Name: "Invariants", Value: "held", Note: "after every step"}
}

// judgedOf returns the verdicts on expectations, followed by the violations. Repeated violations are merged.
func judgedOf(rec *sim.Recording) (all []judged) {
	for _, o := range rec.Expectations {
		j := judged{Sign: "✓", Verdict: "holds", Tone: "good", Name: words.Printable(o.Name), At: o.At}
		switch {
		case o.Open:
			j.Sign, j.Verdict, j.Tone = "–", "not decided", ""
		case !o.Passed:
			j.Sign, j.Verdict, j.Tone, j.Note = "✗", "failed", "bad", words.Printable(o.Message)
		}
		all = append(all, j)
	}
	all = append(all, breaches(rec.Violations, "broken", "bad")...)
	return append(all, breaches(rec.Broken, "broken, as intended", "")...)
}

func breaches(violations []sim.Violation, verdict, tone string) (all []judged) {
	first := map[string]int{}
	times := map[string]int{}
	for _, v := range violations {
		key := v.Invariant + "\x00" + v.Message
		if times[key]++; times[key] > 1 {
			continue
		}
		first[key] = len(all)
		all = append(all, judged{"✗", verdict, tone, words.Printable(v.Invariant), words.Printable(v.Message), words.Printable(v.Why), v.At})
	}
	for key, n := range times {
		if n > 1 {
			all[first[key]].Note += ", and " + words.Count(n-1, "time") + " more"
		}
	}
	return all
}

// waterfall is a failover, divided into its phases.
type waterfall struct {
	Run         int
	Set, Cause  string
	CauseSeq    int
	Who         string
	At          time.Duration
	From, Until int64 // the period to show in the chart, in microseconds
	Phases      []phase
	Recovered   bool
	Recovery    time.Duration
	Failed      bool   // … and there was no other end
	End         string // how it ended, if not with a recovery
	Lost        int
	NoneLost    string
}

type phase struct {
	Name     string
	Took     time.Duration
	X, Width string
	Seq      int
}

func waterfalls(run int, rec *sim.Recording) (all []waterfall) {
	for _, f := range rec.Failovers {
		w := waterfall{Run: run, Set: words.Printable(report.Subject(f.Set, f.Part)), Cause: words.Printable(f.Cause), CauseSeq: f.CauseSeq, At: f.At, Recovered: f.Recovered,
			Recovery: f.Recovery, Failed: f.Failed(), End: words.Printable(report.Unrecovered(&f)), Lost: f.LostWrites, NoneLost: report.NoneLost(&f)}
		next := f.NewPrimary
		if next == "" {
			next = "none"
		}
		w.Who = words.Printable(f.OldPrimary + " → " + next)
		var whole, passed time.Duration
		for _, p := range f.Phases {
			whole += p.Took
		}
		whole = max(whole, time.Microsecond)
		for _, p := range f.Phases {
			w.Phases = append(w.Phases, phase{words.Printable(p.Name), p.Took, share(passed, whole), share(p.Took, whole), p.Seq})
			passed += p.Took
		}
		margin := max(whole/5, 100*time.Millisecond)
		w.From, w.Until = (f.At - margin).Microseconds(), (f.At + whole + margin).Microseconds()
		all = append(all, w)
	}
	return all
}

// Why returns the explanation of the scenario's purpose, in paragraphs.
func (p *page) Why() (paragraphs []string) {
	for text := range strings.SplitSeq(strings.TrimSpace(p.About), "\n\n") {
		paragraphs = append(paragraphs, words.Printable(strings.Join(strings.Fields(text), " ")))
	}
	return paragraphs
}
