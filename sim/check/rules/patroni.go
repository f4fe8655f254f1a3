package rules

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/sim/check/software"
)

const leading = "the primary"

// roles are pages of Patroni that answer well only in members with one role, with what the others are (patroni/patroni: patroni/api.py, do_GET).
var roles = map[string]string{"": standby, "/": standby, "/master": standby, "/primary": standby, "/leader": standby, "/read-write": standby, "/replica": leading}

// misrole is what a member is when a probe fails only because it asks Patroni for a role; "" if it does not, or there is one member.
func misrole(p *corev1.Probe, members int) string {
	if p == nil || p.HTTPGet == nil || members < 2 {
		return ""
	}
	page, _, _ := strings.Cut(p.HTTPGet.Path, "?")
	return roles[page]
}

// patroni is a probe that asks a page of Patroni's REST API (patroni/patroni: docs/rest_api.rst); nil if its port is not known.
func (s *subject) patroni(page string) *corev1.Probe {
	c := MainContainer(s.Set)
	for _, name := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		if p := probed(c)[name]; p != nil && p.HTTPGet != nil {
			get := *p.HTTPGet
			get.Path = page
			return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &get}}
		}
	}
	for _, port := range c.Ports {
		if port.ContainerPort == 8008 && !encrypted.MatchString(s.Manifests.said(s.Set)) && !strings.Contains(s.Manifests.said(s.Set), "certfile") {
			return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: page, Port: intstr.FromInt32(8008)}}}
		}
	}
	return nil
}

// Synchronous reports whether Patroni is told that a replica has to have each write (synchronous_mode).
func (m *Manifests) Synchronous(s *Set) bool {
	return software.TurnsOn(m.said(s), []string{"synchronous_mode"})
}

// OneRole says why some members of a set with Patroni are never created; "" if they are.
func (m *Manifests) OneRole(s *Set) string {
	program, _ := m.Recognised(s)
	if program == nil || program.Name != software.Patroni || s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		return ""
	}
	c := MainContainer(s)
	is := misrole(c.ReadinessProbe, s.Replicas)
	if is == "" {
		return ""
	}
	return "the readinessProbe of " + c.Name + " asks Patroni for " + c.ReadinessProbe.HTTPGet.Path + ", which fails on " + is + ", but OrderedReady creates a pod only when all earlier pods are Ready"
}

// waitsForRole finds them.
func waitsForRole(s *subject) []Spot {
	why := s.Manifests.OneRole(s.Set)
	if why == "" {
		return nil
	}
	return []Spot{{Path: s.container() + ".readinessProbe", Into: s.container(), whole: []string{"readinessProbe"}, What: why, YAML: s.probe("readinessProbe", s.patroni("/readiness")),
		Why: "A member that is never Ready blocks the next pod and every rollout. Writers need a Service that routes only to the primary."}}
}
