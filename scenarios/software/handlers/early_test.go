package handlers_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/handlers"
)

// redis-cli exits with 0 whatever Redis answers, so that only who looks at the answer finds out that it still loads. NATS has one page that looks whether it serves.
func TestAnswersEarlyCommands(t *testing.T) {
	for command, early := range map[string]bool{
		"GET /varz":                         true,
		"GET /healthz":                      false,
		"GET /healthz?js-enabled-only=true": false,
		"redis-cli ping":                    true,
		"sh -c redis-cli -h $(hostname) -a $PASSWORD ping": true,
		"valkey-cli PING":                                 true,
		"redis-cli -e ping":                               false,
		"sh -c redis-cli ping | grep PONG":                false,
		`sh -c [ "$(redis-cli ping)" = PONG ]`:            false,
		"redis-cli info":                                  false,
		"pg_isready":                                      false,
		"rabbitmq-diagnostics -q ping":                    true,
		"rabbitmq-diagnostics -q check_port_connectivity": false,
	} {
		probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: strings.Fields(command)}}}
		if script, is := strings.CutPrefix(command, "sh -c "); is {
			probe.Exec.Command = []string{"sh", "-c", script}
		}
		if path, is := strings.CutPrefix(command, "GET "); is {
			probe.ProbeHandler = corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path}}
		}
		require.Equal(t, early, handlers.AnswersEarly(probe), command)
	}
}
