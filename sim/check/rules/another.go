package rules

import (
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// asksAnother is the Service of another server that the command of a probe asks; "" if it asks none: nc zookeeper 2181, curl http://api:8080/, mysqladmin -h db ping.
func (s *subject) asksAnother(p *corev1.Probe) string {
	if p == nil || p.Exec == nil {
		return ""
	}
	words := strings.Join(p.Exec.Command, " ")
	for _, m := range s.Manifests.Objects {
		service, is := m.Object.(*corev1.Service)
		if !is || service.Namespace != s.Namespace || len(service.Spec.Selector) == 0 || !strings.Contains(words, service.Name) || Selects(service, s.Set, "") || Selects(service, s.Set, Primary) {
			continue
		}
		name := regexp.QuoteMeta(service.Name) + `(?:\.[a-z0-9.-]+)?`
		if regexp.MustCompile(`(?:^|[\s"'/@=])` + name + `["']?(?::|/|\s+)[0-9]{2,5}\b|(?:-h|--host)[=\s]+["']?` + name + `(?:["'\s]|$)`).MatchString(words) {
			return service.Name
		}
	}
	return ""
}

// livesByAnother finds a livenessProbe that fails while another server is away.
func (s *subject) livesByAnother() []Spot {
	c := MainContainer(s.Set)
	if c == nil {
		return nil
	}
	service := s.asksAnother(c.LivenessProbe)
	if service == "" {
		return nil
	}
	found := Spot{Path: s.container() + ".livenessProbe", Into: s.container(), whole: []string{"livenessProbe"}, Severity: Should,
		What: fmt.Sprintf("the livenessProbe of %s calls the Service %s, so it fails while that Service is down", c.Name, service), Why: "The kubelet then restarts a healthy server."}
	if s.clientPort() == 0 || !s.listens(false) {
		return []Spot{found}
	}
	ask := s.alive()
	if ask == nil || s.needsMajority(c, ask) {
		ask = s.connects()
	}
	found.YAML = s.probe("livenessProbe", ask, asLong(c.LivenessProbe)...)
	if starts := s.patient(ask); c.StartupProbe == nil && patienceOf(c.LivenessProbe) < recovery && starts != "" {
		found.YAML += "\n" + starts
	}
	return []Spot{found}
}
