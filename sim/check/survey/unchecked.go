package survey

import (
	"io"

	"statefulsim/sim/check"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/format/junit"
	"statefulsim/sim/internal/format/markdown"
	"statefulsim/sim/internal/format/sarif"
	"statefulsim/sim/view/jsonout"
)

// Unchecked returns the result for manifests whose whole check a bug has ended.
func Unchecked(bug defect.Bug) Result {
	return &unchecked{Verdict: "OPEN  " + notChecked, Bugs: defect.List{bug}}
}

const notChecked = "not checked because of a bug in sim"

// unchecked has no list of results or findings, because a script would take an empty one for good news.
type unchecked struct {
	Verdict string      `json:"verdict"`
	Passed  bool        `json:"passed"`
	Bugs    defect.List `json:"bugs"`
}

func (u *unchecked) Brief() check.Brief {
	return check.Brief{Mark: "OPEN", Says: notChecked, Bugs: u.Bugs}
}

func (u *unchecked) Text(w io.Writer, width int) error {
	_, err := io.WriteString(w, u.Verdict+"\n"+u.Bugs.Text(width))
	return err
}

func (u *unchecked) Markdown(w io.Writer) error {
	var m markdown.Comment
	m.Heading(marks[rank("OPEN")].sign + " sim check: OPEN")
	m.Bugs(u.Bugs)
	return m.Write(w)
}

func (u *unchecked) JSON(w io.Writer) error { return jsonout.Document(w, u) }

func (u *unchecked) Suites() []junit.Suite { return nil }

func (u *unchecked) JUnit(w io.Writer) error { return junit.Write(w, junit.OfBugs(u.Bugs)) }

func (u *unchecked) SARIF(version string, _ origin.Repository) sarif.Log {
	return sarif.Log{Version: version, Verdict: u.Verdict, Bugs: u.Bugs}
}
