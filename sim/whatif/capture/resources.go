package capture

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
)

// resource is what is listed for a kind.
type resource struct {
	kind    kinds.Kind
	version schema.GroupVersion
	name    string
}

const admission = "admissionregistration.k8s.io"

// builtIn returns what every snapshot has. A cluster goes on changing while it is read, so what changes fastest comes last: a node whose lease
// was read long before the end would look silent.
func builtIn() (all []resource) {
	for _, kind := range []kinds.Kind{
		kinds.InGroup(admission, "ValidatingWebhookConfiguration"), kinds.InGroup(admission, "MutatingWebhookConfiguration"),
		kinds.Namespace, kinds.StorageClass, kinds.PriorityClass, kinds.CSIDriver, kinds.LimitRange, kinds.ConfigMap, kinds.NetworkPolicy,
		kinds.Service, kinds.InGroup("", "Event"), kinds.CSINode, kinds.Node, kinds.PersistentVolume, kinds.PersistentVolumeClaim,
		kinds.HorizontalPodAutoscaler, kinds.CronJob, kinds.Job, kinds.StatefulSet, kinds.DaemonSet, kinds.ControllerRevision, kinds.Deployment,
		kinds.ReplicaSet, kinds.Pod, kinds.VolumeAttachment, kinds.ResourceQuota, kinds.PodDisruptionBudget, kinds.EndpointSlice, kinds.Lease,
	} {
		version := kind.GroupVersion()
		if !kind.Registered() {
			version.Version = "v1"
		}
		all = append(all, resource{kind, version, kind.GroupResource().Resource})
	}
	return all
}

// Role returns the manifest of the smallest ClusterRole with which Take reads all built-in kinds that it wants.
func Role() string {
	groups := map[string][]string{}
	for _, r := range builtIn() {
		groups[r.version.Group] = append(groups[r.version.Group], r.name)
	}
	text := "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata:\n  name: sim-snapshot\nrules:\n"
	for _, group := range slices.Sorted(maps.Keys(groups)) {
		slices.Sort(groups[group])
		text += fmt.Sprintf("  - apiGroups: [%q]\n    resources: [%s]\n    verbs: [list]\n", group, strings.Join(groups[group], ", "))
	}
	return text
}
