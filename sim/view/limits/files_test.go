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
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// restart plays a step on a set db that has its claim at /data and an emptyDir at /scratch.
func restart(t *testing.T, process, image, fields, step string) *sim.Recording {
	t.Helper()
	manifests := strings.NewReplacer("args: []", fields, "spec: {containers:", "spec: {volumes: [{name: scratch, emptyDir: {}}], containers:",
		"mountPath: /data}", "mountPath: /data}, {name: scratch, mountPath: /scratch}").Replace(fmt.Sprintf(set, "db", image, ""))
	text := "title: test\nfor: 4m\nmanifests:\n" + manifests + "runs: {db: " + process + "}\nsteps: [{at: 150s, " + step + "}]\n"
	s, err := scenarios.Parse("test.yaml", []byte(text), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

func whatOf(rec *sim.Recording, s limits.Situation) string {
	for _, gap := range limits.Find(rec) {
		if gap.Situation == s {
			return gap.What
		}
	}
	return ""
}

func TestFilesBesideTheVolume(t *testing.T) {
	const (
		deletes, all, kills = "kubectl: delete pod db-1", "kubectl: delete pod -l app=db", "kill: db-1"
		variable            = "env: [{name: ZONE, value: a}]"
		cluster             = `command: [redis-server, --cluster-enabled, "yes", --cluster-config-file, `
		log                 = "env: [{name: ZOO_DATA_LOG_DIR, value: /scratch}]"
	)
	for _, c := range []struct{ process, image, fields, step, want string }{
		{"mongodb", "bitnami/mongodb:7.0", variable, deletes, "db-1 starts again without /bitnami/mongodb, which is in the container"},
		{"mongodb", "bitnami/mongodb:7.0", variable, kills, "without /bitnami/mongodb"},
		{"mongodb", "bitnami/mongodb:7.0", "args: []", deletes, ""}, // a sketch
		{"mongodb", "mongo:7.0", variable, deletes, ""},             // the model loses the data itself
		{"mongodb", "own:1", "command: [mongod, --dbpath, /data/db]", deletes, ""},
		{"mongodb", "own:1", "command: [mongod, --dbpath, /scratch/db]", deletes, "without /scratch/db, which is in the emptyDir scratch"},
		{"redis-cluster", "redis:7.2", cluster + "/scratch/nodes.conf]", deletes, "without /scratch/nodes.conf, which is in the emptyDir"},
		{"redis-cluster", "redis:7.2", cluster + "/scratch/nodes.conf]", kills, ""},
		{"redis-cluster", "redis:7.2", cluster + "nodes.conf]", deletes, ""},
		{"zookeeper", "zookeeper:3.9", log, deletes, ""},
		{"zookeeper", "zookeeper:3.9", log, all, "without /scratch"},
	} {
		what := whatOf(restart(t, c.process, c.image, c.fields, c.step), limits.StrayFiles)
		assert.Equal(t, c.want == "", what == "", "%v: %s", c, what)
		assert.Contains(t, what, c.want, c)
	}
}

func TestWhatARestartRestsOn(t *testing.T) {
	const (
		hook = `, lifecycle: {preStop: {exec: {command: [sh, -c, "etcdctl member remove 1; rm -rf /data/etcd/*"]}}}`
		adds = "export ETCDCTL_ENDPOINTS=http://db-0.db:2379; if [ -d /data/etcd ] && [ ! -d /data/etcd/member ]; then " +
			"etcdctl member add $HOSTNAME; fi; exec etcd --data-dir /data/etcd"
		asks = "M=$(redis-cli -a secret -h db -p 26379 sentinel get-master-addr-by-name m); exec redis-server"
	)
	runs := func(script string) string { return "command: [bash, -ec, " + strconv.Quote(script) + "]" }
	for _, c := range []struct {
		process, fields, pod, want string
		decided                    bool
	}{
		{"etcd", runs(adds) + hook, "db-0", `its start script sends "etcdctl member add" only to db-0 itself`, false},
		{"etcd", runs(adds) + hook, "db-1", `its preStop hook ("etcdctl member remove") and its start script ("etcdctl member add")`, true},
		{"etcd", runs("exec etcd"), "db-0", "", true},
		{"sentinel", runs(asks), "db-1", `Assumed: db-1 gets through its start script ("redis-cli sentinel get-master-addr-by-name")`, true},
		{"cassandra", `env: [{name: MGMT_API_EXPLICIT_START, value: "true"}]`, "db-1", "started by an operator", true},
		{"cassandra", "command: [/bin/agent]", "db-1", `started by "agent"`, true},
		{"cassandra", "command: [sleep, infinity]", "db-1", "started by somebody else", true},
		{"cassandra", "command: [cassandra, -f]", "db-1", "", true},
	} {
		told, said := narration.Of(story.Of(restart(t, c.process, "db:1", c.fields, "kubectl: delete pod "+c.pod))), ""
		for _, m := range told.Moments {
			if strings.HasPrefix(m.Text, "Assumed:") || strings.HasPrefix(m.Text, "Not simulated:") {
				said += m.Text
			}
		}
		assert.Equal(t, c.want == "", said == "", "%v: %s", c, said)
		assert.Contains(t, said, c.want, c)
		assert.Equal(t, c.decided, told.Outcome.NotSimulated == nil, c)
	}
}
