//go:build !slim

package printers

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	nodev1 "k8s.io/api/node/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"statefulsim/controller/store"
)

// unplayedColumns returns the columns of a built-in kind that is not simulated, by its full name. Rare kinds have none.
// Source: pkg/printers/internalversion/printers.go.
func unplayedColumns(kind string) (Columns, bool) {
	switch kind {
	case "Event":
		return eventColumns(), true
	case "Endpoints":
		return endpointsColumns(), true
	case "ReplicationController":
		return typed(replicationCells, 3, "NAME", "DESIRED", "CURRENT", "READY", "AGE", "CONTAINERS", "IMAGES", "SELECTOR"), true
	case "PodTemplate":
		return typed(templateCells, 0, "NAME", "CONTAINERS", "IMAGES", "POD LABELS"), true
	case "Ingress.networking.k8s.io":
		return aged(ingressCells, "CLASS", "HOSTS", "ADDRESS", "PORTS"), true
	case "IngressClass.networking.k8s.io":
		return aged(ingressClassCells, "CONTROLLER", "PARAMETERS"), true
	case "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io":
		return createdAt, true
	case "RoleBinding.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io":
		return typed(bindingCells, 3, "NAME", "ROLE", "AGE", "USERS", "GROUPS", "SERVICEACCOUNTS"), true
	case "MutatingWebhookConfiguration.admissionregistration.k8s.io":
		return aged(func(c *admissionv1.MutatingWebhookConfiguration) []string {
			return []string{strconv.Itoa(len(c.Webhooks))}
		}, "WEBHOOKS"), true
	case "ValidatingWebhookConfiguration.admissionregistration.k8s.io":
		return aged(func(c *admissionv1.ValidatingWebhookConfiguration) []string {
			return []string{strconv.Itoa(len(c.Webhooks))}
		}, "WEBHOOKS"), true
	case "RuntimeClass.node.k8s.io":
		return aged(func(c *nodev1.RuntimeClass) []string { return []string{c.Handler} }, "HANDLER"), true
	case "VolumeAttributesClass.storage.k8s.io":
		return aged(func(c *storagev1.VolumeAttributesClass) []string { return []string{c.DriverName} }, "DRIVERNAME"), true
	}
	return Columns{}, false
}

func replicationCells(c *corev1.ReplicationController, now time.Time) []string {
	names, images := namesAndImages(ptr.Deref(c.Spec.Template, corev1.PodTemplateSpec{}).Spec.Containers)
	return []string{c.Name, count(ptr.Deref(c.Spec.Replicas, 1)), count(c.Status.Replicas), count(c.Status.ReadyReplicas), age(c.CreationTimestamp, now),
		names, images, labels.FormatLabels(c.Spec.Selector)}
}

func templateCells(t *corev1.PodTemplate, _ time.Time) []string {
	names, images := namesAndImages(t.Template.Spec.Containers)
	return []string{t.Name, names, images, labels.FormatLabels(t.Template.Labels)}
}

func ingressCells(ingress *networkingv1.Ingress) []string {
	var hosts, addresses []string
	for _, rule := range ingress.Spec.Rules {
		if rule.Host != "" {
			hosts = append(hosts, rule.Host)
		}
	}
	if len(hosts) == 0 {
		hosts = []string{"*"}
	}
	for _, at := range ingress.Status.LoadBalancer.Ingress {
		addresses = append(addresses, cmp.Or(at.IP, at.Hostname))
	}
	slices.Sort(addresses)
	ports := "80"
	if len(ingress.Spec.TLS) > 0 {
		ports = "80, 443"
	}
	return []string{ptr.Deref(ingress.Spec.IngressClassName, "<none>"), firstThree(hosts), strings.Join(slices.Compact(addresses), ","), ports}
}

func ingressClassCells(class *networkingv1.IngressClass) []string {
	parameters := "<none>"
	if p := class.Spec.Parameters; p != nil {
		parameters = strings.TrimSuffix(p.Kind+"."+ptr.Deref(p.APIGroup, ""), ".") + "/" + p.Name
	}
	return []string{class.Spec.Controller, parameters}
}

func bindingCells(obj store.Object, now time.Time) []string {
	binding, is := obj.(*rbacv1.RoleBinding)
	if !is {
		binding = (*rbacv1.RoleBinding)(obj.(*rbacv1.ClusterRoleBinding))
	}
	names := map[string][]string{}
	for _, subject := range binding.Subjects {
		if subject.Kind == rbacv1.ServiceAccountKind {
			subject.Name = fmt.Sprintf("%s/%s", subject.Namespace, subject.Name)
		}
		names[subject.Kind] = append(names[subject.Kind], subject.Name)
	}
	return []string{binding.Name, binding.RoleRef.Kind + "/" + binding.RoleRef.Name, age(binding.CreationTimestamp, now),
		strings.Join(names[rbacv1.UserKind], ", "), strings.Join(names[rbacv1.GroupKind], ", "), strings.Join(names[rbacv1.ServiceAccountKind], ", ")}
}
