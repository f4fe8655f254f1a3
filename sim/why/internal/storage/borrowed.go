package storage

import (
	"encoding/json"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// guest reports whether a pod waits for a volume that belongs to another one: it is a claim of the other's set, and that set has not made the pod. The
// owner is not to be deleted for its guest.
func guest(s *Snapshot, pod, holder *corev1.Pod) bool {
	set := s.SetOf(holder)
	return set != nil && holder.DeletionTimestamp == nil && s.OwnerOf(pod) != set.UID
}

// besideCure lets a guest run on the node of the pod that has the volume: pods of one node share a volume that is ReadWriteOnce
// (kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes). The template of a Job cannot be changed, and so another one takes its place.
func besideCure(s *Snapshot, pod, holder *corev1.Pod, claim string) []Cure {
	const note = "pods on one node can share the volume"
	_, cron := s.JobOf(pod)
	if cron == nil {
		return []Cure{stuck.Manual("recreate " + pod.Name + " with a podAffinity to " + holder.Name + " by " + corev1.LabelHostname + ": " + note)}
	}
	template := "/spec/jobTemplate/spec/template"
	ops := []string{`{"op":"add","path":"` + template + `/spec/affinity","value":` + beside(cron.Spec.JobTemplate.Spec.Template.Spec.Affinity, holder) + `}`}
	if node, known := store.Get[*corev1.Node](s.View, "", holder.Spec.NodeName); known &&
		len(nodes.Shortage(s, pod, node)) > 0 {
		if less := nodes.SmallerRequests(s, pod, []*corev1.Node{node}, template); less != "" {
			ops = append(ops, less)
		}
	}
	return []Cure{stuck.Typed(stuck.Rescheduled(cron, strings.Join(ops, ","), waitingJobs(s, cron, claim)...),
		"its pods then run on the node of "+holder.Name+": "+note)}
}

// beside is an affinity that also asks for the node of a pod, as JSON.
func beside(affinity *corev1.Affinity, other *corev1.Pod) string {
	more := affinity.DeepCopy()
	if more == nil {
		more = &corev1.Affinity{}
	}
	if more.PodAffinity == nil {
		more.PodAffinity = &corev1.PodAffinity{}
	}
	terms := &more.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	*terms = append(*terms, corev1.PodAffinityTerm{TopologyKey: corev1.LabelHostname, LabelSelector: metav1.SetAsLabelSelector(labels.Set{appsv1.StatefulSetPodNameLabel: other.Name})})
	text, _ := json.Marshal(more) // plain data
	return string(text)
}

// waitingJobs are those of a CronJob whose pods wait for a claim on a node.
func waitingJobs(s *Snapshot, cron *batchv1.CronJob, claim string) (names []string) {
	for pod := range store.In[*corev1.Pod](s.View, cron.Namespace) {
		job, of := s.JobOf(pod)
		if of != nil && of.UID == cron.UID && stuck.Starting(pod) && slices.Contains(snapshot.ClaimsOf(pod), claim) && !slices.Contains(names, job.Name) {
			names = append(names, job.Name)
		}
	}
	return names
}
