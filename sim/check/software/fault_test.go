package software

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// A fault is found only in the images that have it, and what is missing only where everything is known.
func TestFaults(t *testing.T) {
	for _, c := range []struct {
		image, told string
		command     []string
		sure        bool
		effects     []Effect
	}{
		{"mysql:8.4", "", nil, true, []Effect{Exits}},
		{"mysql:8.4", "", nil, false, nil},
		{"mysql:8.4", "", []string{"mysqld"}, true, nil},
		{"mysql:8.4", "mysql_root_password=$(mysql_root_password)", nil, true, nil},
		{"mysql:8.4", "--default-authentication-plugin=mysql_native_password", nil, false, []Effect{Exits}},
		{"mysql", "--default-authentication-plugin=mysql_native_password", nil, false, []Effect{Exits}},
		{"mysql:8.0", "--default-authentication-plugin=mysql_native_password", nil, false, nil},
		{"mysql:ours", "--default-authentication-plugin=mysql_native_password", nil, false, nil},
		{"prom/prometheus:v2.55.0", "--storage.tsdb.retention=15d", nil, true, nil},
		{"prom/prometheus:v3.1.0", "--storage.tsdb.retention=15d", nil, true, []Effect{Exits}},
		{"prom/prometheus:v3.1.0", "--storage.tsdb.retention.time=15d", nil, true, nil},
		{"redis:7", "--requirepass x", []string{"PONG"}, true, []Effect{Exits}},
		{"redis:7", "--requirepass x\nrediscli_auth=x", []string{"PONG"}, true, nil},
		{"redis:7", "requirepass ${password}", nil, true, []Effect{Ignores}},
		{"redis:7", "sed s/x/y/ a > b\nrequirepass ${password}", nil, true, nil},
		{"elasticsearch:6.8.23", "", nil, true, []Effect{Splits}},
		{"elasticsearch:6.8.23", "discovery.zen.minimum_master_nodes=2", nil, true, nil},
		{"elasticsearch:6.8.23", "discovery.zen.minimum_master_nodes=1", nil, true, []Effect{Splits}},
		{"elasticsearch:8.12.0", "xpack.security.enabled=false\ncluster.initial_master_nodes=a-0.a,a-1.a\nnode.name=$(node.name)", nil, true, []Effect{Exits}},
		{"elasticsearch:8.12.0", "xpack.security.enabled=false\ncluster.initial_master_nodes=a-0.a,a-1.a\nnode.name=$(pod).a", nil, true, nil},
		{"elasticsearch:8.12.0", "xpack.security.enabled=false\ncluster.initial_master_nodes=a-0,a-1", nil, true, nil},
		{"elasticsearch:8.12.0", "cluster.initial_master_nodes=a-0,a-1", nil, true, []Effect{Exits}},
		{"opensearchproject/opensearch:2.15.0", "", nil, true, []Effect{Exits}},
		{"opensearchproject/opensearch:2.11.0", "", nil, true, nil},
		{"postgres:16", "", []string{"postgres", "-c", "wal_level=logical"}, true, []Effect{Exits}},
		{"postgres:16", "", []string{"/scripts/start.sh"}, true, nil},
		{"mariadb:11", "mariadb_root_password=x\ninnodb_flush_log_at_trx_commit = 0", nil, true, []Effect{Forgets}},
		{"mariadb:11", "mysql_user=app", nil, true, []Effect{Exits}},
	} {
		container := &corev1.Container{Image: c.image, Command: c.command}
		if slices.Contains(c.command, "PONG") {
			container.Command, container.ReadinessProbe = nil, &corev1.Probe{ProbeHandler: *execute([]string{"sh", "-c", "redis-cli ping | grep PONG"})}
		}
		var effects []Effect
		for _, f := range Of(container).Faults(container, c.told, 3, c.sure) {
			effects = append(effects, f.Effect)
		}
		require.Equal(t, c.effects, effects, c.image+" "+c.told)
	}
}

// From 18 on the official image of PostgreSQL, and what is built on it, ends if the volume is mounted where earlier ones had it.
func TestMounted(t *testing.T) {
	for image, want := range map[string]int{"postgres:18": 1, "postgres": 1, "postgis/postgis:18-3.6-alpine": 1, "postgres:17.2": 0, "example.com/postgres:18": 0} {
		c := &corev1.Container{Image: image, VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/var/lib/postgresql/data/"}}}
		require.Len(t, Of(c).Faults(c, "postgres_password=x", 1, true), want, image)
		require.Empty(t, Of(c).Faults(c, "postgres_password=x\npgdata=/var/lib/postgresql/data/pgdata", 1, true), image)
		c.VolumeMounts[0].MountPath = "/var/lib/postgresql"
		require.Empty(t, Of(c).Faults(c, "postgres_password=x", 1, true), image)
	}
}

// A container that says which database to set up has no other variables, whatever a ConfigMap has that nobody knows.
func TestVariablesKnown(t *testing.T) {
	for image, prefix := range map[string]string{"mysql:8.4": "MYSQL", "mariadb:11": "MARIADB", "postgres:17": "POSTGRES"} {
		c := &corev1.Container{Image: image, Env: []corev1.EnvVar{{Name: prefix + "_USER", Value: "app"}}}
		all := Of(c).Faults(c, strings.ToLower(prefix)+"_user=app", 1, false)
		require.Len(t, all, 1, image)
		require.False(t, all[0].Mild, image)
		c.EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{}}}
		require.Empty(t, Of(c).Faults(c, strings.ToLower(prefix)+"_user=app", 1, false), image)
	}
}
