package ksm

import (
	"slices"
	"strings"
	"sync"

	"statefulsim/controller/words"
)

// Absence is the reason why a metric of kube-state-metrics is not fed.
type Absence int

const (
	// Withheld means that a real cluster has the metric, but the simulated one lacks the facts. A rule that reads it cannot be judged.
	Withheld Absence = iota + 1
	// Off means that kube-state-metrics exports the metric only if a flag asks for it. By default it has no series: a rule that needs
	// them is not judged, and one that reads them only after "unless" or "or" works without them.
	Off
	// Removed means that kube-state-metrics no longer has the metric. A rule that needs it can never fire.
	Removed
	// Unknown means that the name looks like one of kube-state-metrics, but it has no such metric.
	Unknown
)

// Absent says why a metric is not fed, also as a sentence for the user, which begins with the name and has no full stop. It returns 0
// for a metric that is fed, and for one that is not kube-state-metrics' to export.
func Absent(name string) (Absence, string) {
	rest, ours := strings.CutPrefix(name, "kube_")
	if _, fed := slices.BinarySearch(fedNames(), name); fed || !ours || strings.Contains(name, ":") {
		return 0, ""
	}
	if why, ok := removal(name); ok {
		return Removed, name + why
	}
	if why, ok := withheld[name]; ok {
		return Withheld, name + " is not simulated: " + why
	}
	kind, suffix, _ := strings.Cut(rest, "_")
	if slices.Contains(otherKinds, kind) {
		return Withheld, name + " is not simulated"
	}
	simulated := slices.ContainsFunc(sources(), func(s source) bool { return s.prefix == "kube_"+kind })
	switch {
	case simulated && (suffix == "labels" || suffix == "annotations"):
		return Off, name + " has no series unless kube-state-metrics runs with --metric-" + suffix + "-allowlist"
	case name == "kube_pod_nodeselectors", name == "kube_persistentvolume_csi_attributes":
		return Off, name + " has no series unless kube-state-metrics runs with --metric-opt-in-list"
	}
	return unknown(name, simulated)
}

// Assumes returns what must hold for a real cluster to have a metric that is fed, as a sentence. It returns "" if the defaults suffice.
func Assumes(name string) string {
	if _, fed := slices.BinarySearch(fedNames(), name); fed && strings.HasPrefix(name, endpointPrefix+"_") {
		return "kube-state-metrics exports kube_endpoint_*. Since 2.18 it does so only if --resources names endpoints."
	}
	return ""
}

var fedNames = sync.OnceValue(Names)

// unknown judges a name that no list has. Other programs use the prefix kube_, too, such as kube-router. So the name must be about a
// kind of kube-state-metrics, or be a misspelling of a real one.
func unknown(name string, simulated bool) (Absence, string) {
	what := name + " is not a metric of kube-state-metrics"
	near := words.Nearest(name, fedNames())
	switch {
	case near != "" && (simulated || sameLetters(name, near)):
		return Unknown, what + "; the nearest is " + near
	case simulated:
		return Unknown, what
	}
	return 0, ""
}

// sameLetters reports whether two names differ only by underscores and plurals, as kube_stateful_sets_replicas does from the real one.
func sameLetters(a, b string) bool {
	bare := strings.NewReplacer("_", "", "s", "")
	return bare.Replace(a) == bare.Replace(b)
}

// otherKinds are the words after kube_ for which the simulator has no facts. Its Leases are among them: some stand for locks that are
// no Leases in a real cluster, and a recording does not keep every renewal.
var otherKinds = []string{
	"certificatesigningrequest", "clusterrole", "clusterrolebinding", "clustertrustbundle", "customresource", "deviceclass", "devicetaintrule",
	"ingress", "ingressclass", "lease", "mutatingadmissionpolicy", "mutatingadmissionpolicybinding", "mutatingwebhookconfiguration",
	"replicationcontroller", "resourceclaim", "resourceclaimtemplate", "resourceslice", "role", "rolebinding", "serviceaccount",
	"state", // kube_state_metrics_*, about itself
	"validatingadmissionpolicy", "validatingadmissionpolicybinding", "validatingwebhookconfiguration", "volumeattributesclass",
	"verticalpodautoscaler", // removed in 2.9, but installations rebuild them under these names from the custom resource
}

const (
	newer       = "it is new in kube-state-metrics 2.21, and the simulator follows 2.20"
	ofScheduler = "it comes from kube-scheduler"
	noOverhead  = "pods get no overhead from a RuntimeClass"
)

