package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// An init container or a hook that needs its own set keeps it from starting.
func TestStepsThatNeedTheirOwnPod(t *testing.T) {
	const server = `image: "postgres:17"`
	prepared := func(script, fields string) string {
		return strings.NewReplacer("CONTAINER", server, "      containers:", `      initContainers: [{name: setup, image: "tools:1", `+fields+`command: [sh, -c, '`+script+`']}]`+"\n      containers:").Replace(asking)
	}
	hooked := func(script string) string {
		return strings.Replace(asking, "CONTAINER", server+`, lifecycle: {postStart: {exec: {command: [sh, -c, '`+script+`']}}}`, 1)
	}
	const first = `[ $HOSTNAME = db-0 ] || exit 0; until ourctl ping db:5432; do sleep 1; done`
	for manifest, says := range map[string]string{
		prepared(`until ourctl ping http://127.0.0.1:5432; do sleep 1; done`, ""): "the init container setup needs an answer from localhost:5432",
		prepared(`psql -h db -c "create database shop"`, ""):                      "db:5432, which routes only to the pods of this set",
		prepared(first, ""): "db:5432",
		strings.Replace(prepared(first, ""), "  replicas: 3", "  replicas: 3\n  podManagementPolicy: Parallel", 1): "",
		prepared(`until curl http://localhost:15021; do sleep 1; done`, ""):                                        "", // a proxy that is injected
		prepared(`until pg_isready -h localhost; do sleep 1; done`, "restartPolicy: Always, "):                     "",
		prepared(`until pg_isready -h other; do sleep 1; done`, ""):                                                "",
		hooked(`until pg_isready -h db; do sleep 1; done`):                                                         "the postStart hook of db needs an answer from db:5432",
		hooked(`until pg_isready -h localhost; do sleep 1; done`):                                                  "",
	} {
		a := found(t, manifest, "waits-for-itself")
		require.Equal(t, says != "", a != nil, manifest)
		if a != nil {
			require.Contains(t, a.What, says)
		}
	}
}

// pg_isready asks nobody if it has no user name, or cannot read its arguments.
func TestIsReadyThatAlwaysFails(t *testing.T) {
	const secret = `, env: [{name: WHO, valueFrom: {secretKeyRef: {name: db, key: user}}}]`
	for _, c := range []struct{ image, user, command, env, severity string }{
		{"17-alpine", "999", `pg_isready, -U, "$(WHO)"`, secret, rules.Must},
		{"17", "999", `pg_isready, -U, "$(WHO)"`, secret, rules.Could},
		{"17", "1000", `pg_isready, -q`, "", rules.Must},
		{"17", "70", `sh, -c, "exec pg_isready -h localhost"`, "", rules.Must},
		{"17", "1000", `pg_isready`, ", env: [{name: PGUSER, value: shop}]", ""},
		{"17", "1000", `sh, -c, "pg_isready -U $WHO"`, secret, ""},
		{"17", "999", `sh, -c, "pg_isready -U $(WHO) -d shop"`, secret, rules.Must},
	} {
		server := `image: "postgres:` + c.image + `", securityContext: {runAsUser: ` + c.user + `}, readinessProbe: {exec: {command: [` + c.command + `]}}` + c.env
		a := found(t, strings.Replace(asking, "CONTAINER", server, 1), "command-words")
		require.Equal(t, c.severity != "", a != nil, server)
		if a != nil {
			require.Equal(t, c.severity, a.Severity, server)
			require.Contains(t, a.YAML, "-U ", server)
		}
	}
}

// Nobody is configured to remove pods that a sidecar may have joined.
func TestSidecarThatMayJoin(t *testing.T) {
	manifest := strings.Replace(asking, "CONTAINER", `image: "redis:7"`, 1)
	require.Contains(t, found(t, manifest, "separate-databases").YAML, "replicas: 1")
	a := found(t, strings.Replace(manifest, "exporter:1", "example.com/make-replica:1", 1), "separate-databases")
	require.Equal(t, []string{rules.Should, ""}, []string{a.Severity, a.YAML})
}

// The budget of other pods is not taken for the set.
func TestBudgetOfOthers(t *testing.T) {
	const budget = "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db-keeper}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: keeper}}}}"
	require.Contains(t, found(t, strings.Replace(asking, "CONTAINER", `image: "redis:7"`, 1)+budget, "no-budget").YAML, "kind: PodDisruptionBudget")
}

// A script of a ConfigMap that asks for a majority is not copied into a startupProbe: the first pod would never pass that.
func TestScriptThatAsksForMajority(t *testing.T) {
	const server = `image: "zookeeper:3.9", env: [{name: ZOO_SERVERS, value: "server.1=db-0.db:2888:3888 server.2=db-1.db:2888:3888 server.3=db-2.db:2888:3888"}],
          volumeMounts: [{name: scripts, mountPath: /scripts}], livenessProbe: {exec: {command: [sh, /scripts/alive]}}`
	manifest := strings.NewReplacer("CONTAINER", server, "      containers:", "      volumes: [{name: scripts, configMap: {name: scripts}}]\n      containers:").Replace(asking) +
		"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: scripts}, data: {alive: zkServer.sh status}}"
	require.Nil(t, found(t, manifest, "liveness-kills-start"))
	require.NotNil(t, found(t, manifest, "liveness-needs-quorum"))
}

// SQLite is a matter only on NFS.
func TestSQLiteOnNFS(t *testing.T) {
	for class, is := range map[string]bool{"nfs-client": true, "gp3": false} {
		manifest := strings.NewReplacer("CONTAINER", `image: "wiki:1", env: [{name: DB_TYPE, value: sqlite3}]`, "accessModes:", "storageClassName: "+class+", accessModes:").Replace(asking)
		require.Equal(t, is, found(t, manifest, "sqlite-on-nfs") != nil, class)
	}
}

// Settings with which a server is known to end.
func TestSettingsThatEndAServer(t *testing.T) {
	const thrift = `, command: [sh, -c, "cat > /etc/cassandra/cassandra.yaml <<END\ncluster_name: ours\nrpc_port: 9160\nEND\nexec cassandra -f"]`
	for server, says := range map[string]string{
		`image: "bitnamilegacy/zookeeper:3.9", env: [{name: ALLOW_ANONYMOUS_LOGIN, value: "no"}]`:                                "ZOO_ENABLE_AUTH",
		`image: "bitnamilegacy/zookeeper:3.9", env: [{name: ALLOW_ANONYMOUS_LOGIN, value: "yes"}]`:                               "",
		`image: "bitnamilegacy/zookeeper:3.9", env: [{name: ZOO_ENABLE_AUTH, valueFrom: {secretKeyRef: {name: db, key: auth}}}]`: "",
		`image: "cassandra:4.1"` + thrift:  "removed rpc_port",
		`image: "cassandra:3.11"` + thrift: "",
	} {
		a := found(t, strings.Replace(asking, "CONTAINER", server, 1), "does-not-start")
		require.Equal(t, says != "", a != nil, server)
		if a != nil {
			require.Contains(t, a.What, says)
		}
	}
}
