package cluster

import (
	"cmp"
	"maps"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// realPrograms is what a cluster has of the programs in a real one. It is empty unless the scenario begins from a dump.
type realPrograms struct {
	known      *workloads.Known
	prelude    *prelude      // nil once the run has begun
	ahead      time.Duration // how long it took
	labellings map[store.Key]*workload.Labelling
	explained  map[store.Key]bool       // the sets whose models have the reason why their pods are not Ready, such as a lost majority
	attached   map[string]time.Duration // when the latest attach ends, by "volume@node"
	Unformed   []record.Unsimulated     // the databases that run as plain after all
}

// Labelling returns the labels of the roles in a set.
func (c *Cluster) Labelling(set store.Key) *workload.Labelling { return c.labellings[set] }

// prelude is the time before a run in which the databases of a real cluster form. Their members speak their protocols as in any run, over
// the cluster's network and on its disks. But they have an API server and a DNS of their own, no kubelet sees them, and nothing is recorded.
// It is the cluster's Observer meanwhile.
type prelude struct {
	Observer
	cluster   *Cluster
	databases []*formation
	names     map[string][]string // the records of its DNS
	leads     []lead              // in the order in which they began
}

// lead is a process that is the primary of a part.
type lead struct {
	*Process
	part           string
	serves, writes bool
}

// form brings the databases of a loaded cluster into the state of the dump, before its kubelets adopt their pods. It may write Leases,
// without reporting that. A database that does not get there runs as plain.
func (c *Cluster) form() {
	c.realPrograms = realPrograms{known: workloads.Of(c.Scenario.From), labellings: map[store.Key]*workload.Labelling{},
		explained: map[store.Key]bool{}, attached: map[string]time.Duration{}}
	p := &prelude{Observer: c.observer, cluster: c, names: map[string][]string{}}
	if p.databases = c.formations(); len(p.databases) == 0 {
		return
	}
	real, caches := c.Store, map[*Machine]store.View{}
	for _, f := range p.databases {
		for _, m := range f.members {
			caches[m.Machine] = m.Machine.Cache
		}
	}
	for m := range caches {
		m.Cache = store.View{} // so that its kubelet knows no pod
	}
	p.ownServer()
	c.prelude, c.observer = p, p
	c.ahead = c.Prelude(p.play)
	own := c.Store.View()
	c.prelude, c.observer, c.Store = nil, p.Observer, real
	for m, cache := range caches {
		m.Cache, m.proxy = cache, nil
	}
	for _, u := range c.pulses {
		u.until -= c.ahead
	}
	c.replicated.Rebase(c.ahead)
	p.keepLeases(own)
	p.handOver()
}

// ownServer gives the cluster an API server with only what the members and their operator read. All pods and nodes are Ready in it.
func (p *prelude) ownServer() {
	c, view := p.cluster, p.cluster.Store.View()
	var objects []store.Object
	namespaces, nodes := map[string]bool{}, map[string]bool{}
	for _, f := range p.databases {
		if namespace := f.sets[0].Namespace; !namespaces[namespace] {
			namespaces[namespace] = true
			objects = appendIn[*corev1.Secret](appendIn[*corev1.ConfigMap](appendIn[*corev1.Service](objects, view, namespace), view, namespace), view, namespace)
		}
		for _, set := range f.sets {
			objects = append(objects, set)
		}
		for _, m := range f.members {
			pod := *m.Pod
			if pod.Labels = maps.Clone(pod.Labels); !workload.OwnRole(pod.Labels) {
				delete(pod.Labels, workload.RoleLabel) // the operator would take the database for one that has data
			}
			pod.DeletionTimestamp, pod.Finalizers, pod.Spec.NodeName = nil, nil, m.Place.Node
			pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: m.ip, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
			if objects = append(objects, &pod); !nodes[m.Place.Node] {
				nodes[m.Place.Node] = true
				objects = append(objects, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: m.Place.Node},
					Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}})
			}
		}
	}
	c.Store = store.New()
	c.Store.Begin(store.Load(objects))
	c.Store.OnChange = func(change store.Change) {
		c.locks.notify(c.controlPlane, change, 0)
		if operator := c.component(replicated.OperatorName); operator != nil {
			operator.take(change, 0)
		}
	}
}

func appendIn[T store.Object](objects []store.Object, view *store.View, namespace string) []store.Object {
	for obj := range store.In[T](view, namespace) {
		objects = append(objects, obj)
	}
	return objects
}

