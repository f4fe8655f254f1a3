package apiserver

import (
	"encoding/json"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

// Deriving returns the function Derive of a kubectl.Terminal. Events and Endpoints are computed when somebody asks
// for them, because nothing in a run reads them.
func Deriving(s *lang.Scenario, events func() []corev1.Event) func(*store.View, store.Kind) *store.View {
	return func(view *store.View, kind store.Kind) *store.View {
		switch {
		case kind == kinds.InGroup("", "Event"):
			return withEvents(view, events())
		case kind == kinds.InGroup("", "Endpoints") && !s.Endpoints:
			return withEndpoints(s, view, kind)
		}
		return nil
	}
}

func withEvents(view *store.View, events []corev1.Event) *store.View {
	for _, event := range events {
		event.CreationTimestamp, event.InvolvedObject.UID = event.FirstTimestamp, ""
		stored := &kinds.Other{}
		text, _ := json.Marshal(&event) // a type of the API
		_ = stored.UnmarshalJSON(text)
		view = view.With(stored)
	}
	return view
}

func withEndpoints(s *lang.Scenario, view *store.View, kind store.Kind) *store.View {
	controller := endpoints.NewLegacy(Minor(s.Kubernetes))
	for service := range store.All[*corev1.Service](view) {
		api, key := Detached(s, view, service.CreationTimestamp.Time), store.KeyOf(service)
		if _, err := controller.Reconcile(key, view, api); err != nil || api.View() == view {
			continue // the real controller would have written nothing either
		}
		key.Kind = kind
		if written, exists := api.View().Object(key); exists {
			written.SetUID("") // it would differ from one listing to the next
			view = view.With(written)
		}
	}
	return view
}
