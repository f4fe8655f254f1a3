// Package card holds the commands that sim check prints for one server against that server: probes, dumps, and the options of backups.
package card

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/conformance/servers/standin"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

func TestMain(m *testing.M) { standin.Main(m) }

const password = "opensesame"

// server is a manifest, and what its image would do with it.
type server struct {
	profile string
	profile.Example
	servers []string
	starts  string // the image's entrypoint, as a script that gets the arguments
	user    int64
	env     []string
	port    int32   // of an HTTP probe that names none
	writes  string  // leaves the word needle in the database
	alike   []other // whose probes ask the same server
	also    string  // further commands that fixes and notes name; it has to succeed
}

// other is another profile or image.
type other struct{ profile, image string }

const (
	mysqlData = `create database shop; create table shop.t (v text); insert into shop.t values ("needle")`
	mongoUser = `db.getSiblingDB("admin").createUser({user: "root", pwd: "` + password + `", roles: ["root"]})`
)

var servers = map[string]server{
	"redis": {profile: "redis", Example: profile.Example{Image: "redis:8.8"}, servers: []string{"redis"}, starts: `exec redis-server --dir /tmp`,
		also: `redis-cli config set appendonly yes | grep OK; until redis-cli info persistence | grep aof_rewrite_in_progress:0; do sleep 1; done`},
	"redis with a password in a variable": {profile: "redis", servers: []string{"redis"}, Example: profile.Example{Image: "redis:8.8",
		Env: map[string]string{"SECRET": password}, Command: []string{"redis-server", "--requirepass", "$(SECRET)"}}},
	"redis at another port": {profile: "redis", servers: []string{"redis"},
		Example: profile.Example{Image: "redis:8.8", Command: []string{"redis-server", "--port", "6380"}}},
	"redis with a password in a flag": {profile: "redis", servers: []string{"redis"},
		Example: profile.Example{Image: "redis:8.8", Command: []string{"redis-server", "--requirepass", password}}},
	"valkey": {profile: "redis", Example: profile.Example{Image: "valkey/valkey:9.1"}, servers: []string{"valkey"}, starts: `exec valkey-server --dir /tmp`},
	"sentinel": {profile: "redis-sentinel", servers: []string{"redis"},
		Example: profile.Example{Image: "redis:8.8", Script: "touch /tmp/s.conf; exec redis-sentinel /tmp/s.conf"}},
	"valkey's sentinel": {profile: "redis-sentinel", servers: []string{"valkey"},
		Example: profile.Example{Image: "valkey/valkey:9.1", Script: "touch /tmp/s.conf; exec valkey-sentinel /tmp/s.conf"}},
	"mysql": {profile: "mysql", Example: profile.Example{Image: "mysql:9.6", Env: map[string]string{"MYSQL_ROOT_PASSWORD": password}}, servers: []string{"mysql"}, user: 999,
		starts: `echo "alter user root@localhost identified by '$MYSQL_ROOT_PASSWORD';" >/tmp/init.sql
			set -- --datadir=/tmp/data --performance-schema=OFF --skip-log-bin; mysqld --initialize-insecure "$@"; exec mysqld "$@" --init-file=/tmp/init.sql`,
		alike:  []other{{"mariadb-galera", "percona/percona-xtradb-cluster:8.0"}},
		writes: `MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql -uroot -e '` + mysqlData + `'`,
		also:   `MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysqldump --column-statistics=0 --single-transaction -uroot shop | grep needle`},
	"mariadb": {profile: "mariadb", Example: profile.Example{Image: "mariadb:10.11", Env: map[string]string{"MARIADB_ROOT_PASSWORD": password}}, servers: []string{"mariadb"}, user: 999,
		env: []string{"LD_LIBRARY_PATH=" + standin.Installed("mariadb") + "/lib/x86_64-linux-gnu"},
		starts: `echo "alter user root@localhost identified by '$MARIADB_ROOT_PASSWORD';" >/tmp/init.sql; mkdir -p /run/mysqld
			set -- --no-defaults --basedir=` + standin.Installed("mariadb") + ` --datadir=/tmp/data --innodb-log-file-size=8M; mariadb-install-db "$@"; exec mariadbd "$@" --init-file=/tmp/init.sql`,
		alike:  []other{{"mariadb", "mariadb:11.4"}, {"mariadb", "mariadb:latest"}, {"mariadb-galera", "mariadb:11.4"}},
		writes: `MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb -uroot -e '` + mysqlData + `'`,
		also:   `MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb-dump --single-transaction -uroot shop | grep needle; mariadb-admin ping -h 127.0.0.1 --skip-ssl`},
	"postgresql": {profile: "postgresql", servers: []string{"postgresql"}, user: 999,
		Example: profile.Example{Image: "postgres:18", Env: map[string]string{"POSTGRES_USER": "shop", "POSTGRES_PASSWORD": password}},
		starts: `echo "$POSTGRES_PASSWORD" >/tmp/password; initdb -D /tmp/data -U shop --pwfile /tmp/password --auth-local trust --auth-host scram-sha-256
			exec postgres -D /tmp/data`,
		alike:  []other{{"patroni", "patroni:4"}, {"stolon", "sorintlab/stolon:v0.17.0-pg13"}},
		writes: `psql -U shop postgres -c "create table t as select 'needle' v"`,
		also: `cd /tmp; pg_dump -U shop postgres >text; pg_dump -Fc -U shop postgres >archive; createdb -U shop copy
			psql -U shop -d copy -f text; pg_restore --clean --if-exists -U shop -d copy archive; psql -U shop copy -c "table t" | grep needle`},
	"mongodb": {profile: "mongodb", servers: []string{"mongodb", "mongosh", "mongo-tools"},
		Example: profile.Example{Image: "mongo:8.3", Env: map[string]string{"MONGO_INITDB_ROOT_USERNAME": "root", "MONGO_INITDB_ROOT_PASSWORD": password}},
		starts:  `mkdir /tmp/data; echo "mongosh: {forceDisableTelemetry: true}" >/etc/mongosh.conf; exec mongod --dbpath /tmp/data --auth`,
		alike:   []other{{"mongodb", "mongo:latest"}, {"mongos", "mongo:8.3"}},
		writes:  `mongosh --quiet --eval '` + mongoUser + `; db.getSiblingDB("admin").auth("root", "` + password + `"); db.t.insertOne({v: "needle"})'`},
	"mongodb with the old shell": {profile: "mongodb", servers: []string{"mongodb-5", "mongo-tools"}, Example: profile.Example{Image: "mongo:5.0"},
		starts: `mkdir /tmp/data; exec mongod --dbpath /tmp/data --enableFreeMonitoring off`,
		writes: `mongo --quiet --eval 'db.t.insertOne({v: "needle"})'`, alike: []other{{"mongodb", "mongo:latest"}}},
	"rabbitmq": {profile: "rabbitmq", Example: profile.Example{Image: "rabbitmq:4.2"}, servers: []string{"rabbitmq"},
		starts: `RABBITMQ_MNESIA_BASE=/tmp/data RABBITMQ_LOG_BASE=/tmp RABBITMQ_LOGS=- exec rabbitmq-server`, port: 5672},
	"etcd":       {profile: "etcd", Example: profile.Example{Image: "quay.io/coreos/etcd:v3.7.4"}, servers: []string{"etcd"}, port: 2379, starts: `exec etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://db-0:2379`},
	"nats":       {profile: "nats", Example: profile.Example{Image: "nats:2"}, servers: []string{"nats"}, starts: `exec nats-server -m 8222`, port: 8222},
	"prometheus": {profile: "prometheus", Example: profile.Example{Image: "prom/prometheus:v3.0.0"}, servers: []string{"prometheus"}, port: 9090, starts: `echo "global: {}" >prometheus.yml; exec prometheus`},
}

