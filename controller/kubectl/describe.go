package kubectl

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"statefulsim/controller/store"
)

// Describe returns the lines that kubectl describe prints for an object at some time.
// Source: k8s.io/kubectl pkg/describe/describe.go.
func Describe(view *store.View, obj store.Object, events []corev1.Event, now time.Time) []string {
	var p page
	switch o := obj.(type) {
	case *corev1.Pod:
		p.pod(o, now)
	case *corev1.Node:
		p.node(view, o, now)
	case *appsv1.StatefulSet:
		p.set(view, o)
	case *corev1.PersistentVolumeClaim:
		p.claim(view, o, now)
	case *corev1.Service:
		p.service(view, o)
	case *networkingv1.NetworkPolicy:
		p.networkPolicy(o)
		return aligned(p) // without events
	case *corev1.Secret:
		p.secret(o)
		return aligned(p) // without events
	default:
		p.custom(obj)
	}
	if len(events) == 0 {
		p.add(0, "Events:\t<none>")
		return aligned(p)
	}
	return append(aligned(p), EventLines(events, now)...)
}

// EventLines returns the events as shown at the end of a description.
// Source: k8s.io/kubectl pkg/describe/describe.go:DescribeEvents.
func EventLines(events []corev1.Event, now time.Time) []string {
	var p page
	if len(events) == 0 {
		p.add(0, "Events:\t<none>")
		return aligned(p)
	}
	p.add(0, "Events:")
	p.add(1, "Type\tReason\tAge\tFrom\tMessage")
	p.add(1, "----\t------\t----\t----\t-------")
	for _, e := range events {
		age := since(e.FirstTimestamp.Time, now)
		if e.Count > 1 {
			age = fmt.Sprintf("%s (x%d over %s)", since(e.LastTimestamp.Time, now), e.Count, age)
		}
		p.add(1, "%s\t%s\t%s\t%s\t%s", e.Type, e.Reason, age, e.Source.Component, strings.TrimSpace(e.Message))
	}
	return aligned(p)
}

// aligned aligns the text after tabs.
// Source: k8s.io/kubectl pkg/describe/describe.go:tabbedString.
func aligned(p page) []string {
	var text bytes.Buffer
	w := tabwriter.NewWriter(&text, 0, 8, 2, ' ', 0)
	_, _ = fmt.Fprintln(w, strings.Join(p, "\n")) // writing to a buffer cannot fail
	_ = w.Flush()
	lines := strings.Split(strings.TrimSuffix(text.String(), "\n"), "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return lines
}

func since(t, now time.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(t))
}

func moment(t time.Time) string { return t.Format(time.RFC1123Z) }

// head adds the beginning of the description of a namespaced object.
func (p *page) head(obj store.Object) {
	p.add(0, "Name:\t%s", obj.GetName())
	p.add(0, "Namespace:\t%s", obj.GetNamespace())
}

func (p *page) marks(obj store.Object) {
	p.values("Labels", joinedPairs(obj.GetLabels()))
	p.values("Annotations", annotationLines(obj.GetAnnotations()))
}

// secret shows the sizes of a Secret's values, but not the values.
func (p *page) secret(secret *corev1.Secret) {
	p.head(secret)
	p.marks(secret)
	p.add(0, "\nType:\t%s", secret.Type)
	p.add(0, "\nData\n====")
	for _, key := range slices.Sorted(maps.Keys(secret.Data)) {
		p.add(0, "%s:\t%d bytes", key, len(secret.Data[key]))
	}
}

// podsWhere returns the matching pods of a view, sorted by name.
func podsWhere(view *store.View, test func(*corev1.Pod) bool) (pods []*corev1.Pod) {
	for pod := range store.All[*corev1.Pod](view) {
		if test(pod) {
			pods = append(pods, pod)
		}
	}
	slices.SortStableFunc(pods, func(a, b *corev1.Pod) int { return strings.Compare(a.Namespace+"/"+a.Name, b.Namespace+"/"+b.Name) })
	return pods
}
