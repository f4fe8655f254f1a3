package rehearse

import (
	"fmt"
	"io"
	"strings"
	"time"

	"statefulsim/controller/words"
)

// Text writes the report for people. The error is that of w.
func (r *Report) Text(w io.Writer) error {
	var b strings.Builder
	line := func(format string, args ...any) { b.WriteString(words.Printable(fmt.Sprintf(format, args...)) + "\n") }
	line("Rehearsal %s, seed %d", r.Scenario, r.Seed)
	line("%s  %s", r.verdict(), strings.Join(r.Reasons(), "; "))
	if !r.Struck {
		_, err := io.WriteString(w, b.String())
		return err
	}
	line("")
	line("Disaster")
	for _, what := range r.Disaster {
		line("  at %s: %s", words.Instant(time.Duration(r.At)), what)
	}
	line("")
	line("Data")
	line("  %s", r.Loss.String())
	for _, wrong := range r.Wrong {
		line("  wrong: %s", wrong)
	}
	for _, note := range r.notes() {
		line("  %s: %s", note.about, note.says)
	}
	line("")
	line("Time")
	for _, p := range r.Phases {
		line("  %s", strings.TrimRight(fmt.Sprintf("%-*s  %13s  %s", r.names(), p.Name, words.Length(time.Duration(p.Took)), assumption(p)), " "))
	}
	line("  %s", r.total())
	if r.Failure != nil {
		line("")
		line("The runbook fails at %s", r.Failure.At)
		line("  $ %s", r.Failure.Does)
		line("  %s", r.Failure.Error)
		if r.Failure.Container != "" {
			line("  %s", r.Failure.Container)
		}
		for _, l := range r.Failure.NotReached {
			line("  not reached: %s", l.Does)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func assumption(p Phase) string {
	if p.Assumed {
		return "assumed"
	}
	return ""
}

// names returns the width of the names of phases.
func (r *Report) names() int {
	width := len("recovered after")
	for _, p := range r.Phases {
		width = max(width, len(p.Name))
	}
	return width
}

func (r *Report) total() string {
	if !r.Recovered {
		return "not recovered"
	}
	without := map[bool]string{true: "  without the data"}[r.Loss.Everything]
	return fmt.Sprintf("%-*s  %13s%s", r.names(), "recovered after", words.Length(time.Duration(r.Took)), without)
}

// String describes the loss in a sentence.
func (l Loss) String() string {
	later := ""
	if l.Later > 0 {
		later = fmt.Sprintf("; %s that %s acknowledged after the disaster %s lost too", words.Count(l.Later, "write"), words.Plural(l.Later, "was", "were"), words.Plural(l.Later, "is", "are"))
	}
	if l.OnDisk > 0 {
		later += fmt.Sprintf("; %s %s still on a disk, but no member of the database serves %s", words.Thousands(l.OnDisk), words.Plural(l.OnDisk, "is", "are"), words.Plural(l.OnDisk, "it", "them"))
	}
	switch {
	case !l.Known:
		return "unknown: no client wrote to a database before the disaster" + later
	case l.Everything:
		return fmt.Sprintf("everything is lost: none of the %s was recovered", words.Count(l.Of, "acknowledged write")) + later
	case l.Writes == 0:
		return fmt.Sprintf("nothing is lost: all %s are there", words.Count(l.Of, "acknowledged write")) + later
	}
	return fmt.Sprintf("the last %s are lost: %s of %s", words.Length(time.Duration(l.Span)), words.Thousands(l.Writes), words.Count(l.Of, "acknowledged write")) + later
}

func (r *Report) verdict() string {
	if r.Passed {
		return "PASS"
	}
	return "FAIL"
}

// Reasons returns what decides the verdict: each goal, and whatever else went wrong.
func (r *Report) Reasons() (all []string) {
	if !r.Struck {
		return []string{"the disaster did not happen: " + r.Missed}
	}
	if r.Failure != nil {
		all = append(all, "the runbook cannot be completed")
	}
	if len(r.Unserved) > 0 {
		all = append(all, "not served at the end: "+strings.Join(r.Unserved, ", "))
	}
	if len(r.Down) > 0 {
		all = append(all, "no Ready pod at the end: "+strings.Join(r.Down, ", "))
	}
	switch {
	case r.Inconclusive:
		all = append(all, "the data was not recovered, but a tool that copies or restores it is not simulated, so this says nothing about the runbook")
	case r.Loss.Everything:
		all = append(all, "the data was not recovered")
	case len(r.Loss.Tables) > 0:
		all = append(all, "nothing was recovered of "+words.And(r.Loss.Tables))
	}
	if r.Undecided {
		all = append(all, "undecided: the result depends on what is not simulated")
	}
	if len(r.Wrong) > 0 {
		all = append(all, "clients read wrong data")
	}
	if r.Unpaged {
		all = append(all, r.Alerts.Unpaged()[0].Silence()+" ("+r.Alerts.DoubtClause()+")")
	}
	for _, g := range r.Goals {
		all = append(all, g.String())
	}
	if len(all) == 0 {
		all = append(all, "recovered; the rehearsal sets no goals")
	}
	if r.Passed && len(r.leftOut) > 0 {
		all = append(all, "not simulated: "+r.leftOut.Summary())
	}
	if r.Provided {
		all = append(all, "this holds only if the assumed and unsimulated parts work: check them")
	}
	return all
}

// String returns "data-loss goal missed (at most 15 min)".
func (g Goal) String() string {
	most, met := "at most "+words.Length(time.Duration(g.Want)), "met"
	if g.Want == 0 {
		most = "zero"
	}
	if !g.Met {
		met = "missed"
	}
	return goalNames[g.Name] + " goal " + met + " (" + most + ")"
}

// goalNames are what people call the goals, by their keys in a scenario.
var goalNames = map[string]string{"loses": "data-loss", "takes": "recovery-time"}

// note is a remark about the data.
type note struct{ about, says string }

func (r *Report) notes() (all []note) {
	for _, of := range []struct {
		about string
		lines []string
	}{{"not simulated", r.Silent}, {"assumed", r.Trust}, {"why", r.Why}} {
		for _, says := range of.lines {
			all = append(all, note{of.about, says})
		}
	}
	return all
}
