package surroundings

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
)

// written returns the entry of Written for a Service, or nil.
func (st *starter) written(service *corev1.Service) *corev1.Service {
	for _, w := range st.Written {
		if service != nil && w.Namespace == service.Namespace && w.Name == service.Name {
			return w
		}
	}
	return nil
}

// chooseWriter picks one of Written, if possible one that routes only to a primary. A scenario applies the user's files
// unchanged, so it gets a Service of its own if the writer needs another selector.
func (st *starter) chooseWriter(objects []lang.Manifest) {
	if len(st.Written) == 0 {
		return
	}
	var toPrimary *corev1.Service
	for _, w := range st.Written {
		if w.Spec.Selector["role"] == "primary" {
			toPrimary = cmp.Or(toPrimary, w)
		}
	}
	st.Writer = cmp.Or(st.written(st.Primary), toPrimary, st.ToAll, st.Written[0])

	given := map[string]*corev1.Service{}
	for _, m := range objects {
		if service, is := m.Object.(*corev1.Service); is && service.Namespace == st.Writer.Namespace {
			given[service.Name] = service
		}
	}
	assumed := func(name string) bool {
		return slices.ContainsFunc(st.Around.Assumed, func(a Assumed) bool {
			return a.Kind == "Service" && a.Namespace == st.Writer.Namespace && a.Name == name
		})
	}
	if assumed(st.Writer.Name) {
		st.ToAll = st.Writer // it is the headless Service of a set
		return
	}
	if own := given[st.Writer.Name]; own != nil && maps.Equal(own.Spec.Selector, st.Writer.Spec.Selector) {
		return
	}

	name := "sim-writer"
	for n := 2; given[name] != nil || assumed(name); n++ {
		name = fmt.Sprintf("sim-writer-%d", n)
	}
	st.Writer = st.Writer.DeepCopy()
	st.Writer.Name = name
	st.Added = internalService(st.Writer)
}

// internalService returns the manifest of a Service on one line, without what only one Service in a cluster can have.
func internalService(service *corev1.Service) string {
	spec := corev1.ServiceSpec{Selector: service.Spec.Selector, Ports: slices.Clone(service.Spec.Ports),
		PublishNotReadyAddresses: service.Spec.PublishNotReadyAddresses}
	for i := range spec.Ports {
		spec.Ports[i].NodePort = 0
	}
	if len(spec.Ports) == 0 || service.Spec.ClusterIP == corev1.ClusterIPNone {
		spec.ClusterIP = corev1.ClusterIPNone
	}
	text, _ := json.Marshal(spec) // strings and numbers always encode
	return fmt.Sprintf("{apiVersion: v1, kind: Service, metadata: {%s}, spec: %s}",
		named(service.Name, service.Namespace), text)
}
