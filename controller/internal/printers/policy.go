package printers

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
)

func init() {
	register(priorityClassCells, 0, "NAME", "VALUE", "GLOBAL-DEFAULT", "AGE", "PREEMPTIONPOLICY")
	register(quotaCells, 0, "NAME", "REQUEST", "LIMIT", "AGE")
	register(limitRangeCells, 0, "NAME", "CREATED AT")
	register(csiNodeCells, 0, "NAME", "DRIVERS", "AGE")
	register(csiDriverCells, 0, "NAME", "ATTACHREQUIRED", "PODINFOONMOUNT", "STORAGECAPACITY", "TOKENREQUESTS", "REQUIRESREPUBLISH", "MODES", "AGE")
}

// Source: pkg/printers/internalversion/printers.go:printPriorityClass.
func priorityClassCells(class *schedulingv1.PriorityClass, now time.Time) []string {
	policy := ""
	if class.PreemptionPolicy != nil {
		policy = string(*class.PreemptionPolicy)
	}
	return []string{class.Name, strconv.Itoa(int(class.Value)), strconv.FormatBool(class.GlobalDefault), age(class.CreationTimestamp, now), policy}
}

// Source: pkg/printers/internalversion/printers.go:printCSINode.
func csiNodeCells(node *storagev1.CSINode, now time.Time) []string {
	return []string{node.Name, strconv.Itoa(len(node.Spec.Drivers)), age(node.CreationTimestamp, now)}
}

// Source: pkg/printers/internalversion/printers.go:printCSIDriver.
func csiDriverCells(driver *storagev1.CSIDriver, now time.Time) []string {
	is := func(field *bool, otherwise bool) string {
		if field != nil {
			otherwise = *field
		}
		return strconv.FormatBool(otherwise)
	}
	var modes, audiences []string
	for _, mode := range driver.Spec.VolumeLifecycleModes {
		modes = append(modes, string(mode))
	}
	for _, request := range driver.Spec.TokenRequests {
		audiences = append(audiences, request.Audience)
	}
	tokens := strings.Join(audiences, ",")
	if driver.Spec.TokenRequests == nil {
		tokens = "<unset>"
	}
	return []string{
		driver.Name, is(driver.Spec.AttachRequired, true), is(driver.Spec.PodInfoOnMount, false), is(driver.Spec.StorageCapacity, false),
		tokens, is(driver.Spec.RequiresRepublish, false), cmp.Or(strings.Join(modes, ","), "<none>"), age(driver.CreationTimestamp, now),
	}
}

// Source: pkg/printers/internalversion/printers.go:printResourceQuota.
func quotaCells(quota *corev1.ResourceQuota, now time.Time) []string {
	var requests, limits []string
	for _, name := range slices.Sorted(maps.Keys(quota.Status.Hard)) {
		used, hard := quota.Status.Used[name], quota.Status.Hard[name]
		text := string(name) + ": " + used.String() + "/" + hard.String()
		if strings.HasPrefix(string(name), "limits.") {
			limits = append(limits, text)
		} else {
			requests = append(requests, text)
		}
	}
	return []string{quota.Name, strings.Join(requests, ", "), strings.Join(limits, ", "), age(quota.CreationTimestamp, now)}
}

// limitRangeCells returns the cells for a kind without a printer on the server: the default shows when an object was created.
// Source: k8s.io/apiserver pkg/registry/rest/table.go:ConvertToTable.
func limitRangeCells(limits *corev1.LimitRange, _ time.Time) []string {
	return []string{limits.Name, limits.CreationTimestamp.UTC().Format(time.RFC3339)}
}
