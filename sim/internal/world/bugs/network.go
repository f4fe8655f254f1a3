package bugs

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
)

var networkBugs = []Bug{
	{"agent-labels-once", "The database's agent labels its pod only once, and never changes an existing label.",
		"recovers", plantLastingLabel},
	{"denials-cached-for-ever", "A resolver caches for ever that a name does not exist.",
		"recovers", plantLastingDenials},
	{"endpoints-keep-first-address", "The EndpointSlice controller keeps the address of the first pod of each name.",
		"identity-in-dns", plantFirstAddresses},
	{"dns-watch-dies", "CoreDNS's watch of EndpointSlices silently stops after half a minute.",
		"recovers", plantDeadWatch},
}

func plantLastingLabel(c *cluster.Cluster) {
	c.Bugs.Write = func(api *store.Client, write *store.Write) {
		pod, ok := write.Object.(*corev1.Pod)
		if !ok || write.Verb != "update" || !strings.HasPrefix(c.Actor, "agent/") {
			return
		}
		if live, known := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name); known &&
			live.Labels[workload.RoleLabel] != "" {
			pod.Labels[workload.RoleLabel] = live.Labels[workload.RoleLabel]
		}
	}
}

func plantLastingDenials(c *cluster.Cluster) {
	s := *c.Scenario
	s.Cluster.DNS.Negative = 1000 * time.Hour // longer than any run
	c.Scenario = &s
}

func plantFirstAddresses(c *cluster.Cluster) {
	first := map[types.NamespacedName]corev1.PodStatus{}
	wrap(c, invariants.EndpointSliceController, func(_ *cluster.Controller, r cluster.Reconciler) cluster.Reconciler {
		return nostalgic{r, first}
	})
}

// nostalgic is a controller that sees each pod with the address of the first pod of its name.
type nostalgic struct {
	cluster.Reconciler
	first map[types.NamespacedName]corev1.PodStatus
}

func (n nostalgic) Reconcile(key store.Key, cache *store.View, api *store.Client) (time.Duration, error) {
	for pod := range store.In[*corev1.Pod](cache, key.Namespace) {
		name := types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name}
		known, ok := n.first[name]
		switch {
		case pod.Status.PodIP == "":
		case !ok:
			n.first[name] = pod.Status
		case known.PodIP != pod.Status.PodIP:
			seen := *pod
			seen.Status.PodIP, seen.Status.PodIPs = known.PodIP, known.PodIPs
			cache = cache.With(&seen)
		}
	}
	return n.Reconciler.Reconcile(key, cache, api)
}

func plantDeadWatch(c *cluster.Cluster) {
	c.Loop.Push(30*time.Second, func() { c.DNS.Unwatched[store.EndpointSlice] = true })
}
