package ksm

import (
	"cmp"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"

	"statefulsim/controller/store"
)

type (
	service = *corev1.Service
	slice   = *discoveryv1.EndpointSlice
)

func services() source {
	return sourceOf("kube_service", namedWithUID("service"), metrics[service]{
		"_created":            created[service],
		"_deletion_timestamp": deleted[service],
		"_spec_type":          func(s service, o *out) { o.info("type", string(s.Spec.Type)) },
		"_info": func(s service, o *out) {
			o.info("cluster_ip", s.Spec.ClusterIP, "external_name", s.Spec.ExternalName, "load_balancer_ip", s.Spec.LoadBalancerIP,
				"external_traffic_policy", string(s.Spec.ExternalTrafficPolicy))
		},
		"_spec_external_ip": func(s service, o *out) {
			for _, ip := range s.Spec.ExternalIPs {
				o.info("external_ip", ip)
			}
		},
	})
}

func endpointSlices() source {
	return sourceOf("kube_endpointslice", named("endpointslice"), metrics[slice]{
		"_created":   created[slice],
		"_endpoints": sliceEndpoints,
		"_info":      func(s slice, o *out) { o.info("addresstype", string(s.AddressType)) },
		"_ports": func(s slice, o *out) {
			for _, port := range s.Ports {
				o.info(portLabels(port)...)
			}
		},
	})
}

func sliceEndpoints(s slice, o *out) {
	for _, e := range s.Endpoints {
		target := cmp.Or(e.TargetRef, &corev1.ObjectReference{})
		for _, address := range e.Addresses {
			o.info("address", address, "ready", truth(e.Conditions.Ready), "serving", truth(e.Conditions.Serving), "terminating", truth(e.Conditions.Terminating),
				"hostname", text(e.Hostname), "endpoint_nodename", text(e.NodeName), "endpoint_zone", text(e.Zone),
				"targetref_kind", target.Kind, "targetref_name", target.Name, "targetref_namespace", target.Namespace)
		}
	}
}

func portLabels(p discoveryv1.EndpointPort) []string {
	return []string{"port_name", text(p.Name), "port_protocol", text(p.Protocol), "port_number", digits(p.Port)}
}

// endpoints stands in for the Endpoints objects, which the store does not have. Kubernetes keeps one for each Service that selects
// pods (pkg/controller/endpoint/endpoints_controller.go:syncService).
func endpoints() source {
	ifSelects := func(write func(service, *out)) func(service, *out) {
		return func(s service, o *out) {
			if len(s.Spec.Selector) > 0 && s.Spec.Type != corev1.ServiceTypeExternalName {
				write(s, o)
			}
		}
	}
	return sourceOf(endpointPrefix, named("endpoint"), metrics[service]{
		"_created": ifSelects(created[service]),
		"_info":    ifSelects(exists[service]),
	})
}

const endpointPrefix = "kube_endpoint"

// endpointAddresses takes the addresses of Endpoints from the EndpointSlices. Endpoints leave out a terminating pod unless the Service
// publishes addresses that are not ready, and in that case the slice calls the pod ready.
func endpointAddresses() source {
	ofService := func(obj store.Object) []string {
		return []string{"namespace", obj.GetNamespace(), "endpoint", obj.GetLabels()[discoveryv1.LabelServiceName]}
	}
	return sourceOf(endpointPrefix, ofService, metrics[slice]{"_address": func(s slice, o *out) {
		if s.Labels[discoveryv1.LabelManagedBy] != "endpointslice-controller.k8s.io" {
			return
		}
		for _, e := range s.Endpoints {
			ready := isTrue(e.Conditions.Ready)
			if len(e.Addresses) == 0 || !ready && isTrue(e.Conditions.Terminating) {
				continue
			}
			for _, port := range s.Ports {
				o.info(append(portLabels(port), "ip", e.Addresses[0], "ready", strconv.FormatBool(ready))...)
			}
		}
	}})
}

func networkPolicies() source {
	type policy = *networkingv1.NetworkPolicy
	return sourceOf("kube_networkpolicy", named("networkpolicy"), metrics[policy]{
		"_created":            created[policy],
		"_spec_egress_rules":  func(p policy, o *out) { o.value(float64(len(p.Spec.Egress))) },
		"_spec_ingress_rules": func(p policy, o *out) { o.value(float64(len(p.Spec.Ingress))) },
	})
}
