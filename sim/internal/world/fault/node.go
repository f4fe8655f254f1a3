package fault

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
func (f *Injector) failPull(a scenarios.FailPull) (undo func(), err error) {
	nodes, err := f.targets.Nodes(a.Target)
	if err != nil {
		return nil, err
	}
	return f.site.Faults.Pulls.Begin(cluster.PullFault{Image: a.Image, Nodes: nodes}), nil
}

// evict asks the API server to evict pods. If it refuses, evict returns its error.
func (f *Injector) evict(t scenarios.Target) error {
	pods, err := f.targets.Pods(t)
	if err != nil {
		return err
	}
	var refused []error
	for _, s := range pods {
		refused = append(refused, f.site.API().Evict(s.Pod.Namespace, s.Pod.Name, store.DeleteOptions{}))
	}
	return errors.Join(refused...)
}

// nodePressureEvict makes kubelets evict pods. The message is that of pkg/kubelet/eviction/helpers.go:evictionMessage,
// without the usage.
func (f *Injector) nodePressureEvict(a scenarios.NodePressureEvict) error {
	pods, err := f.targets.Pods(a.Target)
	if err != nil {
		return err
	}
	for _, s := range pods {
		m := s.Machine
		if !m.Works() {
			return fmt.Errorf("the kubelet of node %s is not running", m.Place.Node)
		}
		f.site.Because(f.site.Cause, m.Actor(), func() {
			m.Kubelet.Evict(s.Pod.UID, kubelet.Eviction{
				Reason: trace.ReasonEvicted, Grace: kubelet.ImmediateEviction, LowOn: corev1.ResourceName(a.Resource),
				Message: "The node was low on resource: " + a.Resource + ". ",
			})
			m.Sync(store.KeyOf(s.Pod))
		})
	}
	return nil
}

// restartKubelets restarts the kubelets of machines. Their containers keep running.
func (f *Injector) restartKubelets(t scenarios.Target) error {
	machines, err := f.targets.Machines(t)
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
