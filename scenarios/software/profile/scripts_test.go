package profile_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

func recognised(t *testing.T, e profile.Example) *profile.Server {
	t.Helper()
	set, others, err := e.Objects(&profile.Profile{})
	require.NoError(t, err)
	w := profile.OfSet(set, others)
	return profile.Builtin().Recognise(w, "db").Read(w, "db")
}

func TestMissingInterpreter(t *testing.T) {
	for _, c := range []struct{ image, script, want string }{
		{"busybox:1.36", "/s/a.sh", "fatal"},
		{"busybox", "cp /s/env.sh /tmp/b; exec /tmp/b", "fatal"},
		{"redis:7-alpine", "set -e; bash /s/a.sh; redis-server", "fatal"},
		{"alpine:3", "/s/a.sh; echo done", "skipped"},
		{"busybox", "sh /s/a.sh", ""},
		{"busybox", "/s/a.sh || sh /s/a.sh", ""},
		{"alpine:3", "apk add bash; /s/a.sh", ""},
		{"redis:7", "/s/a.sh", ""},
		{"example.com/tools/busybox", "/s/a.sh", ""},
	} {
		files := map[string]string{"/s/a.sh": "#!/bin/bash\necho a", "/s/env.sh": "#!/usr/bin/env bash\necho a"}
		set, others, err := (&profile.Example{Image: c.image, Command: []string{"sh", "-c", c.script}, Files: files}).Objects(&profile.Profile{})
		require.NoError(t, err)
		got := ""
		if missing, fatal := profile.OfSet(set, others).Unrunnable("db"); missing != nil {
			got = map[bool]string{true: "fatal", false: "skipped"}[fatal]
		}
		require.Equal(t, c.want, got, c)
	}
}

func TestEntrypointRunsAShell(t *testing.T) {
	s := recognised(t, profile.Example{Image: "cockroachdb/cockroach", Args: []string{"shell", "-ec", "exec /cockroach/cockroach start --join=a,b"}})
	require.Equal(t, "a,b", s.Fact(fact.Peers).Value)
	require.Empty(t, s.UnknownFlags())
}

func TestScriptOfTheImageIsNoConfig(t *testing.T) {
	s := recognised(t, profile.Example{Image: "bitnami/redis-cluster:8.0", Files: map[string]string{"/in": "bind 127.0.0.1\nmaxmemory 1mb"},
		Script: "cp /in /opt/bitnami/redis/etc/redis.conf; /scripts/entrypoint.sh /scripts/run.sh"})
	require.Empty(t, s.Unread())
	require.Equal(t, "1mb", s.Variable("maxmemory").Value)
	require.Equal(t, "*", s.Fact(fact.Listen).Value)
}

func TestInitContainerThatOnlyEditsAndPrints(t *testing.T) {
	for last, unread := range map[string]bool{"ls /bitnami/kafka": false, "fetch-config": true} {
		script := ". /lib.sh; KAFKA_CONF_FILE=/bitnami/kafka/a; kafka_server_conf_set node.id 1; replace_in_file $KAFKA_CONF_FILE 1 2; " + last
		prepare := map[string]any{"name": "prepare", "image": "bitnami/kafka", "command": []string{"bash", "-c", script},
			"volumeMounts": []any{map[string]string{"name": "data0", "mountPath": "/bitnami/kafka"}}}
		s := recognised(t, profile.Example{Image: "bitnami/kafka", Volumes: []string{"/bitnami/kafka"}, Pod: map[string]any{"initContainers": []any{prepare}}})
		require.Equal(t, unread, s.Unread() != "", last)
		require.Contains(t, s.Text("{{fileText('/bitnami/kafka/a')}}"), "node.id=2")
	}
}

func TestUnrecognisedFiles(t *testing.T) {
	files := map[string]string{"/etc/db/cluster.conf": "peers a b"}
	require.Equal(t, []string{"the file /etc/db/cluster.conf"}, recognised(t, profile.Example{Image: "solr:9", Files: files}).Unrecognised())
	require.Empty(t, recognised(t, profile.Example{Image: "redis:7", Files: files}).Unrecognised(), "its profile knows which files it reads")
}

func TestDecimalSizes(t *testing.T) {
	for size, want := range map[string]int64{"256M": 256e6, "256MB": 256 << 20, "1Gi": 1 << 30, "512": 512} {
		s := recognised(t, profile.Example{Image: "nats:2", Args: []string{"-c", "/n.conf"}, Files: map[string]string{"/n.conf": "jetstream {max_mem: " + size + "}"}})
		require.Equal(t, fmt.Sprint(want), s.Text("{{streamMemory}}"), size)
	}
}

func TestOneCopyUnderAHigherMinimum(t *testing.T) {
	for image, want := range map[string]string{
		"apache/kafka:3.6.2": "refuses every write", "apache/kafka:4.1.0": "acknowledges writes with that one copy",
		"confluentinc/cp-kafka:7.6.0": "refuses every write", "confluentinc/cp-kafka:7.7.0": "acknowledges writes with that one copy",
	} {
		why := ""
		env := map[string]string{"KAFKA_ZOOKEEPER_CONNECT": "zoo", "KAFKA_MIN_INSYNC_REPLICAS": "2"}
		for _, f := range recognised(t, profile.Example{Image: image, Replicas: 3, Env: env}).Findings() {
			why += f.Why
		}
		require.Contains(t, why, want, image)
	}
}
