//go:build !js

package explore

import (
	"fmt"

	"statefulsim/sim/view/termtext"
)

// mostTold is the maximum number of failures to describe individually.
const mostTold = 10

// Text reports what was found, after a head that says what was searched. replay is as for Finding.Text.
func (s *Summary) Text(head string, width int, replay func(*Result) string) string {
	page := termtext.Page{Width: width}
	page.Line("%s: %d broke nothing, %d broke something", head, s.Passed, s.Seeds-s.Passed)
	if told := s.Alerts.Answer("seed"); told != "" {
		page.Paragraph("Alerts: ", told)
		if r := s.Alerts.First; r != nil && r.Verdict == Passed {
			page.Paragraph("  ", fmt.Sprintf("seed %d: %s", r.Seed, r.Alerts.Unpaged))
			page.Line("  to shrink and save such seeds, add --alerts-must")
		}
	}
	text := page.String()
	for _, f := range s.Found[:min(len(s.Found), mostTold)] {
		text += f.Text(replay)
	}
	if more := len(s.Found) - mostTold; more > 0 {
		text += fmt.Sprintf("\n… and %d more\n", more)
	}
	return text
}

// Text reports a finding, after an empty line. replay returns the command that runs its scenario, or "" if that could
// not be saved. It is nil if no scenarios are saved.
func (f Finding) Text(replay func(*Result) string) string {
	text := fmt.Sprintf("\nseed %d", f.Seed)
	if f.Seeds > 1 {
		text += fmt.Sprintf(" and %d more", f.Seeds-1)
	}
	text += fmt.Sprintf(": %s", f.Verdict)
	if f.Invariant != "" {
		text += fmt.Sprintf(", %s at %.3f s", f.Invariant, f.At)
	}
	text += "\n  " + termtext.Harmless(f.Message) + "\n"
	if f.Scenario == "" || replay == nil {
		return text
	}
	left := fmt.Sprintf("shrunk to %d of %d steps", f.Steps, f.Drawn)
	if f.Steps == 0 {
		left = "no step is needed"
	}
	if command := replay(&f.Result); command != "" {
		return text + fmt.Sprintf("  %s; replay: %s\n", left, command)
	}
	return text + fmt.Sprintf("  %s; this scenario, which could not be written to a file, replays it:\n\n%s\n",
		left, termtext.Harmless(f.Scenario))
}
