package cluster

import (
	"cmp"
	"maps"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
)

// olderLabels are the former names of labels, which nodes still have: the kubelet sets those for system and architecture, and the cloud's
// controller the others (pkg/kubelet/kubelet_node_status.go:initialNode, k8s.io/cloud-provider controllers/node/node_controller.go).
var olderLabels = map[string]string{
	"beta.kubernetes.io/os": corev1.LabelOSStable, "beta.kubernetes.io/arch": corev1.LabelArchStable,
	corev1.LabelFailureDomainBetaZone: corev1.LabelTopologyZone, corev1.LabelFailureDomainBetaRegion: corev1.LabelTopologyRegion,
	corev1.LabelInstanceType: corev1.LabelInstanceTypeStable,
}

// nodeLabels returns the labels that a node of a cloud has, with those of the scenario. The storage drivers that the manifests name add their own
// labels for the zone. A node without a zone has no label for its location, like one outside of a cloud: an empty one would be a zone, too.
func nodeLabels(n scenarios.Node, s *scenarios.Scenario) map[string]string {
	labels := map[string]string{
		corev1.LabelHostname: n.Name, corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64", corev1.LabelInstanceTypeStable: instanceType(n),
	}
	if n.Zone != "" {
		labels[corev1.LabelTopologyZone], labels[corev1.LabelTopologyRegion] = n.Zone, cmp.Or(s.Region(), "region")
	}
	for _, m := range s.Objects {
		driver := ""
		switch o := m.Object.(type) {
		case *storagev1.StorageClass:
			driver = pv.DriverOf(o.Provisioner)
		case *corev1.PersistentVolume:
			if o.Spec.CSI != nil {
				driver = o.Spec.CSI.Driver
			}
		}
		if label := pv.ZoneLabel(driver); label != "" && n.Zone != "" {
			labels[label] = n.Zone
		}
	}
	maps.Copy(labels, n.Labels)
	for older, label := range olderLabels {
		value, has := labels[label]
		if _, given := n.Labels[older]; has && !given {
			labels[older] = value
		}
	}
	return labels
}

// instanceType names the type of a machine after its size, as in "4c-16g".
func instanceType(n scenarios.Node) string {
	cpu, memory := resource.MustParse(n.CPU), resource.MustParse(n.Memory)
	return resource.NewQuantity(cpu.Value(), resource.DecimalSI).String() + "c-" + resource.NewQuantity(memory.Value()>>30, resource.DecimalSI).String() + "g"
}
