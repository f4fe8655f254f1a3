package html

import (
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
)

// details is what the page says about a run below the story and the chart. Empty lists are null.
type details struct {
	About     []string    `json:"about"` // paragraphs
	Links     []string    `json:"links"`
	Failovers []waterfall `json:"failovers"`
	Judged    []judged    `json:"judged"`
	Figures   []figure    `json:"figures"`
	Headlines []line      `json:"headlines"`
	Tables    []table     `json:"tables"`
	Commands  []command   `json:"commands"`
	Reproduce string      `json:"reproduce"`
	YAML      string      `json:"yaml"`
	Hash      string      `json:"hash"` // of the trace
}

type (
	// judged is the verdict on an expectation or an invariant.
	judged struct {
		Sign    string         `json:"sign"` // a sign and a word, so that colour is not needed
		Verdict string         `json:"verdict"`
		Tone    narration.Tone `json:"tone"`
		Name    string         `json:"name"`
		Note    string         `json:"note,omitempty"`
		Why     string         `json:"why,omitempty"`
		At      micros         `json:"at"`
	}
	// waterfall is a failover, divided into its phases.
	waterfall struct {
		Set      string  `json:"set"`
		Who      string  `json:"who"`
		Cause    string  `json:"cause"`
		CauseSeq int     `json:"causeSeq"`
		At       micros  `json:"at"`
		Phases   []phase `json:"phases"`
		End      figure  `json:"end"` // the recovery time, or how else it ended
		Lost     figure  `json:"lost"`
	}
	phase struct {
		Name string `json:"name"`
		Took micros `json:"took"`
		Seq  int    `json:"seq"`
	}
	// table has a head and rows. The page marks the cells that begin with a cross.
	table struct {
		Title string     `json:"title"`
		Rows  [][]string `json:"rows"`
		Bad   [][2]int   `json:"bad,omitempty"` // the rows and columns of cells with bad news
	}
	command struct {
		At     micros `json:"at"`
		Typed  string `json:"typed"`
		Output string `json:"output"`
	}
)

func detailsOf(rec *record.Recording, c report.Context) details {
	d := details{
		About: paragraphs(rec.Scenario.Why), Failovers: waterfalls(rec), Judged: judgedOf(rec), Figures: figures(rec, c), Headlines: headlines(rec),
		Tables: slices.Concat(alertTables(rec), []table{clientsTable(rec)}, linkTables(rec), partTables(rec), []table{podsTable(rec)}), Reproduce: words.Printable(c.Reproduce), YAML: yamlOf(rec.Scenario), Hash: rec.Hash,
	}
	if leftOut := inventory.OfRun(rec).AtLeast(inventory.Note); len(leftOut) > 0 {
		t := table{Title: "Not simulated", Rows: [][]string{{"What", "Why", "Details"}}}
		for _, e := range leftOut {
			t.add(e.What(), e.Why(), e.Detail)
		}
		d.Tables = append(d.Tables, t)
	}
	for _, link := range rec.Scenario.Links {
		d.Links = append(d.Links, words.Printable(link))
	}
	for _, c := range report.Commands(rec) {
		var output strings.Builder
		for _, line := range c.Lines {
			output.WriteString(tabbed(line) + "\n")
		}
		d.Commands = append(d.Commands, command{us(c.Typed.At), words.Printable(c.Typed.Detail), output.String()})
	}
	return d
}

// figures returns the figures of a run as a test.
func figures(rec *record.Recording, c report.Context) (all []figure) {
	held := 0
	for _, o := range rec.Expectations {
		if o.Passed {
			held++
		}
	}
	if n := len(rec.Expectations); n > 0 {
		all = append(all, figure{"Expectations", words.Thousands(held) + " of " + words.Thousands(n), "met", badIf(held < n)})
	}
	all = append(all, invariantsFigure(rec))
	if len(rec.Old) > 0 {
		all = append(all, figure{"Old reads", words.Thousands(len(rec.Old)), "missed a confirmed write", narration.Bad})
	}
	seed := figure{Label: "Seed", Value: strconv.FormatUint(rec.Seed, 10), Note: "gives the same run again"}
	if c.Runs > 0 {
		seed.Note = words.Count(c.Runs, "run") + " with this seed, " + words.Count(c.DistinctTraces, "different trace")
	}
	return append(all, eventsFigure(rec), seed)
}

func badIf(bad bool) narration.Tone { return map[bool]narration.Tone{true: narration.Bad}[bad] }

func eventsFigure(rec *record.Recording) figure {
	note := "in " + words.Span(rec.Virtual)
	if rec.Interrupted {
		note += " of " + words.Span(rec.Scenario.For)
	}
	note += " of virtual time"
	if rec.Whole > 0 {
		note += "; messages from before " + words.Clock(rec.Whole, rec.Virtual) + " are not kept"
	}
	return figure{Label: "Events", Value: words.Thousands(rec.Total()), Note: note}
}

// invariantsFigure counts the violated invariants. Violations that the scenario is about do not count as failures.
func invariantsFigure(rec *record.Recording) figure {
	count := func(violations []record.Violation) int {
		names := map[string]bool{}
		for _, v := range violations {
			names[v.Invariant] = true
		}
		return len(names)
	}
	broken, intended := count(rec.Violations), count(rec.Broken)
	switch {
	case broken > 0:
		return figure{"Invariants", words.Thousands(broken) + " broken", "which should always hold", narration.Bad}
	case intended > 0:
		return figure{Label: "Invariants", Value: words.Thousands(intended) + " broken", Note: "as intended"}
	}
	return figure{Label: "Invariants", Value: "held", Note: "after every step"}
}

