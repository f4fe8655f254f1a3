package cluster

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/sim/whatif/workloads"
)

// brief is the most that a hop takes whose time is part of a measured one.
const brief = 50 * time.Millisecond

// measured returns how long the pods of a pod's workload took to start in the real cluster. It is not Measured if there is none.
func (c *Cluster) measured(pod *corev1.Pod) workloads.Start {
	if c.known != nil {
		if w := c.known.OfPod(pod); w != nil {
			return w.Start
		}
	}
	return workloads.Start{}
}

// sets reports whether the scenario sets a latency, which then counts more than what its dump shows.
func (c *Cluster) sets(hop string) bool {
	_, is := c.Scenario.Latencies[hop]
	return is
}

// storageLatency draws the duration of a hop of the storage.
func (c *Cluster) storageLatency(name, about string) time.Duration {
	takes := c.Latency(name, about)
	if name == "attach" && c.known != nil {
		if c.known.Attach.Measured() && !c.sets(name) {
			takes = max(c.known.Attach.Took, brief)
		}
		c.attached[about] = c.Now() + takes
	}
	return takes
}

// statusPeriod is how long a kubelet may take to report that it uses a volume, before which it does not mount it (nodeStatusUpdateFrequency).
const statusPeriod = 10 * time.Second

// spent returns how much of a pod's measured setup is over: the time since it was scheduled and its volumes were attached. The kubelet may
// take as long again as the attach to notice it. A longer wait has another cause.
func (c *Cluster) spent(pod *corev1.Pod) time.Duration {
	var began time.Duration
	if scheduled := condition.Pod(&pod.Status, corev1.PodScheduled); scheduled != nil {
		began = c.Since(scheduled.LastTransitionTime.Time)
	}
	volumes, _ := volumesOf(c.Store.View(), pod)
	for _, volume := range volumes {
		began = max(began, c.attached[volume.Name+"@"+pod.Spec.NodeName])
	}
	return min(max(c.Now()-began, 0), statusPeriod+c.known.Attach.Took)
}

// startLatency draws the duration of a hop in the start of a pod. The statuses of a dump do not tell the hops apart, so the sandbox takes the
// rest of the measured time until the last container runs.
func (c *Cluster) startLatency(pod *corev1.Pod, name, about string) time.Duration {
	drawn, start := c.Latency(name, about), c.measured(pod)
	switch {
	case !start.Measured() || c.sets(name):
		return drawn
	case name == "sandbox":
		noticing := time.Duration(len(pod.Spec.InitContainers)) * c.Draw("pleg", 1<<63)
		return max(start.Setup-c.spent(pod)-noticing, brief)
	case name == "processStart" && probed(pod):
		return min(drawn, max(start.Warming/2, brief))
	case name == "mount", name == "imagePull", name == "containerStart", name == "initContainer":
		return min(drawn, brief)
	}
	return drawn
}

// probed reports whether the readiness of a pod tells anything about its processes.
func probed(pod *corev1.Pod) bool {
	for i := range pod.Spec.Containers {
		if c := &pod.Spec.Containers[i]; c.ReadinessProbe != nil || c.StartupProbe != nil {
			return true
		}
	}
	return false
}

// Latency draws the duration of a hop of the pod that the kubelet syncs.
func (m *Machine) Latency(name, about string) time.Duration {
	if m.Cluster.known != nil {
		if pod, there := store.Get[*corev1.Pod](&m.Cache, m.syncing.Namespace, m.syncing.Name); there {
			return m.Cluster.startLatency(pod, name, about)
		}
	}
	return m.Cluster.Latency(name, about)
}

// warms reports whether a probe still fails because the real processes took longer to pass it. That holds only for the last probe on the
// way to Ready, so that no measured time kills a container that lived. The program runs meanwhile: its own time to join the others is part
// of the measured one, as is the wait for the next probe, which is half a period on average.
func (p *Process) warms(kind kubelet.ProbeKind) bool {
	c := p.cluster()
	if c.known == nil || p.Started < 0 || c.sets("processStart") {
		return false
	}
	spec, last := p.Sandbox.spec(p.Container), kubelet.ReadinessProbe
	if spec.ReadinessProbe == nil {
		last = kubelet.StartupProbe
	}
	probe := cmp.Or(spec.ReadinessProbe, spec.StartupProbe)
	if kind != last || probe == nil {
		return false
	}
	period := time.Duration(cmp.Or(probe.PeriodSeconds, 10)) * time.Second
	takes := c.measured(p.Sandbox.Pod).Warming - period/2 - time.Duration(max(probe.SuccessThreshold-1, 0))*period
	if last == kubelet.StartupProbe { // the time may be that of another container
		takes = min(takes, time.Duration(probe.InitialDelaySeconds)*time.Second+time.Duration(cmp.Or(probe.FailureThreshold, 3)-2)*period)
	}
	return c.Now() < p.Started+takes
}
