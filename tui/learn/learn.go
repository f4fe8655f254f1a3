package learn

import (
	"context"
	"io"
	"os/exec"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios"
	"statefulsim/sim/ui/workshop"
)

// Options say what the program shows, and provide the functions that it needs from outside.
type Options struct {
	Lesson   *scenarios.Scenario // opened at once; nil shows the course
	Language string              // one of lang.Languages
	Dir      string              // of the learner's files; created when there is something to keep
	Learner  string              // their name, for a new progress file
	Progress *workshop.Progress  // as it was read before the program began

	// Read reads the learner's file as a solution of a lesson's task. An error in the file has type scenarios.Problems.
	Read func(lesson *scenarios.Scenario, file string) (*scenarios.Scenario, error)
	// Edit returns the command that opens a file in the learner's editor, or nil if there is none.
	Edit func(file string) *exec.Cmd
	// Watch returns the command that shows the run of a file with a seed.
	Watch func(file string, seed int) *exec.Cmd
	Now   func() time.Time

	NoColour bool // use only signs and words
}

// framesPerSecond is how often a moving picture is drawn.
const framesPerSecond = 20

// Run shows the course, or a lesson, until the learner quits or the context ends. It returns an error if the program failed. The terminal is restored
// in any case.
func Run(ctx context.Context, o Options, in io.Reader, out io.Writer) error {
	ctx, stop := context.WithCancel(ctx)
	m := newModel(ctx, o)
	var underWay sync.RWMutex // read-locked by whatever runs a world
	m.guard = func(work func() tea.Msg) tea.Cmd {
		return func() tea.Msg {
			underWay.RLock()
			defer underWay.RUnlock()
			return work()
		}
	}
	_, err := tea.NewProgram(m, tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out), tea.WithFPS(framesPerSecond)).Run()
	stop()
	underWay.Lock() // wait until all runs have cleaned up, and start no more
	return err
}
