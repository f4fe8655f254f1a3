// Package apiserver has what a run and the questions about its recording both need to know of the API server.
package apiserver

import (
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/api/customresource"
	"statefulsim/controller/kinds"
	"statefulsim/controller/statefulset"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

// Name is the API server's name as a component of the control plane.
const Name = "kube-apiserver"

// Address is the address of the API server, outside the ranges of nodes, pods and Services.
const Address = "10.0.0.1:6443"

// Minor returns 37 for Kubernetes 1.37.
func Minor(k lang.Kubernetes) int {
	minor, _ := strconv.Atoi(strings.TrimPrefix(k.Number(), "1.")) // every simulated version is a number
	return minor
}

// Gates returns the feature gates of the API server.
func Gates(k lang.Kubernetes) store.Gates {
	gates := store.GatesOf(Minor(k))
	gates.MaxUnavailableStatefulSet = k.Enabled("MaxUnavailableStatefulSet")
	gates.StatefulSetRecreateStrategy = k.Enabled("StatefulSetRecreateStrategy")
	return gates
}

// Served returns the object of a manifest as a client sends it: a custom resource if the scenario defines its kind. It is shared.
func Served(s *lang.Scenario, m lang.Manifest) store.Object {
	if other, is := m.Object.(*kinds.Other); is && s.Defines(store.KindOf(other)) {
		return store.AsResource(other)
	}
	return m.Object
}

// Detached returns a client of a new API server that holds the objects of a view. Its writes reach no run.
func Detached(s *lang.Scenario, view *store.View, now time.Time) *store.Client {
	server := store.New()
	server.Gates, server.Compile = Gates(s.Kubernetes), customresource.Compile
	server.Begin(view)
	return server.At(now, nil)
}

// StatefulSetGates returns the feature gates of the StatefulSet controller.
func StatefulSetGates(k lang.Kubernetes) statefulset.Gates {
	gates := statefulset.GatesOf(Minor(k))
	gates.MaxUnavailableStatefulSet = k.Enabled("MaxUnavailableStatefulSet")
	gates.StatefulSetSemanticRevisionComparison = k.Enabled("StatefulSetSemanticRevisionComparison")
	gates.StatefulSetRecreateStrategy = k.Enabled("StatefulSetRecreateStrategy")
	return gates
}
