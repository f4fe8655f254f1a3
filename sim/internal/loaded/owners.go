package loaded

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/workload"
)

// The labels and annotations by which Kubernetes' controllers number templates.
const (
	deploymentRevision = "deployment.kubernetes.io/revision"
	templateGeneration = "pod-template-generation" // on the pods of a DaemonSet
)

// brood is the pods of one owner, the newest last.
type brood struct {
	owner metav1.OwnerReference
	pods  []*corev1.Pod
}

func (b *brood) newest() *corev1.Pod { return b.pods[len(b.pods)-1] }

// broods returns the pods by their owners. The owner of the newest pod is the last.
func (l *loader) broods() (all []*brood, byOwner map[types.UID]*brood) {
	byOwner = map[types.UID]*brood{}
	byAge := func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }
	for _, pod := range slices.SortedStableFunc(slices.Values(l.pods), byAge) {
		if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
			if byOwner[owner.UID] == nil {
				byOwner[owner.UID] = &brood{owner: *owner}
				all = append(all, byOwner[owner.UID])
			}
			byOwner[owner.UID].pods = append(byOwner[owner.UID].pods, pod)
		}
	}
	slices.SortStableFunc(all, func(a, b *brood) int { return byAge(a.newest(), b.newest()) })
	return all, byOwner
}

func active(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !condition.PodTerminal(pod) }

// podSpecOf returns the spec of a pod or of the pods that an object makes, or nil.
func podSpecOf(obj store.Object) *corev1.PodSpec {
	switch o := obj.(type) {
	case *corev1.Pod:
		return &o.Spec
	case *appsv1.StatefulSet:
		return &o.Spec.Template.Spec
	case *appsv1.Deployment:
		return &o.Spec.Template.Spec
	case *appsv1.ReplicaSet:
		return &o.Spec.Template.Spec
	case *appsv1.DaemonSet:
		return &o.Spec.Template.Spec
	case *batchv1.Job:
		return &o.Spec.Template.Spec
	case *batchv1.CronJob:
		return &o.Spec.JobTemplate.Spec.Template.Spec
	}
	return nil
}

// templateOf returns what a pod was made from, as far as it shows that.
func templateOf(pod *corev1.Pod) corev1.PodTemplateSpec {
	t := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: maps.Clone(pod.Labels), Annotations: pod.Annotations}, Spec: *pod.Spec.DeepCopy()}
	t.Spec.NodeName, t.Spec.EphemeralContainers, t.Spec.Priority, t.Spec.PreemptionPolicy = "", nil, nil, nil
	delete(t.Labels, corev1.LabelTopologyZone)
	delete(t.Labels, corev1.LabelTopologyRegion)
	return t
}

// commonLabels returns the labels that all pods have.
func commonLabels(pods []*corev1.Pod) map[string]string {
	common := maps.Clone(pods[0].Labels)
	for _, pod := range pods {
		maps.DeleteFunc(common, func(key, value string) bool { has, is := pod.Labels[key]; return !is || has != value })
	}
	return common
}

// supplyOwners adds the ReplicaSets and DaemonSets that pods refer to. Without them a Deployment would roll out, and a drain would refuse.
func (l *loader) supplyOwners() {
	broods, _ := l.broods()
	newest := map[*appsv1.Deployment]*appsv1.ReplicaSet{}
	for _, b := range broods {
		kind, _ := store.KindFor(b.owner.APIVersion, b.owner.Kind)
		key := store.Key{Kind: kind, Namespace: b.newest().Namespace, Name: b.owner.Name}
		if kind != store.ReplicaSet && kind != store.DaemonSet || l.byKey[key] != nil {
			continue
		}
		meta := metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: b.owner.UID, Generation: 1, CreationTimestamp: b.pods[0].CreationTimestamp}
		template := templateOf(b.newest())
		if template.Labels = commonLabels(b.pods); len(template.Labels) == 0 {
			continue // no selector would fit
		}
		if kind == store.DaemonSet {
			l.supplyDaemonSet(meta, template, b.pods)
		} else if set, of := l.supplyReplicaSet(meta, template, b.pods); of != nil {
			newest[of] = set
		}
	}
	current := map[types.UID]bool{}
	for _, set := range every[*appsv1.ReplicaSet](l) {
		if owner := metav1.GetControllerOfNoCopy(set); owner != nil && !l.Supplied[store.KeyOf(set)] {
			d := get[*appsv1.Deployment](l, set.Namespace, owner.Name)
			current[owner.UID] = current[owner.UID] || d != nil && set.Annotations[deploymentRevision] == d.Annotations[deploymentRevision]
		}
	}
	for _, d := range every[*appsv1.Deployment](l) {
		switch set := newest[d]; {
		case current[d.UID] || d.Status.ObservedGeneration < d.Generation:
		case set != nil && (d.Status.UpdatedReplicas > 0 || d.Status.Replicas == 0):
			makeCurrent(set, d, set.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
		case l.Lacks(store.ReplicaSet) && d.Status.Replicas == 0:
			set = &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Namespace: d.Namespace, Name: d.Name + "-" + unknownHash, Generation: 1}}
			set.Spec.Replicas = d.Spec.Replicas
			makeCurrent(set, d, unknownHash)
			supply(l, set)
		}
	}
}

