package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/database/raftdb"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/script"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// LongRun is the length from which a run drops routine events, and uses longer intervals.
const LongRun = time.Hour

// kind manages all programs of one kind in a cluster.
type kind interface {
	// Program returns a new program that has not booted.
	Program(host workload.Host) workload.Program
	// Collect processes what its goroutines did while they settled.
	Collect()
	// Flush writes the data that its programs have written to a disk to the disk's directory.
	Flush(disk string) error
	// DiskMended notifies its programs that a disk is no longer as slow.
	DiskMended(disk string)
	// Close ends all remaining programs.
	Close() error
}

// addKinds registers the kinds of programs of the scenario language.
func (c *Cluster) addKinds() {
	long := cmp.Or(c.Scenario.Planned, c.Scenario.For) > LongRun || c.Scenario.Served
	c.Raft = raftdb.New(c.Run, long, c.observer.PeersChanged, c.Disks.Refused)
	c.replicated = replicated.New(c.Run, long, c.Scenario, c.Disks.Refused)
	c.replicated.Sides = &sides{cluster: c}
	c.Kinds = []namedKind{
		{scenarios.Replicated, c.replicated},
		{scenarios.Raft, c.Raft},
		{scenarios.Plain, alone(func(host workload.Host) workload.Program { return workload.Plain{Host: host} })},
	}
	for _, k := range Databases {
		c.Kinds = append(c.Kinds, namedKind{k.Name, alone(k.New)})
	}
}

// alone creates independent programs.
type alone func(host workload.Host) workload.Program

func (make alone) Program(host workload.Host) workload.Program { return make(host) }

func (alone) Collect()           {}
func (alone) Flush(string) error { return nil }
func (alone) DiskMended(string)  {}
func (alone) Close() error       { return nil }

type namedKind struct {
	name string
	kind
}

// newProgram returns the program of a container. The container that serves the pod's address runs the process that the scenario sets for the
// pod's set, and its kind may run more in the others.
func (p *Process) newProgram() workload.Program {
	s, seat := p.Sandbox, newSeat(p)
	if p.Container == s.Main {
		for _, k := range p.cluster().Kinds {
			if k.name == s.Runs.Kind {
				return k.Program(seat)
			}
		}
	}
	if program := p.beside(seat); program != nil {
		return program
	}
	seat.member = false
	env, beside := s.environment(p.Container), s.environmentsBeside(p.Container)
	if program := script.New(seat, env, beside...); program != nil {
		p.doubtMesh()
		return program
	}
	if program := script.Tends(seat, env, beside...); program != nil && s.sharesBackups(p.Container) {
		return program
	}
	if OwnerOf(s.Pod, store.Job) != "" {
		return p.jobProgram(seat, env, beside)
	}
	return workload.Plain{Host: seat}
}

// beside returns the part of a database that runs in another container than its server, or nil.
func (p *Process) beside(host workload.Host) workload.Program {
	for _, k := range Databases {
		if k.Name == p.Sandbox.Runs.Kind && k.Beside != nil {
			return k.Beside(host)
		}
	}
	return nil
}

// jobProgram returns the program of a Job's container that has no script here, and says what that leaves out.
func (p *Process) jobProgram(host workload.Host, env script.Environment, beside []script.Environment) workload.Program {
	s, plain := p.Sandbox, workload.Plain{Host: host}
	if env.LacksScript() {
		return script.Any(host, env, beside...)
	}
	gap := env.Gap(s.spec(p.Container))
	if !s.hasTask(p.Container) {
		p.tellGap(trace.ReasonSkipped, gap)
		return plain
	}
	lasts := script.Lasts(&s.Pod.Spec, s.spec(p.Container), env, beside...)
	if len(s.Pod.Spec.Containers) > 1 && script.Copies(beside) && !lasts {
		p.tellGap(trace.ReasonSkipped, trace.Skipped{Why: "it is not simulated, and is assumed to end by itself: otherwise the Job never completes"})
		return workload.Task{Plain: plain}
	}
	if program := script.Silent(host, env, s.databaseOn(p.Container), gap.Why); program != nil && !lasts {
		return program
	}
	p.tellGap(trace.ReasonSkipped, cmp.Or(trace.Skipped{Why: env.CopiesFiles()}, gap))
	return workload.Task{Plain: plain, Lasts: lasts}
}

