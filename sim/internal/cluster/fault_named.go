package cluster

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Containers is a container in pods that are given by name, so that it also applies to their replacements.
type Containers struct {
	Pods []string // "namespace/name", or only a name, which applies to all namespaces
	Name string   // "" means the one that serves the pod's address
}

// is reports whether c includes a container of a sandbox.
func (c *Containers) is(s *Sandbox, name string) bool {
	return c.isOf(s) && name == s.Container(c.Name)
}

// isOf reports whether a sandbox belongs to one of the pods.
func (c *Containers) isOf(s *Sandbox) bool {
	return slices.Contains(c.Pods, s.Place.Pod) || slices.Contains(c.Pods, s.Pod.Name)
}

// Container returns name, or for "" the name of the container that serves the pod's address.
func (s *Sandbox) Container(name string) string {
	if name == "" {
		return s.Main
	}
	return name
}

// Has returns an error if the pod has no container of this name.
func (s *Sandbox) Has(name string) error {
	if s.spec(s.Container(name)) == nil {
		return fmt.Errorf("pod %s has no container %s", s.Name(), name)
	}
	return nil
}

// spec returns the spec of a container, or nil.
func (s *Sandbox) spec(name string) *corev1.Container {
	for _, containers := range [][]corev1.Container{s.Pod.Spec.Containers, s.Pod.Spec.InitContainers} {
		for i := range containers {
			if containers[i].Name == name {
				return &containers[i]
			}
		}
	}
	return nil
}

// Running returns the running processes of a container.
func (c *Cluster) Running(one *Containers) (found []*Process) {
	for _, m := range c.Machines {
		for _, p := range m.Running() {
			if one.is(p.Sandbox, p.Container) {
				found = append(found, p)
			}
		}
	}
	return found
}

// Matches reports whether a text matches a pattern, in which * stands for any characters. It searches each part between two stars at its
// first occurrence, which leaves the most text for the later parts.
func Matches(pattern, text string) bool {
	first, rest, found := strings.Cut(pattern, "*")
	if !found {
		return pattern == text
	}
	text, found = strings.CutPrefix(text, first)
	parts := strings.Split(rest, "*")
	last := len(parts) - 1
	for _, part := range parts[:last] {
		at := strings.Index(text, part)
		if at < 0 {
			return false
		}
		text = text[at+len(part):]
	}
	return found && strings.HasSuffix(text, parts[last])
}
