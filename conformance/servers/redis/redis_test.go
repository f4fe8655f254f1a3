// Package redis runs Redis and Valkey: alone, with Sentinel, and as a cluster.
package redis

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) {
	logging.Disable()
	standin.Main(m)
}

// As in the manifests.
const (
	password         = "tr0ub4dor-3"
	sentinelPassword = "c0rrect-h0rse"
	group            = "orders"
)

var images = standin.Images{
	"redis:8.8":         {Servers: []string{"redis"}, Dir: "/data"},
	"valkey/valkey:9.1": {Servers: []string{"valkey"}, Dir: "/data"},
}

// asValkey are the edits that make a manifest run Valkey.
var asValkey = []string{"redis:8.8", "valkey/valkey:9.1", "exec redis-", "exec valkey-"}

var ctx = context.Background()

// database is the pods of a manifest, whose servers are in the set db.
type database struct {
	*standin.Cluster
	pods []string
	runs string // as in a scenario
}

// start runs a manifest of testdata with edits: old, new, …
func start(t *testing.T, manifest, runs string, members int, edits ...string) *database {
	t.Helper()
	text, err := os.ReadFile("testdata/" + manifest)
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(dir+"/manifest.yaml", []byte(strings.NewReplacer(edits...).Replace(string(text))), 0o644))
	scenario := filepath.Join(dir, "scenario.yaml")
	require.NoError(t, os.WriteFile(scenario, []byte("manifests: [manifest.yaml]"), 0o644))
	d := &database{Cluster: standin.Start(t, scenario, images), runs: runs}
	for i := range members {
		d.pods = append(d.pods, fmt.Sprint("db-", i))
	}
	d.Until("all servers answer", d.answers)
	return d
}

func (d *database) answers() bool {
	return every(d.pods, func(pod string) bool { return d.ask(pod, "ping") == "PONG" })
}

func every(pods []string, holds func(pod string) bool) bool {
	for _, pod := range pods {
		if !holds(pod) {
			return false
		}
	}
	return true
}

// ask returns the answer of a pod's server, or its error.
func (d *database) ask(pod string, command ...any) string {
	return answer(d.IP(pod)+":6379", password, command)
}

func answer(address, password string, command []any) string {
	client := redis.NewClient(&redis.Options{Addr: address, Password: password, Protocol: 2, DisableIdentity: true,
		DialTimeout: time.Second, ReadTimeout: 2 * time.Second, MaxRetries: -1, DialerRetries: 1})
	defer client.Close()
	value, err := client.Do(ctx, command...).Result()
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(value)
}

// has reports whether the INFO of a pod's server has a text.
func (d *database) has(pod, text string) bool { return strings.Contains(d.ask(pod, "info"), text) }
