package workloads

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/sim/internal/workload"
)

// Leader is the primary of a database, as a dump shows it.
type Leader struct {
	Pod string // without its namespace; "" if the dump does not show one
	By  string // what shows it: "the label role=primary"
}

// RoleLabel is a label that a program or its operator gives to the pods while they run.
type RoleLabel = workload.Label

// roleLabels finds the labels of roles on the pods of a workload, and in the selectors of their Services.
func (k *Known) roleLabels(w *Workload) (all []RoleLabel) {
	found := map[string]RoleLabel{}
	note := func(labels map[string]string) {
		for key, value := range labels {
			label := found[key]
			switch is, primary := roleOf(key, value); {
			case !is || w.fixes(key):
				continue
			case primary:
				label.Primary = value
			default:
				label.Replica = value
			}
			label.Key = key
			found[key] = label
		}
	}
	for _, obj := range k.objects[w.Namespace] {
		if service, is := obj.(*corev1.Service); is && len(w.Pods) > 0 && selectsInSomeRole(service, w.Pods[0]) {
			note(service.Spec.Selector)
		}
	}
	for _, pod := range w.Pods {
		note(pod.Labels)
	}
	for _, key := range slices.Sorted(maps.Keys(found)) {
		all = append(all, found[key])
	}
	return all
}

// fixes reports whether all pods of a set keep a label, whatever their roles are.
func (w *Workload) fixes(key string) bool {
	if w.Set == nil {
		return false
	}
	value, has := w.Set.Spec.Template.Labels[key]
	selects := w.Set.Spec.Selector != nil && w.Set.Spec.Selector.MatchLabels[key] != ""
	return has && (selects || !slices.ContainsFunc(w.Pods, func(pod *corev1.Pod) bool { return pod.Labels[key] != value }))
}

func selectsInSomeRole(service *corev1.Service, pod *corev1.Pod) bool {
	own := false
	for key, value := range service.Spec.Selector {
		if is, _ := roleOf(key, value); !is {
			if own = pod.Labels[key] == value; !own {
				break
			}
		}
	}
	return own
}

// primary asks the surest source first.
func (k *Known) primary(w *Workload) Leader {
	for _, source := range []func(*Workload) Leader{k.byResource, byLabel, k.byLock} {
		if leader := source(w); w.pod(leader.Pod) != nil {
			return leader
		}
	}
	return Leader{}
}

// byResource reads the status of the resource that owns a workload (cloudnative-pg: api/v1/cluster_types.go, ClusterStatus.CurrentPrimary;
// moco: api/v1beta2/mysqlcluster_types.go, MySQLClusterStatus.CurrentPrimaryIndex).
func (k *Known) byResource(w *Workload) Leader {
	kind, name := w.Kind, w.Name
	if w.Set != nil {
		owner := metav1.GetControllerOfNoCopy(w.Set)
		if owner == nil {
			return Leader{}
		}
		kind, name = owner.Kind, owner.Name
	}
	for _, obj := range k.objects[w.Namespace] {
		if o, is := obj.(*kinds.Other); is && o.Kind == kind && o.Name == name {
			status, _ := o.Body["status"].(map[string]any)
			pod, _ := status["currentPrimary"].(string)
			if index, has := status["currentPrimaryIndex"]; has {
				pod = fmt.Sprint(w.Name, "-", index)
			}
			if pod != "" {
				return Leader{pod, "the status of " + kind + " " + name}
			}
		}
	}
	return Leader{}
}

// byLabel finds the only pod that is labelled as the primary. One on a silent node may have kept the label after a failover.
func byLabel(w *Workload) Leader {
	for _, label := range w.Labels {
		pods := slices.DeleteFunc(slices.Clone(w.Pods), func(pod *corev1.Pod) bool { return label.Primary == "" || pod.Labels[label.Key] != label.Primary })
		if len(pods) > 1 {
			pods = slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return !condition.PodReady(pod) })
		}
		if len(pods) == 1 {
			return Leader{pods[0].Name, "the label " + label.Key + "=" + label.Primary}
		}
	}
	return Leader{}
}

// byLock finds the pod that holds the locks in its namespace: a Lease, whose holder may have a suffix after "_", or the annotation leader of
// Endpoints or a ConfigMap (patroni/dcs/kubernetes.py). If several of its pods hold one, these are about something else.
func (k *Known) byLock(w *Workload) (leader Leader) {
	for _, obj := range k.objects[w.Namespace] {
		holder := obj.GetAnnotations()["leader"]
		if lease, is := obj.(*coordinationv1.Lease); is && lease.Spec.HolderIdentity != nil {
			holder, _, _ = strings.Cut(*lease.Spec.HolderIdentity, "_")
		}
		switch {
		case holder == "" || holder == leader.Pod || w.pod(holder) == nil:
		case leader.Pod != "":
			return Leader{}
		default:
			leader = Leader{holder, "the " + kindOf(obj) + " " + obj.GetName()}
		}
	}
	return leader
}

func kindOf(obj kinds.Object) string {
	if other, is := obj.(*kinds.Other); is {
		return other.Kind
	}
	return kinds.Of(obj).String()
}

// Maintained returns the labels that something in the cluster keeps up to date, as far as the dump shows. A model moves only those.
func (w *Workload) Maintained() (all []RoleLabel) {
	healthy := len(w.Pods) >= w.Replicas && !slices.ContainsFunc(w.Pods, func(pod *corev1.Pod) bool { return !condition.PodReady(pod) })
	for _, label := range w.Labels {
		if primary := w.pod(w.Primary.Pod); healthy && (primary == nil || primary.Labels[label.Key] != label.Primary) {
			continue
		}
		if slices.ContainsFunc(w.Pods, func(pod *corev1.Pod) bool {
			return condition.PodReady(pod) && pod.Name != w.Primary.Pod && pod.Labels[label.Key] != label.Replica
		}) {
			label.Replica = ""
		}
		all = append(all, label)
	}
	return all
}

// staysOnCordoned reports whether the primary runs on a cordoned node, so that nothing moves it because of a cordon.
func (k *Known) staysOnCordoned(w *Workload) bool {
	primary := w.pod(w.Primary.Pod)
	return primary != nil && slices.ContainsFunc(k.objects[""], func(obj kinds.Object) bool {
		node, is := obj.(*corev1.Node)
		return is && node.Name == primary.Spec.NodeName && condition.Cordoned(node)
	})
}
