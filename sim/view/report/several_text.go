package report

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
)

// Several is the text about several runs: the answer, a table, the story of the first run of a file, a sentence for each run, and why those failed that did. With Options.Details it
// is only the summary below the runs' own reports. It keeps no recording but the first of the current file.
type Several struct {
	Options
	rows     []Row
	notes    []string          // what is not simulated, each once
	failures bytes.Buffer      // the text about the failed runs
	first    *record.Recording // of the current file; only with Details
	story    bytes.Buffer      // the moments of the first run; only without Details
}

// Add adds a run.
func (s *Several) Add(rec *record.Recording, c Context) {
	n := narrated(rec)
	row := RowTold(rec, n)
	row.Context = c
	if len(s.rows) == 0 && !s.Details {
		p := newPage(&s.story, s.Options)
		p.moments(n.Moments, rec.Virtual, false)
		p.out.Flush()
	}
	switch {
	case !s.Details:
		s.explain(rec, &row)
	case s.first != nil && s.first.Scenario.File == rec.Scenario.File:
		row.Parting = Compare(s.first, rec, record.Normal, [2]string{}).Short()
	default:
		s.first = rec
	}
	s.rows = append(s.rows, row)
}

// explain keeps what a reader must learn of a run even without its report.
func (s *Several) explain(rec *record.Recording, row *Row) {
	for _, g := range inventory.OfScripts(rec) {
		if note := g.String(); !slices.Contains(s.notes, note) {
			s.notes = append(s.notes, note)
		}
	}
	if row.Outcome.Word != narration.Fail {
		return
	}
	p := newPage(&s.failures, s.Options)
	p.gap()
	p.put(result(narration.Fail), plain("  "), bold(titleOf(rec)))
	p.failures(rec)
	p.stuck(rec, row.Context)
	p.whole(plain("reproduce: " + row.Reproduce))
	p.out.Flush()
}

// Write writes the text. The error is that of w.
func (s *Several) Write(w io.Writer) error {
	if len(s.rows) == 0 {
		return nil
	}
	p := newPage(w, s.Options)
	if s.Details {
		p.put(bold("All runs"))
	} else {
		p.answer(s.rows)
		p.gap()
	}
	p.runs(s.rows)
	if !oneFile(s.rows) {
		s.story.Reset()
	}
	p.sentences(s.rows, s.story.Bytes())
	if g := gridOf(s.rows); g != nil {
		p.grid(g)
	} else {
		p.divergences(s.rows)
	}
	p.out.Write(s.failures.Bytes())
	p.gap()
	for _, note := range s.notes {
		p.put(plain("note: " + note))
	}
	p.put(plain(tally(s.rows) + "."))
	if !s.Details {
		p.whole(faint("the first run alone: " + s.rows[0].Reproduce))
		p.put(faint("all details: add -v"))
	}
	return p.out.Flush()
}

// answer writes the first line: which runs failed, or else what happened in the first run of a file.
func (p *page) answer(rows []Row) {
	var failed []string
	for i := range rows {
		if rows[i].Outcome.Word == narration.Fail {
			failed = append(failed, rows[i].name(rows))
		}
	}
	some := words.Thousands(len(failed)) + " of " + words.Count(len(rows), "run")
	if len(failed) > mostNamed {
		failed = append(failed[:mostNamed-1], words.Thousands(len(failed)-mostNamed+1)+" more")
	}
	switch first := &rows[0]; {
	case len(failed) > 0:
		p.put(bad(some + " failed: " + strings.Join(failed, "; ") + "."))
	case oneFile(rows):
		line := headline(&first.Outcome)
		p.put(piece{first.name(rows) + ": " + line.text, line.style})
	default:
		p.put(bold(tally(rows) + "."))
	}
}

// mostNamed is the most failed runs that the first line names.
const mostNamed = 3

// tally says how many runs went as their scenarios expect.
func tally(rows []Row) string {
	return strconv.Itoa(passed(rows)) + " of " + words.Count(len(rows), "run") + " went as expected"
}

