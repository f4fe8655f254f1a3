package chaosmesh

import (
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
)

// momentary is the deadline of an experiment that takes no time: long enough for Chaos Mesh to carry it out.
const momentary = 5 * time.Second

// filling is how long an experiment fills memory, so that the kernel kills a process.
const filling = 30 * time.Second

// experiments returns the Chaos Mesh experiments for a step. If there is no equivalent, it records a gap and returns none.
func (x *export) experiments(p *placed) []experiment {
	if p.Every%time.Second != 0 {
		x.partly(p, "a Schedule counts whole seconds", "")
	}
	if p.Until > 0 && p.origin != "" {
		x.partly(p, "until counts from the beginning of this Workflow, not from that of the run", "")
	}
	switch a := p.Do.(type) {
	case scenarios.Kill:
		return x.kill(p, a)
	case scenarios.OOMKill:
		return x.oomKill(p, a)
	case scenarios.CrashLoop:
		return x.crashLoop(p, a)
	case scenarios.Partition:
		return x.partition(p, a)
	case scenarios.Degrade:
		return x.degrade(p, a)
	case scenarios.FailDNS:
		return x.dns(p, a)
	case scenarios.Disk:
		return x.disk(p, a)
	case scenarios.Kubectl:
		return x.command(p, a)
	case scenarios.Heal:
		x.heal(p, a)
		return nil
	}
	x.inexpressible(p)
	return nil
}

func (x *export) kill(p *placed, a scenarios.Kill) (all []experiment) {
	for _, s := range x.pods(p, a.Target) {
		container := x.container(s, a.Container)
		if container == "" {
			x.gap(p, "Chaos Mesh kills a container by name, but that of "+quotedTarget(a.Target)+" is unknown", "name the container in the step")
			continue
		}
		spec := append(object{{"action", "container-kill"}}, s.fields()...)
		all = append(all, experiment{"PodChaos", append(spec, field{"containerNames", texts(container)}), momentary})
	}
	return all
}

// oomKill fills the container's memory from a process that the kernel does not kill, so that it kills the container's own process.
func (x *export) oomKill(p *placed, a scenarios.OOMKill) (all []experiment) {
	x.partly(p, "the memory must fill up first, and the kernel chooses which process it kills", "")
	for _, s := range x.pods(p, a.Target) {
		container := x.container(s, a.Container)
		memory := object{{"workers", 1}, {"size", x.memory(s, container)}, {"oomScoreAdj", -1000}}
		spec := append(s.fields(), field{"stressors", object{{"memory", memory}}})
		all = append(all, experiment{"StressChaos", withContainer(spec, container), filling})
	}
	return all
}

func (x *export) crashLoop(p *placed, a scenarios.CrashLoop) (all []experiment) {
	x.partly(p, "pod-failure replaces the image of all containers with one that only pauses: they are not Ready, but do not crash "+
		"repeatedly, so the back-off does not grow", "")
	for _, s := range x.pods(p, a.Target) {
		all = append(all, experiment{kind: "PodChaos", spec: append(object{{"action", "pod-failure"}}, s.fields()...)})
	}
	return all
}

// command exports a command that deletes pods by name as an experiment. Any other command that changes something is a gap.
func (x *export) command(p *placed, a scenarios.Kubectl) (all []experiment) {
	if cmdline.ReadOnly(a.Do) {
		return nil
	}
	d, is := a.Do.(cmdline.Delete)
	namespace := d.Namespace
	if namespace == "" {
		namespace = corev1.NamespaceDefault
	}
	var names []string
	for _, n := range d.Names {
		if n.Kind != "Pod" {
			is = false
		}
		names = append(names, n.Name)
	}
	if !is || len(names) == 0 {
		x.gap(p, "Chaos Mesh does not run kubectl commands", x.kubectl(strings.TrimPrefix(a.Line, "kubectl ")))
		return nil
	}
	spec := append(object{{"action", "pod-kill"}}, named(namespace, names, "all", nil)[0].fields()...)
	return []experiment{{"PodChaos", append(spec, field{"gracePeriod", x.grace(d, names[0])}), momentary}}
}

// grace returns the grace period of a deleted pod in seconds.
func (x *export) grace(d cmdline.Delete, pod string) any {
	switch of, _ := x.setOfPod(pod); {
	case d.GracePeriod != nil:
		return int(*d.GracePeriod)
	case of != nil && of.Spec.Template.Spec.TerminationGracePeriodSeconds != nil:
		return int(*of.Spec.Template.Spec.TerminationGracePeriodSeconds)
	}
	return corev1.DefaultTerminationGracePeriodSeconds
}

// container returns the affected container: the named one, or the one that serves the pod's address, or "" if that is unknown.
func (x *export) container(s selector, named string) string {
	if named != "" || s.set == nil {
		return named
	}
	if serves := x.scenario.Runs.Of(s.set).Container; serves != "" {
		return serves
	}
	return s.set.Spec.Template.Spec.Containers[0].Name
}

// memory returns how much memory fills a container: its limit, or 100%.
func (x *export) memory(s selector, container string) string {
	if s.set != nil {
		for _, c := range s.set.Spec.Template.Spec.Containers {
			if limit := c.Resources.Limits.Memory(); c.Name == container && !limit.IsZero() {
				return strconv.FormatInt(limit.Value(), 10) + "B"
			}
		}
	}
	return "100%"
}

func withContainer(spec object, container string) object {
	if container == "" {
		return spec
	}
	return append(spec, field{"containerNames", texts(container)})
}

// heal records the healed steps whose deadlines cannot express it.
func (x *export) heal(p *placed, a scenarios.Heal) {
	for i := range x.placed {
		healed := &x.placed[i]
		meant := a.Step == "" || a.Step == healed.Name
		if !meant || !lasts(healed.Do) || healed.origin == p.origin || healed.until < x.scenario.For {
			continue
		}
		x.gap(p, "the start and the end of "+healed.Name+" depend on different events",
			"delete the Workflow of "+healed.Name+" at that time, which ends its fault")
	}
}