// judgedOf returns the verdicts on expectations, followed by the violations. Repeated violations are merged.
func judgedOf(rec *record.Recording) (all []judged) {
	for _, o := range rec.Expectations {
		j := judged{Sign: "✓", Verdict: "holds", Tone: narration.Good, Name: words.Printable(o.Name), At: us(o.At)}
		switch {
		case o.Open:
			j.Sign, j.Verdict, j.Tone = "–", "not decided", narration.Plain
		case !o.Passed:
			j.Sign, j.Verdict, j.Tone, j.Note = "✗", "failed", narration.Bad, words.Printable(o.Message)
		}
		all = append(all, j)
	}
	all = append(all, breaches(rec.Violations, "broken", narration.Bad)...)
	return append(all, breaches(rec.Broken, "broken, as intended", narration.Plain)...)
}

func breaches(violations []record.Violation, verdict string, tone narration.Tone) (all []judged) {
	first := map[string]int{}
	times := map[string]int{}
	for _, v := range violations {
		key := v.Invariant + "\x00" + v.Message
		if times[key]++; times[key] > 1 {
			continue
		}
		first[key] = len(all)
		all = append(all, judged{"✗", verdict, tone, words.Printable(v.Invariant), words.Printable(v.Message), words.Printable(v.Why), us(v.At)})
	}
	for key, n := range times {
		if n > 1 {
			all[first[key]].Note += " (" + words.Count(n, "time") + ")"
		}
	}
	return all
}

func waterfalls(rec *record.Recording) (all []waterfall) {
	for i := range rec.Failovers {
		f := &rec.Failovers[i]
		w := waterfall{
			Set: words.Printable(record.InCluster(report.Subject(f.Set, f.Part), f.Cluster)), Who: succession(f.OldPrimary, f.NewPrimary), Cause: words.Printable(f.Cause), CauseSeq: f.CauseSeq, At: us(f.At),
			Phases: []phase{}, End: figure{Label: "recovery time", Value: exact(f.Recovery)}, Lost: figure{Value: report.NoneLost(f)},
		}
		if !f.Recovered {
			w.End = figure{Label: words.Printable(report.Unrecovered(f)), Tone: badIf(f.Failed())}
		}
		if note := report.NoDowntime(rec, f); note != "" {
			w.Who += ". " + note
		}
		if f.LostWrites > 0 {
			w.Lost = figure{Value: words.Count(f.LostWrites, "confirmed write") + " lost", Tone: narration.Bad}
		}
		for _, p := range f.Phases {
			w.Phases = append(w.Phases, phase{words.Printable(p.Name), us(p.Took), p.Seq})
		}
		all = append(all, w)
	}
	return all
}

func clientsTable(rec *record.Recording) table {
	t := table{Title: "Clients", Rows: [][]string{{"Name", "Confirmed", "Failed", "Unknown", "Lost"}}}
	for _, c := range rec.Clients {
		lost := words.Thousands(c.Lost)
		if c.Lost > 0 {
			lost, t.Bad = "✗ "+lost, append(t.Bad, [2]int{len(t.Rows), 4})
		}
		t.add(c.Name, words.Thousands(c.Acknowledged), words.Thousands(c.Failed), words.Thousands(c.Unknown), lost)
	}
	return t
}

// alertTables returns what the alerting rules did, and which of them say nothing about the run.
func alertTables(rec *record.Recording) []table {
	v := rec.Alerts
	if v == nil {
		return nil
	}
	lines := table{Title: "Alerts", Rows: [][]string{{"Time", "What", "Severity", "After", "Remark"}}}
	for _, l := range report.AlertLines(rec, true) {
		lines.add(l.Time, l.What, l.Severity, l.After, l.Remark)
	}
	alarms := table{Title: "False alarms", Rows: [][]string{{"Alert", "Why it fired"}}}
	for _, a := range v.FalseByName() {
		alarms.add(a.Alert, a.Why())
	}
	silent := table{Title: "Rules whose silence means nothing", Rows: [][]string{{"Alert", "Why"}}}
	for _, r := range v.CannotFire {
		silent.add(r.Alert, "cannot fire: "+r.Why)
	}
	for _, r := range v.NotJudged {
		silent.add(r.Alert, "not judged: "+r.Reason())
	}
	return []table{lines, alarms, silent}
}

// linkTables returns what the links between clusters have carried, if anything.
func linkTables(rec *record.Recording) []table {
	if rows := report.LinkRows(rec); len(rows) > 0 {
		return []table{{Title: "Links between clusters", Rows: append([][]string{{"Between", "Carried", "Cost", "Longest queue"}}, rows...)}}
	}
	return nil
}

func podsTable(rec *record.Recording) table {
	t := table{Title: "Pods at the end", Rows: [][]string{{"Name", "Ready", "Status", "Restarts", "Node", "Zone", "Role", "Volume"}}}
	for _, p := range rec.Pods {
		ready := map[bool]string{true: "✓ yes", false: "✗ no"}[p.Ready]
		if !p.Ready {
			t.Bad = append(t.Bad, [2]int{len(t.Rows), 1})
		}
		t.add(record.InCluster(qualified(p.Namespace, p.Name), p.Cluster), ready, p.Phase, strconv.Itoa(int(p.Restarts)), p.Node, p.Zone, p.Role, words.Short(p.Volume))
	}
	return t
}

func (t *table) add(cells ...string) {
	for i := range cells {
		cells[i] = words.Printable(cells[i])
	}
	t.Rows = append(t.Rows, cells)
}
