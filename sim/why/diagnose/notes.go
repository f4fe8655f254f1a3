package diagnose

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/rehearse"
	"statefulsim/sim/why"
)

// Notes returns what is wrong though nothing is stuck by it, the worst first: what is not simulated, writes that are missing at the end, volumes that began empty, what a drill says
// of the copies, and when to look for what has passed.
func (a *Answer) Notes() []string {
	if a.dump {
		return a.notesOnDump()
	}
	rec, name := a.rec, a.name
	var lines, earlier []string
	atEnd := a.At == rec.Virtual
	if atEnd && len(a.Findings)+len(name) == 0 {
		earlier = why.Earlier(rec)
	}
	for _, one := range why.Clusters(rec) {
		lines = append(lines, notesOn(one, a.At, name)...)
	}
	lines = append(lines, a.falseAlarms()...)
	if atEnd && rec.Scenario.Drill != nil && len(name) == 0 {
		known := a.text() + strings.Join(slices.Concat(lines, earlier), "\n")
		for _, reason := range rehearse.Judge(cmp.Or(rec.All, rec)).Causes {
			if !repeats(reason.Fact, known) {
				lines = append(lines, reason.String())
			}
		}
	}
	lines = slices.DeleteFunc(append(lines, earlier...), func(line string) bool { return repeats(line, a.text()) })
	for i := range lines {
		lines[i] = words.Short(lines[i])
	}
	return append(a.NotSimulated(), lines...)
}

// NotSimulated returns the objects, and the situations so far, that the run does not cover.
func (a *Answer) NotSimulated() []string {
	if a.dump {
		return nil
	}
	doubts := a.doubts.Until(a.At)
	if len(a.Findings) > 0 {
		doubts = doubts.BesideFindings()
	}
	return doubts.Sentences()
}

// falseAlarms says why alerts have fired although nothing failed: all that have by then, or those about what was named.
func (a *Answer) falseAlarms() (lines []string) {
	v := cmp.Or(a.rec.All, a.rec).Alerts
	if v == nil {
		return nil
	}
	told := map[string]bool{}
	for _, alarm := range v.False {
		fired := a.At == a.rec.Virtual || alarm.FiredAt.Duration() <= a.At
		if asked := len(a.name) == 0 || path.Base(a.name[0]) == alarm.Object; fired && asked && !told[alarm.Alert] {
			told[alarm.Alert], lines = true, append(lines, "A false alarm: "+words.Printable(alarm.Why()))
		}
	}
	return lines
}

// repeats reports whether the reader has a sentence already.
func repeats(sentence, shown string) bool {
	return strings.Contains(shown, sentence)
}

// notesOn returns the notes about one cluster. There are none if it has nothing of that name.
func notesOn(rec *sim.Recording, at time.Duration, name []string) []string {
	var about *why.About
	if len(name) > 0 {
		var err error
		if about, err = why.Named(rec, at, name[0]); err != nil {
			return nil
		}
	}
	lines := why.LeftBehind(rec, at, about)
	if at == rec.Virtual {
		lines = slices.Concat(why.Missing(rec, about), lines, why.Unprotected(rec, about))
	}
	for i := range lines {
		lines[i] = inCluster(rec, lines[i])
	}
	if at == rec.Virtual {
		return append(why.LostByCutovers(rec), lines...)
	}
	return lines
}

// text joins the rules and details of the findings.
func (a *Answer) text() string {
	var b strings.Builder
	for i := range a.Findings {
		b.WriteString(a.Findings[i].Rule + "\n" + strings.Join(a.Findings[i].Details, "\n") + "\n")
	}
	return b.String()
}
