package stuck

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
)

// PodTarget returns the target of a cure for one pod. Complete keeps its namespace only if another one has the name,
// too.
func PodTarget(namespace, name string) lang.Target {
	return lang.Target{Kind: lang.TargetPod, Name: namespace + "/" + name, Text: name}
}

// spellTargets writes the pods in the actions of a step as a scenario has to name them.
func spellTargets(s *Snapshot, step *fix.Step) {
	step.Do = slices.Clone(step.Do)
	for i, do := range step.Do {
		switch do := do.(type) {
		case lang.Kill:
			do.Target = spelled(s, do.Target)
			step.Do[i] = do
		case lang.Admin:
			do.Target = spelled(s, do.Target)
			step.Do[i] = do
		case lang.TransferLeadership:
			do.Target = spelled(s, do.Target)
			step.Do[i] = do
		}
	}
}

func spelled(s *Snapshot, t lang.Target) lang.Target {
	namespace, name := lang.CutNamespace(t.Name)
	if namespace == "" {
		return t
	}
	if !hasNamesake(s, namespace, name) {
		t.Name = name
	}
	t.Text = t.Name
	return t
}

// hasNamesake reports whether another namespace has a pod of this name, or a set that may create one.
func hasNamesake(s *Snapshot, namespace, name string) bool {
	type key struct{}
	namespaces := Cached(s, key{}, func() map[store.Key][]string { return namespacesByName(s) })
	set, _ := identity.OfName(name)
	homes := slices.Concat(namespaces[store.Key{Kind: store.Pod, Name: name}],
		namespaces[store.Key{Kind: store.StatefulSet, Name: set}])
	return slices.ContainsFunc(homes, func(home string) bool { return home != namespace })
}

// namespacesByName returns the namespaces of all pods and StatefulSets, by kind and name.
func namespacesByName(s *Snapshot) map[store.Key][]string {
	namespaces := map[store.Key][]string{}
	add := func(obj store.Object) {
		key := store.KeyOf(obj)
		key.Namespace = ""
		namespaces[key] = append(namespaces[key], obj.GetNamespace())
	}
	for pod := range store.All[*corev1.Pod](s.View) {
		add(pod)
	}
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		add(set)
	}
	return namespaces
}
