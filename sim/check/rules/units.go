package rules

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// mega finds a number of CPUs that was to be one of thousandths: 500Mi for 500m.
var mega = lazy.Regexp(`^([0-9]{2,4})Mi?$`)

// noSuchMachine finds containers that request more CPUs than any machine has, also in pods beside the sets.
func noSuchMachine(s *subject) (spots []Spot) {
	for _, m := range s.Manifests.Objects {
		template, path := templateOf(m.Object), PodSpec
		switch m.Object.(type) {
		case *appsv1.StatefulSet:
			if m.Object != scenarios.Object(s.StatefulSet) {
				continue
			}
		case *corev1.Pod:
			path = "spec"
		case *batchv1.CronJob:
			path = "spec.jobTemplate." + PodSpec
		}
		if _, own := m.Object.(*appsv1.StatefulSet); template == nil || !own && !s.first() {
			continue
		}
		for i := range template.Spec.Containers {
			if at := tooMany(&template.Spec.Containers[i]); at.What != "" {
				at.Path, at.Into = fmt.Sprintf("%s.containers[%d].resources", path, i), fmt.Sprintf("%s.containers[%d]", path, i)
				at.Object, at.In = m.Object.GetObjectKind().GroupVersionKind().Kind+" "+trace.Name(m.Object.GetNamespace(), m.Object.GetName()), m
				spots = append(spots, at)
			}
		}
	}
	return spots
}

func tooMany(c *corev1.Container) Spot {
	requested := scenarios.Requested(c.Resources)[corev1.ResourceCPU]
	if !scenarios.NoMachineHas(requested) {
		return Spot{}
	}
	found := Spot{What: fmt.Sprintf("%s requests %d CPUs (%s)", c.Name, requested.Value(), requested.String()), YAML: "resources:", Unknown: "how many it needs"}
	for _, field := range []struct {
		name string
		has  corev1.ResourceList
	}{{"requests", c.Resources.Requests}, {"limits", c.Resources.Limits}} {
		if cpu := field.has[corev1.ResourceCPU]; scenarios.NoMachineHas(cpu) {
			meant := "1"
			if is := mega.FindStringSubmatch(cpu.String()); is != nil {
				meant = is[1] + "m"
			}
			found.YAML += fmt.Sprintf("\n  %s: {cpu: %s}", field.name, quotedIfNeeded(meant))
		}
	}
	return found
}

// FitBeside lets pods beside the sets run that request more CPUs than any machine has: how they fare is not judged.
func FitBeside(objects []scenarios.Manifest) {
	for _, m := range objects {
		template := templateOf(m.Object)
		if _, is := m.Object.(*appsv1.StatefulSet); is || template == nil {
			continue
		}
		for i := range template.Spec.Containers {
			for _, all := range []corev1.ResourceList{template.Spec.Containers[i].Resources.Requests, template.Spec.Containers[i].Resources.Limits} {
				if scenarios.NoMachineHas(all[corev1.ResourceCPU]) {
					delete(all, corev1.ResourceCPU)
				}
			}
		}
	}
}
