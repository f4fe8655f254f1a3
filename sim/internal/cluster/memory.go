package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/kubelet"
	"statefulsim/sim/engine"
	"statefulsim/sim/trace"
)

// workingSets tracks the memory of a machine. Whenever a process starts or ends, it computes when memory will run out. If no process uses
// memory, it queues no events and costs nothing.
type workingSets struct {
	// What its pods can use without pressure. The kubelet tries to keep a little more free. Both together are the limit of all pods, in the
	// cgroup kubepods (pkg/kubelet/cm/node_container_manager_linux.go:getNodeAllocatableInternalAbsolute).
	allocatable int64

	users []*Process    // processes that use memory, oldest first
	full  *engine.Event // when they run out of memory
	look  *engine.Event // when the kubelet next checks for memory pressure
}

// Memory returns how much memory the process uses now. It implements kubelet.Consumer.
func (p *Process) Memory() int64 { return p.memoryAt(p.cluster().Now()) }

func (p *Process) memoryAt(at time.Duration) int64 {
	if !p.usesMemory() {
		return 0
	}
	return p.Sandbox.Runs.Memory.At(at - p.Started)
}

// usesMemory reports whether the process ever uses memory. That is known only for the program of a set.
func (p *Process) usesMemory() bool {
	use := &p.Sandbox.Runs.Memory
	return p.ServesAddress() && (use.Start > 0 || use.Grows > 0)
}

// takeMemory lets a started process use memory. The kernel kills it as soon as it exceeds its limit.
func (p *Process) takeMemory() {
	if !p.usesMemory() {
		return
	}
	m := p.Sandbox.Machine
	m.memory.users = append(m.memory.users, p)
	if limit, limited := p.Sandbox.spec(p.Container).Resources.Limits.Memory().AsInt64(); limited {
		p.LimitMemory(limit)
	}
	m.planMemory()
}

// LimitMemory sets the limit of a process that runs; 0 is none. It is kubelet.Limited.
func (p *Process) LimitMemory(limit int64) {
	cancel(p.overLimit)
	p.overLimit = nil
	if !p.usesMemory() || limit == 0 {
		return
	}
	if age, over := p.Sandbox.Runs.Memory.Exceeds(limit); over {
		c := p.cluster()
		p.overLimit = c.After(max(p.Started+age-c.Now(), 1), func() { p.outOfMemory(inBytes(limit)) })
	}
}

// freeMemory frees the memory of a process that has ended.
func (p *Process) freeMemory() {
	if !p.usesMemory() {
		return
	}
	m := p.Sandbox.Machine
	m.memory.users = slices.DeleteFunc(m.memory.users, func(other *Process) bool { return other == p })
	cancel(p.overLimit)
	m.planMemory()
}

// outOfMemory ends the process like the kernel's OOM killer: at its limit or, without one, because its node is full.
func (p *Process) outOfMemory(limit string) {
	p.cluster().Because(p.Birth, "machine/"+p.Sandbox.Place.Node, func() {
		p.end(trace.Event{Verb: trace.VerbKill, Reason: trace.ReasonOOMKilled, Level: trace.Headline,
			Data: trace.OutOfMemory{Used: inBytes(p.Memory()), Limit: limit}})
		p.Sandbox.Machine.Exited(p, 137, trace.ReasonOOMKilled)
	})
}

// planMemory schedules when the machine will be under memory pressure, and when it will run out, if no process starts or ends before.
func (m *Machine) planMemory() {
	cancel(m.memory.full)
	cancel(m.memory.look)
	m.memory.full, m.memory.look = nil, nil
	if m.Down != nil {
		return
	}
	c := m.Cluster
	if at, short := m.exceeds(m.memory.allocatable + kubelet.EvictionThreshold); short {
		m.memory.full = c.Loop.Push(max(at, c.Now()+1), func() { m.worst().outOfMemory("") })
	}
	if !m.Works() {
		return
	}
	var short time.Time
	if at, is := m.exceeds(m.memory.allocatable); is {
		short = c.Loop.Time(at)
	}
	if next := m.Kubelet.NextMemoryLook(c.Time(), short); !next.IsZero() {
		m.memory.look = c.Loop.Push(max(c.Since(next), c.Now()+1), m.lookAtMemory)
	}
}

// lookAtMemory runs the kubelet's eviction manager once.
func (m *Machine) lookAtMemory() {
	c, cause := m.Cluster, 0
	if len(m.memory.users) > 0 {
		cause = m.worst().Birth
	}
	c.Because(cause, m.Actor(), func() {
		if evicted := m.Kubelet.LookAtMemory(c.Time(), &m.Cache); evicted != nil {
			m.Sync(*evicted)
		}
		m.planMemory()
	})
}

// exceeds returns when the machine's processes first use more than the given bytes. Their memory never shrinks, so it uses a binary search.
func (m *Machine) exceeds(bytes int64) (at time.Duration, is bool) {
	now := m.Cluster.Now()
	left := max(m.Cluster.Scenario.For, m.Cluster.Beyond) - now
	if len(m.memory.users) == 0 || left < 0 {
		return 0, false
	}
	after := sort.Search(int(left)+1, func(after int) bool {
		var used int64
		for _, p := range m.memory.users {
			used += p.memoryAt(now + time.Duration(after))
		}
		return used > bytes
	})
	return now + time.Duration(after), after <= int(left)
}

// worst returns the process that the kernel kills when memory runs out. The score is the memory use plus oom_score_adj in thousandths of the
// total (mm/oom_kill.c:oom_badness). Of equal processes it returns the oldest.
func (m *Machine) worst() *Process {
	all := m.memory.allocatable + kubelet.EvictionThreshold
	badness := func(p *Process) int64 {
		return p.Memory() + kubelet.OOMScoreAdjust(p.Sandbox.Pod, p.Container, all)*(all/1000)
	}
	return slices.MaxFunc(m.memory.users, func(a, b *Process) int { return cmp.Compare(badness(a), badness(b)) })
}

func inBytes(n int64) string { return resource.NewQuantity(n, resource.BinarySI).String() }

// cancel cancels an event, which may be nil.
func cancel(e *engine.Event) {
	if e != nil {
		e.Cancel()
	}
}
