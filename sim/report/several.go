package report

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"slices"
	"strconv"
	"time"

	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/requests"
)

// Row is one of several runs in a table of them.
type Row struct {
	Name, Variant string
	Verdict       string        // "PASS", "FAIL" or "STOPPED"
	Failovers     int           // the number of failovers
	Recovery      time.Duration // the longest of the failovers that recovered
	Stuck         int           // failovers that did not recover
	LostWrites    int
	Wall          time.Duration
	Parting       string // where it diverges from the first run of its file, and the consequences; "" for the first run

	Writes  bool          // it has clients that write
	Outage  time.Duration // the longest time for which one of them had no success
	Median  time.Duration // of the times that their acknowledged writes took
	Changed bool          // another member became the primary
}

// RowBeside summarizes a run, and compares it with the first run of its file, which is nil for the first run itself.
func RowBeside(first, rec *sim.Recording) Row {
	row := RowOf(rec)
	if first != nil {
		row.Parting = Compare(first, rec, sim.Normal, [2]string{}).Short()
	}
	return row
}

// RowOf summarizes a run.
func RowOf(rec *sim.Recording) Row {
	row := Row{Name: rec.Scenario.Name, Variant: rec.Scenario.Variant, Verdict: "FAIL", Failovers: len(rec.Failovers), Wall: rec.Wall}
	switch {
	case rec.Interrupted:
		row.Verdict = "STOPPED"
	case rec.Passed():
		row.Verdict = "PASS"
	}
	for i := range rec.Failovers {
		switch f := &rec.Failovers[i]; {
		case f.Recovered:
			row.Recovery = max(row.Recovery, f.Recovery)
		case f.Failed():
			row.Stuck++
		}
	}
	row.LostWrites = requests.Lost(rec)
	if row.Outage, row.Writes = longestOutage(rec); row.Writes {
		row.Median = medianWrite(rec)
	}
	row.Changed = slices.ContainsFunc(rec.Failovers, func(f sim.Failover) bool { return f.NewPrimary != "" && f.NewPrimary != f.OldPrimary })
	return row
}

// Table writes the results of several runs, one line each. The error is that of w.
func Table(w io.Writer, rows []Row, o Options) error {
	p := newPage(w, o)
	p.heading("All runs")
	t := &table{numbers: map[int]bool{3: true, 4: true, 5: true}}
	t.row("scenario", "variant", "verdict", "recovery", "lost writes", "wall time")
	passed := 0
	for _, row := range rows {
		if row.Verdict == "PASS" {
			passed++
		}
		t.row(row.Name, row.Variant, row.Verdict, row.recovery(), strconv.Itoa(row.LostWrites), words.Seconds(row.Wall.Round(time.Millisecond)))
	}
	p.table(t)
	if g := gridOf(rows); g != nil {
		p.grid(g)
	} else {
		p.divergences(rows)
	}
	p.gap()
	p.put(plain(strconv.Itoa(passed) + " of " + words.Count(len(rows), "run") + " passed"))
	return p.out.Flush()
}

// divergences writes where each run diverges from the first of its file.
func (p *page) divergences(rows []Row) {
	for i, row := range rows {
		if row.Parting == "" {
			continue
		}
		if rows[i-1].Parting == "" {
			p.gap()
			p.put(plain("  "), plain("compared with "+rows[i-1].name()+":"))
		}
		p.put(plain("    "), bold(row.name()+"  "), plain(row.Parting))
	}
}

// name returns the name of a run among those of its file.
func (r *Row) name() string { return cmp.Or(r.Variant, r.Name) }

// recovery returns the longest time to recover, or that there was no recovery.
func (r *Row) recovery() string {
	switch {
	case r.Stuck > 0:
		return "never"
	case r.Recovery > 0:
		return words.Seconds(r.Recovery.Round(time.Millisecond))
	}
	return ""
}

// JSONLine writes the Document of one of several runs on one line. The error is that of w.
func JSONLine(w io.Writer, rec *sim.Recording, c Context) error {
	var indented, line bytes.Buffer
	if err := JSON(&indented, rec, c); err != nil {
		return err
	}
	if err := json.Compact(&line, indented.Bytes()); err != nil {
		return err
	}
	_, err := w.Write(append(line.Bytes(), '\n'))
	return err
}
