package card

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

// A primary of a Redis Cluster hands its slots to its replica before it stops. Nothing else can do that here: the node timeout is an hour.
func TestHandOverHook(t *testing.T) {
	for software, image := range map[string]string{"redis": "redis:8.8", "valkey": "valkey/valkey:9.1"} {
		t.Run(software, func(t *testing.T) {
			s := server{servers: []string{software}, Example: profile.Example{Image: image, Replicas: 6, Args: []string{"--cluster-enabled", "yes"}},
				starts: "exec " + software + `-server "$0" "$@" --dir /tmp --protected-mode no --repl-diskless-sync-delay 0 --cluster-node-timeout 3600000`}
			read, err := s.Server(profile.Builtin().Get("redis"))
			require.NoError(t, err)
			var hooked corev1.Container
			hook := []byte(read.Fact(fact.HandOverHook).Value)
			require.NoError(t, yaml.UnmarshalStrict(hook, &hooked))
			require.NoError(t, yaml.Unmarshal(hook, &s.Container))
			c := s.start(t, read.Profile)
			answers := func(pod int, command, text string) bool {
				out, _ := c.Sh(fmt.Sprintf("kubectl exec db-%d -- %s-cli %s", pod, software, command))
				return strings.Contains(out, text)
			}
			create := "--cluster create"
			for pod := range 6 {
				c.Until("it answers", func() bool { return answers(pod, "ping", "PONG") })
				create += " " + c.IP(fmt.Sprint("db-", pod)) + ":6379"
			}
			require.True(t, answers(0, create+" --cluster-replicas 1 --cluster-yes", "All 16384 slots covered"))
			c.Until("db-0 takes a write", func() bool { return answers(0, "set {b} needle", "OK") })
			c.Until("its replica is in sync", func() bool { return answers(0, "info replication", "state=online") })
			for pod := range 3 {
				c.Until("the voters know the replicas", func() bool { return answers(pod, "cluster nodes | grep -c slave", "3") })
			}

			c.Must("kubectl exec db-4 --" + quoted(hooked.Lifecycle.PreStop.Exec.Command))
			require.True(t, answers(0, "role", "master"), "the hook of a replica changes nothing")
			c.Must("kubectl delete pod db-0")
			require.True(t, answers(4, "get {b}", "needle"))
		})
	}
}

// The note on restoring Redis: it loads a dump that is copied to its volume only if it ends without saving its own.
func TestRestoreNote(t *testing.T) {
	s := server{servers: []string{"redis"}, Example: profile.Example{Image: "redis:8.8", Volumes: []string{"/data"}}, starts: "exec redis-server --dir /data"}
	read, err := s.Server(profile.Builtin().Get("redis"))
	require.NoError(t, err)
	const stop = "redis-cli shutdown nosave"
	require.Contains(t, read.Fact(fact.RestoreNote).Value, stop)
	c := s.start(t, read.Profile)
	succeeds := func(script string) bool { _, err := c.Sh(inPod("sh", "-ec", script)); return err == nil }
	c.Until("there is a dump", func() bool { return succeeds("redis-cli -e set k needle; redis-cli -e save") })
	c.Must(inPod("sh", "-ec", "cp /data/dump.rdb /tmp; redis-cli -e del k; cp /tmp/dump.rdb /data"))
	succeeds(stop) // it ends with the container
	c.Until("the key is back", func() bool { return succeeds("redis-cli get k | grep needle") })
}
