package surroundings

import (
	"fmt"
	"maps"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// needs returns how many nodes the pool needs in each zone so that pods that cannot share a node all fit, with one spare for when a node is
// down: the volume of a pod may be bound to its zone.
func (p *pool) needs(zones int) int {
	most := (len(p.hosts) + zones - 1) / zones
	for _, w := range p.workloads {
		nodes := excluded(w, p.workloads, func(key string) bool { return key == corev1.LabelHostname })
		if nodes = max(nodes, leastDomains(w.spec, corev1.LabelHostname)); nodes > 1 {
			most = max(most, atMost(nodes, zonesOf(w.spec, zones))+1)
		}
	}
	return most
}

// domains returns how many zones are needed by pods that cannot share a zone or a region.
func domains(all []*workload) (most int) {
	for _, w := range all {
		most = max(most, excluded(w, all, isDomain), leastDomains(w.spec, corev1.LabelTopologyZone), leastDomains(w.spec, corev1.LabelTopologyRegion))
	}
	return most
}

func isDomain(key string) bool { return isZone(key) || key == corev1.LabelTopologyRegion }

// apart says whose pods cannot share a zone, if they need more zones than usual; "" if they do not, or if the user says how many there are.
func apart(all []*workload, room Room) string {
	all = slices.DeleteFunc(slices.Clone(all), func(w *workload) bool { return w.daemon })
	if needs := domains(all); room.Zones == 0 && needs > usualZones {
		for _, w := range all {
			if excluded(w, all, isDomain) < needs {
				continue
			}
			names := []string{w.manifest.Object.GetName()}
			for _, other := range all {
				if other != w && (keepsAway(w, other, isDomain) || keepsAway(other, w, isDomain)) {
					names = append(names, other.manifest.Object.GetName())
				}
			}
			return fmt.Sprintf("there are %d zones because of the required anti-affinity of %s: with fewer some of %s pods may stay Pending", needs, words.And(names), words.Plural(len(names), "its", "their"))
		}
	}
	return ""
}

// goesApart reports whether a pod's rules separate it from others by this label.
func goesApart(spec *corev1.PodSpec, key string) bool {
	if slices.ContainsFunc(spec.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool { return c.TopologyKey == key }) {
		return true
	}
	return spec.Affinity != nil && spec.Affinity.PodAntiAffinity != nil &&
		slices.ContainsFunc(spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution,
			func(t corev1.PodAffinityTerm) bool { return t.TopologyKey == key })
}

// excluded returns how many separate places a workload's pods need, including those for workloads that exclude them; 1 if they can share a
// place.
func excluded(w *workload, others []*workload, of func(key string) bool) int {
	places, alone := 0, true
	for _, other := range others {
		if keepsAway(w, other, of) || keepsAway(other, w, of) || of(corev1.LabelHostname) && samePort(w, other) {
			places += other.pods
			alone = alone && other != w
		}
	}
	if alone {
		places++ // its pods can share one place
	}
	return places
}

// keepsAway reports whether a pod's required anti-affinity excludes another's.
func keepsAway(w, other *workload, of func(key string) bool) bool {
	if w.spec.Affinity == nil || w.spec.Affinity.PodAntiAffinity == nil {
		return false
	}
	return slices.ContainsFunc(w.spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, func(term corev1.PodAffinityTerm) bool {
		return of(term.TopologyKey) && w.means(&term, other)
	})
}

// means reports whether a term of a pod's affinity selects another workload's pods.
func (w *workload) means(term *corev1.PodAffinityTerm, other *workload) bool {
	selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
	near := term.NamespaceSelector != nil || slices.Contains(term.Namespaces, other.namespace()) || len(term.Namespaces) == 0 && w.namespace() == other.namespace()
	return err == nil && near && selector.Matches(labels.Set(other.labels))
}

// samePort reports whether pods use the same host port.
func samePort(a, b *workload) bool {
	return slices.ContainsFunc(HostPorts(a.spec), func(port int32) bool { return slices.Contains(HostPorts(b.spec), port) })
}

// HostPorts returns the host ports of a pod, including those of its sidecars: all of its ports if it uses the host network
// (pkg/apis/core/v1/defaults.go:defaultHostNetworkPorts). No other pod on the node can use them.
func HostPorts(spec *corev1.PodSpec) (ports []int32) {
	add := func(c *corev1.Container) {
		for _, port := range c.Ports {
			if port.HostPort > 0 {
				ports = append(ports, port.HostPort)
			} else if spec.HostNetwork {
				ports = append(ports, port.ContainerPort)
			}
		}
	}
	for i := range spec.InitContainers {
		if c := &spec.InitContainers[i]; c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			add(c)
		}
	}
	for i := range spec.Containers {
		add(&spec.Containers[i])
	}
	return ports
}

// leastDomains returns the minDomains of a hard spread constraint.
func leastDomains(spec *corev1.PodSpec, key string) (least int) {
	for _, c := range spec.TopologySpreadConstraints {
		if c.TopologyKey == key && c.WhenUnsatisfiable == corev1.DoNotSchedule && c.MinDomains != nil {
			least = max(least, int(*c.MinDomains))
		}
	}
	return least
}

// topologies returns the topology keys of a pod's rules. The pod cannot run on a node without these labels.
func topologies(spec *corev1.PodSpec) (keys []string) {
	for _, c := range spec.TopologySpreadConstraints {
		keys = append(keys, c.TopologyKey)
	}
	if a := spec.Affinity; a != nil && a.PodAffinity != nil {
		for _, term := range a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
			keys = append(keys, term.TopologyKey)
		}
	}
	if a := spec.Affinity; a != nil && a.PodAntiAffinity != nil {
		for _, term := range a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
			keys = append(keys, term.TopologyKey)
		}
	}
	return keys
}

