package ksm

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kube-state-metrics/v2/pkg/builder"
	generator "k8s.io/kube-state-metrics/v2/pkg/metric_generator"
	metricsstore "k8s.io/kube-state-metrics/v2/pkg/metrics_store"

	"statefulsim/controller/store"
)

// upstream holds the metrics that kube-state-metrics' builder sets up, by the type of object that they are made from.
type upstream map[reflect.Type][]generator.FamilyGenerator

// build runs the builder for some resources, with no labels or annotations allowed, as by default. It takes the metrics where the
// builder would connect them to a watch, so that a comparison need not wait for one to catch up.
func build(resources []string) (upstream, error) {
	u, b := upstream{}, builder.NewBuilder()
	if err := b.WithEnabledResources(resources); err != nil {
		return nil, err
	}
	b.WithFamilyGeneratorFilter(generator.NewCompositeFamilyGeneratorFilter())
	b.WithGenerateStoresFunc(func(families []generator.FamilyGenerator, of any, _ func(kubernetes.Interface, string, string) cache.ListerWatcher, _ bool, _ int64) []cache.Store {
		u[reflect.TypeOf(of)] = families
		return []cache.Store{metricsstore.NewMetricsStore(nil, nil)}
	})
	b.BuildStores()
	return u, nil
}

// samples returns what kube-state-metrics says about an object.
func (u upstream) samples(obj store.Object, emit func(name string, value float64, labels ...string)) {
	copied := obj.DeepCopyObject() // some metrics write defaults into their object
	for _, family := range u[reflect.TypeOf(obj)] {
		if family.OptIn {
			continue
		}
		for _, m := range family.Generate(copied).Metrics {
			var labels []string
			for i, key := range m.LabelKeys {
				if m.LabelValues[i] != "" { // for Prometheus, an empty label does not exist
					labels = append(labels, key, m.LabelValues[i])
				}
			}
			emit(family.Name, m.Value, labels...)
		}
	}
}

// line returns a sample as text, with its labels sorted.
func line(name string, value float64, labels ...string) string {
	var pairs []string
	for pair := range slices.Chunk(labels, 2) {
		pairs = append(pairs, pair[0]+"="+strconv.Quote(pair[1]))
	}
	slices.Sort(pairs)
	return name + "{" + strings.Join(pairs, ",") + "} " + strconv.FormatFloat(value, 'f', -1, 64)
}
