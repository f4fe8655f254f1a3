package stuck

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// ObjectOf names an object as findings do.
func ObjectOf(obj store.Object) string {
	return store.KindOf(obj).String() + " " + snapshot.NameOf(obj)
}

// AsManifest is a set as a file would have it.
func AsManifest(set *appsv1.StatefulSet) *appsv1.StatefulSet {
	clean := &appsv1.StatefulSet{TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "StatefulSet"}, Spec: *set.Spec.DeepCopy()}
	clean.Name, clean.Namespace, clean.Labels, clean.Annotations = set.Name, set.Namespace, set.Labels, set.Annotations
	return clean
}

// NamesOf lists the names of objects.
func NamesOf[T store.Object](objects []T) (names []string) {
	for _, obj := range objects {
		names = append(names, obj.GetName())
	}
	return names
}

// OwnsClaim reports whether a claim is that of a set's pods, whether it exists or not.
func OwnsClaim(set *appsv1.StatefulSet, claim string) bool {
	of, _ := identity.OfName(claim)
	return slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return of == t.Name+"-"+set.Name }) ||
		slices.ContainsFunc(set.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
		})
}

// Suspend is the command that keeps a CronJob from starting Jobs.
func Suspend(cron *batchv1.CronJob) kubecmd.Line {
	return kubecmd.On(cron).Patch(`{"spec":{"suspend":true}}`)
}

// ReadyOf is a set's state as kubectl shows it in the column READY.
func ReadyOf(set *appsv1.StatefulSet) string {
	return fmt.Sprintf("%d/%d ready", set.Status.ReadyReplicas, identity.Replicas(set))
}

// LeadsTo reports whether the selector of a Service matches a pod.
func LeadsTo(service *corev1.Service, pod *corev1.Pod) bool {
	return len(service.Spec.Selector) > 0 && service.Namespace == pod.Namespace && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pod.Labels))
}

// Topology describes where a volume can be used, by the values of its node affinity.
func Topology(required *corev1.NodeSelector) string { return strings.Join(PlacesIn(required), ", ") }

// PlacesIn lists the values of a volume's node affinity.
func PlacesIn(required *corev1.NodeSelector) (values []string) {
	for i := range required.NodeSelectorTerms {
		for _, e := range required.NodeSelectorTerms[i].MatchExpressions {
			values = append(values, e.Values...)
		}
	}
	return values
}

// Capital lets a text begin a sentence.
func Capital(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// capitalized capitalizes a sentence, unless it begins with a name.
func capitalized(sentence string) string {
	first, _, _ := strings.Cut(sentence, " ")
	if first == "" || strings.ContainsFunc(first, func(r rune) bool { return !unicode.IsLetter(r) }) {
		return sentence
	}
	return strings.ToUpper(sentence[:1]) + sentence[1:]
}

// Starting reports whether a pod has its node, and no container yet.
func Starting(pod *corev1.Pod) bool {
	return pod.Spec.NodeName != "" && pod.DeletionTimestamp == nil && pod.Status.Phase == corev1.PodPending
}

// Container returns the container of that name in a pod, or nil.
func Container(pod *corev1.Pod, name string) *corev1.Container {
	for _, list := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range list {
			if list[i].Name == name {
				return &list[i]
			}
		}
	}
	return nil
}

// WantedBy is how many pods a StatefulSet or a Deployment wants; 1 if it does not say.
func WantedBy(workload store.Object) int32 {
	var replicas *int32
	switch o := workload.(type) {
	case *appsv1.StatefulSet:
		replicas = o.Spec.Replicas
	case *appsv1.Deployment:
		replicas = o.Spec.Replicas
	}
	if replicas == nil {
		return 1
	}
	return *replicas
}

// SelectedNode is the scheduler's annotation on a claim whose volume is to be created for a node.
const SelectedNode = "volume.kubernetes.io/selected-node"

// Parallel reports whether a set's podManagementPolicy is Parallel.
func Parallel(set *appsv1.StatefulSet) bool {
	return set.Spec.PodManagementPolicy == appsv1.ParallelPodManagement
}

// OwnerOf is what has a pod created: its set, or the CronJob of its Job. A pod that nothing creates is its own owner.
func (s *Snapshot) OwnerOf(pod *corev1.Pod) types.UID {
	if _, cron := s.JobOf(pod); cron != nil {
		return cron.UID
	}
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		return owner.UID
	}
	return pod.UID
}

