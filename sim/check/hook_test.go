package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// A hook that tells the server to end, and then waits, waits no longer than the server runs.
func TestHooksThatEndTheServer(t *testing.T) {
	for command, pauses := range map[string]bool{
		"nats-server -sl=ldm=/run/nats.pid && sleep 60": false, "nats-server --signal ldm=/run/nats.pid; sleep 60": false, "kill -INT 1; sleep 60": false, "nginx -s quit && sleep 60": false,
		"sleep 60 && kill -INT 1": true, "touch /away; sleep 60": true,
	} {
		a := found(t, storedIn("CONTAINER", `image: "nats:2.10", lifecycle: {preStop: {exec: {command: [sh, -c, "`+command+`"]}}}`), "stop-pauses")
		require.Equal(t, pauses, a != nil, command)
	}
}

// A hook that cannot run, and was to do no more than the kubelet does after it, is taken out. Any other is fixed.
func TestHooksWithoutNeed(t *testing.T) {
	const out = "preStop: null    # the kubelet sends the stop signal anyway"
	for _, c := range []struct{ image, command, severity, yaml string }{
		{"postgres:17", `["/usr/local/bin/pg_ctl stop -w -m fast"]`, rules.Could, out},
		{"postgres:17", `[sh, -c, pg_ctl, stop, -m, fast]`, rules.Could, out},
		{"redis:7", `["redis-cli shutdown"]`, rules.Could, out},
		{"redis:7", `["redis-cli shutdown nosave"]`, rules.Should, "command: [redis-cli, shutdown, nosave]"},
		{"postgres:12", `["pg_ctl stop -m fast"]`, rules.Should, ""}, // pg_ctl refuses root
		{"example.com/postgres:17", `["pg_ctl stop -m fast"]`, rules.Should, ""},
		{"postgres:17", `["pg_ctl stop -m fast; touch stopped"]`, rules.Should, ""},
	} {
		a := found(t, storedIn("CONTAINER", `image: "`+c.image+`", lifecycle: {preStop: {exec: {command: `+c.command+`}}}`), "command-words")
		require.Equal(t, c.severity, a.Severity, c.command)
		require.Contains(t, a.YAML, c.yaml, c.command)
		require.Equal(t, c.yaml == "", a.YAML == "", c.command)
	}
}
