package world

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
)

// failPull makes machines fail to pull images.
func (c *watched) failPull(a scenarios.FailPull) (undo func(), err error) {
	nodes, err := c.affected(a.Target)
	if err != nil {
		return nil, err
	}
	return c.Faults.Pulls.Begin(cluster.PullFault{Image: a.Image, Nodes: nodes}), nil
}

// affected returns the nodes of a target, or nil for all nodes, which includes those that join later.
func (c *watched) affected(t scenarios.Target) (nodes []string, err error) {
	if t.Kind == "" || t.Kind == scenarios.TargetEveryNode {
		return nil, nil
	}
	machines, err := c.machinesOf(t)
	for _, m := range machines {
		nodes = append(nodes, m.Place.Node)
	}
	return nodes, err
}

// evict asks the API server to evict pods. If it refuses, evict returns its error.
func (c *watched) evict(t scenarios.Target) error {
	pods, err := c.pods(t)
	if err != nil {
		return err
	}
	var refused []error
	for _, s := range pods {
		refused = append(refused, c.API().Evict(s.Pod.Namespace, s.Pod.Name, store.DeleteOptions{}))
	}
	return errors.Join(refused...)
}

// nodePressureEvict makes kubelets evict pods. The message is that of pkg/kubelet/eviction/helpers.go:evictionMessage, without the usage.
func (c *watched) nodePressureEvict(a scenarios.NodePressureEvict) error {
	pods, err := c.pods(a.Target)
	if err != nil {
		return err
	}
	for _, s := range pods {
		m := s.Machine
		if !m.Works() {
			return fmt.Errorf("the kubelet of node %s is not running", m.Place.Node)
		}
		c.Because(c.Cause, m.Actor(), func() {
			m.Kubelet.Evict(s.Pod.UID, kubelet.Eviction{Reason: trace.ReasonEvicted, Grace: kubelet.ImmediateEviction, LowOn: corev1.ResourceName(a.Resource),
				Message: "The node was low on resource: " + a.Resource + ". "})
			m.Sync(store.KeyOf(s.Pod))
		})
	}
	return nil
}

// restartKubelets restarts the kubelets of machines. Their containers keep running.
func (c *watched) restartKubelets(t scenarios.Target) error {
	machines, err := c.machinesOf(t)
	if err != nil {
		return err
	}
	for _, m := range machines {
		if m.Down != nil {
			return fmt.Errorf("machine %s is down", m.Place.Node)
		}
		m.RestartKubelet()
	}
	return nil
}
