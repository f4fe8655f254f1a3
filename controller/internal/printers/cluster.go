package printers

import (
	"slices"
	"strconv"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
)

func init() {
	register(nodeCells, 5, "NAME", "STATUS", "ROLES", "AGE", "VERSION", "INTERNAL-IP", "EXTERNAL-IP", "OS-IMAGE", "KERNEL-VERSION", "CONTAINER-RUNTIME")
	register(namespaceCells, 0, "NAME", "STATUS", "AGE")
	register(leaseCells, 0, "NAME", "HOLDER", "AGE")
	register(configCells, 0, "NAME", "DATA", "AGE")
	register(secretCells, 0, "NAME", "TYPE", "DATA", "AGE")
}

// Source: pkg/printers/internalversion/printers.go:printNode.
func nodeCells(node *corev1.Node, now time.Time) []string {
	info := node.Status.NodeInfo
	kernel := orUnknown(info.KernelVersion)
	if info.Architecture != "" {
		kernel += " (" + info.Architecture + ")"
	}
	return []string{
		node.Name, nodeStatus(node), nodeRoles(node), age(node.CreationTimestamp, now), info.KubeletVersion,
		address(node, corev1.NodeInternalIP), address(node, corev1.NodeExternalIP),
		orUnknown(info.OSImage), kernel, orUnknown(info.ContainerRuntimeVersion),
	}
}

// nodeStatus returns Ready, NotReady (also for an unknown condition) or, for a node without the condition, Unknown. If there
// are several such conditions, the last one counts.
func nodeStatus(node *corev1.Node) string {
	status := "Unknown"
	for _, c := range node.Status.Conditions {
		switch {
		case c.Type != corev1.NodeReady:
		case c.Status == corev1.ConditionTrue:
			status = "Ready"
		default:
			status = "NotReady"
		}
	}
	if node.Spec.Unschedulable {
		status += ",SchedulingDisabled"
	}
	return status
}

// nodeRoles returns the roles in the node's labels.
// Source: pkg/printers/internalversion/printers.go:findNodeRoles.
func nodeRoles(node *corev1.Node) string {
	var roles []string
	for key, value := range node.Labels {
		role, named := strings.CutPrefix(key, "node-role.kubernetes.io/")
		if key == "kubernetes.io/role" {
			role, named = value, true
		}
		if named && role != "" {
			roles = append(roles, role)
		}
	}
	slices.Sort(roles)
	return orNone(strings.Join(slices.Compact(roles), ","))
}

func address(node *corev1.Node, of corev1.NodeAddressType) string {
	for _, a := range node.Status.Addresses {
		if a.Type == of {
			return a.Address
		}
	}
	return "<none>"
}

func orUnknown(s string) string {
	if s == "" {
		return "<unknown>"
	}
	return s
}

// Source: pkg/printers/internalversion/printers.go:printNamespace.
func namespaceCells(namespace *corev1.Namespace, now time.Time) []string {
	return []string{namespace.Name, string(namespace.Status.Phase), age(namespace.CreationTimestamp, now)}
}

// Source: pkg/printers/internalversion/printers.go:printLease.
func leaseCells(lease *coordinationv1.Lease, now time.Time) []string {
	return []string{lease.Name, orEmpty(lease.Spec.HolderIdentity), age(lease.CreationTimestamp, now)}
}

// Source: pkg/printers/internalversion/printers.go:printConfigMap.
func configCells(config *corev1.ConfigMap, now time.Time) []string {
	return []string{config.Name, strconv.Itoa(len(config.Data) + len(config.BinaryData)), age(config.CreationTimestamp, now)}
}

// Source: pkg/printers/internalversion/printers.go:printSecret.
func secretCells(secret *corev1.Secret, now time.Time) []string {
	return []string{secret.Name, string(secret.Type), strconv.Itoa(len(secret.Data)), age(secret.CreationTimestamp, now)}
}

func orEmpty(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}
