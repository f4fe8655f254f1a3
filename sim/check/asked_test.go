package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// Of a server of which nothing shows that it takes connections nobody can say what to ask: a headless Service may have a port that nobody opens.
func TestServersThatMayNotListen(t *testing.T) {
	const service = "metadata: {name: db}\nspec: {clusterIP: None, selector: {app: db}}"
	for _, c := range []struct{ container, service, asks string }{
		{`image: "backup:1"`, `clusterIP: None, selector: {app: db}, ports: [{port: 80}]`, ""},
		{`image: "backup:1"`, `selector: {app: db}, ports: [{port: 80}]`, ""},
		{`image: "ours:1"`, `selector: {app: db}, ports: [{name: dummy, port: 12345}]`, ""},
		{`image: "ours:1"`, `selector: {app: db}, ports: [{port: 80}]`, "port: 80"},
		{`image: "ours:1", ports: [{containerPort: 80}]`, `clusterIP: None, selector: {app: db}, ports: [{port: 80}]`, "port: 80"},
		{`image: "ours:1", ports: [{name: monitor, containerPort: 24220}, {name: forward, containerPort: 24224}]`, `selector: {app: db}, ports: [{name: monitor, port: 24220}, {name: forward, port: 24224}]`, "port: 24224"},
		// What Kafka advertises in variables that all share says nothing of where MySQL listens.
		{`image: "mysql:8.4", envFrom: [{configMapRef: {name: all}}], ports: [{containerPort: 3306}]`, `selector: {app: db}, ports: [{port: 3306}]`, "mysqladmin, ping"},
	} {
		manifest := strings.NewReplacer("replicas: 3", "replicas: 1", service, "metadata: {name: db}\nspec: {"+c.service+"}", "CONTAINER", c.container, `        - {name: exporter, image: "exporter:1", ports: [{containerPort: 9104}]}`+"\n", "").Replace(asking) + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, data: {KAFKA_LISTENERS_1: '//0.0.0.0:29092', KAFKA_ADVERTISED_LISTENERS_2: '//localhost:9092'}}\n"
		a := found(t, manifest, "no-readiness")
		require.Equal(t, c.asks == "", a == nil, c.container+c.service)
		if a != nil {
			require.Contains(t, a.YAML, c.asks, a.What)
		}
	}
}

// Who follows a probe gets one that the image and the kubelet understand.
func TestCommandsThatProbesCanRun(t *testing.T) {
	const secret = `env: [{name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: s, key: k}}}], `
	for _, c := range []struct{ container, severity, says, yaml string }{
		{`image: "redis:7", ` + secret + `livenessProbe: {exec: {command: [redis-cli, -a, $(REDIS_PASSWORD), ping]}}`, rules.Should, "gets an empty string instead of $(REDIS_PASSWORD)", `command: [sh, -c, "redis-cli -a \"$REDIS_PASSWORD\" ping"]`},
		{`image: "ours:1", ` + secret + `livenessProbe: {exec: {command: [ask, $(REDIS_PASSWORD)]}}`, rules.Should, "gets an empty string", ""}, // which may have no shell
		{`image: "postgres:17", envFrom: [{secretRef: {name: s}}], livenessProbe: {exec: {command: [pg_isready, -U, $(POSTGRES_USER)]}}`, rules.Could, "gets the literal text $(POSTGRES_USER) instead of a value", `"pg_isready -U \"$POSTGRES_USER\""`},
		{`image: "postgres:17", envFrom: [{secretRef: {name: s}}], livenessProbe: {exec: {command: [sh, -c, "psql -U $(POSTGRES_USER) -h $(hostname)"]}}`, rules.Should, "an empty string instead of $(POSTGRES_USER)", `"psql -U $POSTGRES_USER -h $(hostname)"`},
		{`image: "ours:1", readinessProbe: {exec: {command: [bash, -c, exec, /ready.sh]}}`, rules.Should, "It always succeeds", "command: [bash, /ready.sh]"},
	} {
		a := adviceOn(t, "command-words", c.container)
		require.Equal(t, c.severity, a.Severity, c.container)
		require.Contains(t, a.What+a.Why, c.says)
		require.Contains(t, a.YAML, c.yaml)
		require.Equal(t, c.yaml == "", a.YAML == "", a.YAML)
	}
}

// A single member is configured to become several only if these would start.
func TestMoreMembersOfZooKeeper(t *testing.T) {
	for servers, yaml := range map[string]string{"server.1=db-0.db:2888:3888": "", "server.1=db-0.db:2888:3888 server.$ZOO_MY_ID=0.0.0.0": "", "server.1=db-0.db:2888:3888 server.2=db-1.db:2888:3888 server.3=db-2.db:2888:3888": "replicas: 3"} {
		manifest := strings.NewReplacer("replicas: 3", "replicas: 1", "CONTAINER", `image: "zookeeper:3.9", env: [{name: ZOO_SERVERS, value: "`+servers+`"}], command: [sh, -c, "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"]`).Replace(asking)
		a := found(t, manifest, "one-replica")
		require.Equal(t, yaml, a.YAML, a.What)
		require.Equal(t, yaml == "", strings.Contains(a.What, "server list"), a.What)
		require.Contains(t, a.Why, "one member at a time")
	}
	for servers, yaml := range map[string]string{"db-0.db:2888:3888": "", "db-0.db:2888:3888;db-1.db:2888:3888;db-2.db:2888:3888": "replicas: 3"} { // as Confluent's image has it
		manifest := strings.NewReplacer("replicas: 3", "replicas: 1", "CONTAINER", `image: "confluentinc/cp-zookeeper:7.6.0", env: [{name: ZOOKEEPER_SERVERS, value: "`+servers+`"}], command: [sh, -c, "export ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /etc/confluent/docker/run"]`).Replace(asking)
		require.Equal(t, yaml, found(t, manifest, "one-replica").YAML, servers)
	}
}

// A single pod is always made from the new template, since the status of its set does not count a pod that ends.
func TestOldTemplateOfOnePod(t *testing.T) {
	manifest := strings.NewReplacer("CONTAINER", `image: "ours:1"`, "serviceName: db", "serviceName: db\n  updateStrategy: {type: RollingUpdate}").Replace(asking)
	require.NotNil(t, found(t, manifest, "old-template"))
	require.Nil(t, found(t, strings.Replace(manifest, "replicas: 3", "replicas: 1", 1), "old-template"))
}
