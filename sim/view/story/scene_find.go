package story

import (
	"iter"

	"statefulsim/sim/trace"
)

// Nodes iterates over the nodes, zone by zone.
func (s *Scene) Nodes() iter.Seq[*Node] {
	return func(yield func(*Node) bool) {
		for i := range s.Zones {
			for j := range s.Zones[i].Nodes {
				if !yield(&s.Zones[i].Nodes[j]) {
					return
				}
			}
		}
	}
}

// Pods iterates over the pods: first those on nodes, node by node, then those without a node.
func (s *Scene) Pods() iter.Seq[*Pod] {
	return func(yield func(*Pod) bool) {
		for node := range s.Nodes() {
			for i := range node.Pods {
				if !yield(&node.Pods[i]) {
					return
				}
			}
		}
		for i := range s.Unbound {
			if !yield(&s.Unbound[i]) {
				return
			}
		}
	}
}

// Node returns the node with a name, or nil.
func (s *Scene) Node(name string) *Node {
	for node := range s.Nodes() {
		if node.Name == name {
			return node
		}
	}
	return nil
}

// Pod returns the pod with a name, or nil. As in events, the namespace is part of the name unless it is "default".
func (s *Scene) Pod(name string) *Pod {
	namespace, plain := trace.SplitName(name)
	for pod := range s.Pods() {
		if pod.Name == plain && pod.Namespace == namespace {
			return pod
		}
	}
	return nil
}

// Set returns the StatefulSet with a name, in the same form, or nil.
func (s *Scene) Set(name string) *Set {
	return named(s.Sets, name, func(s *Set) (string, string) { return s.Namespace, s.Name })
}

// Service returns the Service with a name, in the same form, or nil.
func (s *Scene) Service(name string) *Service {
	return named(s.Services, name, func(s *Service) (string, string) { return s.Namespace, s.Name })
}

// Claim returns the claim with a name, in the same form, or nil.
func (s *Scene) Claim(name string) *Volume {
	return named(s.Claims, name, func(v *Volume) (string, string) { return v.Namespace, v.Claim })
}

func named[T any](all []T, display string, nameOf func(*T) (namespace, name string)) *T {
	namespace, name := trace.SplitName(display)
	for i := range all {
		if ns, n := nameOf(&all[i]); n == name && ns == namespace {
			return &all[i]
		}
	}
	return nil
}
