package cluster

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
)

// Warn returns what the API server accepts in the manifests of a scenario, but the storage refuses: claims that several nodes are to use, of a driver that has only disks.
func Warn(s *scenarios.Scenario) (warnings scenarios.Problems) {
	classes, standard := map[string]*storagev1.StorageClass{}, ""
	made := map[string]bool{} // the classes for which an administrator has created volumes
	for _, m := range s.Objects {
		switch o := m.Object.(type) {
		case *storagev1.StorageClass:
			classes[o.Name] = o
			if o.Annotations[isDefaultClass] == "true" {
				standard = o.Name
			}
		case *corev1.PersistentVolume:
			made[o.Spec.StorageClassName] = true
		}
	}
	look := func(m scenarios.Manifest, path string, claim *corev1.PersistentVolumeClaimSpec) {
		name := standard
		if claim.StorageClassName != nil {
			name = *claim.StorageClassName
		}
		class := classes[name]
		if class == nil || made[name] || claim.VolumeName != "" {
			return
		}
		if driver := pv.DriverOf(class.Provisioner); pv.Shares(driver, claim) != nil {
			warnings = append(warnings, m.Problem(path+".accessModes", fmt.Sprintf("the driver %s of the StorageClass %q makes no volume that several nodes can use, so the claim stays Pending",
				driver, name), "use ReadWriteOnce, or the class of a driver that shares files, such as one for NFS"))
		}
	}
	for _, m := range s.Objects {
		switch o := m.Object.(type) {
		case *corev1.PersistentVolumeClaim:
			look(m, "spec", &o.Spec)
		case *appsv1.StatefulSet:
			for i := range o.Spec.VolumeClaimTemplates {
				look(m, fmt.Sprintf("spec.volumeClaimTemplates[%d].spec", i), &o.Spec.VolumeClaimTemplates[i].Spec)
			}
		}
	}
	return slices.Concat(warnings, warnOfStandbys(s), warnOfStrays(s), warnOfStandIns(s), warnOfCapacities(s))
}
