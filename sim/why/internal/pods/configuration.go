package pods

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// AwaitsConfig explains a pod that waits for a Secret or a ConfigMap.
func AwaitsConfig(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.Spec.NodeName == "" || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return nil
	}
	source, reason := "pkg/kubelet/kubelet_pods.go:makeEnvironmentVariables", "Failed"
	if spec, _ := waiting(pod, "CreateContainerConfigError"); spec == nil {
		source, reason = "pkg/volume/util/operationexecutor/operation_generator.go:GenerateMountVolumeFunc", "FailedMount"
	}
	first, last := s.Told(pod, reason)
	if first == nil || !s.Impatient(first.At) {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: first.At, Forever: true, From: []int{last.Seq}, Source: source, Details: []string{"the kubelet says: " + last.Detail},
		Files: map[string][]lang.Manifest{},
	}
	missing := missing(s, pod)
	if len(missing) == 0 {
		return nil
	}
	var line kubecmd.Line
	var files []stuck.AppliedFile
	deleted := 0
	for _, r := range missing {
		file := strings.ToLower(r.Kind.String()) + "-" + r.Name + ".yaml"
		object, lacks := completed(s, pod.Namespace, r)
		f.Rule += lacks + " "
		how := withKeys(r.Keys)
		if _, there := s.View.Object(store.Key{Kind: r.Kind, Namespace: pod.Namespace, Name: r.Name}); !there {
			was, gone := s.LastDeleted(r.Kind, pod.Namespace, r.Name)
			if gone != nil {
				f.From, deleted = append(f.From, gone.Seq), gone.Seq
			}
			if was != nil {
				object, how = was, stuck.AsItWas
			}
		}
		f.Files[file] = []lang.Manifest{{Object: object}}
		line, files = line.Then(kubecmd.Apply(file)), append(files, stuck.AppliedFile{Name: file, Is: "the " + r.Kind.String() + how})
	}
	f.Rule += "A container starts only when the Secrets and ConfigMaps that it needs exist, with their keys."
	f.Accused = s.Introduced(pod, func(older *corev1.Pod) bool {
		return slices.ContainsFunc(kubelet.References(&older.Spec), func(r kubelet.Reference) bool { return r.Missing(pod.Namespace, s.View) })
	})
	f.Accused = cmp.Or(f.Accused, deleted)
	is := files[0].Is
	for _, further := range files[1:] {
		is += ", " + further.String()
	}
	f.Cure = append(stuck.Renewal(s, pod), stuck.Applying(line, files[0].Name, is+": the kubelet then retries"))
	return f
}

// missing are the Secrets and ConfigMaps that hold up a pod, each once, with all keys that the pod needs of it.
func missing(s *Snapshot, pod *corev1.Pod) (all []kubelet.Reference) {
	refs := kubelet.References(&pod.Spec)
	for _, r := range refs {
		if !r.Missing(pod.Namespace, s.View) || slices.ContainsFunc(all, func(known kubelet.Reference) bool { return known.Kind == r.Kind && known.Name == r.Name }) {
			continue
		}
		r.Keys = nil
		for _, other := range refs {
			if other.Kind == r.Kind && other.Name == r.Name && !other.Optional {
				r.Keys = append(r.Keys, other.Keys...)
			}
		}
		slices.Sort(r.Keys)
		r.Keys = slices.Compact(r.Keys)
		all = append(all, r)
	}
	return all
}

// completed is a Secret or a ConfigMap with all that a pod needs of it, and a sentence about what it lacks now.
func completed(s *Snapshot, namespace string, r kubelet.Reference) (object lang.Object, lacks string) {
	const value = "VALUE"
	meta := metav1.ObjectMeta{Name: r.Name, Namespace: namespace}
	data, has := map[string]string{}, map[string]bool{}
	there := false
	if r.Kind == store.Secret {
		secret, found := store.Get[*corev1.Secret](s.View, namespace, r.Name)
		if there = found; found {
			for key := range secret.Data {
				has[key] = true
			}
		}
	} else if config, found := store.Get[*corev1.ConfigMap](s.View, namespace, r.Name); found {
		there = true
		maps.Copy(data, config.Data)
		for key := range config.Data {
			has[key] = true
		}
	}
	var without []string
	for _, key := range r.Keys {
		if !has[key] {
			without = append(without, key)
			data[key] = value
		}
	}
	lacks = fmt.Sprintf("There is no %s %s in namespace %s.", r.Kind, r.Name, namespace)
	if there {
		lacks = fmt.Sprintf("The %s %s has no key %s.", r.Kind, r.Name, strings.Join(without, ", "))
	}
	if r.Kind == store.Secret {
		return &corev1.Secret{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}, ObjectMeta: meta, StringData: data}, lacks
	}
	return &corev1.ConfigMap{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}, ObjectMeta: meta, Data: data}, lacks
}

func withKeys(keys []string) string {
	switch len(keys) {
	case 0:
		return ""
	case 1:
		return " with the key " + keys[0]
	}
	return " with the keys " + strings.Join(keys, ", ")
}