// unknownHash stands for the hash of a template that no pod has.
const unknownHash = "unknown"

// supplyReplicaSet returns the new set, and its Deployment if the dump has that.
func (l *loader) supplyReplicaSet(meta metav1.ObjectMeta, t corev1.PodTemplateSpec, pods []*corev1.Pod) (*appsv1.ReplicaSet, *appsv1.Deployment) {
	replicas := int32(0)
	for _, pod := range pods {
		if active(pod) {
			replicas++
		}
	}
	meta.Labels = t.Labels
	name, hashed := strings.CutSuffix(meta.Name, "-"+t.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
	d := get[*appsv1.Deployment](l, meta.Namespace, name)
	if !hashed {
		d = nil
	}
	if d != nil {
		meta.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(d, store.Deployment.GroupVersionKind())}
	}
	spec := appsv1.ReplicaSetSpec{Replicas: &replicas, Selector: &metav1.LabelSelector{MatchLabels: t.Labels}, Template: t}
	return supply(l, &appsv1.ReplicaSet{ObjectMeta: meta, Spec: spec}), d
}

// makeCurrent makes a ReplicaSet the one with the template of a Deployment.
func makeCurrent(set *appsv1.ReplicaSet, d *appsv1.Deployment, hash string) {
	set.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(d, store.Deployment.GroupVersionKind())}
	set.Spec.Template, set.Spec.Selector, set.Spec.MinReadySeconds = *d.Spec.Template.DeepCopy(), d.Spec.Selector.DeepCopy(), d.Spec.MinReadySeconds
	metav1.SetMetaDataLabel(&set.Spec.Template.ObjectMeta, appsv1.DefaultDeploymentUniqueLabelKey, hash)
	metav1.AddLabelToSelector(set.Spec.Selector, appsv1.DefaultDeploymentUniqueLabelKey, hash)
	set.Labels, set.Annotations = set.Spec.Template.Labels, maps.Clone(d.Annotations)
	delete(set.Annotations, corev1.LastAppliedConfigAnnotation)
}

// supplyDaemonSet adds a DaemonSet for the nodes that have its pods. These do not show its affinity, so it gets one that keeps it off the
// other nodes of the dump.
func (l *loader) supplyDaemonSet(meta metav1.ObjectMeta, t corev1.PodTemplateSpec, pods []*corev1.Pod) {
	has := map[string]bool{}
	for _, pod := range pods {
		has[pod.Spec.NodeName] = true
	}
	var others []corev1.NodeSelectorRequirement
	for _, node := range every[*corev1.Node](l) {
		if !has[node.Name] {
			others = append(others, corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpNotIn, Values: []string{node.Name}})
		}
	}
	if t.Spec.Affinity = nil; others != nil {
		required := &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: others}}}
		t.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: required}}
	}
	delete(t.Labels, appsv1.DefaultDaemonSetUniqueLabelKey)
	delete(t.Labels, templateGeneration)
	supply(l, &appsv1.DaemonSet{ObjectMeta: meta, Status: appsv1.DaemonSetStatus{ObservedGeneration: 1, UpdatedNumberScheduled: 1},
		Spec: appsv1.DaemonSetSpec{Selector: &metav1.LabelSelector{MatchLabels: t.Labels}, Template: t,
			UpdateStrategy: appsv1.DaemonSetUpdateStrategy{Type: appsv1.OnDeleteDaemonSetStrategyType}}})
}

