package kinds

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// served has the kinds, by group, that Kubernetes serves but that are not simulated. A name may be followed by kubectl's short name. A star
// marks a kind without namespaces. Manifests may contain these kinds; their objects are stored unchanged (see Other).
var served = map[string][]string{
	"":                             {"Binding", "ComponentStatus* cs", "Endpoints ep", "Event ev", "PodTemplate", "ReplicationController rc"},
	"admissionregistration.k8s.io": {"MutatingAdmissionPolicy*", "MutatingAdmissionPolicyBinding*", "MutatingWebhookConfiguration*", "ValidatingAdmissionPolicy*", "ValidatingAdmissionPolicyBinding*", "ValidatingWebhookConfiguration*"},
	"apiextensions.k8s.io":         {"CustomResourceDefinition* crd"},
	"apiregistration.k8s.io":       {"APIService*"},
	"certificates.k8s.io":          {"CertificateSigningRequest* csr", "ClusterTrustBundle*"},
	"events.k8s.io":                {"Event ev"},
	formerly:                       {"Ingress", "NetworkPolicy", "PodSecurityPolicy*"},
	"flowcontrol.apiserver.k8s.io": {"FlowSchema*", "PriorityLevelConfiguration*"},
	"networking.k8s.io":            {"IPAddress* ip", "Ingress ing", "IngressClass*", "ServiceCIDR*"},
	"node.k8s.io":                  {"RuntimeClass*"},
	"policy":                       {"Eviction", "PodSecurityPolicy* psp"}, // the latter until 1.25
	"rbac.authorization.k8s.io":    {"ClusterRole*", "ClusterRoleBinding*", "Role", "RoleBinding"},
	"resource.k8s.io":              {"DeviceClass*", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice*"},
	"storage.k8s.io":               {"CSIStorageCapacity", "VolumeAttributesClass* vac"},
}

// formerly is a group that Kubernetes served until 1.22. Manifests may still use it.
const formerly = "extensions"

// Groups lists the API groups that are built into Kubernetes.
func Groups() []string {
	groups := map[string]bool{}
	for group := range served {
		groups[group] = true
	}
	for _, r := range registrations {
		if !r.custom {
			groups[r.group.Group] = true
		}
	}
	return slices.Sorted(maps.Keys(groups))
}

// ServedIn lists the built-in kinds of a group that have no effect in a scenario's manifests.
func ServedIn(group string) (names []string) {
	for _, text := range served[group] {
		name, _, _ := cutServed(text)
		names = append(names, name)
	}
	for _, r := range registrations {
		if r.group.Group == group && !r.manifest {
			names = append(names, r.kind.String())
		}
	}
	return names
}

func cutServed(text string) (name, short string, cluster bool) {
	name, short, _ = strings.Cut(text, " ")
	name, cluster = strings.CutSuffix(name, "*")
	return name, short, cluster
}

// learnServed adds all kinds in served, in a fixed order.
func learnServed() {
	for _, group := range slices.Sorted(maps.Keys(served)) {
		if group == formerly {
			continue
		}
		for _, text := range served[group] {
			name, short, cluster := cutServed(text)
			learned.add(schema.GroupKind{Group: group, Kind: name}, short, cluster)
		}
	}
}
