package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// What the maintainers of databases say of roles, of new clusters and of where the data is decides what must change.
func TestRelational(t *testing.T) {
	const (
		patroni = "image: 'example.com/ours:1', env: [{name: PATRONI_SCOPE, value: db}], ports: [{containerPort: 5432}, {containerPort: 8008}], "
		script  = "image: 'mariadb:11', command: [bash, -c, 'if [ $HOSTNAME = db-0 ]CONDITION; then new=--wsrep-new-cluster; fi; exec mariadbd --wsrep-on=ON $new']"
	)
	for _, c := range []struct{ main, rule, severity, yaml string }{
		{patroni + "livenessProbe: {httpGet: {path: /master, port: 8008}}", "probe-kills-healthy", rules.Must, "path: /liveness"},
		{patroni + "livenessProbe: {httpGet: {path: /liveness, port: 8008}}", "probe-kills-healthy", "", ""},
		{patroni + "livenessProbe: {httpGet: {path: /liveness, port: 8008}}", "liveness-kills-start", "", ""},
		{patroni + "readinessProbe: {httpGet: {path: /master, port: 8008}}", "waits-for-itself", rules.Must, "path: /readiness"},
		{patroni + "readinessProbe: {httpGet: {path: /readiness, port: 8008}}", "waits-for-itself", "", ""},
		{strings.Replace(script, "CONDITION", "", 1), "founds-each-time", rules.Must, ""},
		{strings.Replace(script, "CONDITION", " && [ ! -d /var/lib/mysql/mysql ]", 1), "founds-each-time", "", ""},
		{"image: 'postgres:16', command: [postgres, -c, max_connections=200]", "does-not-start", rules.Must, "command: null    # remove it\nargs: [postgres, -c, max_connections=200]"},
		{"image: 'postgres:16', securityContext: {runAsUser: 999}, command: [postgres, -c, max_connections=200]", "does-not-start", "", ""},
		{"image: 'mysql:8.0', env: [{name: MYSQL_ROOT_PASSWORD, value: x}], args: [--read-only=ON, --relay-log=relay]", "separate-databases", rules.Must, "replicas: 1"},
		{"image: 'mysql:8.0', env: [{name: MYSQL_ROOT_PASSWORD, value: x}], args: [--read-only=ON]", "separate-databases", rules.Must, "replicas: 1"},
	} {
		severity, yaml := "", ""
		for _, a := range advised(t, strings.NewReplacer("REPLICAS", "3", "MAIN", c.main).Replace(keeping), "") {
			if a.Rule == c.rule {
				severity, yaml = a.Severity, a.YAML
			}
		}
		require.Equal(t, c.severity, severity, c.rule+": "+c.main)
		require.Contains(t, yaml, c.yaml, c.main)
	}
}

// What one server loses the other members of a cluster have, unless all go down.
func TestFlushesLate(t *testing.T) {
	const late = "image: 'example.com/mariadb-cluster:1', env: [{name: MYSQL_ROOT_PASSWORD, value: x}], args: [--innodb-flush-log-at-trx-commit=0"
	for main, why := range map[string]string{late + "]": "the last writes are lost", late + ", --wsrep-on=ON]": "The other members have these writes."} {
		replicas := map[bool]string{true: "3", false: "1"}[strings.Contains(main, "wsrep")]
		found := false
		for _, a := range advised(t, strings.NewReplacer("REPLICAS", replicas, "MAIN", main).Replace(keeping), "") {
			if a.Rule == "loses-writes" {
				require.Contains(t, a.Why, why)
				found = true
			}
			require.NotContains(t, a.Why, "MySQL", "it is a MariaDB")
		}
		require.True(t, found)
	}
}
