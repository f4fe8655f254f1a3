package rules

import (
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
)

var (
	// jobs are words by which a program is started, or called, that takes its work from a queue or a clock: it may listen nowhere, whatever port its container names.
	jobs = []string{"beat", "celery", "consumer", "cron", "dramatiq", "horizon", "queue", "resque", "rq", "scheduler", "sidekiq", "worker"}
	// visited are those of one that takes connections.
	visited = []string{"api", "dashboard", "flower", "frontend", "gateway", "http", "server", "serve", "ui", "web", "www"}

	// mode finds variables that tell an image which of its programs to run.
	mode = lazy.Regexp(`(?i)(?:^|_)(?:mode|role|process|component|service_type|process_type)$`)
)

// modeOf are the values of such variables of a container.
func modeOf(c *corev1.Container) (all []string) {
	for _, v := range c.Env {
		if mode.MatchString(v.Name) && v.Value != "" {
			all = append(all, v.Value)
		}
	}
	return all
}

// called reports whether a Service with an address of its own leads clients to a port that the container names: nobody writes one for what listens nowhere.
func (s *subject) called(c *corev1.Container) bool {
	return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && service.Spec.ClusterIP != corev1.ClusterIPNone && Selects(service, s.Set, "") && slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == s.ledTo(c) })
	})
}

// mayListenNowhere reports whether nothing is known of the server but that it is started, or called, like a program that waits for work, or is one of several of an image.
func (s *subject) mayListenNowhere() bool {
	c := MainContainer(s.Set)
	if s.Program(s.Set) != nil || s.called(c) {
		return false
	}
	words := func(said []string, apart string) []string {
		return strings.FieldsFunc(strings.ToLower(strings.Join(said, " ")), func(r rune) bool { return strings.ContainsRune(" \n\t"+apart, r) })
	}
	has := func(said, any []string) bool {
		return slices.ContainsFunc(said, func(word string) bool { return slices.Contains(any, word) })
	}
	var command []string
	for _, run := range profile.Distinct(s.pod(0).Starts(c.Name)) {
		if run.Container == c.Name && !run.Builtin && !run.Tested {
			command = append(command, run.Words...)
		}
	}
	for _, said := range [][]string{words(modeOf(c), "-_"), words(command, "/.:"), words([]string{s.Name}, "-_")} {
		if has(said, visited) {
			return false
		}
		if has(said, jobs) {
			return true
		}
	}
	if len(slices.DeleteFunc(slices.Clone(c.Ports), func(p corev1.ContainerPort) bool { return !serves(p) })) > 1 {
		return false // who copies a container for a worker leaves a port in it, and hardly several
	}
	return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		template := templateOf(m.Object)
		return template != nil && m.Object != scenarios.Object(s.StatefulSet) && slices.ContainsFunc(template.Spec.Containers, func(other corev1.Container) bool {
			return other.Image == c.Image && (!reflect.DeepEqual(modeOf(&other), modeOf(c)) || !slices.Equal(slices.Concat(other.Command, other.Args), slices.Concat(c.Command, c.Args)))
		})
	})
}
