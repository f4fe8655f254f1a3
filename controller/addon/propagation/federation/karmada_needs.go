package federation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// withDependencies adds what the pods of a workload name to its clusters, if its policy has propagateDeps. Neither its Service nor the claims of its
// volumeClaimTemplates are among that (pkg/resourceinterpreter/default/native/dependencies.go:getStatefulSetDependencies).
func (h Hub) withDependencies(plans []Plan, policies []policy) []Plan {
	for _, p := range plans {
		if p.Policy == nil {
			continue
		}
		if follows, _, _ := unstructured.NestedBool(p.Policy.Object, "spec", "propagateDeps"); !follows {
			continue
		}
		for _, needed := range h.needs(p.Source) {
			at := slices.IndexFunc(plans, func(q Plan) bool { return Same(q.Source, needed) })
			if at < 0 {
				at, plans = len(plans), append(plans, Plan{By: Karmada, Source: needed, Err: p.Err, Adopts: p.Adopts, Orphans: p.Orphans})
			}
			for _, c := range h.Clusters {
				if p.In(c.Name) != nil && plans[at].In(c.Name) == nil {
					plans[at].Copies = append(slices.Clip(plans[at].Copies), copyOf(templateOf(needed), c, policies))
				}
			}
		}
	}
	return plans
}

// In returns the copy for a cluster, or nil.
func (p *Plan) In(cluster string) *Copy {
	if at := slices.IndexFunc(p.Copies, func(c Copy) bool { return c.Cluster == cluster }); at >= 0 {
		return &p.Copies[at]
	}
	return nil
}

// needs returns the objects of the hub that the pods of a workload name.
func (h Hub) needs(o *Object) (all []*Object) {
	var spec corev1.PodSpec
	fields, _, _ := unstructured.NestedMap(o.Object, "spec", "template", "spec")
	if runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &spec) != nil {
		return nil // the API server refuses such an object
	}
	add := func(kind, name string) {
		if needed := h.find(kind, o.GetNamespace(), name); needed != nil {
			all = append(all, needed)
		}
	}
	if spec.ServiceAccountName != "default" {
		add("ServiceAccount", spec.ServiceAccountName)
	}
	for _, secret := range spec.ImagePullSecrets {
		add("Secret", secret.Name)
	}
	for i := range spec.Volumes {
		volumeNeeds(&spec.Volumes[i], add)
	}
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		containerNeeds(&c, add)
	}
	return all
}

func volumeNeeds(v *corev1.Volume, add func(kind, name string)) {
	switch {
	case v.ConfigMap != nil:
		add("ConfigMap", v.ConfigMap.Name)
	case v.Secret != nil:
		add("Secret", v.Secret.SecretName)
	case v.PersistentVolumeClaim != nil:
		add("PersistentVolumeClaim", v.PersistentVolumeClaim.ClaimName)
	case v.Projected != nil:
		for _, s := range v.Projected.Sources {
			if s.ConfigMap != nil {
				add("ConfigMap", s.ConfigMap.Name)
			} else if s.Secret != nil {
				add("Secret", s.Secret.Name)
			}
		}
	}
}

func containerNeeds(c *corev1.Container, add func(kind, name string)) {
	for _, from := range c.EnvFrom {
		if from.ConfigMapRef != nil {
			add("ConfigMap", from.ConfigMapRef.Name)
		} else if from.SecretRef != nil {
			add("Secret", from.SecretRef.Name)
		}
	}
	for _, e := range c.Env {
		switch from := e.ValueFrom; {
		case from == nil:
		case from.ConfigMapKeyRef != nil:
			add("ConfigMap", from.ConfigMapKeyRef.Name)
		case from.SecretKeyRef != nil:
			add("Secret", from.SecretKeyRef.Name)
		}
	}
}
