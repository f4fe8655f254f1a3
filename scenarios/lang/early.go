package lang

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// AnswersEarly reports whether a probe succeeds while the program still starts. Prometheus and programs like it have /-/healthy for liveness, and /-/ready for
// readiness (prometheus/prometheus: docs/management_api.md). NATS serves its monitoring port before it recovers its streams (nats-io/nats-server:
// server/server.go, Start). Redis answers LOADING while it loads, and redis-cli exits with 0 after any answer, unless it is told -e (redis/redis: src/redis-cli.c).
// RabbitMQ's ping asks whether the runtime is up, before the node has booted (rabbitmq.com/docs/monitoring, "Health Checks"). Patroni's /liveness is about Patroni alone (patroni/patroni: patroni/api.py, do_GET_liveness).
// Who looks only for the process finds it from the beginning.
func AnswersEarly(probe *corev1.Probe) bool {
	if probe == nil {
		return false
	}
	if probe.Exec != nil {
		command := strings.Join(probe.Exec.Command, " ")
		_, found := AsksNothing(probe)
		return found || redisPing.MatchString(command) && !looksAtAnswer.MatchString(command) || acceptsLoading(command) || rabbitPing.MatchString(command)
	}
	if probe.HTTPGet == nil {
		return false
	}
	port := probe.HTTPGet.Port
	nats := port.IntVal == 8222 || port.StrVal == "monitor"
	patroni := port.IntVal == 8008 || port.StrVal == "patroni"
	return strings.HasSuffix(probe.HTTPGet.Path, "/-/healthy") || patroni && probe.HTTPGet.Path == "/liveness" || nats && probe.HTTPGet.Path == "/" || natsPages.MatchString(probe.HTTPGet.Path)
}

// acceptsLoading reports whether a script asks Redis, and fails only with another answer than LOADING, as that of the livenessProbe in Bitnami's chart does
// (bitnami/charts: bitnami/redis/templates/health-configmap.yaml).
func acceptsLoading(script string) bool {
	return redisPing.MatchString(strings.ReplaceAll(script, "\\\n", " ")) && notLoading.MatchString(script)
}

var (
	notLoading    = lazy.Regexp(`!=\s*["']?LOADING\b`)
	natsPages     = lazy.Regexp(`^/(?:varz|connz|routez|subsz|jsz|accountz|stacksz)\b`) // only /healthz looks whether it serves, whatever else it is asked (server/monitor.go, healthz)
	redisPing     = lazy.Regexp(`(?i)\b(?:redis|valkey|keydb)-cli\b.*\bping\b`)
	rabbitPing    = lazy.Regexp(`\brabbitmq(?:-diagnostics|ctl)\b[^|;&]*\bping\b`)
	looksAtAnswer = lazy.Regexp(`\||\[ | -e |\bif\b|\bcase\b|\btest\b|(?i:\bpong\b)`)
)
