package galera

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

// entrypoint does what that of the official image does with an empty volume.
const entrypoint = `#!/bin/sh -e
if [ ! -d /var/lib/mysql/mysql ]; then
	mariadb-install-db --basedir="$(dirname "$(command -v mariadbd)")/.." --datadir=/var/lib/mysql --wsrep-on=OFF \
		--auth-root-authentication-method=normal --skip-test-db --force
	printf '%s\n' "SET wsrep_on=OFF;" "ALTER USER root@localhost IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';" >/tmp/init.sql
	set -- "$@" --init-file=/tmp/init.sql
fi
exec "$@"`

var images = standin.Images{"mariadb:10.11": {Servers: []string{"mariadb"}, User: 999,
	Env: []string{"LD_LIBRARY_PATH=" + standin.Installed("mariadb") + "/lib/x86_64-linux-gnu"},
	Files: map[string]string{"/usr/local/bin/docker-entrypoint.sh": entrypoint, "/etc/mysql/my.cnf": fmt.Sprintf(`[client-server]
socket=/tmp/mysqld.sock
[mysqld]
basedir=%[1]s
datadir=/var/lib/mysql
pid_file=/tmp/mysqld.pid
wsrep_provider=%[1]s/lib/galera/libgalera_smm.so
skip_name_resolve
innodb_log_file_size=8M
innodb_buffer_pool_size=16M
innodb_use_native_aio=OFF
!includedir /etc/mysql/conf.d/
`, standin.Installed("mariadb"))}}}

var all = []string{"db-0", "db-1", "db-2"}

type cluster struct {
	*standin.Cluster
	version string
}

// start returns a cluster of three that has the order 1.
func start(t *testing.T) cluster {
	c := cluster{Cluster: standin.Start(t, "testdata/galera.yaml", images)}
	c.Until("all are Ready", func() bool { return c.Ready() })
	c.must("db-0", "CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY, text LONGTEXT); INSERT shop.orders (id) VALUES (1)")
	c.version = c.must("db-0", "SELECT VERSION()")
	return c
}

func (c cluster) sql(pod, statement string) (string, error) {
	out, err := c.Sh(`kubectl -n shop exec ` + pod + ` -- sh -c 'MYSQL_PWD=$MARIADB_ROOT_PASSWORD timeout 20 mariadb -uroot -NBe "$0"' "` + statement + `"`)
	return strings.TrimSpace(out), err
}

func (c cluster) must(pod, statement string) string {
	c.T.Helper()
	out, err := c.sql(pod, statement)
	require.NoError(c.T, err, out)
	return out
}

func (c cluster) reports(pod, name, value string) {
	c.T.Helper()
	c.Until(pod+" has "+name+" "+value, func() bool {
		time.Sleep(time.Second)
		out, _ := c.sql(pod, "SHOW STATUS LIKE '"+name+"'")
		return out == name+"\t"+value
	})
}

// whole waits until all three are one cluster, and checks their orders.
func (c cluster) whole(orders string) {
	c.T.Helper()
	c.Until("all are Ready", func() bool { return c.Ready() })
	for _, pod := range all {
		c.reports(pod, "wsrep_cluster_size", "3")
		c.reports(pod, "wsrep_local_state_comment", "Synced")
		require.Equal(c.T, orders, c.must(pod, "SET wsrep_sync_wait=1; SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders"), pod)
	}
}

// logs does something, and waits until a pod logs a text after that.
func (c cluster) logs(pod, text string, after func()) {
	c.T.Helper()
	before := len(c.Log(pod))
	after()
	c.Until(pod+" logs "+text, func() bool { return strings.Contains(c.Log(pod)[before:], text) })
}

func (c cluster) follow(runbook, variant string) {
	c.T.Helper()
	c.Follow("mariadb-galera/"+runbook, c.version, "--variant", variant)
}

// All come back with new addresses, and stay down. In the simulation db-0 is the most advanced member. Here it is not, and the commands
// have to find that out.
func TestBootstrap(t *testing.T) {
	c := start(t)
	c.Stop(syscall.SIGTERM, "db-0")
	c.must("db-1", "INSERT shop.orders (id) VALUES (2)")
	c.Stop(syscall.SIGKILL, "db-1", "db-2")
	c.Kubectl("delete pod db-0 db-1 db-2")
	c.logs("db-0", "It may not be safe to bootstrap", func() { c.Resume(all...) })
	template := c.Kubectl("get statefulset db -o jsonpath={.spec}")

	c.follow("bootstrap", "all-down")

	c.whole("1,2")
	require.JSONEq(t, template, c.Kubectl("get statefulset db -o jsonpath={.spec}"))
}

func TestMakePrimary(t *testing.T) {
	c := start(t)
	c.Stop(syscall.SIGKILL, "db-1", "db-2")
	c.reports("db-0", "wsrep_cluster_status", "non-Primary")
	c.follow("make-primary", "minority")
	c.reports("db-0", "wsrep_ready", "ON")
	c.must("db-0", "INSERT shop.orders (id) VALUES (2)")
	c.Resume(all...)
	c.whole("1,2")
}

func TestWaysToStayDown(t *testing.T) {
	c := start(t)
	empty := func(pods ...string) {
		c.Stop(syscall.SIGKILL, pods...)
		for _, pod := range pods {
			c.Wipe("data-" + pod)
		}
	}

	t.Log("a member with an empty volume takes a full copy")
	empty("db-2")
	c.Resume("db-2")
	c.whole("1")

	t.Log("one that resolves no name exits, until DNS is back")
	c.Stop(syscall.SIGTERM, "db-1")
	c.DNS("*", standin.NoSuchName)
	c.logs("db-1", "has ended", func() { c.Resume("db-1") })
	c.DNS("*", standin.Answered)
	c.whole("1")

	t.Log("one with a full disk leaves, and stays out until it is restarted")
	c.Fill("data-db-2")
	restarts := c.Restarts("db-2")
	for range 8 {
		c.must("db-0", "UPDATE shop.orders SET text = CONCAT(IFNULL(text, ''), REPEAT('x', 300000))")
	}
	c.reports("db-0", "wsrep_cluster_size", "2")
	c.Kubectl(`patch pvc data-db-2 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`)
	require.False(t, standin.Within(10*time.Second, func() bool { return c.Restarts("db-2") > restarts }))
	require.False(t, c.Ready("db-2"))

	t.Log("a first member that is empty and finds nobody behind the Service bootstraps a second cluster")
	c.Stop(syscall.SIGTERM, "db-0")
	c.Wipe("data-db-0")
	c.DNS("db.*", standin.NoSuchName)
	c.Resume("db-0")
	c.reports("db-0", "wsrep_ready", "ON")
	require.False(t, standin.Within(15*time.Second, func() bool {
		return c.must("db-0", "SHOW STATUS LIKE 'wsrep_cluster_size'") != "wsrep_cluster_size\t1"
	}))
	require.Empty(t, c.must("db-0", "SHOW DATABASES LIKE 'shop'"))
	require.Equal(t, "1", c.must("db-1", "SELECT id FROM shop.orders"))
	c.DNS("db.*", standin.Answered)

	t.Log("with all volumes empty, a member that no script tells to bootstrap exits")
	empty(all...)
	c.logs("db-1", "failed to reach primary view", func() { c.Resume("db-1") })
}
