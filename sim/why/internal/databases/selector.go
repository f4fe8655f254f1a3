package databases

import (
	"encoding/json"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// OtherLabels says which labels of a selector the template of a set lacks, and offers the selector that fits. It says nothing of a set
// that has none of its keys, unless that names the Service as its own.
func OtherLabels(s *Snapshot, service *corev1.Service, set *appsv1.StatefulSet, f *Finding) {
	template, patch, related := set.Spec.Template.Labels, map[string]*string{}, set.Spec.ServiceName == service.Name
	var lacks []string
	for _, key := range slices.Sorted(maps.Keys(service.Spec.Selector)) {
		want := service.Spec.Selector[key]
		has, is := template[key]
		related = related || is
		if lang.LeadsTo(&corev1.Service{Spec: corev1.ServiceSpec{Selector: map[string]string{key: want}}}, template) {
			continue
		}
		lacks, patch[key] = append(lacks, key+"="+want), nil
		if is {
			patch[key] = &has
		}
	}
	if !related || lacks == nil {
		return
	}
	for key, value := range set.Spec.Selector.MatchLabels { // with fewer labels it could select other pods, too
		if _, asks := service.Spec.Selector[key]; !asks && slices.Contains(slices.Collect(maps.Values(patch)), nil) {
			patch[key] = &value
		}
	}
	selector, _ := json.Marshal(patch)
	f.Details = append(f.Details, "the template of StatefulSet "+set.Name+" lacks "+words.And(lacks))
	fits := stuck.Typed(kubecmd.On(service).Patch(`{"spec":{"selector":`+string(selector)+`}}`), "if the Service should route to StatefulSet "+set.Name)
	f.Cure = append(f.Cure, SwitchTo(s, service, set, fits)...)
}
