package world

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
)

// meant is what a target means at one time.
type meant struct {
	pods                  []*cluster.Sandbox // the running pods
	nodes, zones, clients []string
	clusters              []string
	controlPlane          bool
}

// meaning resolves a target at the present time.
func (c *watched) meaning(t scenarios.Target) (meant, error) {
	switch t.Kind {
	case scenarios.TargetUnion:
		return c.together(t)
	case scenarios.TargetOneOf:
		return c.chosen(t)
	case scenarios.TargetNode:
		return meant{nodes: []string{t.Name}}, nil
	case scenarios.TargetEveryNode, scenarios.TargetNodesWith, scenarios.TargetNodesOf, scenarios.TargetNodeOf:
		return c.someNodes(t)
	case scenarios.TargetZone:
		return meant{zones: []string{t.Name}}, nil
	case scenarios.TargetEveryZone, scenarios.TargetZoneOf:
		return c.someZones(t)
	case scenarios.TargetClient:
		return meant{clients: []string{t.Name}}, nil
	case scenarios.TargetCluster, scenarios.TargetRegion:
		return meant{clusters: c.Scenario.ClustersOf(t)}, nil
	case scenarios.TargetControlPlane:
		return meant{controlPlane: true}, nil
	}
	pods, err := c.somePods(t)
	if err == nil && len(pods) == 0 {
		err = fmt.Errorf("%s: there is no such running pod at present", t.Text)
	}
	return meant{pods: pods}, err
}

// pods returns the pods that a target means now.
func (c *watched) pods(t scenarios.Target) ([]*cluster.Sandbox, error) {
	m, err := c.meaning(t)
	if err == nil && len(m.pods) == 0 {
		err = fmt.Errorf("%s is not a pod", t.Text)
	}
	return m.pods, err
}

// somePods returns the pods of a target that is neither a combination nor a place.
func (c *watched) somePods(t scenarios.Target) (found []*cluster.Sandbox, err error) {
	switch t.Kind {
	case scenarios.TargetPod:
		return c.sandboxesWhere(func(pod *corev1.Pod) bool { return lang.Means(t.Name, pod.Namespace, pod.Name) }), nil
	case scenarios.TargetForgotten:
		return c.forgotten(t.Name), nil
	case scenarios.TargetLabelled:
		selector := labels.SelectorFromSet(t.Labels)
		return c.sandboxesWhere(func(pod *corev1.Pod) bool { return selector.Matches(labels.Set(pod.Labels)) }), nil
	case scenarios.TargetPodsOf:
		return c.podsOf(t.Set), nil
	case scenarios.TargetMajority:
		found, _, err = c.sidesOf(t.Set)
		return found, err
	case scenarios.TargetMinority:
		_, found, err = c.sidesOf(t.Set)
		return found, err
	case scenarios.TargetPrimary:
		if p := c.primaryOf(c.setNamed(t.Set)); p != nil {
			found = append(found, p.Sandbox)
		}
	case scenarios.TargetReplica:
		if found = c.replicasOf(c.setNamed(t.Set)); len(found) > 0 {
			i := c.Dice.Choose("target", t.Text, len(found))
			found = found[i : i+1]
		}
	}
	return found, nil
}

// replicasOf returns the running members of a set's database that are not its primary. An arbiter counts only for the set that it is in.
func (c *watched) replicasOf(set store.Key) (found []*cluster.Sandbox) {
	for _, p := range c.peersOf(set) {
		if c.primaryOf(set) != p && (p.Sandbox.Set == set || p.State().Role != "ARBITER") {
			found = append(found, p.Sandbox)
		}
	}
	return found
}

// forgotten lists the sandboxes of a name that still run although the API server no longer has their pods, in the order of the machines.
func (c *watched) forgotten(name string) (found []*cluster.Sandbox) {
	for _, m := range c.Machines {
		for _, uid := range slices.Sorted(maps.Keys(m.Pods)) {
			s := m.Pods[uid]
			pod, there := store.Get[*corev1.Pod](c.Store.View(), s.Pod.Namespace, s.Pod.Name)
			if lang.Means(name, s.Pod.Namespace, s.Pod.Name) && len(s.Processes) > 0 && !(there && pod.UID == uid) {
				found = append(found, s)
			}
		}
	}
	return found
}

// podsOf lists the running pods of a set.
func (c *watched) podsOf(set string) []*cluster.Sandbox {
	return c.sandboxesWhere(func(pod *corev1.Pod) bool {
		return lang.Means(set, pod.Namespace, cluster.OwnerOf(pod, store.StatefulSet))
	})
}

// setNamed returns the key of the set of this name that had members last. The name may have a namespace.
func (c *watched) setNamed(name string) (key store.Key) {
	for _, p := range c.Members {
		if lang.Means(name, p.Sandbox.Set.Namespace, p.Sandbox.Set.Name) {
			key = p.Sandbox.Set
		}
	}
	return key
}

// sandboxesWhere returns the running pods that pass the test, sorted by name.
func (c *watched) sandboxesWhere(test func(*corev1.Pod) bool) (found []*cluster.Sandbox) {
	for pod := range store.All[*corev1.Pod](c.Store.View()) {
		if !test(pod) {
			continue
		}
		for _, m := range c.Machines {
			if s := m.Pods[pod.UID]; s != nil {
				found = append(found, s)
			}
		}
	}
	return found
}

// sides resolves two targets as the sides of a link. "everything else" is the complement of the other side.
func (c *watched) sides(a, b scenarios.Target) (from, to network.Side, err error) {
	if a.Kind == scenarios.TargetRest {
		to, from, err = c.sides(b, a)
		return from, to, err
	}
	if from, err = c.side(a); err != nil {
		return from, to, err
	}
	if b.Kind == scenarios.TargetRest {
		return from, from.Rest(), nil
	}
	to, err = c.side(b)
	return from, to, err
}

// machinesOf returns the machines that a target means now.
func (c *watched) machinesOf(t scenarios.Target) (found []*cluster.Machine, err error) {
	side, err := c.side(t)
	if err != nil {
		return nil, err
	}
	return c.machinesIn(side), nil
}

func (c *watched) machinesIn(side network.Side) (found []*cluster.Machine) {
	for _, m := range c.Machines {
		if !m.Gone && side.Has(m.Place) {
			found = append(found, m)
		}
	}
	return found
}

// side resolves a target as a side of a link.
func (c *watched) side(t scenarios.Target) (network.Side, error) {
	m, err := c.meaning(t)
	side := network.Side{Cluster: c.ClusterName, Nodes: m.nodes, Zones: m.zones, Clients: m.clients, Clusters: m.clusters, ControlPlane: m.controlPlane}
	for _, s := range m.pods {
		side.Pods = append(side.Pods, s.Place.Pod)
	}
	return side, err
}
