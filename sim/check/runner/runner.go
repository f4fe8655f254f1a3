// Package runner carries out sim check on the files of this computer, with worker processes. It decides which
// workloads are checked (Select), and makes the card of one (Card), its fix (Fix), the report on a change (Compare), or
// the report on a repository (Survey). It prints nothing and changes no files.
package runner

import (
	"io"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
)

// Runner runs one sim check. Its methods keep in Options what they learn, such as the answers beside a workload.
type Runner struct {
	check.Request
	Input    Input
	Workers  fleet.Fleet // they serve DrillTasks, or an against.Worker if Input.Against is set
	Detailed bool        // cards and reports show everything

	Progress func(text string) // text is "" at the end of a stage
	Warn     func(text string)

	answers []check.KeptAnswer // from all files that were read
	checked []*objects.Given   // all manifests that answers may be about
}

// Input says how plain manifests are read, and where their old version is.
type Input struct {
	Root      *confined.Root
	Recursive bool
	Namespace string // of the objects that name none
	Stdin     io.Reader
	Against   []string // a revision, a directory or files; nil unless a change is checked
}

// Workload is the manifests that get one card.
type Workload struct {
	Files  *objects.Given
	Source *repo.Workload // nil unless they come from a chart, an overlay or a repository
}

// Interrupted is the error of work whose context was cancelled.
type Interrupted struct {
	When string // how far it got, such as "before the first drill"
}

func (i *Interrupted) Error() string { return "interrupted " + i.When }

// isolatedCopy returns a runner for one workload or stage, whose progress is shown behind a label. The answers and
// rules that the copy loads do not reach r, so one workload's answers never apply to the next.
func (r *Runner) isolatedCopy(label string) *Runner {
	stage := *r
	stage.Progress = func(text string) {
		if text != "" {
			text = label + text
		}
		r.Progress(text)
	}
	return &stage
}

// enclosed moves the item of a bug into its message, so that the enclosing item takes the bug for its own.
func enclosed(err error) error {
	if bug := fleet.BugIn(err); bug != nil {
		return &defect.Bug{Message: bug.Error(), Stack: bug.Stack}
	}
	return err
}