// JobOf returns the Job of a pod, and the CronJob of that, or nil.
func (s *Snapshot) JobOf(pod *corev1.Pod) (job *batchv1.Job, cron *batchv1.CronJob) {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != store.Job.String() {
		return nil, nil
	}
	job, there := store.Get[*batchv1.Job](s.View, pod.Namespace, owner.Name)
	if !there {
		return nil, nil
	}
	return job, s.CronOf(job)
}

// CronOf returns the CronJob that owns a Job, or nil.
func (s *Snapshot) CronOf(job *batchv1.Job) *batchv1.CronJob {
	if owner := metav1.GetControllerOfNoCopy(job); owner != nil {
		if cron, there := store.Get[*batchv1.CronJob](s.View, job.Namespace, owner.Name); there {
			return cron
		}
	}
	return nil
}

// SetBehind is the set whose pods a Service leads to, whatever labels they are given while they run; nil if there is none.
func (s *Snapshot) SetBehind(service *corev1.Service) *appsv1.StatefulSet {
	for set := range store.In[*appsv1.StatefulSet](s.View, service.Namespace) {
		same, differs := 0, false
		for key, value := range service.Spec.Selector {
			switch has, is := set.Spec.Template.Labels[key]; {
			case is && has == value:
				same++
			case is:
				differs = true
			}
		}
		if same > 0 && !differs {
			return set
		}
	}
	return nil
}

// PodsAndServices are the pods of a set, and the Services that lead to them.
func (s *Snapshot) PodsAndServices(set *appsv1.StatefulSet) (parts []string) {
	for _, pod := range s.PodsOf(set) {
		parts = append(parts, ObjectOf(pod))
	}
	for service := range store.In[*corev1.Service](s.View, set.Namespace) {
		if s.SetBehind(service) == set {
			parts = append(parts, ObjectOf(service))
		}
	}
	return parts
}

// StillRunning lists a pod's containers that run.
func (s *Snapshot) StillRunning(pod *corev1.Pod) (all []*corev1.Container) {
	for i := range pod.Status.ContainerStatuses {
		if c := &pod.Status.ContainerStatuses[i]; c.State.Running != nil {
			if spec := Container(pod, c.Name); spec != nil {
				all = append(all, spec)
			}
		}
	}
	return all
}

// Predecessor is the deletion of the last claim of that name, if the present one is another or there is none; nil if none was deleted.
func (s *Snapshot) Predecessor(namespace, name string) *record.Event {
	full := name
	if namespace != corev1.NamespaceDefault {
		full = namespace + "/" + name
	}
	return s.LastAbout("PersistentVolumeClaim", full, trace.VerbDelete, "")
}

// BeganWith describes what the volume of a claim had when the claim was bound to it.
func (s *Snapshot) BeganWith(claim *corev1.PersistentVolumeClaim) string {
	volume, restore := s.VolumeOf(claim.Namespace, claim.Name), claim.Labels[velerov1.RestoreNameLabel]
	switch source := claim.Spec.DataSource; {
	case claim.Status.Phase == corev1.ClaimPending && restore != "" && source != nil:
		return "still waiting for its volume, which then gets the data of the restore " + restore
	case claim.Status.Phase == corev1.ClaimPending && source != nil:
		return "still waiting for its volume, which then gets the data of " + source.Kind + " " + source.Name
	case claim.Status.Phase == corev1.ClaimPending:
		return WaitsEmpty
	case volume != nil && volume.CreationTimestamp.Time.Before(claim.CreationTimestamp.Time):
		return "with the data of the older volume " + volume.Name
	case restore != "" && source != nil:
		return "with the data that the restore " + restore + " brought back"
	case source != nil:
		return "from " + source.Kind + " " + source.Name
	}
	return BeganEmpty
}

// What BeganWith says of a claim without any data.
const (
	BeganEmpty = "empty"
	WaitsEmpty = "still waiting for its volume"
)

// LastChange returns the event that gave a Service its present form, or nil.
func (s *Snapshot) LastChange(service *corev1.Service) *record.Event {
	return s.Last(store.Service.String(), snapshot.NameOf(service), func(e *record.Event) bool { return e.Verb == trace.VerbCreate || e.Verb == trace.VerbUpdate })
}
