package tui

import (
	"context"
	"io"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/why"
)

// Options say what the program shows, and provide the functions that it needs from outside.
type Options struct {
	// Runs are the runs to choose from. A single run is opened at once. If there are none, the user chooses from the library.
	Runs []*lang.Scenario
	// Open returns all runs of an embedded scenario.
	Open func(name string) ([]*lang.Scenario, error)
	// Sandbox returns the sandbox of a database. If it is nil, the user can choose only among the scenarios.
	Sandbox func(database string) (*lang.Scenario, error)
	// Preface is a text to read before a single run: what sim has made of the user's manifests.
	Preface []string
	// Run runs a scenario. It may take long, and ends soon after its context is cancelled.
	Run func(ctx context.Context, s *lang.Scenario) (*record.Recording, error)
	// Continue is Run for a scenario that the user has changed, as sim.Runner does it. If it is nil, Run is used.
	Continue func(ctx context.Context, s *lang.Scenario) (*record.Recording, error)
	// Judge adds the verdict of the alerting rules to a result of Continue. It may be nil.
	Judge func(ctx context.Context, rec *record.Recording) error
	// HasRules reports whether Judge has anything to do. It may be nil.
	HasRules func(*lang.Scenario) bool
	// Try tries the fixes of a trouble's findings, and returns the findings with the results. Each try is a run. If it is nil, fixes stay untried.
	Try func(ctx context.Context, t session.Trouble, found []why.Finding) []why.Finding
	// Write creates a file and calls fill to write it. If the file exists already, Write returns an error and leaves it alone.
	Write func(file string, fill func(io.Writer) error) error

	AtPresent bool // open the run at its end with the clock running, as a sandbox is opened
	NoColour  bool // use only signs and words

	calm time.Duration // how long a thing stays selected before its cures are tried
}

// Run shows runs on a terminal until the user quits or the context ends. It returns an error if the program failed. The terminal is restored in any
// case.
func Run(ctx context.Context, o Options, in io.Reader, out io.Writer) error {
	ctx, stop := context.WithCancel(ctx)
	var underWay sync.RWMutex // read-locked by each run
	start := o.Run
	o.Run = func(ctx context.Context, s *lang.Scenario) (*record.Recording, error) {
		underWay.RLock()
		defer underWay.RUnlock()
		return start(ctx, s)
	}
	if judge := o.Judge; judge != nil {
		o.Judge = func(ctx context.Context, rec *record.Recording) error {
			underWay.RLock()
			defer underWay.RUnlock()
			return judge(ctx, rec)
		}
	}
	o.calm = calm
	if try := o.Try; try != nil {
		o.Try = func(ctx context.Context, t trouble, found []why.Finding) []why.Finding {
			underWay.RLock()
			defer underWay.RUnlock()
			return try(ctx, t, found)
		}
	}
	_, err := tea.NewProgram(newModel(ctx, o), tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out), tea.WithFPS(framesPerSecond)).Run()
	stop()
	underWay.Lock() // wait until all runs have cleaned up, and start no more
	return err
}
