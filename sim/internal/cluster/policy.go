package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// plugin enforces NetworkPolicies as Calico does: it judges only the first packet of a connection, drops it without an answer if no rule allows it, and lets
// all later packets pass in both directions (docs.tigera.io/calico/latest/reference/host-endpoints/conntrack; "Get started with Calico network policy").
type plugin struct {
	rules *policy.Rules
	cause int           // the event that last changed a policy
	due   time.Duration // when the latest change takes effect

	open map[flow]time.Duration // since when the network loses what is sent over it; 0 if it does not
	told map[string]bool
}

// flow is an open connection. Without a process at the other end, it leads to a service outside the pods.
type flow struct {
	from, to *Process
	service  policy.Role
	port     int32
}

// flowTimeout is for how long a connection outlasts a network that loses its packets. It is an assumption: databases give up after some seconds.
const flowTimeout = 10 * time.Second

func isPolicy(m scenarios.Manifest) bool { return store.KindOf(m.Object) == store.NetworkPolicy }

// AppliesPolicy reports whether a step has a file with a NetworkPolicy.
func AppliesPolicy(step *scenarios.Step) bool {
	command, _ := step.Do.(scenarios.Kubectl)
	for _, file := range command.Files {
		if slices.ContainsFunc(file, isPolicy) {
			return true
		}
	}
	return false
}

// expectPolicies starts the plugin if the scenario has a policy, even for a later step: it has to know the connections that are open by then.
func (c *Cluster) expectPolicies() {
	has := c.Scenario.Served || slices.ContainsFunc(c.Scenario.Objects, isPolicy) // nobody knows what a client will send
	for i := range c.Scenario.Steps {
		has = has || AppliesPolicy(&c.Scenario.Steps[i])
	}
	if has {
		c.startPlugin()
	}
	for _, m := range c.Scenario.Others { // the API server keeps those of network plugins without a change that anybody hears of
		if policy.IsPolicy(store.KindOf(m.Object)) {
			c.startPlugin()
			c.plugin.rules.Add(m.Object)
		}
	}
}

// startPlugin starts it in all clusters, since a connection can lead from one to another.
func (c *Cluster) startPlugin() {
	for _, one := range append([]*Cluster{c}, c.Siblings...) {
		if one.plugin == nil {
			one.plugin = &plugin{rules: &policy.Rules{}, open: map[flow]time.Duration{}, told: map[string]bool{}}
		}
	}
}

// followPolicies lets a change of a policy or a namespace take effect a little later.
func (c *Cluster) followPolicies(change store.Change, seq int) {
	if !policy.IsPolicy(change.Kind) && (c.plugin == nil || change.Kind != store.Namespace) {
		return
	}
	c.startPlugin()
	g := c.plugin
	g.due = max(c.Now()+c.Latency("networkPolicy", change.Key().Name), g.due+1)
	c.After(g.due-c.Now(), func() {
		c.openMeshes()
		g.rules, g.cause = policy.In(c.Store.View().Objects, c.Scenario.Partial), seq
		maps.DeleteFunc(g.open, func(f flow, _ time.Duration) bool { return f.from.Ended || f.to != nil && f.to.Ended })
		clear(g.told)
		c.stirAll()
	})
}

// openMeshes records the connections that real members keep open, and over which the simulated ones may never have sent anything.
func (c *Cluster) openMeshes() {
	running := slices.DeleteFunc(slices.Clone(c.Members), func(p *Process) bool { return p.Ended })
	for _, a := range running {
		ports := policy.Of(&a.Sandbox.Runs)
		for _, b := range running {
			if _, parted := c.PartedBy(a.Sandbox.Place, b.Sandbox.Place); a == b || a.pulse() != b.pulse() || parted {
				continue
			}
			for _, port := range ports.Mesh {
				if !c.plugin.rules.Bars(ports.Between(a.Sandbox.end(), b.Sandbox.end(), port)) {
					c.plugin.open[flow{from: a, to: b, port: port}] = 0
				}
			}
		}
	}
}

// end returns the pod with its present labels.
func (s *Sandbox) end() policy.End {
	pod, there := store.Get[*corev1.Pod](s.Machine.Cluster.Store.View(), s.Pod.Namespace, s.Pod.Name)
	if !there || pod.UID != s.Pod.UID {
		pod = s.Pod
	}
	e := policy.PodEnd(pod, s.owner)
	e.Sparse = s.Runs.Operator.Exists()
	return e
}

// admit returns why the first of some new connections is dropped, or nil. It lets doubtful ones pass, and says so.
func (c *Cluster) admit(connections ...policy.Connection) error {
	for _, one := range connections {
		switch v := c.plugin.rules.Judge(one); v.Passage {
		case policy.Doubtful:
			c.assume(one, v.Assumption())
		case policy.Barred:
			c.tellOnce(v.String(), trace.Event{Verb: trace.VerbDrop, Name: one.From.Name + "→" + one.To.Name, Data: v})
			return dropped(v)
		}
	}
	return nil
}

// admitTo is admit for connections to a pod of any cluster. The policies of each cluster know the other end only by its address.
func (c *Cluster) admitTo(to *Sandbox, connections ...policy.Connection) error {
	there := to.Machine.Cluster
	if there == c {
		return c.admit(connections...)
	}
	for _, one := range connections {
		out, in := one, one
		out.To, in.From = one.To.Abroad(there.ClusterName), one.From.Abroad(c.ClusterName)
		if err := cmp.Or(c.admit(out), there.admit(in)); err != nil {
			return err
		}
	}
	return nil
}

// dropped is the timeout of a program, with its cause. Nothing was sent, so the outcome of a write is not in doubt.
func dropped(v policy.Verdict) error {
	return trace.Barred{Says: fmt.Sprintf("%s: %s", workload.ErrTimeout, v), Labels: v.Lacks()}
}

// assume says that a connection passes although the real one may not.
func (c *Cluster) assume(one policy.Connection, what string) {
	c.tellOnce(what, trace.Event{Verb: trace.VerbSkip, Name: one.From.Name + "→" + one.To.Name, Data: trace.Assumption(what)})
}

// tellOnce records an event about a connection, as a consequence of the latest change of the policies.
func (c *Cluster) tellOnce(key string, e trace.Event) {
	if g := c.plugin; !g.told[key] {
		g.told[key] = true
		e.Kind, e.Reason, e.Level = trace.KindConnection, store.NetworkPolicy.String(), trace.Headline
		c.Because(g.cause, "network", func() { c.Tell(e) })
	}
}

// back returns the same connection as opened by its other end.
func (f flow) back() flow { return flow{f.to, f.from, f.service, f.port} }

// over uses a connection. It opens one if there is none and judge allows it.
func (g *plugin) over(f flow, judge func() error) error {
	for _, f := range []flow{f, f.back()} {
		if _, is := g.open[f]; is {
			return nil
		}
	}
	err := judge()
	if err == nil && (f.to != nil || f.service != policy.Pod) { // else nobody listens yet
		g.open[f] = 0
	}
	return err
}

// sent notes whether the network has lost a packet of a connection, which breaks if that goes on.
func (g *plugin) sent(f flow, lost bool, now time.Duration) {
	for _, f := range []flow{f, f.back()} {
		switch since, is := g.open[f]; {
		case !is:
		case !lost:
			g.open[f] = 0
		case since == 0:
			g.open[f] = now
		case now-since > flowTimeout:
			delete(g.open, f)
		}
	}
}
