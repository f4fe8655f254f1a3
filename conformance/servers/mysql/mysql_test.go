package mysql

import (
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

// entrypoint does what that of the official image does with an empty volume. A new server tries to join for a minute, which the first
// start is spared: a test that empties a volume later leaves the file "emptied" there.
var entrypoint = `#!/bin/sh -e
if [ ! -d /var/lib/mysql/mysql ]; then
	cp -r ` + standin.Installed("mysql-empty") + `/data/. /var/lib/mysql
	password=$(printf %s "$MYSQL_ROOT_PASSWORD" | sed 's/\\/\\\\/g')
	printf '%s\n' "SET sql_log_bin=0;" "ALTER USER root@localhost IDENTIFIED BY '$password';" \
		"CREATE USER root@'%' IDENTIFIED BY '$password';" "GRANT ALL ON *.* TO root@'%';" >/tmp/init.sql
	set -- "$@" --init-file=/tmp/init.sql
	[ -e /var/lib/mysql/emptied ] || set -- "$@" --group-replication-start-on-boot=OFF
fi
exec "$@"`

func image(server string) standin.Image {
	return standin.Image{Servers: []string{server, "mysql", "mysql-empty"}, User: 999,
		Files: map[string]string{"/usr/local/bin/docker-entrypoint.sh": entrypoint, "/etc/my.cnf": `[client]
socket=/tmp/mysqld.sock
[mysqld]
socket=/tmp/mysqld.sock
pid_file=/tmp/mysqld.pid
datadir=/var/lib/mysql
mysqlx=OFF
skip_name_resolve
innodb_redo_log_capacity=8M
innodb_buffer_pool_size=32M
innodb_log_writer_threads=OFF
innodb_use_native_aio=OFF
!includedir /etc/mysql/conf.d/
`}}
}

var (
	images = standin.Images{"mysql:9.6": image("mysql"), "mysql:8.4": image("mysql-older")}
	all    = []string{"db-0", "db-1", "db-2"}
)

const (
	bootstrap = "SET GLOBAL group_replication_bootstrap_group=ON; START GROUP_REPLICATION; SET GLOBAL group_replication_bootstrap_group=OFF"
	members   = "SELECT GROUP_CONCAT(member_state ORDER BY member_host) FROM performance_schema.replication_group_members"
	primary   = "SELECT LEFT(member_host, 4) FROM performance_schema.replication_group_members WHERE member_role = 'PRIMARY'"
)

type group struct{ *standin.Cluster }

// start returns a group of three that has the order 1.
func start(t *testing.T) group {
	g := group{standin.Start(t, "testdata/group.yaml", images)}
	g.Until("all are Ready", func() bool { return g.Ready() })
	for _, pod := range all {
		g.answers(pod, "SELECT 1", "1")
		g.must(pod, "CHANGE REPLICATION SOURCE TO SOURCE_USER='copy', SOURCE_PASSWORD='copy' FOR CHANNEL 'group_replication_recovery'")
	}
	g.must("db-0", bootstrap)
	g.answers("db-0", "SELECT @@super_read_only", "0")
	g.must("db-0", "CREATE USER copy IDENTIFIED BY 'copy'; GRANT REPLICATION SLAVE ON *.* TO copy; "+
		"CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY, text LONGTEXT); INSERT shop.orders (id) VALUES (1)")
	g.must("db-1", "START GROUP_REPLICATION")
	g.must("db-2", "START GROUP_REPLICATION")
	g.whole("1")
	return g
}

func (g group) sql(pod, statement string) (string, error) {
	out, err := g.Sh(`kubectl -n shop exec ` + pod + ` -- sh -c 'MYSQL_PWD=$MYSQL_ROOT_PASSWORD timeout 40 mysql -uroot -NBe "$0"' "` + statement + `"`)
	return strings.TrimSpace(out), err
}

func (g group) must(pod, statement string) string {
	g.T.Helper()
	out, err := g.sql(pod, statement)
	require.NoError(g.T, err, out)
	return out
}

func (g group) answers(pod, query, want string) {
	g.T.Helper()
	g.Until(pod+" answers "+want+" to "+query, func() bool {
		out, _ := g.sql(pod, query)
		if out != want {
			time.Sleep(2 * time.Second)
		}
		return out == want
	})
}

// whole waits until all three are one group with these orders, and checks that no switch was left on.
func (g group) whole(orders string) {
	g.T.Helper()
	for _, pod := range all {
		g.answers(pod, members, "ONLINE,ONLINE,ONLINE")
		g.answers(pod, "SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders", orders)
		require.Equal(g.T, "0", g.must(pod, "SELECT CONCAT(@@group_replication_bootstrap_group, IFNULL(@@group_replication_force_members, ''))"))
	}
}

var givenUp = regexp.MustCompile("Unable to start Group Replication on boot|Timeout on wait for view")

// givesUp starts servers, and waits until they have failed to join. They then take writes alone.
func (g group) givesUp(pods ...string) {
	g.T.Helper()
	before := map[string]int{}
	for _, pod := range pods {
		before[pod] = len(g.Log(pod))
	}
	g.Resume(pods...)
	for _, pod := range pods {
		g.Until(pod+" gives up", func() bool { return givenUp.MatchString(g.Log(pod)[before[pod]:]) })
		g.answers(pod, "SELECT @@super_read_only", "0")
	}
}

func (g group) follow(runbook, variant string) {
	g.T.Helper()
	g.Follow("mysql/"+runbook, g.must("db-0", "SELECT VERSION()"), "--variant", variant)
}

func (g group) empty(pods ...string) {
	g.Stop(syscall.SIGKILL, pods...)
	for _, pod := range pods {
		g.Wipe("data-" + pod)
		require.NoError(g.T, os.WriteFile(g.Volume("data-"+pod)+"/emptied", nil, 0o644))
	}
}

func TestRunbooks(t *testing.T) {
	g := start(t)

	t.Log("a server has left the group")
	g.must("db-2", "STOP GROUP_REPLICATION")
	g.must("db-0", "INSERT shop.orders (id) VALUES (2)")
	g.follow("rejoin", "given-up")
	g.whole("1,2")

	t.Log("a server with an empty volume cannot join by itself")
	g.must("db-2", "STOP GROUP_REPLICATION")
	g.empty("db-2")
	g.Resume("db-2")
	g.answers("db-2", members, "ERROR")
	g.follow("clone", "emptied")
	g.whole("1,2")

	t.Log("a server has taken a write alone")
	g.must("db-2", "STOP GROUP_REPLICATION; SET GLOBAL read_only=OFF; INSERT shop.orders (id, text) VALUES (9, 'only here')")
	_, err := g.sql("db-2", "START GROUP_REPLICATION")
	require.Error(t, err)
	g.follow("clone", "emptied")
	g.whole("1,2")
	g.Must("grep -q 'only here' db-2-*.sql")

	t.Log("the majority is killed, and comes back")
	g.Stop(syscall.SIGKILL, "db-1", "db-2")
	g.givesUp("db-1", "db-2")
	g.follow("force-members", "minority")
	g.whole("1,2")

	t.Log("all come back with new addresses; unlike in the simulation, db-0 is behind")
	g.Stop(syscall.SIGTERM, "db-0")
	next := g.must("db-1", primary)
	g.answers(next, "SELECT @@super_read_only", "0")
	g.must(next, "INSERT shop.orders (id) VALUES (3)")
	g.Stop(syscall.SIGKILL, "db-1", "db-2")
	g.Kubectl("delete pod db-0 db-1 db-2")
	g.givesUp(all...)
	g.follow("bootstrap-group", "all-down")
	g.whole("1,2,3")
}

func TestWaysToStayDown(t *testing.T) {
	g := start(t)

	t.Log("a primary with a full disk waits for space and stays the primary or, if InnoDB meets it first, aborts")
	g.Fill("data-db-0")
	_, err := g.sql("db-0", "UPDATE shop.orders SET text = REPEAT(UUID(), 3000)")
	require.Error(t, err)
	if strings.Contains(g.Log("db-0"), "Waiting for someone to free space") {
		require.Equal(t, "db-0", g.must("db-1", primary))
	} else {
		require.Contains(t, g.Log("db-0"), "We intentionally generate a memory trap")
	}
	g.Kubectl(`patch pvc data-db-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`)
	g.whole("1")
	g.answers(g.must("db-1", primary), "UPDATE shop.orders SET text = 'small'", "")

	t.Log("a second bootstrap makes a second group")
	g.must("db-2", "STOP GROUP_REPLICATION; "+bootstrap)
	g.answers("db-2", members, "ONLINE")
	g.answers("db-0", members, "ONLINE,ONLINE")

	t.Log("a server that resolves no name gives up, and stays outside when DNS is back")
	g.Stop(syscall.SIGKILL, "db-2")
	g.DNS("*", standin.NoSuchName)
	g.Resume("db-2")
	g.answers("db-2", "SELECT 1", "1")
	time.Sleep(15 * time.Second)
	g.DNS("*", standin.Answered)
	require.False(t, standin.Within(15*time.Second, func() bool { return g.must("db-0", members) != "ONLINE,ONLINE" }))
	require.Equal(t, "0", g.must("db-2", "SELECT @@super_read_only"))

	t.Log("when the members of the group have lost their volumes, nobody bootstraps")
	g.empty("db-0", "db-1")
	g.givesUp("db-0", "db-1")
	require.NotContains(t, g.must("db-0", members), "ONLINE")

	t.Log("an older version refuses the data")
	g.Stop(syscall.SIGKILL, all...)
	old := g.IP("db-2")
	g.Kubectl("set image statefulset db mysql=mysql:8.4")
	g.Until("db-2 has a new pod", func() bool { return g.IP("db-2") != old })
	g.Resume("db-2")
	g.Until("db-2 refuses", func() bool { return strings.Contains(strings.ToLower(g.Log("db-2")), "downgrade") })
	require.False(t, g.Ready("db-2"))
}
