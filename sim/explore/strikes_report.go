//go:build !js

package explore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/view/termtext"
)

// StrikesReport is the answer of sim rehearse --explore.
type StrikesReport struct {
	Strikes []Strike // the earliest first
	Worst   Worst
	Took    time.Duration
}

// Run has workers run every rehearsal. Each worker must answer task i by calling [Strikes.Strike] with i.
// With mustPage, a rehearsal fails if it pages nobody. With an error, the report has the rehearsals that were finished.
func (s *Strikes) Run(ctx context.Context, workers fleet.Fleet, mustPage bool,
	progress func(done int)) (StrikesReport, error) {
	began := time.Now()
	found, err := fleet.Collect[Strike](ctx, workers, slices.Values(s.Order()), progress)
	if mustPage {
		for i := range found {
			found[i].Report.MustPage()
		}
	}
	return StrikesReport{Strikes: found, Worst: WorstOf(found), Took: time.Since(began)}, err
}

// Failed counts the disasters that happened, and whose rehearsal did not pass.
func (r StrikesReport) Failed() int { return len(r.Strikes) - r.Worst.Passed - r.Worst.Missed }

// Case is a strike that is worth a scenario of its own.
type Case struct {
	ID     string // for the name of its file, such as "worst-data"
	Title  string
	Strike *Strike
}

// Cases returns one strike for each way in which the rehearsals went worst.
func (w Worst) Cases() (all []Case) {
	add := func(id string, strike *Strike, title string, args ...any) {
		all = append(all, Case{ID: id, Title: fmt.Sprintf(title, args...), Strike: strike})
	}
	if w.Data != nil {
		add("worst-data", w.Data, "The worst loss: %s", w.Data.Report.Loss)
	}
	if w.Time != nil {
		add("worst-time", w.Time, "The longest recovery: %s", words.Length(time.Duration(w.Time.Report.Took)))
	}
	for i, stop := range w.Stops {
		add(fmt.Sprintf("runbook-%d", i+1), stop.Strikes[0], "The runbook fails at %s, after %s\n  $ %s\n  %s",
			stop.At, words.Count(len(stop.Strikes), "disaster"), stop.Does, stop.Error)
	}
	if w.Unpaged != nil {
		add("unpaged", w.Unpaged, "The first disaster that pages nobody")
	}
	if len(w.Unserved) > 0 {
		add("not-served", w.Unserved[0], "The runbook completes but leaves clients unserved after %s",
			words.Count(len(w.Unserved), "disaster"))
	}
	return all
}

// Text returns the report. replays has the command for each of the worst cases, by its ID.
func (r StrikesReport) Text(scenario string, width int, replays map[string]string) string {
	page := termtext.Page{Width: width}
	page.Line("%s: the disaster at %s, in %.1f s\n", scenario, words.Count(len(r.Strikes), "moment"), r.Took.Seconds())
	page.Line("%6d  recovered and met the goals", r.Worst.Passed)
	page.Line("%6d  did not", r.Failed())
	if r.Worst.Missed > 0 {
		page.Line("%6d  had no disaster: the target did not exist", r.Worst.Missed)
	}
	if told := r.Worst.Alerts.Answer("rehearsal"); told != "" {
		page.Line("")
		page.Paragraph("Alerts: ", told)
	}
	for _, c := range r.Worst.Cases() {
		page.Line("\n%s", c.Title)
		page.Line("  the disaster at %.3f s, %s", time.Duration(c.Strike.At).Seconds(), c.Strike.When)
		page.Line("  replay: %s", replays[c.ID])
	}
	return page.String()
}
