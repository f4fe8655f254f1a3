package settings

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
)

func TestAWordCountsOnlyInItsRole(t *testing.T) {
	for _, c := range []struct {
		query   func(Script) bool
		yes, no []string
	}{
		{
			func(s Script) bool { return s.Runs("*-cli failover") },
			[]string{
				"redis-cli -p 1 SENTINEL FAILOVER a", "echo cluster failover | valkey-cli", "$(which cli) failover",
				"trap stop TERM; stop() { redis-cli failover; }", "ls | xargs -n1 redis-cli cluster failover",
			},
			[]string{"touch /tmp/failover", "redis-cli -h failover-0 save", "false && redis-cli failover"},
		},
		{
			func(s Script) bool { return s.Sends("rs.add") },
			[]string{`mongosh --eval 'rs.add("a")'`, "mongosh <<E\nrs.add ('a')\nE"},
			[]string{`mongosh --eval 'rs.addArb("a")'`, "logger rs.add", "mongod --logpath=/rs.add", "grep rs.add /a"},
		},
		{
			func(s Script) bool { return s.LooksFor("UN") },
			[]string{`tool | grep -E '\bUN\s'`, "[[ $(tool) == *UN* ]]", "tool | awk /UN/", "case $(a) in UN) ;; esac"},
			[]string{"tool | grep RUN", "echo UN", "[ -f /tmp/un ]"},
		},
		{
			func(s Script) bool { return s.Query("health").Get("ready") == "1" },
			[]string{
				"curl 'http://a/health?b=c&ready=1'", "wget a:80/health?ready=1", "curl $(address)/health?ready=1",
				`python -c "get('http://a/health?ready=1')"`, "echo 'GET /health?ready=1 HTTP/1.0' >/dev/tcp/a/80",
			},
			[]string{"curl a:80/health?already=1", "curl a:80/healthz?ready=1", "echo http://a/health?ready=1"},
		},
		{
			func(s Script) bool { return s.HasOption("--new-cluster") },
			[]string{"A=--new_cluster; server $A", "server --new-cluster=1"},
			[]string{"server --new-cluster-name a", "A=--new-cluster; server"},
		},
	} {
		for want, scripts := range map[bool][]string{true: c.yes, false: c.no} {
			for _, text := range scripts {
				pod := Alone(&corev1.Container{Command: []string{"bash", "-c", text}})
				assert.Equal(t, want, c.query(pod.Script("")), text)
			}
		}
	}
}
