package rules

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/check/software"
)

const longhorn = "driver.longhorn.io"

// copiesOf are the parameters by which a class says how many copies of each volume there are, by its provisioner (longhorn/longhorn-manager: types/types.go, OptionNumberOfReplicas;
// piraeusdatastore/linstor-csi: pkg/volume/parameter.go; Portworx documentation, "StorageClass parameters"; OpenEBS documentation, "Replicated PV Mayastor").
var copiesOf = map[string][]string{
	longhorn:                 {"numberOfReplicas"},
	"linstor.csi.linbit.com": {"linstor.csi.linbit.com/placementCount", "placementCount", "linstor.csi.linbit.com/autoPlace", "autoPlace"},
	"pxd.portworx.com":       {"repl"}, "kubernetes.io/portworx-volume": {"repl"},
	"io.openebs.csi-mayastor": {"repl"},
}

// keptOnce is the class of the set's volumes that keeps one copy of each, on one node, with the parameter that says so; nil if there is none.
func (m *Manifests) keptOnce(s *Set) (class *storagev1.StorageClass, parameter string) {
	for _, claim := range (&subject{s, m}).ownClaims() {
		class := m.classOf(claim)
		if class == nil {
			continue
		}
		for _, name := range copiesOf[class.Provisioner] {
			if class.Parameters[name] == "1" {
				return class, name
			}
		}
	}
	return nil, ""
}

// classOf is the class of a claim, if the manifests have it; nil if they do not.
func (m *Manifests) classOf(claim *corev1.PersistentVolumeClaim) *storagev1.StorageClass {
	for _, o := range m.Objects {
		class, is := o.Object.(*storagev1.StorageClass)
		if is && (class.Name == pv.ClassOf(claim) || classless(claim) && class.Annotations["storageclass.kubernetes.io/is-default-class"] == "true") {
			return class
		}
	}
	return nil
}

// alone reports whether no other pod has the data of one that is lost, or has collected the same.
func (m *Manifests) alone(s *Set) bool {
	_, kind := m.Recognised(s)
	return s.Replicas == 1 || !s.Stores() && !kind.Copies && !kind.Collects()
}

// onOneNode finds databases whose only copy is on the disk of one node, which no setting of the storage changes: neither the data nor the pod are on any other.
func (s *subject) onOneNode() []Spot {
	if program, _ := s.Manifests.Recognised(s.Set); program == nil && s.Replicas > 1 || !s.Manifests.OnMachines(s.Set) || !s.Manifests.alone(s.Set) || s.Manifests.StaysBehind(s.Set) || s.Manifests.Caches(s.Set) || s.Manifests.KeepsNothing(s.Set) {
		return nil
	}
	path := PodSpec + ".volumes"
	if len(s.Spec.VolumeClaimTemplates) > 0 {
		path = "spec.volumeClaimTemplates"
	}
	found := one(path, "the only copy of its data is on one node's disk", "")
	if s.Replicas > 1 {
		found[0].What = "each pod has the only copy of its data, on its node's disk"
	}
	found[0].Why = "While that node is down, the pod cannot run anywhere else. If the disk is lost, so is the data: keep backups elsewhere or choose a StorageClass with network storage."
	found[0].Explains = []string{"out-of-service", "node-upgrade"}
	return found
}

// volumeKeptOnce finds databases whose only copy is on the disk of one node, although their storage could keep another.
func volumeKeptOnce(s *subject) []Spot {
	if found := s.onOneNode(); found != nil {
		return found
	}
	class, parameter := s.Manifests.keptOnce(s.Set)
	if class == nil || !s.Manifests.alone(s.Set) || s.Manifests.Caches(s.Set) || s.Manifests.KeepsNothing(s.Set) {
		return nil
	}
	found := within("parameters", fmt.Sprintf("it keeps one copy of each volume, and %s has its data on one", s.Name), parameter+": \"2\"")
	found[0].Object, found[0].In = "StorageClass "+class.Name, s.manifestOf(class)
	return found
}

// OneDisk says what nobody knows of a drill because the set's volumes are each on the disk of one node, which need not be that of the pod; "" if that is no matter.
func (m *Manifests) OneDisk(s *Set, drill string) software.Outcome {
	class, _ := m.keptOnce(s)
	replaced := drill == "node-upgrade"
	if class == nil || m.Caches(s) || m.KeepsNothing(s) || !replaced && !m.alone(s) {
		return software.Outcome{}
	}
	says := ""
	switch {
	case class.Provisioner == longhorn && (replaced || drill == "drain"): // longhorn/longhorn-manager: types/setting.go, SettingDefinitionNodeDrainPolicy
		says = "the class " + class.Name + " keeps one copy of each volume, so Longhorn blocks a drain of the node that holds it unless its node-drain-policy says otherwise"
	case replaced || slices.Contains([]string{"node-lost", "out-of-service"}, drill):
		says = "the class " + class.Name + " keeps one copy of each volume, on one node: if that node is lost, so is the data"
	default:
		return software.Outcome{}
	}
	return software.Outcome{Ends: software.NotSimulated, Says: says}
}
