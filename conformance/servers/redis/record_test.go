package redis

import (
	"context"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"statefulsim/conformance/servers/standin"
)

// withDefaults are the edits that give Valkey its default timers and persistence.
var withDefaults = append([]string{" --appendonly yes --repl-diskless-sync-delay 0", "", " --cluster-node-timeout 3000", "",
	"orders 4000", "orders 30000", "orders 10000", "orders 180000"}, asValkey...)

const limit = 2 * time.Second

var atOnce = standin.Fault{Name: "primary killed and started at once", Break: func(c *standin.Cluster, members []string, _ time.Duration) {
	c.Stop(syscall.SIGKILL, members[0])
	c.Resume(members[0])
}}

func TestRecordValkeySentinel(t *testing.T) {
	var w *watched
	system := standin.System{
		File: "valkey-sentinel", Name: "Valkey with Sentinel", Version: "9.1.0",
		Options: map[string]any{"sentinel monitor": "quorum 2", "requirepass": "set", "configuration": "rewritten files on the volume",
			"pods": "each has a server and a Sentinel, and a fault hits both"},
		Client:  "go-redis FailoverClient with a limit of 2 s, an SADD each 50 ms",
		Members: []string{"db-0", "db-1", "db-2"}, Away: time.Minute, Faults: append(standin.Usual(), atOnce),
		Start:  func(t *testing.T) *standin.Cluster { w = startWatched(t, withDefaults...); return w.Cluster },
		Leader: func(*standin.Cluster) string { return w.named("db-0") },
		Whole:  func(*standin.Cluster) bool { return w.whole() },
		Connect: func(*standin.Cluster) standin.Client {
			return client{redis.NewFailoverClient(&redis.FailoverOptions{MasterName: group, SentinelAddrs: w.addresses(w.pods, "26379"),
				Password: password, SentinelPassword: sentinelPassword, ContextTimeoutEnabled: true, ReadTimeout: limit, DialTimeout: limit})}
		},
	}
	system.Record(t)
}

func TestRecordValkeyCluster(t *testing.T) {
	var s sharded
	faults := append(standin.Usual(), atOnce)
	for i, usual := range faults { // the follower is the leader's replica
		faults[i].Break = func(c *standin.Cluster, members []string, away time.Duration) {
			replica := s.replicaOf(members[0])
			others := slices.DeleteFunc(slices.Clone(members[1:]), func(pod string) bool { return pod == replica })
			usual.Break(c, append([]string{members[0], replica}, others...), away)
		}
		if usual.Name == "majority killed, then one comes back" { // of the primaries
			faults[i].Break = func(c *standin.Cluster, members []string, away time.Duration) {
				usual.Break(c, []string{s.primary(tags[1]), members[0]}, away)
			}
		}
	}
	system := standin.System{
		File: "valkey-cluster", Name: "Valkey as a cluster", Version: "9.1.0",
		Options: map[string]any{"cluster-enabled": "yes", "requirepass": "set", "members": "three primaries with a replica each"},
		Client:  "go-redis ClusterClient with a limit of 2 s, which loads its map each second; an SADD to the first third of the slots each 50 ms",
		Members: []string{"db-0", "db-1", "db-2", "db-3", "db-4", "db-5"}, Away: 40 * time.Second, Faults: faults,
		Start:  func(t *testing.T) *standin.Cluster { s = startSharded(t, withDefaults...); return s.Cluster },
		Leader: func(*standin.Cluster) string { return s.primary(tags[0]) },
		Whole:  func(*standin.Cluster) bool { return s.whole() },
		Connect: func(*standin.Cluster) standin.Client {
			return client{redis.NewClusterClient(&redis.ClusterOptions{Addrs: s.addresses(s.pods, "6379"), Password: password,
				ClusterStateReloadInterval: time.Second, ContextTimeoutEnabled: true, ReadTimeout: limit, DialTimeout: limit})}
		},
	}
	system.Record(t)
}

type client struct{ redis.UniversalClient }

func (c client) Write(n int) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return c.SAdd(ctx, tags[0], n).Err()
}

func (c client) Read() (map[int]bool, error) {
	all, err := c.SMembers(ctx, tags[0]).Result()
	there := map[int]bool{}
	for _, text := range all {
		n, _ := strconv.Atoi(text)
		there[n] = true
	}
	return there, err
}

func (c client) Close() { c.UniversalClient.Close() }
