package ksm

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
)

type sample struct {
	name   string
	value  float64
	labels []string
}

// out collects the samples of one object. Its methods add to the metric that is being written, and take labels as pairs.
type out struct {
	name     string
	identity []string
	samples  []sample
}

func (o *out) value(value float64, labels ...string) {
	all := make([]string, 0, len(o.identity)+len(labels))
	for _, pairs := range [][]string{o.identity, labels} {
		for i := 0; i < len(pairs); i += 2 {
			if pairs[i+1] != "" {
				all = append(all, pairs[i], pairs[i+1])
			}
		}
	}
	// The labels are kept for later scrapes, so a receiver that appends its own must get a copy.
	o.samples = append(o.samples, sample{o.name, value, slices.Clip(all)})
}

func (o *out) info(labels ...string) { o.value(1, labels...) }

func (o *out) count(n int32, labels ...string) { o.value(float64(n), labels...) }

func (o *out) flag(is bool, labels ...string) {
	if is {
		o.value(1, labels...)
	} else {
		o.value(0, labels...)
	}
}

// time adds a time in Unix seconds, if it is set.
func (o *out) time(t *metav1.Time, labels ...string) {
	if !t.IsZero() {
		o.value(float64(t.Unix()), labels...)
	}
}

// oneOf adds a sample for each choice: 1 for the present one, 0 for the others. Without a present one it adds nothing.
func (o *out) oneOf(label, present string, choices ...string) {
	if present == "" {
		return
	}
	for _, choice := range choices {
		o.flag(choice == present, label, choice)
	}
}

// status adds the three samples of a condition. Its status goes into the label.
func (o *out) status(label string, status corev1.ConditionStatus, labels ...string) {
	for _, choice := range []string{"true", "false", "unknown"} {
		o.flag(strings.EqualFold(string(status), choice), append([]string{label, choice}, labels...)...)
	}
}

// quantities adds a sample for each resource, with its name as it is written.
func (o *out) quantities(list corev1.ResourceList, labels ...string) {
	for _, name := range slices.Sorted(maps.Keys(list)) {
		o.value(amount(list[name]), append([]string{"resource", string(name)}, labels...)...)
	}
}

var notInLabelNames = lazy.Regexp(`[^a-zA-Z0-9_]`)

// resources adds a sample for each resource of a node or a container, with its unit. Only CPU has fractions.
func (o *out) resources(list corev1.ResourceList, labels ...string) {
	for _, name := range slices.Sorted(maps.Keys(list)) {
		quantity, unit := list[name], unitOf(string(name))
		value := float64(quantity.Value())
		if name == corev1.ResourceCPU {
			value = amount(quantity)
		}
		if unit != "" {
			o.value(value, append([]string{"resource", notInLabelNames.ReplaceAllString(string(name), "_"), "unit", unit}, labels...)...)
		}
	}
}

// unitOf returns the unit of a resource, or "" if kube-state-metrics leaves the resource out.
func unitOf(name string) string {
	switch {
	case name == "cpu":
		return "core"
	case name == "memory", name == "storage", name == "ephemeral-storage",
		strings.HasPrefix(name, corev1.ResourceHugePagesPrefix), strings.HasPrefix(name, corev1.ResourceAttachableVolumesPrefix):
		return "byte"
	case name == "pods", strings.Contains(name, "/") && !strings.Contains(name, corev1.ResourceDefaultNamespacePrefix):
		return "integer"
	}
	return ""
}

// amount returns a quantity to a thousandth, unless the thousandths would overflow.
func amount(q resource.Quantity) float64 {
	if q.Value() > resource.MaxMilliValue {
		return float64(q.Value())
	}
	return float64(q.MilliValue()) / 1000
}

// optional adds a number if it is set.
func optional[N int32 | int64](o *out, n *N) {
	if n != nil {
		o.value(float64(*n))
	}
}

// text returns an optional string as the value of a label.
func text[S ~string](s *S) string {
	if s == nil {
		return ""
	}
	return string(*s)
}

// digits returns an optional number as the value of a label.
func digits[N int32 | int64](n *N) string {
	if n == nil {
		return ""
	}
	return strconv.FormatInt(int64(*n), 10)
}

// truth returns an optional bool as the value of a label.
func truth(b *bool) string {
	if b == nil {
		return ""
	}
	return strconv.FormatBool(*b)
}

func isTrue(b *bool) bool { return b != nil && *b }

// The metrics that several kinds have.

func exists[T store.Object](_ T, o *out) { o.info() }

func created[T store.Object](obj T, o *out) { o.time(new(obj.GetCreationTimestamp())) }

func deleted[T store.Object](obj T, o *out) { o.time(obj.GetDeletionTimestamp()) }

func generation[T store.Object](obj T, o *out) { o.value(float64(obj.GetGeneration())) }

func resourceVersion[T store.Object](obj T, o *out) {
	if version, err := strconv.ParseFloat(obj.GetResourceVersion(), 64); err == nil {
		o.value(version)
	}
}

// owners gives an object without owners a sample, too, so that joins keep it.
func owners[T store.Object](obj T, o *out) {
	if len(obj.GetOwnerReferences()) == 0 {
		o.info()
	}
	for _, owner := range obj.GetOwnerReferences() {
		o.info("owner_kind", owner.Kind, "owner_name", owner.Name, "owner_is_controller", strconv.FormatBool(isTrue(owner.Controller)))
	}
}
