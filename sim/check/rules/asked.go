package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// sentinelPort is where a Redis Sentinel listens.
const sentinelPort = 26379

var (
	// question finds what a script asks a Redis Sentinel, and sentinelHost where: redis-cli -h sentinel -p 5000 sentinel get-master-addr-by-name, REDIS_SENTINEL_HOST=sentinel.
	question     = lazy.Regexp(`-cli\b[^\n|;&)]*(?:\bsentinel get-master|\s-p ?["']?26379\b)[^\n|;&)]*|(?:redis|valkey)_sentinel_host=[^\n]*`)
	sentinelHost = lazy.Regexp(`(?:\s-h\s*|_host=)["']?([a-z0-9][a-z0-9.-]*)`)
)

// AsksNobody reports whether the pods of a set ask a Redis Sentinel for their primary, and the manifests have none: no container, no Service and no "sentinel monitor". Nobody then
// makes another pod the primary. host is where they ask; "" if a variable has it.
func (m *Manifests) AsksNobody(s *Set) (host string, is bool) {
	program, setup := m.setUp(s)
	if program == nil || program.Name != software.Redis || setup == nil || setup.Kind != software.Watched || strings.Contains(m.ruled(s), "sentinel monitor ") {
		return "", false
	}
	pod := &s.Spec.Template.Spec
	if asks := question.FindString(m.given(s, slices.Concat(pod.InitContainers, pod.Containers))); asks != "" {
		if at := sentinelHost.FindStringSubmatch(asks); at != nil {
			host = at[1]
		}
	}
	name, space, _ := strings.Cut(host, ".")
	space, _, _ = strings.Cut(space, ".")
	return host, !slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		if in := o.Object.GetNamespace(); in != s.Namespace && in != space {
			return false
		}
		if service, is := o.Object.(*corev1.Service); is {
			return service.Name == name || service.Name == space || slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == sentinelPort })
		}
		template := templateOf(o.Object)
		return template != nil && slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool {
			program := ProgramOf(&c)
			return program != nil && program.Name == "Redis Sentinel" || slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == sentinelPort })
		})
	})
}

// asksRole finds what a script asks to learn who is the primary.
var asksRole = lazy.Regexp(`get-master|sentinel["', ]+masters?\b|info["', ]+replication|-cli\b.*\brole\b`)

// roleUnasked finds pods of Redis that take their role from their own files, whomever Sentinel has made the primary meanwhile. Sentinel knows a member by its address or its name, and tells only
// those that it reaches whom to follow (redis/redis: src/sentinel.c, sentinelRefreshInstanceInfo).
func (m *Manifests) roleUnasked(s *Set) *software.Fault {
	program, kind := m.Recognised(s)
	if program == nil || program.Name != software.Redis || kind != software.Watched || s.Replicas < 2 || !software.Official(MainContainer(s).Image) ||
		(&subject{s, m}).toldElsewhere() || asksRole.MatchString(m.said(s)) {
		return nil
	}
	return &software.Fault{Effect: software.Splits, Mild: true, Says: "a starting pod does not ask Redis Sentinel which pod is the primary",
		Write: "a start script that runs SENTINEL get-master-addr-by-name and replicates from the answer",
		Why:   "After a failover, the old primary can come back as a second primary and take writes. It stays one if the Sentinels know it only by its old address."}
}
