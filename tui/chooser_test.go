package tui

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/ui/sandbox"
)

// atChooser returns the options of sim tui without arguments.
func atChooser() Options {
	o := options("primary-crash")
	o.Runs = nil
	o.Sandbox = func(database string) (*scenarios.Scenario, error) { return sandbox.Of(database, scenarios.Choice{}) }
	return o
}

func TestEnterStartsTheSandbox(t *testing.T) {
	s := opened(t, atChooser(), 80, 24)
	s.sees("▸ raft")
	s.sees("primary-crash")
	s.press("enter")
	require.Equal(t, "sandbox-raft", s.session.Base.Name)
	require.Equal(t, "3 Raft peers", s.session.Base.Lineup().String())
}

func TestTheChooserCountsItsMatches(t *testing.T) {
	s := opened(t, atChooser(), 80, 24)
	s.typed("/roll")
	s.sees("rolling-update-partition")
	s.sees(count(len(s.chooser.shown)) + " matches for roll")
	s.typed("xyz")
	s.sees("0 matches for rollxyz")
}

func TestThePrefaceComesBeforeTheRun(t *testing.T) {
	o := options("primary-crash")
	o.Preface = []string{"mysql runs a stand-in."}
	s := opened(t, o, 80, 24)
	s.sees("mysql runs a stand-in.")
	s.press("enter")
	s.sees("mysql-0")
}
