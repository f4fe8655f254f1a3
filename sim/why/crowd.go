package why

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// aSecond is by how much the times may differ since when things are stuck that are explained together.
const aSecond = time.Second

// crowds finds the pods of one owner that are stuck in the same way, as far as that shows without looking for the reason. A pod that somebody asks about
// is explained for itself.
func crowds(s *stuck.Snapshot, asked []string) map[*corev1.Pod][]*corev1.Pod {
	alike := map[string][]*corev1.Pod{}
	for pod := range store.All[*corev1.Pod](s.View) {
		if !snapshot.Settled(pod) && !slices.Contains(asked, stuck.ObjectOf(pod)) {
			way := way(s, pod)
			alike[way] = append(alike[way], pod)
		}
	}
	crowds := map[*corev1.Pod][]*corev1.Pod{}
	for _, pods := range alike {
		if len(pods) <= stuck.Few && !successive(pods) {
			continue
		}
		for _, pod := range pods {
			crowds[pod] = pods
		}
	}
	return crowds
}

// Together lets one finding stand for all that say the same about the pods of one owner. Objects that are asked about keep their own.
func Together(findings []Finding, asked ...string) (kept []Finding) {
	first := map[string]int{}
	for _, f := range findings {
		_, name, _ := strings.Cut(f.Object, " ")
		_, name = trace.SplitName(name)
		way := fmt.Sprint(f.Cluster, f.Owner, f.State, f.Because, strings.ReplaceAll(f.Rule, name, "…"))
		if i, known := first[way]; known && f.Owner != "" && !slices.Contains(asked, f.Object) {
			k := &kept[i]
			k.Like = append(append(slices.Clone(k.Like), f.Object), f.Like...)
			k.LikeLater = k.LikeLater || f.LikeLater || (f.Since-k.Since).Abs() > aSecond
			k.Since = min(k.Since, f.Since)
			continue
		}
		first[way] = len(kept)
		kept = append(kept, f)
	}
	return kept
}

// successive reports whether each of some pods belongs to a Job of its own, as those of a CronJob do: they differ in nothing else.
func successive(pods []*corev1.Pod) bool {
	first := metav1.GetControllerOfNoCopy(pods[0])
	return len(pods) > 1 && first != nil && metav1.GetControllerOfNoCopy(pods[1]).UID != first.UID
}

// way says how a pod is stuck: the same for pods that the same holds up.
func way(s *stuck.Snapshot, pod *corev1.Pod) string {
	var b strings.Builder
	fmt.Fprint(&b, s.OwnerOf(pod), snapshot.Revision(pod), snapshot.StateOf(pod), pod.DeletionTimestamp != nil)
	if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil {
		b.WriteString(c.Message)
	}
	if pod.Spec.NodeName != "" && !s.NodeReports(pod) {
		b.WriteString(pod.Spec.NodeName)
	}
	if since := s.Unready(pod); since != nil {
		fmt.Fprint(&b, s.Impatient(since.At), pod.Spec.NodeName != "" && s.At-since.At >= 4*s.Patience())
	}
	if last := s.Last(store.Pod.String(), snapshot.NameOf(pod), func(e *record.Event) bool { return e.Verb == trace.VerbEvent }); last != nil {
		b.WriteString(last.Reason + numbered.ReplaceAllString(last.Detail, "…"))
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, _ := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if volume := s.VolumeOf(pod.Namespace, name); volume != nil && volume.Spec.NodeAffinity != nil && volume.Spec.NodeAffinity.Required != nil {
			b.WriteString(stuck.Topology(volume.Spec.NodeAffinity.Required))
		}
		fmt.Fprint(&b, claim != nil && claim.DeletionTimestamp != nil, claim != nil && claim.Status.Phase == corev1.ClaimBound)
	}
	return b.String()
}

// numbered matches words that differ between things that are alike: the names of pods, nodes and volumes, and times.
var numbered = lazy.Regexp(`\S*[0-9]\S*`)
