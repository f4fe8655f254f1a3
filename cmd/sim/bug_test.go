package main

import (
	"os"
	"regexp"
	"slices"

	"statefulsim/sim/engine/defect"
)

// Scripts plant faults in the items that match a pattern. Only the test binary reads these variables.
func init() {
	matches := func(pattern, item string) bool { return pattern != "" && regexp.MustCompile(pattern).MatchString(item) }
	panics, dies := os.Getenv("SIM_TEST_PANIC_IN"), os.Getenv("SIM_TEST_WORKER_DIES_IN")
	defect.Inject = func(item string) {
		if matches(dies, item) && slices.Contains(os.Args, asWorker) {
			os.Exit(9)
		}
		if matches(panics, item) {
			panic("planted")
		}
	}
}