// A probe succeeds once the server serves, and fails while that hangs. A dump has the data.
func TestCommands(t *testing.T) {
	for name, s := range servers {
		t.Run(name, func(t *testing.T) {
			read, err := s.Server(profile.Builtin().Get(s.profile))
			require.NoError(t, err)
			c := s.start(t, read.Profile)
			c.Until("the container runs", func() bool { return c.Ready() })
			alive, _ := read.Offered(profile.Lives)
			serves, _ := read.Offered(profile.Serves)
			c.Until("the readinessProbe succeeds", func() bool { return s.passes(c, cmp.Or(serves, alive), time.Minute) })
			require.True(t, s.passes(c, alive, time.Minute), "the livenessProbe fails while the server serves")

			if dump := read.Fact(fact.Dump).Value; dump != "" {
				c.Until("it takes a write", func() bool { _, err := c.Sh(inPod("sh", "-ec", s.writes)); return err == nil })
				c.Must("kubectl exec db-0 -- sh -c '" + dump + "' > db-0.dump; grep -a needle db-0.dump")
			} else {
				require.Empty(t, s.writes, "the card offers no dump")
			}
			c.Must(inPod("sh", "-ec", s.also))
			for _, o := range s.alike {
				example := profile.Example{Image: o.image, Env: s.Env}
				read, err := example.Server(profile.Builtin().Get(o.profile))
				require.NoError(t, err)
				serves, _ := read.Offered(profile.Serves)
				c.Must(inPod(serves.Exec.Command...))
			}

			c.Signal(syscall.SIGSTOP, "db-0")
			require.False(t, s.passes(c, alive, 8*time.Second), "the livenessProbe succeeds while the server hangs")
		})
	}
}