// passed counts the runs that went as their scenarios expect.
func passed(rows []Row) (n int) {
	for i := range rows {
		if rows[i].expected() {
			n++
		}
	}
	return n
}

// runs writes a line for each run, with as many of its figures as the page has room for: the sentences follow.
func (p *page) runs(rows []Row) {
	labels := labelsOf(rows)
	for len(labels) > 0 && !p.fits(runsTable(rows, labels)) {
		labels = labels[:len(labels)-1]
	}
	p.table(runsTable(rows, labels))
}

// runsTable says whether runs went as expected only if one did not.
func runsTable(rows []Row, labels []string) *table {
	t := &table{}
	repeated := slices.ContainsFunc(rows, func(r Row) bool { return r.Runs > 0 })
	judged := passed(rows) < len(rows)
	head := slices.Concat([]string{"Run"}, labels)
	if judged {
		head = append(head, "As expected")
	}
	if repeated {
		head = append(head, "Repeated")
	}
	t.row(head...)
	for i := range rows {
		r := &rows[i]
		cells := []piece{plain(r.name(rows))}
		for _, label := range labels {
			cells = append(cells, figure(&r.Outcome, label))
		}
		switch {
		case !r.expected():
			cells = append(cells, result(r.Outcome.Word))
		case judged:
			cells = append(cells, faint("yes"))
		}
		if repeated {
			cells = append(cells, repeats(r.Context))
		}
		t.styled(cells...)
	}
	return t
}

// labelsOf returns the labels of the figures of all runs, each once. Those that runs have in the same place stay together.
func labelsOf(rows []Row) (labels []string) {
	place := map[string]int{}
	for i := range rows {
		for j, f := range rows[i].Outcome.Figures {
			if !slices.Contains(labels, f.Label) {
				labels, place[f.Label] = append(labels, f.Label), j
			}
		}
	}
	slices.SortStableFunc(labels, func(a, b string) int { return place[a] - place[b] })
	return labels
}

// figure returns the value of a figure, which is empty if the outcome has no such figure.
func figure(o *narration.Outcome, label string) piece {
	for _, f := range o.Figures {
		if f.Label == label {
			return toned(f.Tone, f.Value)
		}
	}
	return piece{}
}

// sentences writes the headline of each run, below its title and what runs if these are its own. story is the moments of the first; it may be empty.
func (p *page) sentences(rows []Row, story []byte) {
	p.gap()
	for i := range rows {
		r := &rows[i]
		name, sentence := bold(r.name(rows)+": "), toned(r.Outcome.Tone, r.Outcome.Headline)
		title := r.Title
		if i == 0 || r.Lineup != rows[i-1].Lineup {
			title = strings.TrimSpace(title + aside(r.Lineup))
		}
		if len(story) == 0 && (title == "" || i > 0 && title == rows[i-1].Title) {
			p.hang(name, sentence)
		} else {
			p.hang(name, faint(title))
			p.out.Write(story)
			p.put(plain("  → "), sentence)
		}
		if p.told(&r.Outcome); len(story) > 0 {
			story = nil
			p.gap()
		}
	}
}

// divergences writes where each run diverges from the first of its file.
func (p *page) divergences(rows []Row) {
	for i, row := range rows {
		if row.Parting == "" {
			continue
		}
		if rows[i-1].Parting == "" {
			p.heading("Compared with " + rows[i-1].name(rows))
		}
		p.put(bold("  "+row.name(rows)+"  "), plain(row.Parting))
	}
}

// name returns the name of a run among others: that of its scenario is left out if they all share it.
func (r *Row) name(rows []Row) string {
	if oneFile(rows) {
		return cmp.Or(r.Variant, r.Name)
	}
	return r.Name + aside(r.Variant)
}

func oneFile(rows []Row) bool {
	return !slices.ContainsFunc(rows, func(r Row) bool { return r.Name != rows[0].Name })
}
