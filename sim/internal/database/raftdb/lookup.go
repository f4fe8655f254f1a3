package raftdb

import (
	"errors"
	"slices"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/workload"
)

// lookUp queries DNS for the addresses of all peers. The name of a headless Service resolves to all of them, unless it has those of another set, too. Behind another
// Service each pod still has a name (coredns plugin/kubernetes/kubernetes.go:findServices).
func (r *Peer) lookUp(done func(ips []string, err error)) {
	r.host.Resolve(r.service, func(ips []string, err error) {
		if r.Headless && !r.Shared || err != nil {
			done(ips, err)
			return
		}
		r.byName(done)
	})
}

// byName queries the name of each pod of the set.
func (r *Peer) byName(done func(ips []string, err error)) {
	pods := r.podNames()
	if len(pods) == 0 {
		done(nil, workload.ErrNoSuchHost)
		return
	}
	var all []string
	var failure error
	open := len(pods)
	for _, pod := range pods {
		r.host.Resolve(pod+"."+r.service, func(ips []string, err error) {
			all = append(all, ips...)
			if err != nil && !errors.Is(err, workload.ErrNoSuchHost) {
				failure = err // a peer without an answer may exist
			}
			if open--; open == 0 {
				slices.Sort(all)
				done(all, failure)
			}
		})
	}
}

// podNames returns the names of the pods in the peer's set.
func (r *Peer) podNames() (pods []string) {
	set := r.host.Set()
	if set == nil {
		return nil
	}
	for i := range identity.Replicas(set) {
		pods = append(pods, identity.PodName(set, identity.Start(set)+i))
	}
	return pods
}
