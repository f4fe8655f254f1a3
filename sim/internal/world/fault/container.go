package fault

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// kill kills the processes of a container. reason is what their kubelets report.
func (f *Injector) kill(t scenarios.Target, name, reason string) error {
	processes, err := f.targets.Processes(t, name)
	for _, p := range processes {
		p.Crash(reason)
	}
	return err
}

// crashLoop ends the processes of a container, and their successors as soon as they start.
func (f *Injector) crashLoop(a scenarios.CrashLoop) (undo func(), err error) {
	containers, err := f.targets.Containers(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	for _, p := range f.site.Running(&containers) {
		p.Fail()
	}
	return f.site.Faults.CrashLoops.Begin(containers), nil
}

func (f *Injector) slowStart(a scenarios.SlowStart) (undo func(), err error) {
	containers, err := f.targets.Containers(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	return f.site.Faults.SlowStarts.Begin(cluster.SlowStart{Containers: containers, By: a.By}), nil
}

func (f *Injector) failProbe(a scenarios.FailProbe) (undo func(), err error) {
	containers, err := f.targets.Containers(a.Target, a.Container)
	return f.site.SpoilProbes(cluster.ProbeFault{Containers: containers, Probe: a.Probe, Fails: true}, err)
}

func (f *Injector) slowProbe(a scenarios.SlowProbe) (undo func(), err error) {
	containers, err := f.targets.Containers(a.Target, a.Container)
	return f.site.SpoilProbes(cluster.ProbeFault{Containers: containers, Probe: a.Probe, Late: a.By}, err)
}

// hang suspends the processes of a container until the fault is healed or they are killed.
func (f *Injector) hang(a scenarios.Hang, step string, seq int) (undo func(), err error) {
	processes, err := f.targets.Processes(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	hangs := make([]*cluster.Hang, len(processes))
	for i, p := range processes {
		hangs[i] = p.Hang(step, seq)
	}
	return func() {
		for i, p := range processes {
			p.Continue(hangs[i])
		}
	}, nil
}
