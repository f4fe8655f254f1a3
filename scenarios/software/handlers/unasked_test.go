package handlers_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/handlers"
)

// Who looks only for the process learns neither that it hangs nor that it still starts. A file may be there only later.
func TestAsksNothing(t *testing.T) {
	for _, c := range []struct {
		command        []string
		nothing, early bool
	}{
		{[]string{"pgrep", "-f", "media-server"}, true, true},
		{[]string{"/bin/sh", "-c", "pidof db > /dev/null || exit 1"}, true, true},
		{[]string{"sh", "-c", "ps aux | grep -v grep | grep db"}, true, true},
		{[]string{"sh", "-c", `[ "$(pgrep db | wc -l)" -gt 0 ]`}, true, true},
		{[]string{"sh", "-c", "kill -0 1"}, true, true},
		{[]string{"/bin/true"}, true, true},
		{[]string{"node", "-e", "process.exit(0)"}, true, true},
		{[]string{"python3", "-c", "import sys; sys.exit(0)"}, true, true},
		{[]string{"cat", "/tmp/healthy"}, true, false},
		{[]string{"sh", "-c", "test -f /tmp/ready"}, true, false},
		{[]string{"sh", "-c", "pgrep db && grep -q up /tmp/state"}, true, false},
		{[]string{"sh", "-c", "pgrep db && curl -f localhost:80"}, false, false},
		{[]string{"sh", "-c", "[ $(( $(date +%s) - $(stat -c %Y /tmp/alive) )) -lt 60 ]"}, false, false},
		{[]string{"sh", "-c", `[ "$(redis-cli ping)" = PONG ]`}, false, false},
		{[]string{"sh", "/scripts/alive.sh"}, false, false},
		{[]string{"node", "-e", "require('http').get('http://localhost')"}, false, false},
		{[]string{"pg_isready"}, false, false},
		{nil, false, false},
	} {
		nothing, early := handlers.AsksNothing(&corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: c.command}}})
		require.Equal(t, c.nothing, nothing, "%q", c.command)
		require.Equal(t, c.early, early, "%q", c.command)
	}
	nothing, _ := handlers.AsksNothing(&corev1.Probe{ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{}}})
	require.False(t, nothing)
}
