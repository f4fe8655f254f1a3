package cluster

import (
	"cmp"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Database returns the set after which the pod's database is named: the one that its own set joins, or else that itself.
func (s *Sandbox) Database() store.Key {
	return store.Key{Kind: s.Set.Kind, Namespace: s.Set.Namespace, Name: cmp.Or(s.Runs.Joins, s.Set.Name)}
}

// Part returns a part of the data of the process's database.
func (p *Process) Part(name string) workload.Part {
	return workload.Part{Set: p.Sandbox.Database(), Name: name}
}

// State returns the state of a process that is a member of a database.
func (p *Process) State() workload.MemberState {
	s := p.Program.(workload.Member).State()
	s.Pod, s.Set, s.Kind = p.Sandbox.Name(), trace.Name(p.Sandbox.Set.Namespace, p.Sandbox.Set.Name), p.Sandbox.Runs.Kind
	return s
}

// database returns the sets whose pods are members of the same database as this one: its own, the one that it joins, and those that join either.
func (s *Sandbox) database(service string) []workload.Roster {
	c := s.Machine.Cluster
	all := []workload.Roster{c.roster(s.Set)}
	all[0].Service = service
	for _, name := range c.Scenario.Runs.SetsIn(s.Set.Namespace) {
		joins := c.Scenario.Runs.In(s.Set.Namespace, name).Joins
		if name != s.Set.Name && (name == s.Runs.Joins || joins == s.Set.Name || joins != "" && joins == s.Runs.Joins) {
			all = append(all, c.roster(store.Key{Kind: store.StatefulSet, Namespace: s.Set.Namespace, Name: name}))
		}
	}
	return all
}

// roster returns a set as it was when it was first asked for with any replicas. A list of members in a configuration does not change when the set is scaled.
func (c *Cluster) roster(key store.Key) workload.Roster {
	r, known := c.rosters[key]
	if known {
		return r
	}
	r = workload.Roster{Set: key.Name, Options: c.Scenario.Runs.In(key.Namespace, key.Name)}
	if set, there := store.Get[*appsv1.StatefulSet](c.Store.View(), key.Namespace, key.Name); there {
		r.Service, r.Start, r.Replicas = set.Spec.ServiceName, identity.Start(set), identity.Replicas(set)
	}
	if r.Replicas > 0 {
		c.rosters[key] = r
	}
	return r
}

func (s *seat) Fellows() (all []workload.Member) {
	seen := map[string]bool{}
	for _, p := range slices.Backward(s.p.cluster().Members) {
		same := p.Sandbox.Database() == s.p.Sandbox.Database() && p.Sandbox.Runs.Watches() == s.p.Sandbox.Runs.Watches()
		if name := p.Sandbox.Name(); same && !seen[name] {
			if seen[name] = true; p.Stored() {
				all = append(all, p.Program.(workload.Member))
			}
		}
	}
	return all
}

func (s *seat) Forerunners() (all []workload.Member) {
	owner := metav1.GetControllerOfNoCopy(s.p.Sandbox.Pod)
	for _, p := range s.p.cluster().Members {
		if other := metav1.GetControllerOfNoCopy(p.Sandbox.Pod); owner != nil && other != nil && other.UID == owner.UID {
			all = append(all, p.Program.(workload.Member))
		}
	}
	return all
}

// order is a command for the next process of a pod.
type order struct {
	command string
	done    func(error)
}

// Administer runs a command of the database in a pod. If its process does not run, the next one gets the command before it boots.
func (s *Sandbox) Administer(command string, done func(error)) {
	if p := s.Processes[s.Main]; p != nil && p.booted {
		p.whenRunning(func() { p.administer(order{command, done}) })
		return
	}
	c := s.Machine.Cluster
	c.orders[s.Name()] = append(c.orders[s.Name()], order{command, done})
}

// takeOrders gives a process that is about to boot the commands that have waited for it.
func (p *Process) takeOrders() {
	if c := p.cluster(); len(c.orders) > 0 && p.ServesAddress() {
		orders := c.orders[p.Sandbox.Name()]
		delete(c.orders, p.Sandbox.Name())
		for _, o := range orders {
			p.administer(o)
		}
	}
}

func (p *Process) administer(o order) {
	if member, is := p.Program.(workload.Administered); is {
		member.Administer(o.command, o.done)
		return
	}
	o.done(errors.New("pod " + p.Sandbox.Name() + " runs no database with commands of its own"))
}
