//go:build !slim

package live

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/endpoints"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/site"
)

// Sandbox is a pod as its machine has it, which the API server may not know yet.
type Sandbox struct {
	Pod    *corev1.Pod // the latest that the API server has; the caller must not modify it
	IP     string
	CutOff bool // from the control plane
	Gone   bool // from the API server, where its name may be that of a successor

	// The rest is about the container that serves the pod's address.
	Runs   bool
	Birth  int // tells its runs apart
	Hangs  bool
	Volume string // the PersistentVolume with its data, or ""
	State  Standing
}

// Standing is what a pod is to Kubernetes and to its simulated database.
type Standing struct {
	Ready       bool
	Terminating bool
	Primary     bool   // it is the primary or the leader of its database
	Role        string // in the database's own words; "" if the pod runs none
	Leader      string // the pod that it follows, or itself if it leads; "" if it knows of none
}

// Sandboxes returns the pods on the running machines of the first cluster, by namespace and name, and the machines that
// are down.
func (l *Live) Sandboxes() (all []Sandbox, down []string, err error) {
	err = l.look(func(s *session) {
		c := s.w.Site("")
		members := memberStates(s.w.Facts(""))
		for _, node := range slices.Sorted(maps.Keys(c.MachineOf)) {
			m := c.MachineOf[node]
			if m.Down != nil {
				down = append(down, node)
				continue
			}
			for _, box := range m.Pods {
				all = append(all, sandbox(c, box, members[store.KeyOf(box.Pod)]))
			}
		}
	})
	slices.SortFunc(all, func(a, b Sandbox) int {
		return cmp.Or(cmp.Compare(a.Pod.Namespace, b.Pod.Namespace), cmp.Compare(a.Pod.Name, b.Pod.Name),
			cmp.Compare(a.Pod.UID, b.Pod.UID))
	})
	return all, down, err
}

// memberStates returns the roles and leaders of the pods that run a database.
func memberStates(facts scenarios.Facts) map[store.Key]Standing {
	all := map[store.Key]Standing{}
	for _, m := range facts.Members() {
		all[store.Key{Kind: store.Pod, Namespace: m.Namespace, Name: m.Pod}] = Standing{Role: m.Role, Leader: m.Leader}
	}
	for _, p := range facts.Peers() {
		all[store.Key{Kind: store.Pod, Namespace: p.Namespace, Name: p.Pod}] = Standing{
			Role: p.State, Leader: p.Leader, Primary: p.Leader == p.Pod,
		}
	}
	return all
}

func sandbox(c *site.Site, box *cluster.Sandbox, state Standing) Sandbox {
	s := Sandbox{Pod: box.Pod, IP: box.IP(), CutOff: box.CutOff(), State: state}
	if pod, there := store.Get[*corev1.Pod](c.Store.View(), box.Pod.Namespace, box.Pod.Name); there &&
		pod.UID == box.Pod.UID {
		s.Pod, s.State.Ready, s.State.Terminating = pod, condition.PodReady(pod), pod.DeletionTimestamp != nil
	} else {
		s.Gone, s.State.Terminating = true, true
	}
	s.State.Role = cmp.Or(state.Role, s.Pod.Labels[workload.RoleLabel])
	if p := box.Processes[box.Main]; p != nil {
		s.Runs, s.Birth = true, p.Birth
		_, s.Hangs = p.Answers()
		_, s.Volume = p.Claimed()
		s.State.Primary = state.Primary || c.Failovers.PrimaryOf(box.Set) == p
	}
	return s
}

// Resolve asks the DNS of the first cluster for a full name. It has no addresses if the name does not exist.
func (l *Live) Resolve(name string) (ips []string, answered bool, err error) {
	looked := l.look(func(s *session) { ips, answered, err = s.w.Site("").Addresses(name) })
	return ips, answered, cmp.Or(looked, err)
}

// Routes returns the endpoints among which kube-proxy chooses for a TCP connection, and whether the address is the
// cluster IP of a Service of the first cluster.
func (l *Live) Routes(to netip.AddrPort) (all []netip.AddrPort, isService bool) {
	view := l.Served("").Stored
	for service := range store.All[*corev1.Service](view) {
		if service.Spec.ClusterIP != to.Addr().String() {
			continue
		}
		for _, port := range service.Spec.Ports {
			if port.Port == int32(to.Port()) && port.Protocol == corev1.ProtocolTCP {
				return targetsOf(view, service, port.Name), true
			}
		}
		return nil, true
	}
	return nil, false
}

// targetsOf gives each route its port. One with a name may have another number in each slice.
func targetsOf(view *store.View, service *corev1.Service, port string) (all []netip.AddrPort) {
	routes := endpoints.Routes(view, service, port, "")
	for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
		for _, p := range slice.Ports {
			if p.Port == nil || *cmp.Or(p.Name, new("")) != port {
				continue
			}
			for _, e := range slice.Endpoints {
				if ip, err := netip.ParseAddr(e.Addresses[0]); err == nil && slices.Contains(routes, e.Addresses[0]) {
					all = append(all, netip.AddrPortFrom(ip, uint16(*p.Port)))
				}
			}
		}
	}
	return all
}

// AskKubelet calls the kubelet of a pod, as the API server does for a log. It returns which of the pod's containers
// runs its database.
func (l *Live) AskKubelet(cluster string, pod *corev1.Pod) (main string, err error) {
	main = pod.Spec.Containers[0].Name
	looked := l.look(func(s *session) {
		m := s.w.Site(cluster).MachineOf[pod.Spec.NodeName]
		if m == nil || !m.Answers() {
			err = fmt.Errorf("the kubelet of node %s does not answer: its machine is down or cut off",
				pod.Spec.NodeName)
		} else if sandbox := m.Pods[pod.UID]; sandbox != nil {
			main = sandbox.Main
		}
	})
	return main, cmp.Or(looked, err)
}
