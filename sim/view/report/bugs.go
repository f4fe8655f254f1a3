package report

import (
	"io"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/narration"
)

// Aborted is a run that a bug in sim has ended. It has no recording.
type Aborted struct {
	Name, Variant string
	Seed          uint64
	Reproduce     string
	Bug           defect.Bug
}

func (a *Aborted) row() Row {
	outcome := narration.Outcome{Word: narration.Fail, Tone: narration.Bad, Headline: defect.Title + ": " + a.Bug.Message}
	return Row{Name: a.Name, Variant: a.Variant, Outcome: outcome, Context: Context{Reproduce: a.Reproduce}}
}

// JSONLine writes the run as one of several. The error is that of w.
func (a *Aborted) JSONLine(w io.Writer) error {
	return jsonout.Line(w, Document{SchemaVersion: SchemaVersion, Scenario: a.Name, Variant: a.Variant, Seed: a.Seed,
		Verdict: "fail", Reproduce: a.Reproduce, Bugs: defect.List{a.Bug}})
}

// AddAborted adds a run as one that has failed.
func (s *Several) AddAborted(a *Aborted) { s.rows = append(s.rows, a.row()) }

// AddAborted adds a run as an error.
func (j *JUnit) AddAborted(a *Aborted) { j.bugs.Add(a.Bug) }

// AddAborted adds a run as one that has failed.
func (m *Markdown) AddAborted(a *Aborted) {
	m.rows = append(m.rows, a.row())
	m.sections = append(m.sections, "**"+defect.Title+":** "+escaped(a.Bug.Error())+"\n")
}