// zonesOf returns in how many of the zones a pod can run.
func zonesOf(spec *corev1.PodSpec, zones int) int {
	named := 0
	for _, asked := range alternatives(spec) {
		for _, r := range asked {
			if isZone(r.Key) && r.Operator == corev1.NodeSelectorOpIn {
				named = max(named, len(r.Values))
			}
		}
	}
	if named == 0 {
		return zones
	}
	return min(named, zones)
}

// size returns the size of the pool's nodes. All of its pods fit even if half of the nodes are down, or into one zone if pods require certain
// zones. Each node also has room for the pods of all DaemonSets.
func (p *pool) size(zones int, oneZone bool, daemons []*workload) lang.Node {
	node, nodes := lang.DefaultNode, p.perZone*zones
	if oneZone {
		nodes = p.perZone
	}
	all, largest := corev1.ResourceList{}, corev1.ResourceList{}
	for _, w := range p.workloads {
		pod := requests(w.spec)
		for name, q := range pod {
			sum := all[name]
			for range w.pods {
				sum.Add(q)
			}
			all[name] = sum
			if l := largest[name]; q.Cmp(l) > 0 {
				largest[name] = q
			}
		}
		if a := w.spec.Affinity; a != nil && a.PodAffinity != nil && len(a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0 {
			nodes = 1 // all pods may have to run on one node
		}
	}
	everywhere := corev1.ResourceList{}
	for _, d := range daemons {
		add(everywhere, requests(d.spec))
	}
	for name, q := range p.oneDown(zones, nodes) {
		if l := largest[name]; q.Cmp(l) > 0 {
			largest[name] = q
		}
	}
	node.CPU = enough(lang.DefaultNode.CPU, all.Cpu(), largest.Cpu(), everywhere.Cpu(), nodes)
	node.Memory = enough(lang.DefaultNode.Memory, all.Memory(), largest.Memory(), everywhere.Memory(), nodes)
	return node
}

// oneDown returns what a node must hold when another one in its zone is down: the volumes of a set that has several pods in a zone may be bound to it, and the
// others spread as in size.
func (p *pool) oneDown(zones, nodes int) corev1.ResourceList {
	bound, rest := corev1.ResourceList{}, corev1.ResourceList{}
	for _, w := range p.workloads {
		pods, of := atMost(atMost(w.pods, zonesOf(w.spec, zones)), max(p.perZone-1, 1)), bound
		if pods < 2 {
			pods, of = w.pods, rest
		}
		for range pods {
			add(of, requests(w.spec))
		}
	}
	for name, q := range bound {
		others := rest[name]
		q.Add(*resource.NewMilliQuantity(others.MilliValue()/int64(nodes)*2, others.Format))
		bound[name] = q
	}
	return bound
}

// atMost returns how many of n pods the fullest of so many places has if they are spread evenly.
func atMost(n, places int) int { return (n + places - 1) / places }

// add adds up resources.
func add(to, more corev1.ResourceList) {
	for name, q := range more {
		sum := to[name]
		sum.Add(q)
		to[name] = sum
	}
}

// enough returns the largest of least, the largest pod, and twice a node's share of all requests, plus what runs on every node.
func enough(least string, all, largest, everywhere *resource.Quantity, nodes int) string {
	q := resource.MustParse(least)
	pod := largest.DeepCopy()
	pod.Add(*everywhere)
	if pod.Cmp(q) > 0 {
		q = pod
	}
	share := resource.NewQuantity(all.Value()/int64(nodes)*2+1, q.Format)
	share.Add(*everywhere)
	if share.Cmp(q) > 0 {
		q = *share
	}
	const step = 1 << 30
	if q.Format == resource.BinarySI && q.Value() < math.MaxInt64-step { // whole gibibytes are easier to read
		q = *resource.NewQuantity((q.Value()+step-1)/step*step, q.Format)
	}
	return q.String()
}

// requests returns the resource requests of a pod: the sum of its containers, or its largest init container if that is more
// (k8s.io/component-helpers/resource/helpers.go:PodRequests, without restartable init containers and overhead).
func requests(spec *corev1.PodSpec) corev1.ResourceList {
	total := summed(spec)
	if cpu := total[corev1.ResourceCPU]; NoMachineHas(cpu) {
		delete(total, corev1.ResourceCPU) // which says nothing of the nodes
	}
	return total
}

// NoMachineHas reports whether a number of CPUs is that of another unit: 500Mi are 524 million.
func NoMachineHas(cpu resource.Quantity) bool { return cpu.CmpInt64(10000) > 0 }

func summed(spec *corev1.PodSpec) corev1.ResourceList {
	total := corev1.ResourceList{}
	for _, c := range spec.Containers {
		add(total, Requested(c.Resources))
	}
	for _, c := range spec.InitContainers {
		for name, q := range Requested(c.Resources) {
			if has := total[name]; q.Cmp(has) > 0 {
				total[name] = q
			}
		}
	}
	return total
}

// Requested returns the requests of a container. The default for a missing request is the limit
// (pkg/apis/core/v1/defaults.go:SetDefaults_Pod).
func Requested(r corev1.ResourceRequirements) corev1.ResourceList {
	all := maps.Clone(r.Limits)
	if all == nil {
		return r.Requests
	}
	maps.Copy(all, r.Requests)
	return all
}
