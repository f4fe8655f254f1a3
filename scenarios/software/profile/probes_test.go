package profile_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
)

func serverOf(t *testing.T, id string, e profile.Example) *profile.Server {
	s, err := e.Server(profile.Builtin().Get(id))
	require.NoError(t, err)
	return s
}

func scripted(script string) *corev1.Probe {
	return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"bash", "-c", script}}}}
}

// An offer runs a program that the image has, at the server's port, with the variable that has its password.
func TestOffers(t *testing.T) {
	const ping = `--quiet --eval "db.adminCommand('ping')"`
	for _, c := range []struct {
		id      string
		server  profile.Example
		purpose profile.Purpose
		asks    string
	}{
		{"mariadb", profile.Example{Image: "mariadb:10.11"}, profile.Lives, "mysqladmin ping -h 127.0.0.1 --skip-ssl"},
		{"mariadb", profile.Example{Image: "mariadb:11.4", Args: []string{"--port=3307"}}, profile.Serves, "mariadb-admin -P 3307 ping -h 127.0.0.1 --skip-ssl"},
		{"mongodb", profile.Example{Image: "mongo:latest"}, profile.Lives, "sh -c $(command -v mongosh || command -v mongo) " + ping},
		{"redis", profile.Example{Image: "valkey/valkey:8"}, profile.Lives, "valkey-cli ping"},
		{"redis", profile.Example{Args: []string{"--requirepass", "x"}}, profile.Serves, "sh -c redis-cli ping | grep -qE 'PONG|NOAUTH'"},
		{"redis", profile.Example{Script: `exec redis-server --requirepass "$B"`, Env: map[string]string{"A": "x", "B": "x"}}, profile.Serves,
			`sh -c REDISCLI_AUTH="$B" redis-cli ping | grep -q PONG`},
		{"prometheus", profile.Example{}, profile.Serves, "/-/ready"},
		{"prometheus", profile.Example{Args: []string{"--web.route-prefix=/p"}}, profile.Serves, ""},
		{"etcd", profile.Example{Image: "quay.io/coreos/etcd:v3.5.10"}, profile.Lives, ""},
		{"nats", profile.Example{}, profile.Serves, ""},
		{"postgresql", profile.Example{}, profile.Belongs, ""},
	} {
		asks := ""
		if ask, _ := serverOf(t, c.id, c.server).Offered(c.purpose); ask != nil && ask.Exec != nil {
			asks = strings.Join(ask.Exec.Command, " ")
		} else if ask != nil {
			asks = ask.HTTPGet.Path
		}
		require.Equal(t, c.asks, asks, c)
	}
}

// Whether a script heeds an answer is found by following it with that answer.
func TestChecks(t *testing.T) {
	s := serverOf(t, "redis", profile.Example{})
	for script, want := range map[string][3]bool{ // heeded, always, ignored
		"redis-cli ping":                       {false, false, true},
		"redis-cli ping | grep -q PONG":        {true, true, false},
		"redis-cli ping | grep PONG; true":     {false, false, true},
		`[[ $(redis-cli ping) =~ PONG|LOAD ]]`: {false, false, true},
		"[ -f /tmp/up ] || redis-cli -e ping":  {true, false, false},
	} {
		m := s.Checks(scripted(script))[0]
		require.Equal(t, want, [3]bool{m.Heeded, m.Always, m.Ignored}, script)
	}
	require.Empty(t, s.Checks(scripted("echo redis-cli ping # redis-cli ping")))
}

// A program is missed only where the image is known to lack it, and nothing looks whether it is there.
func TestLacks(t *testing.T) {
	for _, c := range []struct {
		image, script string
		lacks         bool
	}{
		{"mongo:7", "if ! /usr/bin/mongo --eval 1; then exit 1; fi", true},
		{"mongo:7", "mongosh --host mongo", false},
		{"mongo:7", "command -v mongo && mongo", false},
		{"mongo:4.4", "mongo", false},
		{"example.com/mongo:7", "mongo", false},
	} {
		s := serverOf(t, "mongodb", profile.Example{Image: c.image})
		require.Equal(t, c.lacks, s.Lacks(s.Follow(scripted(c.script))) != nil, c)
	}
}