// Outlasts reports whether it runs beside other containers in the pod of a Job, and its own command does not end by itself.
func (p *Process) Outlasts() bool {
	pod := p.Sandbox.Pod
	if len(pod.Spec.Containers) == 1 || OwnerOf(pod, store.Job) == "" {
		return false
	}
	c, unknown := p.Sandbox.spec(p.Container), func(string) (string, bool) { return "", false }
	return script.Lasts(&pod.Spec, c, script.Environment{Command: slices.Concat(c.Command, c.Args), Vars: unknown})
}

// databaseOn returns a claim with the files of a database that a container mounts, or "".
func (s *Sandbox) databaseOn(container string) string {
	c := s.Machine.Cluster
	for _, m := range s.spec(container).VolumeMounts {
		for i := range s.Pod.Spec.Volumes {
			v := &s.Pod.Spec.Volumes[i]
			if v.Name != m.Name || v.PersistentVolumeClaim == nil {
				continue
			}
			if c.runsOn(s.Pod.Namespace, v.PersistentVolumeClaim.ClaimName).Stores() {
				return v.PersistentVolumeClaim.ClaimName
			}
		}
	}
	return ""
}

// hasTask reports whether a container does the work of a Job: whether it is a main container of a Job's pod.
func (s *Sandbox) hasTask(name string) bool {
	return OwnerOf(s.Pod, store.Job) != "" &&
		slices.ContainsFunc(s.Pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == name })
}

// MembersOf returns the running members of a set, sorted by pod name.
func (c *Cluster) MembersOf(set store.Key) (all []*Process) {
	for _, p := range c.Members {
		if p.Sandbox.Set == set && p.Program.(workload.Member).Running() {
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b *Process) int { return strings.Compare(a.Sandbox.Name(), b.Sandbox.Name()) })
	return all
}

// addOperator starts the database operator if the scenario has replicated databases.
func (c *Cluster) addOperator() {
	for _, runs := range c.Scenario.Runs {
		if runs.Kind == scenarios.Replicated {
			operator := c.AddComponent(replicated.OperatorName, store.EndpointSlice, store.ControllerRevision, store.PersistentVolumeClaim)
			operator.Add(replicated.OperatorName, func() Reconciler { return c.replicated.Operator(operatorPlane{operator}) })
			return
		}
	}
}

// Learnt starts what a process needs of which the cluster has learnt during the run.
func (c *Cluster) Learnt(runs scenarios.Process) {
	if runs.Kind != scenarios.Replicated || c.component(replicated.OperatorName) != nil {
		return
	}
	c.addOperator()
	p := c.component(replicated.OperatorName)
	if p.down, p.listed = c.stopped(p.name), c.revision; !p.down {
		p.fill(c.Cause)
	}
}

// operatorPlane is the control plane as the operator of replicated databases sees it. It implements replicated.ControlPlane.
type operatorPlane struct{ *Component }

func (o operatorPlane) Cache() *store.View { return &o.cache }
func (o operatorPlane) Up() bool           { return !o.down }
func (o operatorPlane) API() *store.Client { return o.cluster.API() }

func (o operatorPlane) Request(pod *corev1.Pod, kind string, body any, timeout time.Duration, done workload.Reply) {
	o.cluster.operate(pod, kind, body, timeout, done)
}

func (o operatorPlane) Labelling(set store.Key) *workload.Labelling { return o.cluster.Labelling(set) }

func (o operatorPlane) Wake(set store.Key) {
	o.Controllers[0].Dirty(set, o.cluster.Latency("apiCall", o.name), o.cluster.Cause)
}

func (o operatorPlane) Missed(set store.Key, cause int) {
	o.cluster.observer.Missed(workload.Part{Set: set}, cause)
}
func (o operatorPlane) GaveUp(set store.Key, pod, why string) {
	o.cluster.observer.GaveUp(set, pod, why)
}
