package check

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFixOfAHookUsesAShellOfTheImage(t *testing.T) {
	advice := func(command string) *Advice {
		server := "image: 'nats:2.11-alpine', lifecycle: {preStop: {exec: {command: [" + command + "]}}}"
		return found(t, memberOf("1", server), "probe-program")
	}
	require.Regexp(t, `\[sh, -c, .?nats-server`, advice("bash, -c, '/nats-server -sl=ldm && sleep 3'").YAML)
	require.Contains(t, advice("bash, -c, 'sleep 3'").What, "needs bash")
	require.Empty(t, advice("bash, -c, 'a=(-sl ldm); /nats-server ${a[@]}'").YAML)
	require.Nil(t, advice("sh, -c, 'nats-server -sl=ldm && sleep 3'"))
}