// alignRevisions gives each set the revisions that its status and its pods name. Controllers compare revisions with templates byte by byte,
// and the bytes depend on the version of Kubernetes and on what a tool has hidden, so all are written anew.
func (l *loader) alignRevisions() {
	latest := map[types.UID]*appsv1.ControllerRevision{}
	for _, revision := range every[*appsv1.ControllerRevision](l) {
		owner := metav1.GetControllerOfNoCopy(revision)
		set := &appsv1.StatefulSet{} // both kinds have their template in the same place
		if owner == nil || json.Unmarshal(revision.Data.Raw, set) != nil || !usable(set) {
			continue
		}
		revision.Data = dataOf(&store.Loaded(set).Spec.Template)
		if latest[owner.UID] == nil || latest[owner.UID].Revision < revision.Revision {
			latest[owner.UID] = revision
		}
	}
	_, broods := l.broods()
	for _, set := range every[*appsv1.StatefulSet](l) {
		l.alignSet(set, broods[set.UID], latest[set.UID])
	}
	for _, set := range every[*appsv1.DaemonSet](l) {
		if set.Status.ObservedGeneration < set.Generation {
			continue
		}
		hash, last := unknownHash, latest[set.UID]
		if b := broods[set.UID]; b != nil && set.Status.UpdatedNumberScheduled > 0 {
			hash = slices.MaxFunc(b.pods, func(a, b *corev1.Pod) int { return generationOf(a) - generationOf(b) }).Labels[appsv1.DefaultDaemonSetUniqueLabelKey]
		}
		if last == nil {
			last = l.supplyRevision(set, set.Name+"-"+hash, &set.Spec.Template, nil)
			metav1.SetMetaDataLabel(&last.ObjectMeta, appsv1.DefaultDaemonSetUniqueLabelKey, hash)
		}
		last.Data = dataOf(&set.Spec.Template)
	}
}

func generationOf(pod *corev1.Pod) int {
	n, _ := strconv.Atoi(pod.Labels[templateGeneration]) // 0 if it has none
	return n
}

func dataOf(t *corev1.PodTemplateSpec) runtime.RawExtension {
	return runtime.RawExtension{Raw: workload.PatchOf(t)}
}

// alignSet supplies the current and the update revision of a StatefulSet. b and last may be nil.
func (l *loader) alignSet(set *appsv1.StatefulSet, b *brood, last *appsv1.ControllerRevision) {
	observed, status := set.Status.ObservedGeneration >= set.Generation, &set.Status
	if b != nil && (status.CurrentRevision != status.UpdateRevision || !observed) {
		current := func(pod *corev1.Pod) bool {
			return pod.Labels[appsv1.StatefulSetRevisionLabel] == status.CurrentRevision
		}
		if at := slices.IndexFunc(b.pods, current); at >= 0 && last == nil && status.CurrentRevision != "" {
			t := templateOf(b.pods[at])
			t.Labels = set.Spec.Template.Labels
			last = l.supplyRevision(set, status.CurrentRevision, &t, nil)
		}
	}
	if observed && status.UpdateRevision != "" {
		l.supplyRevision(set, status.UpdateRevision, &set.Spec.Template, last).Data = dataOf(&set.Spec.Template)
	}
}

// supplyRevision adds the revision after another one, which may be nil.
func (l *loader) supplyRevision(set store.Object, name string, t *corev1.PodTemplateSpec, after *appsv1.ControllerRevision) *appsv1.ControllerRevision {
	revision := &appsv1.ControllerRevision{Revision: 1, Data: dataOf(t), ObjectMeta: metav1.ObjectMeta{
		Namespace: set.GetNamespace(), Name: name, Labels: t.Labels, CreationTimestamp: set.GetCreationTimestamp(),
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(set, store.KindOf(set).GroupVersionKind())}}}
	if after != nil {
		revision.Revision += after.Revision
	}
	return supply(l, revision)
}
