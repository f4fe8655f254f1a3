package ksm

import (
	"maps"
	"slices"
	"sync"

	"statefulsim/controller/store"
)

// sources are all metrics that are fed, by the kind of object that they are made from.
var sources = sync.OnceValue(func() []source {
	return []source{
		statefulSets(), deployments(), replicaSets(), daemonSets(), pods(), jobs(), cronJobs(),
		nodes(), namespaces(), quotas(), limitRanges(), budgets(), autoscalers(), configMaps(), secrets(),
		claims(), volumes(), storageClasses(), attachments(),
		services(), endpointSlices(), endpoints(), endpointAddresses(), networkPolicies(),
	}
})

// source makes metrics from the objects of one kind.
type source struct {
	kind     store.Kind
	prefix   string                      // of the names of its metrics, such as "kube_pod"
	identity func(store.Object) []string // the labels that all samples of an object have
	families []family                    // sorted by name
}

// family is one metric.
type family struct {
	name  string
	write func(store.Object, *out)
}

// metrics are the metrics of a kind, by the end of their names.
type metrics[T store.Object] map[string]func(T, *out)

func sourceOf[T store.Object](prefix string, identity func(store.Object) []string, tables ...metrics[T]) source {
	var zero T
	s := source{kind: store.KindOf(zero), prefix: prefix, identity: identity}
	all := metrics[T]{}
	for _, table := range tables {
		maps.Copy(all, table)
	}
	for _, suffix := range slices.Sorted(maps.Keys(all)) {
		write := all[suffix]
		s.families = append(s.families, family{prefix + suffix, func(obj store.Object, o *out) { write(obj.(T), o) }})
	}
	return s
}

func (s *source) describe(obj store.Object) []sample {
	o := out{identity: s.identity(obj)}
	for _, f := range s.families {
		o.name = f.name
		f.write(obj, &o)
	}
	return o.samples
}

// named identifies an object by its namespace, if it has one, and by its name in a label.
func named(label string) func(store.Object) []string {
	return func(obj store.Object) []string {
		return []string{"namespace", obj.GetNamespace(), label, obj.GetName()}
	}
}

// namedWithUID is like named, but a successor with the same name has other series.
func namedWithUID(label string) func(store.Object) []string {
	return func(obj store.Object) []string { return append(named(label)(obj), "uid", string(obj.GetUID())) }
}