func TestEachProfileWithACommandIsRun(t *testing.T) {
	var run []string
	for _, s := range servers {
		run = append(run, s.profile)
		for _, o := range s.alike {
			run = append(run, o.profile)
		}
	}
	require.Subset(t, run, profile.Gather(profile.Builtin(), func(p *profile.Profile) []string {
		if slices.ContainsFunc(p.Probes.Offers, func(o profile.Offer) bool { return o.Command+o.Script != "" }) {
			return []string{p.ID}
		}
		return nil
	}))
}

func (s *server) start(t *testing.T, p *profile.Profile) *standin.Cluster {
	set, _, err := s.Objects(p)
	require.NoError(t, err)
	set.Kind, set.Spec.Template.Labels = "StatefulSet", map[string]string{"app": "db"}
	set.Spec.Selector = &metav1.LabelSelector{MatchLabels: set.Spec.Template.Labels}
	text, err := json.Marshal(map[string]any{"manifests": []any{set}})
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "scenario.yaml")
	require.NoError(t, os.WriteFile(file, text, 0o644))
	return standin.Start(t, file, standin.Images{s.Image: {Servers: s.servers, Entrypoint: []string{"sh", "-ec", s.starts}, User: s.user, Env: s.env}})
}

func inPod(words ...string) string { return "kubectl exec db-0 --" + quoted(words) }

func quoted(words []string) (line string) {
	for _, word := range words {
		line += " '" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	return line
}

// passes asks as the kubelet does (pkg/probe/exec/exec.go and pkg/probe/http/http.go).
func (s *server) passes(c *standin.Cluster, ask *corev1.ProbeHandler, limit time.Duration) bool {
	if ask.Exec != nil {
		_, err := c.Sh(inPod(append([]string{"timeout", "-s", "KILL", fmt.Sprint(limit.Seconds())}, ask.Exec.Command...)...))
		return err == nil
	}
	client := http.Client{Timeout: limit, Transport: &http.Transport{DisableKeepAlives: true}}
	answer, err := client.Get(fmt.Sprintf("http://%s:%d%s", cmp.Or(c.IP("db-0"), "127.0.0.1"), cmp.Or(ask.HTTPGet.Port.IntVal, s.port), ask.HTTPGet.Path))
	return err == nil && answer.Body.Close() == nil && answer.StatusCode < http.StatusBadRequest
}
