package rehearse

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// containerError returns the last error of a container of the Jobs that a step waited for, or nil. kubectl only reports a timeout.
func containerError(rec *sim.Recording, step *scenarios.Step, since time.Duration) *sim.Event {
	command, _ := step.Do.(scenarios.Kubectl)
	wait, _ := command.Do.(cmdline.Wait)
	for _, e := range slices.Backward(rec.Events) {
		if e.At < since {
			break
		}
		if e.Kind == trace.KindContainer && e.Verb == trace.VerbFail && ofJob(e.Name, wait.Objects) {
			return &e
		}
	}
	return nil
}

// ofJob reports whether a container, written as POD/CONTAINER, belongs to one of the Jobs. A Job's pods have its name and five characters.
func ofJob(container string, jobs cmdline.Objects) bool {
	namespace, of := "default", strings.Split(container, "/")
	if len(of) == 3 {
		namespace, of = of[0], of[1:]
	}
	if within := jobs.Namespace; within != namespace && (within != "" || namespace != "default") {
		return false
	}
	end := strings.LastIndexByte(of[0], '-')
	return end > 0 && slices.Contains(jobs.Names, cmdline.Name{Kind: "Job", Name: of[0][:end]})
}
