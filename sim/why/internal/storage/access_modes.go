package storage

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// unshared explains a claim for several nodes whose driver has only disks for one. Neither the access modes of a claim nor the volumeClaimTemplates of a set can be
// changed (pkg/apis/core/validation/validation.go:ValidatePersistentVolumeClaimUpdate, pkg/apis/apps/validation/validation.go:ValidateStatefulSetUpdate).
func unshared(
	s *Snapshot, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, failed *record.Event, f *Finding,
) bool {
	driver := pv.DriverOf(class.Provisioner)
	if pv.Shares(driver, &claim.Spec) == nil {
		return false
	}
	modes := make([]string, len(claim.Spec.AccessModes))
	for i, mode := range claim.Spec.AccessModes {
		modes[i] = string(mode)
	}
	f.Rule = "The claim requests " + strings.Join(modes, ", ") + ", but driver " + driver + " of class " + class.Name + " provides only disks, which one node can mount at a time. Sharing files between nodes needs another driver, such as one for NFS."
	f.Source = "kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes"
	f.Details, f.From = append(f.Details, failed.Detail), append(f.From, failed.Seq)
	once := []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	for _, pod := range s.Users(claim) {
		set := s.SetOf(pod)
		if set == nil {
			continue
		}
		next := stuck.AsManifest(set)
		at := slices.IndexFunc(next.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return t.Name+"-"+pod.Name == claim.Name })
		if at < 0 {
			continue
		}
		var claims, pods []string // those that wait
		for _, pod := range s.PodsOf(set) {
			if pod.Spec.NodeName == "" {
				claims, pods = append(claims, next.Spec.VolumeClaimTemplates[at].Name+"-"+pod.Name), append(pods, pod.Name)
			}
		}
		next.Spec.VolumeClaimTemplates[at].Spec.AccessModes = once
		anew := stuck.Remade(stuck.AsManifest(set), next)
		f.Files = anew.Files
		deletion := kubecmd.On(set).Delete(kubecmd.Orphan).Then(kubecmd.Named(store.Pod, set.Namespace, pods...).Delete(),
			kubecmd.Named(store.PersistentVolumeClaim, set.Namespace, claims...).Delete())
		f.Cure = []Cure{anew.Cure(deletion, nil,
			"the same StatefulSet, but with ReadWriteOnce in its volumeClaimTemplates, which cannot be changed in place", "the deleted claims "+HadNoVolume).WithRemarks(stuck.Remark{Topic: stuck.VacantClaims})}
		return true
	}
	was := &corev1.PersistentVolumeClaim{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"}, Spec: *claim.Spec.DeepCopy()}
	was.Name, was.Namespace, was.Labels = claim.Name, claim.Namespace, claim.Labels
	next := was.DeepCopy()
	next.Spec.AccessModes = once
	anew := stuck.Remade(was, next)
	f.Files = anew.Files
	f.Cure = []Cure{anew.Cure(kubecmd.On(claim).Delete(), nil,
		"the same claim, but with ReadWriteOnce: all pods that use it then have to run on one node", "the deleted claim "+HadNoVolume).WithRemarks(stuck.Remark{Topic: stuck.VacantClaims})}
	return true
}
