package backups

import (
	"fmt"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// fromSnapshot creates a claim that somebody has deleted again, with the newest snapshot that was taken of it; nil if there is none.
func (s *Scan) fromSnapshot(namespace, name string, f *Finding) *Cure {
	var newest *snapshotv1.VolumeSnapshot
	for snap := range store.In[*snapshotv1.VolumeSnapshot](s.View, namespace) {
		of := snap.Spec.Source.PersistentVolumeClaimName
		if of != nil && *of == name && csi.Ready(snap) && snap.Status.CreationTime != nil && (newest == nil || newest.Status.CreationTime.Before(snap.Status.CreationTime)) {
			newest = snap
		}
	}
	was := s.claimAsItWas(namespace, name)
	if newest == nil || was == nil {
		return nil
	}
	again := &corev1.PersistentVolumeClaim{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: store.PersistentVolumeClaim.String()}, Spec: *was.Spec.DeepCopy()}
	again.Name, again.Namespace, again.Labels = was.Name, was.Namespace, was.Labels
	again.Spec.VolumeName, again.Spec.DataSourceRef = "", nil
	again.Spec.DataSource = &corev1.TypedLocalObjectReference{APIGroup: new("snapshot.storage.k8s.io"), Kind: "VolumeSnapshot", Name: newest.Name}
	file := stuck.AddFile(f, name, again)
	c := stuck.Applying(kubecmd.Apply(file), file, "the claim as it was before the deletion, but restored from snapshot "+newest.Name+", taken at "+s.Instant(s.Since(newest.Status.CreationTime.Time)))
	return &c
}

// MissingClaims are cures that create the claims again which a pod lacks, with their data.
func (s *Scan) MissingClaims(pod *corev1.Pod, f *Finding) (cures []Cure) {
	for _, name := range snapshot.ClaimsOf(pod) {
		if _, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there {
			continue
		}
		if c := s.fromSnapshot(pod.Namespace, name, f); c != nil {
			cures = append(cures, *c)
		}
	}
	return cures
}

// ScaledToZero explains a Service whose set somebody has scaled to 0, with what has become of the claims that its template names.
func (s *Scan) ScaledToZero(set *appsv1.StatefulSet, f *Finding) {
	f.Rule = "No pod is serving: StatefulSet " + set.Name + " is scaled to 0."
	f.Source = "kubernetes.io/docs/tasks/run-application/scale-stateful-set"
	replicas := 1
	scaled := s.Last(store.StatefulSet.String(), snapshot.NameOf(set), func(e *record.Event) bool {
		change, _ := e.Data.(trace.SetChange)
		return change.Scaled() && change.To == 0
	})
	if scaled != nil {
		f.From, f.Accused = append(f.From, scaled.Seq), scaled.Seq
		replicas = scaled.Data.(trace.SetChange).From
		f.Rule = fmt.Sprintf("No pod is serving: StatefulSet %s was scaled to 0%s.", set.Name, s.When(" at ", scaled.At))
	}
	up := stuck.Typed(kubecmd.On(set).Scale(replicas))
	for _, v := range set.Spec.Template.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		name := v.PersistentVolumeClaim.ClaimName
		deleted := s.Predecessor(set.Namespace, name)
		if _, there := store.Get[*corev1.PersistentVolumeClaim](s.View, set.Namespace, name); there || deleted == nil {
			continue
		}
		f.From = append(f.From, deleted.Seq)
		f.Rule += fmt.Sprintf(" Its claim %s was deleted%s and has not been replaced.", name, s.When(" at ", deleted.At))
		for i := range s.Events {
			if e := &s.Events[i]; e.Seq > deleted.Seq && e.Kind == trace.KindStep && stuck.Invalid(e.Err(), store.PersistentVolumeClaim) != nil {
				f.From = append(f.From, e.Seq)
				f.Details = append(f.Details, fmt.Sprintf("%s failed at %s: %s", snapshot.TheStep(e.Name), s.Instant(e.At), e.Detail))
			}
		}
		if again := s.fromSnapshot(set.Namespace, name, f); again != nil {
			up = up.After(*again)
		}
	}
	f.Cure = []Cure{up}
}
