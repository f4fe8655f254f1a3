package bugs

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/sim/internal/cluster"
)

var kubeletBugs = []Bug{
	{"kubelet-does-not-wait-for-the-end",
		"The kubelet considers a container ended once it has sent SIGTERM, and releases the pod while " +
			"its process is still running.",
		"one-process-per-identity", onMachines(func(m *cluster.Machine) kubelet.Node { return hasty{Machine: m} })},
	{"kubelet-does-not-wait-for-sigkill",
		"The kubelet restarts a container as soon as it has sent SIGKILL to the old one, which ends two seconds later.",
		"one-process-per-identity", onMachines(func(m *cluster.Machine) kubelet.Node {
			return hasty{Machine: m, kills: true}
		})},
	{"kubelet-forgets-what-runs",
		"A restarted kubelet assumes that all containers have ended, and starts each one a second time.",
		"one-process-per-identity", onMachines(func(m *cluster.Machine) kubelet.Node {
			return &forgetful{Machine: m}
		})},
}

// onMachines puts a wrapper between each kubelet and its machine.
func onMachines(around func(*cluster.Machine) kubelet.Node) func(*cluster.Cluster) {
	return func(c *cluster.Cluster) {
		for _, m := range c.Machines {
			m.Kubelet = kubelet.New(m.Config(), around(m))
		}
	}
}

// hasty is a machine whose kubelet does not wait until a signalled process has ended.
type hasty struct {
	*cluster.Machine
	kills bool // the signal is SIGKILL, otherwise SIGTERM
}

func (h hasty) Start(pod *corev1.Pod, container string, restart int32) kubelet.Process {
	p := h.Sandbox(pod).Start(container, restart)
	if h.kills {
		return lingering{p}
	}
	return dismissed{p}
}

// dismissed is a process that counts as ended once it has received SIGTERM.
type dismissed struct{ *cluster.Process }

func (d dismissed) Stop() {
	d.Process.Stop()
	m := d.Sandbox.Machine
	m.Cluster.After(2, func() {
		if !d.Ended {
			m.Exited(d.Process, 0, "Completed")
		}
	})
}

// lingering is a process that ends some time after SIGKILL.
type lingering struct{ *cluster.Process }

func (l lingering) Kill() {
	m := l.Sandbox.Machine
	if m.Down != nil {
		l.Process.Kill()
		return
	}
	m.Cluster.After(2*time.Second, l.Process.Kill)
}

// forgetful is a machine whose kubelet does not know the running containers after a restart.
type forgetful struct {
	*cluster.Machine
	known int // the latest boot of the machine that it has seen
}

func (f *forgetful) RenewLease() {
	f.Machine.RenewLease()
	if f.known == f.Life {
		return
	}
	f.known = f.Life
	for _, p := range f.Running() {
		f.Cluster.After(1, func() {
			if !p.Ended {
				f.Exited(p, 137, "Error")
			}
		})
	}
}