// publish adds a member to the DNS: its own name at once, and its address to those of its headless Services once it has started.
func (p *prelude) publish(m *Sandbox, started bool) {
	for service := range store.In[*corev1.Service](p.cluster.Store.View(), m.Pod.Namespace) {
		if len(service.Spec.Selector) == 0 || !labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(m.Pod.Labels)) {
			continue
		}
		name := service.Name + "." + service.Namespace + ".svc.cluster.local"
		if service.Name == m.Pod.Spec.Subdomain {
			p.names[cmp.Or(m.Pod.Spec.Hostname, m.Pod.Name)+"."+name] = []string{m.ip}
		}
		if started && service.Spec.ClusterIP == corev1.ClusterIPNone {
			p.names[name] = append(slices.Clip(p.names[name]), m.ip)
		}
	}
}

// await lets time pass until a condition holds, which it checks each second, and reports whether it does.
func (p *prelude) await(limit time.Duration, holds func() bool) bool {
	for end := p.cluster.Now() + limit; !holds(); {
		if p.cluster.Now() >= end {
			return false
		}
		for _, f := range p.databases {
			f.supervise(p)
		}
		p.pass(time.Second)
	}
	return true
}

// pass is the loop of the prelude.
func (p *prelude) pass(d time.Duration) {
	c := p.cluster
	for end := c.Now() + d; ; {
		c.Loop.Settle()
		c.Loop.Collect()
		for _, k := range c.Kinds {
			k.Collect()
		}
		switch at, ok := c.Loop.Head(); {
		case ok && at <= c.Now():
			c.Loop.Apply()
		case c.Now() >= end:
			return
		case ok:
			c.Loop.Sleep(min(at, end))
		default:
			c.Loop.Sleep(end)
		}
	}
}

// keepLeases copies the locks of the databases that have formed to the cluster's own API server.
func (p *prelude) keepLeases(own *store.View) {
	c := p.cluster
	changed := c.Store.OnChange
	c.Store.OnChange = func(change store.Change) { c.revision = change.Revision }
	defer func() { c.Store.OnChange = changed }()
	api := c.Store.At(c.Time(), nil)
	for lease := range store.All[*coordinationv1.Lease](own) {
		lease, write := lease.DeepCopy(), api.Create
		lease.ObjectMeta = metav1.ObjectMeta{Namespace: lease.Namespace, Name: lease.Name, Annotations: lease.Annotations}
		if old, there := store.Get[*coordinationv1.Lease](api.View(), lease.Namespace, lease.Name); there {
			annotations := lease.Annotations
			lease.ObjectMeta, write = *old.ObjectMeta.DeepCopy(), api.Update
			lease.Annotations = annotations
		}
		if lease.Spec.RenewTime != nil {
			lease.Spec.RenewTime = &metav1.MicroTime{Time: c.Time()}
		}
		_, _ = write(lease) // a namespace that is being deleted takes none, and its members create it again if they can
	}
}

// handOver tells the real observer of the processes that go on, and which of them lead.
func (p *prelude) handOver() {
	c := p.cluster
	for _, f := range p.databases {
		f.handOver(c)
	}
	c.Members = slices.DeleteFunc(c.Members, func(m *Process) bool {
		return !c.Scenario.Runs.In(m.Sandbox.Set.Namespace, m.Sandbox.Set.Name).Stores()
	})
	for _, m := range c.Members {
		if !m.Ended {
			c.observer.Opened(m)
		}
	}
	for _, l := range p.leads {
		if l.serves {
			c.observer.Serves(l.Process, l.part, 0)
		}
		c.observer.TakesWrites(l.Process, l.part, l.writes, 0)
	}
}

// The following methods implement Observer.

func (*prelude) Started(*Process)                 {}
func (*prelude) Ended(*Process, int)              {}
func (*prelude) Opened(*Process)                  {}
func (*prelude) Missed(workload.Part, int)        {}
func (*prelude) GaveUp(store.Key, string, string) {}
func (*prelude) Silence(_ *Process, own int) int  { return own }

func (*prelude) Serving(_ *Process, _ any, answer workload.Reply) workload.Reply { return answer }

func (p *prelude) Serves(by *Process, part string, _ int) {
	for i := range p.leads {
		if l := &p.leads[i]; l.Part(l.part) == by.Part(part) {
			l.serves = false
		}
	}
	p.lead(by, part).serves = true
}

func (p *prelude) TakesWrites(by *Process, part string, takes bool, _ int) {
	p.lead(by, part).writes = takes
}
func (p *prelude) Lost(by *Process, part string, _ trace.Lost) { p.lead(by, part).serves = false }

func (p *prelude) Died(dead *Process, _ string) {
	p.leads = slices.DeleteFunc(p.leads, func(l lead) bool { return l.Process == dead })
}

func (p *prelude) lead(by *Process, part string) *lead {
	at := slices.IndexFunc(p.leads, func(l lead) bool { return l.Process == by && l.part == part })
	if at < 0 {
		at, p.leads = len(p.leads), append(p.leads, lead{Process: by, part: part})
	}
	return &p.leads[at]
}
