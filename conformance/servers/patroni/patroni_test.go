package patroni

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

var images = standin.Images{
	"quay.io/coreos/etcd:v3.7.4": {Servers: []string{"etcd"}},
	"patroni:4.1.4":              {Servers: []string{"patroni", "postgresql"}, User: 999},
}

func TestRunbooks(t *testing.T) {
	c := standin.Start(t, "testdata/patroni.yaml", images)
	logs := func(pod, text string) {
		before := strings.Count(c.Log(pod), text)
		c.Until(pod+" logs "+text, func() bool { return strings.Count(c.Log(pod), text) > before })
	}
	sql := func(pod, statement string) string {
		out, _ := c.Sh("kubectl -n shop exec " + pod + " -- psql -h /tmp -U postgres -Atc '" + statement + "'")
		return strings.TrimSpace(out)
	}
	c.Until("the pods exist", func() bool { return c.IP("pg-1") != "" })
	c.Stop(syscall.SIGKILL, "pg-1") // so that pg-0 leads
	logs("pg-0", "the leader with the lock")
	c.Resume("pg-1")
	c.Until("both are Ready", func() bool { return c.Ready() })
	version := c.Kubectl("exec pg-0 -- patroni --version")
	sql("pg-0", "create table orders as select 17 as n")
	c.Until("pg-1 has the row", func() bool { return sql("pg-1", "table orders") == "17" })

	c.Stop(syscall.SIGTERM, "pg-1")
	require.Equal(t, "INSERT 0 1", sql("pg-0", "insert into orders values (18)")) // it returns once pg-1 is no longer synchronous
	c.Stop(syscall.SIGTERM, "pg-0")
	c.Resume("pg-1")
	logs("pg-1", "not the healthiest node")
	c.Follow("patroni/failover", version, "--variant", "behind")
	c.Until("pg-1 takes writes", func() bool { return sql("pg-1", "insert into orders values (19)") == "INSERT 0 1" })

	c.Resume("pg-0")
	logs("pg-0", "following a leader")
	require.NotContains(t, sql("pg-0", "table orders"), "19")
	c.Follow("patroni/reinit", version, "--variant", "forked")
	c.Until("pg-0 has the leader's rows", func() bool { return sql("pg-0", "table orders") == "17\n19" })

	c.Kubectl("delete pvc -l app=pg --wait=false")
	c.Kubectl("delete pods -l app=pg")
	logs("pg-0", "waiting for leader to bootstrap")
	logs("pg-1", "waiting for leader to bootstrap")
	c.Follow("patroni/start-empty", version, "--variant", "emptied")
	c.Until("both are Ready again", func() bool { return c.Ready() })
	require.Contains(t, sql("pg-0", "table orders"), "does not exist")
}

// An etcd that has begun again has its old cluster ID, and a lower term.
func TestAnEmptyStoreLeavesItReadOnly(t *testing.T) {
	c := standin.Start(t, "testdata/patroni.yaml", images)
	c.Until("the store runs", func() bool { return strings.Contains(c.Log("dcs-0"), "became leader at term 2") })
	c.Signal(syscall.SIGKILL, "dcs-0")
	c.Until("it has a later term", func() bool { return strings.Contains(c.Log("dcs-0"), "became leader at term 3") && c.Ready() })
	c.Stop(syscall.SIGKILL, "dcs-0")
	c.Wipe("data-dcs-0")
	c.Resume("dcs-0")
	c.Until("both reject it", func() bool {
		return strings.Count(c.Log("pg-0"), "Old known term 3") > 5 && strings.Count(c.Log("pg-1"), "Old known term 3") > 5
	})
	c.Until("none is the primary", func() bool {
		out, _ := c.Sh("for pod in pg-0 pg-1; do kubectl -n shop exec $pod -- psql -h /tmp -U postgres -Atc 'select pg_is_in_recovery()'; done")
		return out == "t\nt\n"
	})
}
