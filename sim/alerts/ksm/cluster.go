package ksm

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
)

func nodes() source {
	type node = *corev1.Node
	return sourceOf("kube_node", named("node"), metrics[node]{
		"_created":            created[node],
		"_deletion_timestamp": deleted[node],
		"_info":               nodeInfo,
		"_role":               nodeRoles,
		"_spec_unschedulable": func(n node, o *out) { o.flag(n.Spec.Unschedulable) },
		"_status_allocatable": func(n node, o *out) { o.resources(n.Status.Allocatable) },
		"_status_capacity":    func(n node, o *out) { o.resources(n.Status.Capacity) },
		"_spec_taint": func(n node, o *out) {
			for _, t := range n.Spec.Taints {
				o.info("key", t.Key, "value", t.Value, "effect", string(t.Effect))
			}
		},
		"_status_addresses": func(n node, o *out) {
			for _, a := range n.Status.Addresses {
				o.info("type", string(a.Type), "address", a.Address)
			}
		},
		"_status_condition": func(n node, o *out) {
			for _, c := range n.Status.Conditions {
				o.status("status", c.Status, "condition", string(c.Type))
			}
		},
	})
}

func nodeInfo(n *corev1.Node, o *out) {
	system, ip := &n.Status.NodeInfo, ""
	for _, a := range n.Status.Addresses {
		if a.Type == corev1.NodeInternalIP {
			ip = a.Address
		}
	}
	o.info("internal_ip", ip, "pod_cidr", n.Spec.PodCIDR, "provider_id", n.Spec.ProviderID, "system_uuid", system.SystemUUID,
		"os_image", system.OSImage, "kernel_version", system.KernelVersion, "container_runtime_version", system.ContainerRuntimeVersion,
		"kubelet_version", system.KubeletVersion, "kubeproxy_version", "deprecated")
}

func nodeRoles(n *corev1.Node, o *out) {
	for _, label := range slices.Sorted(maps.Keys(n.Labels)) {
		if role, ok := strings.CutPrefix(label, "node-role.kubernetes.io/"); ok {
			o.info("role", role)
		}
	}
}

func namespaces() source {
	type namespace = *corev1.Namespace
	return sourceOf("kube_namespace", named("namespace"), metrics[namespace]{
		"_created":      created[namespace],
		"_status_phase": func(n namespace, o *out) { o.oneOf("phase", string(n.Status.Phase), "Active", "Terminating") },
		"_status_condition": func(n namespace, o *out) {
			for _, c := range n.Status.Conditions {
				o.status("status", c.Status, "condition", string(c.Type))
			}
		},
	})
}

func quotas() source {
	type quota = *corev1.ResourceQuota
	return sourceOf("kube_resourcequota", named("resourcequota"), metrics[quota]{
		"_created": created[quota],
		"": func(q quota, o *out) {
			o.quantities(q.Status.Hard, "type", "hard")
			o.quantities(q.Status.Used, "type", "used")
		},
	})
}

func limitRanges() source {
	type limitRange = *corev1.LimitRange
	return sourceOf("kube_limitrange", named("limitrange"), metrics[limitRange]{
		"_created": created[limitRange],
		"": func(r limitRange, o *out) {
			for _, l := range r.Spec.Limits {
				o.quantities(l.Min, "type", string(l.Type), "constraint", "min")
				o.quantities(l.Max, "type", string(l.Type), "constraint", "max")
				o.quantities(l.Default, "type", string(l.Type), "constraint", "default")
				o.quantities(l.DefaultRequest, "type", string(l.Type), "constraint", "defaultRequest")
				o.quantities(l.MaxLimitRequestRatio, "type", string(l.Type), "constraint", "maxLimitRequestRatio")
			}
		},
	})
}

func budgets() source {
	type budget = *policyv1.PodDisruptionBudget
	return sourceOf("kube_poddisruptionbudget", named("poddisruptionbudget"), metrics[budget]{
		"_created":                        created[budget],
		"_deletion_timestamp":             deleted[budget],
		"_status_current_healthy":         func(b budget, o *out) { o.count(b.Status.CurrentHealthy) },
		"_status_desired_healthy":         func(b budget, o *out) { o.count(b.Status.DesiredHealthy) },
		"_status_expected_pods":           func(b budget, o *out) { o.count(b.Status.ExpectedPods) },
		"_status_observed_generation":     func(b budget, o *out) { o.value(float64(b.Status.ObservedGeneration)) },
		"_status_pod_disruptions_allowed": func(b budget, o *out) { o.count(b.Status.DisruptionsAllowed) },
	})
}

func configMaps() source {
	type configMap = *corev1.ConfigMap
	return sourceOf("kube_configmap", named("configmap"), metrics[configMap]{
		"_created":                   created[configMap],
		"_info":                      exists[configMap],
		"_metadata_resource_version": resourceVersion[configMap],
	})
}

func secrets() source {
	type secret = *corev1.Secret
	return sourceOf("kube_secret", named("secret"), metrics[secret]{
		"_created":                   created[secret],
		"_info":                      exists[secret],
		"_metadata_resource_version": resourceVersion[secret],
		"_owner":                     owners[secret],
		"_type":                      func(s secret, o *out) { o.info("type", string(s.Type)) },
	})
}
