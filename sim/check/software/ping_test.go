package software

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// A probe may ask only with a program that the image has, or at a port that the container names. What tells that a process lives need not tell that it serves.
func TestPing(t *testing.T) {
	const mongo, either = "--quiet --eval db.adminCommand('ping')", `--quiet --eval "db.adminCommand('ping')"`
	for _, c := range []struct{ image, alive, serves string }{
		{"mariadb:10.11", "mysqladmin ping -h 127.0.0.1 --skip-ssl", ""}, {"mariadb:11.4", "mariadb-admin ping -h 127.0.0.1 --skip-ssl", ""}, {"mariadb", "sh -c $(command -v mariadb-admin || command -v mysqladmin) ping -h 127.0.0.1 --skip-ssl", ""},
		{"bitnamilegacy/mariadb-galera:11.4.4-debian-12", "mariadb-admin ping -h 127.0.0.1 --skip-ssl", ""}, {"percona/percona-xtradb-cluster:8.0", "mysqladmin ping -h 127.0.0.1", ""},
		{"mysql:8.4", "mysqladmin ping -h 127.0.0.1", ""},
		// Pods may still run an old version of an image without a tag, or with one that moves; of other tags nothing is known.
		{"mongo:4.4.29", "mongo " + mongo, ""}, {"mongo:7", "mongosh " + mongo, ""}, {"mongo", "sh -c $(command -v mongosh || command -v mongo) " + either, ""}, {"mongo:latest", "sh -c $(command -v mongosh || command -v mongo) " + either, ""}, {"mongo:noble", "sh -c $(command -v mongosh || command -v mongo) " + either, ""},
		{"example.com/mongo:blue", "sh -c $(command -v mongosh || command -v mongo) " + either, ""},
		{"mongo@sha256:0123", "sh -c $(command -v mongosh || command -v mongo) " + either, ""},
		{"valkey/valkey:8", "valkey-cli ping", "sh -c valkey-cli ping | grep -q PONG"}, {"redis:7", "redis-cli ping", "sh -c redis-cli ping | grep -q PONG"},
		{"prom/prometheus:v3.1.0", "/-/healthy", "/-/ready"}, {"prom/alertmanager", "", ""}, {"cassandra:5", "", ""},
		{"ghcr.io/zalando/spilo-16:3.3", "", "sh -c pg_isready -h 127.0.0.1 -U ${POSTGRES_USER:-postgres}"},
		{"nats:2.11", "/", "-"},
	} {
		container := &corev1.Container{Image: c.image, Ports: []corev1.ContainerPort{{ContainerPort: 9090}, {ContainerPort: 8222}}}
		program := Of(container)
		require.Equal(t, c.alive, questionOf(program.Alive(container)), c.image)
		if c.serves == "" {
			c.serves = c.alive
		}
		require.Equal(t, strings.TrimPrefix(c.serves, "-"), questionOf(program.Serves(container, "")), c.image)
	}
}

// While etcd waits for a majority, it answers only at the port for its metrics.
func TestPingApart(t *testing.T) {
	for told, port := range map[string]int32{"--listen-metrics-urls=http://0.0.0.0:8080": 8080, "--listen-metrics-urls=http://0.0.0.0:8081": 2379, "--listen-metrics-urls=http://127.0.0.1:8080": 2379, "--name=a": 2379} {
		c := &corev1.Container{Image: "quay.io/coreos/etcd:v3.5.17", Args: []string{told}, Ports: []corev1.ContainerPort{{ContainerPort: 2379}, {ContainerPort: 8080}}}
		require.Equal(t, port, Of(c).Alive(c).HTTPGet.Port.IntVal, told)
	}
}

// A program that is gone is found by its name, and only where it is known to be.
func TestGone(t *testing.T) {
	for _, c := range []struct{ image, command, instead string }{
		{"mongo", "mongo --eval 1", "mongosh --eval 1"}, {"mongo:7", "/usr/bin/mongo", "/usr/bin/mongosh"}, {"mariadb:11.4", "true && mysqladmin ping", "true && mariadb-admin ping"}, {"mariadb:11.4", "mysql -e 1", "mariadb -e 1"},
		{"mongo:4.4", "mongo --eval 1", ""}, {"mongo:7", "mongosh mongodb://mongo", ""}, {"mongo:7", "mongosh --host mongo", ""}, {"mongo:7", "if ! mongo --eval 1; then exit 1; fi", "if ! mongosh --eval 1; then exit 1; fi"}, {"mongo@sha256:0", "mongo --eval 1", ""}, {"example.com/mongo:7", "mongo --eval 1", ""}, {"mysql:8", "mysql -e 1", ""},
	} {
		_, _, instead := Of(&corev1.Container{Image: c.image}).Gone(c.image, []string{"sh", "-c", c.command})
		if c.instead == "" {
			require.Empty(t, instead, c.command)
		} else {
			require.Equal(t, []string{"sh", "-c", c.instead}, instead)
		}
	}
}

// questionOf is what a probe asks.
func questionOf(ask *corev1.ProbeHandler) string {
	switch {
	case ask == nil:
		return ""
	case ask.Exec != nil:
		return strings.Join(ask.Exec.Command, " ")
	}
	return ask.HTTPGet.Path
}

// Redis that wants a password says so before it looks whether it still loads.
func TestRedisPassword(t *testing.T) {
	for _, c := range []struct{ variable, told, script string }{
		{"OTHER", "requirepass x", "redis-cli ping | grep -qE 'PONG|NOAUTH'"},
		{"REDIS_PASSWORD", "", `REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ping | grep -q PONG`},
		{"REDISCLI_AUTH", "requirepass x", "redis-cli ping | grep -q PONG"},
	} {
		container := &corev1.Container{Image: "redis:8", Env: []corev1.EnvVar{{Name: c.variable, Value: "x"}}}
		require.Equal(t, "sh -c "+c.script, questionOf(Of(container).Serves(container, c.told)))
	}
	plain := &corev1.Container{Image: "redis:8", Args: []string{"redis-server", "--appendonly", "yes", "--requirepass", "abc123"}}
	require.Equal(t, "sh -c redis-cli ping | grep -qE 'PONG|NOAUTH'", questionOf(Of(plain).Serves(plain, "requirepass abc123")))
	for _, command := range [][]string{{"sh", "-c", `exec redis-server --requirepass "$SECRET"`}, {"redis-server", "--requirepass", "$(SECRET)"}} {
		container := &corev1.Container{Image: "redis:8", Command: command, EnvFrom: []corev1.EnvFromSource{{}}}
		require.Equal(t, `sh -c REDISCLI_AUTH="$SECRET" redis-cli ping | grep -q PONG`, questionOf(Of(container).Serves(container, "requirepass")))
	}
}
