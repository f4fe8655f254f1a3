// Package sentinel is Redis with Sentinel: servers that replicate asynchronously (server.go, replication.go), and Sentinels that watch
// them and choose the primary (sentinel.go, failover.go). It follows redis/redis: src/replication.c and src/sentinel.c.
package sentinel

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The deliberate bugs.
const (
	keepsOldPrimary = "sentinel-keeps-old-primary"
	ignoresEpoch    = "sentinel-ignores-newer-epoch"
	givesUp         = "sentinel-replica-never-reconnects"
)

// Kind is the program of the kind sentinel.
var Kind = workload.Kind{Name: "sentinel", New: New, Beside: Beside, Bugs: []workload.Bug{
	{Name: keepsOldPrimary, Doc: "Sentinels never turn an old primary into a replica.", CaughtBy: "recovers"},
	{Name: ignoresEpoch, Doc: "A Sentinel keeps its primary when another Sentinel announces one of a later epoch.", CaughtBy: "recovers"},
	{Name: givesUp, Doc: "A Redis replica does not connect again after it has lost its primary.", CaughtBy: "recovers"},
}}

// Process is what a container runs: a server, a Sentinel, or both if the pod has no container for its Sentinel.
type Process struct {
	*member.Node
	settings
	server   *server       // or nil
	sentinel *sentinel     // or nil
	search   *search       // while the start script looks for the primary
	commands []func(error) // those that were sent to the Sentinel of another container; nil once they have ended
}

// New returns the program of a pod's main container.
func New(host workload.Host) workload.Program {
	p := newProcess(host)
	if p.Options.Joins == "" {
		p.server = &server{Process: p}
	}
	if p.server == nil || sidecarOf(&p.Self) == nil && len(p.Database) == 1 {
		p.sentinel = &sentinel{Process: p}
	}
	return p
}

// Beside returns the Sentinel of a sidecar, or nil for any other container.
func Beside(host workload.Host) workload.Program {
	if self := host.Self(); self.Options.Joins != "" || sidecarOf(&self) != self.Spec() {
		return nil
	}
	p := newProcess(host)
	p.sentinel = &sentinel{Process: p}
	return p.Sidecar()
}

func newProcess(host workload.Host) *Process {
	p := &Process{}
	p.Node = member.New(host, p)
	return p
}

func (p *Process) Open() {
	p.settings = readSettings(p.Node)
	if p.server != nil {
		p.server.open()
	}
	if p.sentinel != nil {
		p.sentinel.open()
	}
}

func (p *Process) Start() {
	if p.server != nil && !p.server.started || p.sentinel != nil && !p.sentinel.started {
		p.search = &search{Process: p}
		p.search.tick()
		p.doubtStart()
	}
	if p.server != nil {
		p.Ticks(ackPeriod, max(replTimeout, p.maxLag), p.server.tick)
	}
	if p.sentinel != nil {
		p.Ticks(p.sentinel.period(), p.downAfter+2*infoPeriod, p.sentinel.tick)
	}
}

// Takes tells the port of a Sentinel from that of a server.
func (p *Process) Takes(message any) bool {
	switch m := message.(type) {
	case pong, hello, isMasterDown, verdict, getMasterAddr, sentinelCommand:
		return p.sentinel != nil && p.sentinel.started
	case masterAddr:
		return p.search != nil && m.to == p.Birth
	case commandResult:
		return p.server != nil
	}
	return p.server != nil && p.server.started
}

func (p *Process) Receive(from string, message any) {
	if !p.Takes(message) { // it has hung since
		return
	}
	switch m := message.(type) {
	case pong, hello, isMasterDown, verdict, getMasterAddr, sentinelCommand:
		p.sentinel.receive(from, m)
	case masterAddr:
		p.search.found(m.primary)
	case commandResult:
		p.finish(m.number, m.err)
	default:
		p.server.receive(from, m)
	}
}

func (p *Process) Closed(peer string) {
	if p.server != nil {
		p.server.closed(peer)
	}
}

// send sends a message to an address.
func (p *Process) send(to address, message any) {
	switch {
	case to.IP != "":
		p.SendAt(to.IP, message)
	case to.Pod == p.ID:
		p.SendAt(p.IP, message)
	default:
		p.Send(to.Pod, message)
	}
}

// reply sends a message to the address from which a pod was last heard.
func (p *Process) reply(to string, message any) { p.SendAt(p.AddressOf(to), message) }

// isAt reports whether an address leads to its own pod.
func (p *Process) isAt(a address) bool { return a.is(address{p.ID, p.IP}) }

// Handle answers a client. A Sentinel only says where the primary is.
func (p *Process) Handle(request any, answer workload.Reply) {
	switch {
	case p.server != nil:
		p.server.handle(request, answer)
	case p.sentinel.view == nil:
		answer(nil, errNoSuchMaster)
	default:
		answer(nil, p.sentinel.view.referral())
	}
}

func (p *Process) Leave(ended func()) {
	if p.server != nil {
		p.server.leave(ended)
		return
	}
	// A sidecar stays for the failover that the hook asks of it.
	s := p.sentinel
	p.await(p.hookWaits(), func() bool { return s.primary == nil || !p.isAt(s.primary.address) }, func() { p.Node.Leave(ended) })
}

func (p *Process) Busy() bool { return p.search != nil || p.sentinel != nil && p.sentinel.busy() }

// Ready fails while the start script runs, since no port is open yet.
func (p *Process) Ready() error {
	if p.search != nil && p.server != nil && !p.server.started {
		return workload.ErrRefused
	}
	return p.Node.Ready()
}

// Asks reports whether a probe of a replica needs its primary. The usual PING does not.
func (p *Process) Asks(probe *corev1.Probe) bool {
	return p.server != nil && p.server.upstream != nil && probe.Exec != nil &&
		asksPrimary(p.Host.Settings(), probe)
}

func (p *Process) Status() workload.MemberState {
	switch {
	case p.server != nil:
		return p.server.status()
	case p.Options.Joins == "":
		return workload.MemberState{} // a sidecar: its server speaks for the pod
	}
	return p.sentinel.status()
}

func (p *Process) History() map[string][]string {
	if p.server == nil {
		return nil
	}
	return p.server.data.History()
}

// ListLogs implements workload.Lister.
func (p *Process) ListLogs(inv *workload.Inventory) {
	if p.server != nil {
		p.server.data.ListLogs(inv)
	}
}

// Survivors returns what the primary has or, without one, the server that has most.
func (p *Process) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	if p.server == nil {
		return nil
	}
	if primary != nil {
		return primary.History()
	}
	return slices.MaxFunc(workload.Latest(members), func(a, b workload.Member) int {
		return cmp.Compare(len(a.(*Process).server.data.Kept()), len(b.(*Process).server.data.Kept()))
	}).History()
}

// log adds a line of the server's or the Sentinel's log to the trace.
func (p *Process) log(level trace.Level, line string) { p.Tell(level, trace.VerbLog, "", line) }
