package ask

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/trace"
)

// scrubbed returns the workloads to which some steps apply a manifest, and from whose templates a snapshot has removed text. Nothing tells
// whether the manifest has the same text, so it counts as a change.
func scrubbed(d *lang.Dump, steps []scenarios.Step) (names []string) {
	applied := map[store.Key]bool{}
	for _, step := range steps {
		command, _ := step.Do.(scenarios.Kubectl)
		if apply, is := command.Do.(cmdline.Apply); is {
			for _, manifests := range command.Files {
				for _, m := range manifests {
					key := store.KeyOf(m.Object)
					key.Namespace = cmp.Or(apply.Namespace, key.Namespace, corev1.NamespaceDefault)
					applied[key] = true
				}
			}
		}
	}
	for _, obj := range d.Objects {
		if template := templateOf(obj); template != nil && applied[store.KeyOf(obj)] && dumpfile.IsScrubbed(d, template) {
			names = append(names, trace.Name(obj.GetNamespace(), obj.GetName()))
		}
	}
	slices.Sort(names)
	return names
}

func templateOf(obj store.Object) *corev1.PodTemplateSpec {
	switch o := obj.(type) {
	case *appsv1.StatefulSet:
		return &o.Spec.Template
	case *appsv1.Deployment:
		return &o.Spec.Template
	case *appsv1.DaemonSet:
		return &o.Spec.Template
	}
	return nil
}
