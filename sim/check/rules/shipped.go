package rules

import (
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/addon/kro/graph"
)

// Shipped reports whether the set is that of a MysqlCluster with the shipped definition, whose primary an operator chooses.
func (s *Set) Shipped() bool {
	return s.Manifest.MadeBy != "" && s.Labels[graph.ShippedGroup+"/cluster"] != ""
}

// Fields of a MysqlCluster.
const (
	VolumeSpec   = "spec.volumeSpec"
	MinAvailable = "spec.minAvailable"
)

// shippedFields are the parts of its set that a MysqlCluster decides, each with the field that does (controller/addon/kro/graph/shipped/mysqlcluster.yaml).
var shippedFields = [][2]string{
	{"spec.replicas", "spec.replicas"},
	{"spec.volumeClaimTemplates", VolumeSpec},
	{PodSpec + ".containers[0].imagePullPolicy", "spec.podSpec.imagePullPolicy"},
	{PodSpec + ".containers[0].image", "spec.image"},
	{PodSpec + ".containers[0].resources", "spec.podSpec.resources"},
	{PodSpec + ".containers[0].lifecycle", "spec.podSpec.mysqlLifecycle"},
	{PodSpec + ".affinity", "spec.podSpec.affinity"},
	{PodSpec + ".nodeSelector", "spec.podSpec.nodeSelector"},
	{PodSpec + ".tolerations", "spec.podSpec.tolerations"},
	{PodSpec + ".priorityClassName", "spec.podSpec.priorityClassName"},
}

// ShippedField returns the field of the set's MysqlCluster that decides a spot. managed is false if the spot is in no object that a MysqlCluster makes.
// A managed spot without a field is the operator's alone.
func (s *Set) ShippedField(rule string, at *Spot) (field string, managed bool) {
	if !s.Shipped() || at.Object != "" && at.In.MadeBy != s.Manifest.MadeBy {
		return "", false
	}
	if _, is := at.In.Object.(*policyv1.PodDisruptionBudget); is && rule == "budget-blocks" {
		return MinAvailable, true
	}
	if rule == "no-data-volume" || rule == "data-on-node" {
		return VolumeSpec, true
	}
	if i := slices.IndexFunc(shippedFields, func(f [2]string) bool { return strings.HasPrefix(at.Path, f[0]) }); i >= 0 {
		field = shippedFields[i][1]
	}
	return field, true
}
