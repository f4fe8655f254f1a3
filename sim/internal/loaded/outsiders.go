package loaded

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/imageref"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

type outsider struct {
	kind record.Outsider
	name string
}

// The autoscalers of nodes.
var (
	karpenter         = outsider{record.NodeAutoscaler, "Karpenter"}
	clusterAutoscaler = outsider{record.NodeAutoscaler, "the cluster autoscaler"}
)

// outsiders returns what acts in the cluster and is not simulated.
func (l *loader) outsiders() (all []record.Unsimulated) {
	found := map[outsider][]store.Key{}
	hooks := l.evictionHooks()
	for pod := range store.All[*corev1.Pod](l.View) {
		if condition.PodTerminal(pod) {
			continue
		}
		depends := func(kind record.Outsider, name string) {
			found[outsider{kind, name}] = append(found[outsider{kind, name}], store.KeyOf(pod))
		}
		if owner := l.strangeOwner(pod); owner != "" {
			depends(record.OtherController, owner)
		}
		if operator := l.operatorOf(pod); operator != "" {
			depends(record.SetOperator, operator)
		}
		if name := pod.Spec.SchedulerName; name != "" && name != corev1.DefaultSchedulerName {
			depends(record.OtherScheduler, name)
		}
		for name, namespaces := range hooks {
			if namespaces[pod.Namespace] {
				depends(record.EvictionWebhook, name)
			}
		}
		if imageref.Parse(pod.Spec.Containers[0].Image).Name == "cluster-autoscaler" {
			found[clusterAutoscaler] = nil
		}
	}
	// A managed cluster hides the autoscaler's pod, but not its ConfigMap (the flag --status-config-map-name).
	if get[*corev1.ConfigMap](l, metav1.NamespaceSystem, "cluster-autoscaler-status") != nil {
		found[clusterAutoscaler] = nil
	}
	for node := range store.All[*corev1.Node](l.View) {
		if node.Labels["karpenter.sh/nodepool"] != "" || node.Labels["karpenter.sh/provisioner-name"] != "" {
			found[karpenter] = nil
		}
	}
	byName := func(a, b outsider) int { return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name)) }
	for _, o := range slices.SortedFunc(maps.Keys(found), byName) {
		all = append(all, record.Unsimulated{Kind: o.kind, Name: o.name, Objects: found[o]})
	}
	return all
}

// strangeOwner returns the kind of the controller of a pod or of its ReplicaSet, as "Cluster.postgresql.cnpg.io", unless that is simulated.
func (l *loader) strangeOwner(pod *corev1.Pod) string {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || mirror(pod) {
		return ""
	}
	if set := get[*appsv1.ReplicaSet](l, pod.Namespace, owner.Name); set != nil && set.UID == owner.UID {
		owner = cmp.Or(metav1.GetControllerOfNoCopy(set), owner)
	}
	if _, simulated := store.KindFor(owner.APIVersion, owner.Kind); simulated {
		return ""
	}
	return schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind().String()
}

// evictionHooks returns the configurations of webhooks that are called for evictions, each with the namespaces in which it is.
func (l *loader) evictionHooks() map[string]map[string]bool {
	hooks := map[string]map[string]bool{}
	for _, obj := range every[*kinds.Other](l) {
		if obj.Kind != "ValidatingWebhookConfiguration" && obj.Kind != "MutatingWebhookConfiguration" {
			continue
		}
		var config webhookConfiguration
		if text, err := json.Marshal(obj.Body); err != nil || json.Unmarshal(text, &config) != nil {
			continue
		}
		for _, hook := range config.Webhooks {
			selector, err := metav1.LabelSelectorAsSelector(cmp.Or(hook.NamespaceSelector, &metav1.LabelSelector{}))
			if err != nil || !slices.ContainsFunc(hook.Rules, coversEvictions) {
				continue
			}
			if hooks[obj.Name] == nil {
				hooks[obj.Name] = map[string]bool{}
			}
			for namespace := range store.All[*corev1.Namespace](l.View) {
				hooks[obj.Name][namespace.Name] = hooks[obj.Name][namespace.Name] || selector.Matches(labels.Set(namespace.Labels))
			}
		}
	}
	return hooks
}

// webhookConfiguration has the fields that matter here of both kinds. Their own package is too large for the browser's first download.
type webhookConfiguration struct {
	Webhooks []struct {
		NamespaceSelector *metav1.LabelSelector
		Rules             []webhookRule
	}
}

type webhookRule struct{ Operations, APIGroups, Resources []string }

// coversEvictions reports whether a rule matches the creation of pods/eviction (Rule.Resources in k8s.io/api/admissionregistration/v1).
func coversEvictions(rule webhookRule) bool {
	either := func(text, wanted string) bool { return text == wanted || text == "*" }
	return slices.ContainsFunc(rule.Operations, func(op string) bool { return either(op, "CREATE") }) &&
		slices.ContainsFunc(rule.APIGroups, func(group string) bool { return either(group, corev1.GroupName) }) &&
		slices.ContainsFunc(rule.Resources, func(name string) bool {
			resource, part, _ := strings.Cut(name, "/")
			return either(resource, "pods") && either(part, "eviction")
		})
}

// operatorOf returns the kind of the resource for which an operator manages the StatefulSet of a pod, or "". That of Zalando sets no owner
// by default, and labels the pods (zalando/postgres-operator: docs/reference/operator_parameters.md, enable_owner_references and cluster_labels).
func (l *loader) operatorOf(pod *corev1.Pod) string {
	set := get[*appsv1.StatefulSet](l, pod.Namespace, identity.SetOf(pod))
	if set == nil {
		return ""
	}
	if owner := metav1.GetControllerOfNoCopy(set); owner != nil {
		return schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind().String()
	}
	if pod.Labels["application"] == "spilo" && pod.Labels["cluster-name"] == set.Name {
		return "postgresql.acid.zalan.do"
	}
	return ""
}
