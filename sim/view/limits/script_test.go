package limits_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/limits"
)

func TestStartScripts(t *testing.T) {
	const (
		updates = "if [ -e /data/member ]; then etcdctl --user root:secret member update $(cat /data/id); fi; exec etcd"
		adds    = "if [ ! -e /data/member ]; then etcdctl member list; etcdctl member add $HOSTNAME; fi; exec etcd"
		asks    = "M=$(redis-cli -a secret -h db -p 26379 sentinel get-master-addr-by-name mymaster); exec redis-server"
		picks   = "if [ -n \"$(getent ahosts db)\" ]; then " + asks + "; fi; exec redis-server"
		repairs = "M=$(redis-cli -h db sentinel get-master-addr-by-name m) || exec redis-server; redis-cli sentinel failover m; exec redis-server"

		one, two = "{at: 150s, kubectl: delete pod db-1}", "{at: 150s, kubectl: delete pod db-0 db-1}"
		all      = "{at: 150s, kubectl: delete pod -l app=db}"
		primary  = "{at: 150s, kubectl: delete pod db-0}"
		rolls    = "{at: 150s, kubectl: rollout restart sts/db}"
		empties  = "{at: 149s, kubectl: delete pvc data-db-1 --wait=false}, " + one
	)
	for _, c := range []struct{ process, script, steps, want string }{
		{"etcd", updates, one, ""},
		{"etcd", updates, rolls, ""},
		{"etcd", updates, empties, ""},
		{"etcd", updates, two, `db-0 starts again without a quorum of the others, and its start script runs "etcdctl member update"`},
		{"etcd", adds, two, ""},
		{"etcd", adds, empties, ""},
		{"sentinel", asks, primary, ""},
		{"sentinel", picks, one, ""},
		{"sentinel", picks, rolls, ""},
		{"sentinel", picks, primary, `db-0 starts again while there is no primary, and its start script runs "getent ahosts db"`},
		{"sentinel", repairs, primary, `while there is no primary, and its start script runs "redis-cli sentinel failover"`},
		{"zookeeper", "getent hosts $(hostname -f); nc -z other 80; exec zkServer.sh start-foreground", all, ""},
		{"zookeeper", "until echo > /dev/tcp/db-2.db/2181; do sleep 1; done; exec zkServer.sh", all, "while all other members are down"},
		{"zookeeper", "/usr/local/bin/start.sh", one, ""},
		{"zookeeper", "/usr/local/bin/start.sh", two, `runs "start.sh", which sim cannot read`},
		{"zookeeper", "preStop: zkCli.sh reconfig -remove 1", two, `its preStop hook has run "zkCli.sh reconfig"`},
		{"etcd", "preStop: etcdctl member remove 1", two, ""},
		{"cassandra", "nodetool -h db-0.db status; exec cassandra -f", empties, `without its data, and its start script runs "nodetool status"`},
		{"mongodb", "mongod & mongosh --eval 'db.createUser()'; wait", all, ""},
		{"mongodb", "mongod & mongosh --eval 'rs.reconfig(c, {force: true})'; wait", all, `runs "mongosh rs.reconfig"`},
	} {
		manifests := strings.Replace(fmt.Sprintf(set, "db", "db:1", "bash, -c, "+strconv.Quote(c.script)), "args:", "command:", 1)
		if hook, is := strings.CutPrefix(c.script, "preStop: "); is {
			manifests = strings.Replace(fmt.Sprintf(set, "db", "db:1", ""), "args: []", "lifecycle: {preStop: {exec: {command: [sh, -c, "+hook+"]}}}", 1)
		}
		manifests = strings.Replace(manifests, "replicas: 3,", "replicas: 3, minReadySeconds: 15,", 1)
		text := "title: test\nfor: 5m\nmanifests:\n" + manifests + "runs: {db: " + c.process + "}\nsteps: [" + c.steps + "]\n"
		s, err := scenarios.Parse("test.yaml", []byte(text), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		what := ""
		for _, gap := range limits.Find(rec) {
			if gap.Situation == limits.StartScript {
				what = gap.What
			}
		}
		assert.Equal(t, c.want == "", what == "", "%v: %s", c, what)
		assert.Contains(t, what, c.want, c)
		assert.NotContains(t, what, "secret")
	}
}
