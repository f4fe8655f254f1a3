package cluster

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// Answers implements kubelet.Server.
func (p *Process) Answers() (listens, hangs bool) { return p.booted && !p.unready, len(p.hangs) > 0 }

// missingPlugin is the MissingPlugin of the kubelet's configuration.
func (m *Machine) missingPlugin(driver string) *pv.NodePlugin {
	return pv.MissingPlugin(m.Cluster.Store.View(), m.Place.Node, driver, m.Cluster.Scenario.From != nil)
}

// doubtPlugins says that a volume is mounted although a node plugin is down that may be its driver's. It says so once for each DaemonSet.
func (m *Machine) doubtPlugins(volume *corev1.PersistentVolume) {
	c := m.Cluster
	view := c.Store.View()
	if volume.Spec.CSI == nil || view.Len(store.DaemonSet) == 0 {
		return
	}
	failed := func(s corev1.ContainerStatus) bool { return s.RestartCount > 0 || kubelet.CannotPull(s.State.Waiting) }
	for pod := range store.PodsOn(view, m.Place.Node) {
		if condition.PodReady(pod) || !slices.ContainsFunc(pod.Status.ContainerStatuses, failed) {
			continue
		}
		plugin := pv.PluginIn(pod)
		if plugin == nil || slices.Contains(c.doubted, plugin.DaemonSet) || pv.PluginFor(view, volume.Spec.CSI.Driver) != nil {
			continue
		}
		why := "its manifest does not show of which driver. Give it the argument --drivername=" + volume.Spec.CSI.Driver + " if it is that one"
		switch {
		case plugin.Driver == "":
		case volume.Spec.CSI.Driver == driver:
			why = "no StorageClass says that they belong to its driver. Give theirs the provisioner " + plugin.Driver + " if they do"
		default:
			continue
		}
		c.doubted = append(c.doubted, plugin.DaemonSet)
		c.Tell(trace.Event{Verb: trace.VerbSkip, Kind: store.DaemonSet.String(), Name: trace.Name(pod.Namespace, plugin.DaemonSet.Name),
			Reason: trace.ReasonUndecided, Level: trace.Headline,
			Detail: "it looks like a storage driver's node plugin and is down on " + m.Place.Node + ", but volumes still mount there: " + why})
	}
}

// warnOfCapacities warns of the free capacity that drivers report, which the scheduler leaves out.
func warnOfCapacities(s *scenarios.Scenario) scenarios.Problems {
	for _, m := range s.Others {
		if m.Object.GetObjectKind().GroupVersionKind().Kind == "CSIStorageCapacity" {
			return scenarios.Problems{m.Problem("kind", "CSIStorageCapacity is not simulated: the real scheduler avoids nodes without room for a new "+
				"volume, and since 1.37 prefers those with most", "give the nodes PersistentVolumes of those sizes, or limit the class with allowedTopologies")}
		}
	}
	return nil
}