// withheld are the metrics about simulated kinds that are not fed, with the reason.
var withheld = map[string]string{
	"kube_endpoint_ports":                              "it is deprecated, and kube_endpoint_address has the ports",
	"kube_endpointslice_endpoints_hints":               "endpoints have no hints",
	"kube_node_spec_pod_cidrs":                         "nodes have no pod CIDRs",
	"kube_pod_overhead_cpu_cores":                      noOverhead,
	"kube_pod_overhead_memory_bytes":                   noOverhead,
	"kube_pod_resource_limit":                          ofScheduler,
	"kube_pod_resource_request":                        ofScheduler,
	"kube_pod_resourceclaim_info":                      "there are no ResourceClaims",
	"kube_service_status_load_balancer_ingress":        "there are no load balancers",
	"kube_volumeattachment_labels":                     "attachments have no labels",
	"kube_volumeattachment_status_attachment_metadata": "its labels depend on the CSI driver",

	"kube_job_status_failure_reason":                                                newer,
	"kube_persistentvolumeclaim_status_condition_last_transition_timestamp_seconds": newer,
	"kube_persistentvolumeclaim_status_current_volume_attributes_class":             newer,
	"kube_persistentvolumeclaim_status_modify_volume_status":                        newer,
	"kube_persistentvolumeclaim_volume_attributes_class":                            newer,
	"kube_replicaset_status_available_replicas":                                     newer,
}

// removed are metrics of earlier versions, with the version that removed each and what replaces it. Source: CHANGELOG.md, and
// internal/store of 1.9.8.
var removed = map[string]struct{ version, use string }{
	"kube_node_status_ready":               {"1.0", `kube_node_status_condition{condition="Ready"}`},
	"kube_node_status_memory_pressure":     {"1.0", `kube_node_status_condition{condition="MemoryPressure"}`},
	"kube_node_status_disk_pressure":       {"1.0", `kube_node_status_condition{condition="DiskPressure"}`},
	"kube_node_status_out_of_disk":         {"1.0", `kube_node_status_condition{condition="DiskPressure"}`},
	"kube_node_status_network_unavailable": {"1.0", `kube_node_status_condition{condition="NetworkUnavailable"}`},

	"kube_daemonset_updated_number_scheduled":           {"2.0", "kube_daemonset_status_updated_number_scheduled"},
	"kube_node_status_allocatable_cpu_cores":            {"2.0", `kube_node_status_allocatable{resource="cpu"}`},
	"kube_node_status_allocatable_memory_bytes":         {"2.0", `kube_node_status_allocatable{resource="memory"}`},
	"kube_node_status_allocatable_pods":                 {"2.0", `kube_node_status_allocatable{resource="pods"}`},
	"kube_node_status_capacity_cpu_cores":               {"2.0", `kube_node_status_capacity{resource="cpu"}`},
	"kube_node_status_capacity_memory_bytes":            {"2.0", `kube_node_status_capacity{resource="memory"}`},
	"kube_node_status_capacity_pods":                    {"2.0", `kube_node_status_capacity{resource="pods"}`},
	"kube_node_status_phase":                            {"2.0", "kube_node_status_condition"},
	"kube_pod_container_resource_limits_cpu_cores":      {"2.0", `kube_pod_container_resource_limits{resource="cpu"}`},
	"kube_pod_container_resource_limits_memory_bytes":   {"2.0", `kube_pod_container_resource_limits{resource="memory"}`},
	"kube_pod_container_resource_requests_cpu_cores":    {"2.0", `kube_pod_container_resource_requests{resource="cpu"}`},
	"kube_pod_container_resource_requests_memory_bytes": {"2.0", `kube_pod_container_resource_requests{resource="memory"}`},
	"kube_pod_deleted":                                  {"2.0", "kube_pod_deletion_timestamp"},

	"kube_endpoint_address_available": {"2.14", `kube_endpointslice_endpoints{ready="true"}`},
	"kube_endpoint_address_not_ready": {"2.14", `kube_endpointslice_endpoints{ready="false"}`},
}

// removal returns the rest of the sentence about a metric that was removed.
func removal(name string) (string, bool) {
	r, ok := removed[name]
	if suffix, renamed := strings.CutPrefix(name, "kube_hpa_"); renamed {
		r.version, r.use, ok = "2.0", "kube_horizontalpodautoscaler_"+suffix, true
		if strings.HasPrefix(suffix, "status_current_metrics") {
			r.use = "kube_horizontalpodautoscaler_status_target_metric"
		}
	}
	return " was removed in kube-state-metrics " + r.version + "; use " + r.use, ok
}
