package cluster

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/redact"
)

// secretsOf returns the table of a served cluster. Its API server holds real secrets, since real clients read them back. So they get their
// stand-ins where pods read them, from which they could reach the trace. Any other scenario has none left, and needs no table.
func secretsOf(s *scenarios.Scenario) *redact.Table {
	if !s.Served {
		return nil
	}
	return redact.New()
}

// redacted returns a Secret or a ConfigMap as the containers of a pod see it.
func redacted[T any](s *Sandbox, kind string, object *T) *T {
	c := s.Machine.Cluster
	if c.Secrets == nil {
		return object
	}
	if known, is := s.read[object]; is {
		return known.(*T)
	}
	for service := range store.All[*corev1.Service](c.Store.View()) { // a Secret may have the address of a server
		c.Secrets.Public(service.Name, service.Namespace)
	}
	for set := range store.All[*appsv1.StatefulSet](c.Store.View()) {
		c.Secrets.Public(set.Name)
	}
	if s.read == nil {
		s.read = map[any]any{}
	}
	safe := redact.Typed(c.Secrets, kind, object)
	s.read[object] = safe
	return safe
}
