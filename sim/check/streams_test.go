package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// streaming is NATS with the settings that stand in its place, and the names of three servers.
func streaming(replicas, settings string) string {
	const main = `image: "nats:2.11", args: [--config, /conf/nats.conf], readinessProbe: {httpGet: {port: 8222, path: /healthz}}`
	manifest := strings.Replace(memberOf(replicas, main), "volumeMounts: [", "volumeMounts: [{name: conf, mountPath: /conf}, ", 1)
	manifest = strings.Replace(manifest, "    spec:\n", "    spec:\n      volumes: [{name: conf, configMap: {name: conf}}]\n", 1)
	return manifest + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata:\n  nats.conf: |\n    " + settings + "\n"
}

const (
	streams = "jetstream { store_dir: /data }\n    "
	routes  = "cluster {\n      name: c\n      port: 6222\n      routes: [nats://db-0.db:6222, nats://db-1.db:6222, nats://db-2.db:6222]\n    }"
)

// A server with streams ends at once if it is in a cluster and has no name.
func TestNamelessServerOfStreams(t *testing.T) {
	for settings, ends := range map[string]bool{
		streams + routes: true, "server_name: $HOSTNAME\n    " + streams + routes: false, routes: false, streams: false,
		"jetstream { enabled: false }\n    " + routes: false, "accounts { A { jetstream: enabled } }\n    " + routes: false,
	} {
		a := found(t, streaming("3", settings), "does-not-start")
		require.Equal(t, ends, a != nil, settings)
		if ends {
			require.Contains(t, a.What, "server_name")
		}
	}
}

// The leader of all streams takes a majority of the servers that are named, and so does being Ready.
func TestLeaderOfStreams(t *testing.T) {
	const named = "server_name: $HOSTNAME\n    " + streams + routes
	a := found(t, streaming("1", named), "does-not-start")
	require.Contains(t, a.What, "a majority of the 3 servers in its configuration, but there is 1 pod (fix: replicas: 3, or no cluster")
	a = found(t, streaming("1", named), "one-replica")
	require.Contains(t, a.YAML, "replicas: 3    # then give each stream three replicas")
	require.Contains(t, a.YAML, "podManagementPolicy: Parallel", "the first would never be Ready")
	require.Equal(t, "which data has fewer copies", tipsOf(t, streaming("1", named))["one-replica"].Unknown)
	require.Nil(t, found(t, streaming("3", named), "does-not-start"))
	require.Contains(t, found(t, streaming("3", named), "waits-for-itself").What, "which needs 2 members")
	require.Nil(t, found(t, strings.Replace(streaming("3", named), "path: /healthz", "path: '/healthz?js-enabled-only=true'", 1), "waits-for-itself"))
}

// More members are no more copies where these are a setting of the data.
func TestCopiesOfKeyspaces(t *testing.T) {
	a := tipsOf(t, memberOf("1", `image: "cassandra:5.0", env: [{name: CASSANDRA_SEEDS, value: db-0.db}]`))["one-replica"]
	require.Contains(t, a.YAML, "replicas: 3    # then ALTER KEYSPACE with replication_factor 3")
	require.Equal(t, "which data has fewer copies", a.Unknown)
}

// What NATS is told by options alone counts as much as what stands in a file, and takes the place of the image's own file, which opens the monitoring.
func TestStreamsByOptions(t *testing.T) {
	const main = `image: "nats:2.11", args: [OPTIONS], readinessProbe: {httpGet: {port: 8222, path: /healthz}}`
	for options, ends := range map[string][]string{
		"--js, '--cluster=nats://0.0.0.0:6222', '--routes=nats://db-0.db:6222,nats://db-1.db:6222'":                                 {"server_name", "--http_port=8222"},
		"--js, '--cluster=nats://0.0.0.0:6222', '--routes=nats://db-0.db:6222,nats://db-1.db:6222', --name=$(POD_NAME), -m, '8222'": nil,
		"--js": {"--http_port=8222"},
		"--config, /etc/nats/nats-server.conf, --js": nil,
	} {
		manifest := memberOf("3", strings.Replace(main, "OPTIONS", options, 1))
		a := found(t, manifest, "does-not-start")
		require.Equal(t, ends == nil, a == nil, options)
		for _, option := range ends {
			require.Contains(t, a.What+a.YAML, option)
		}
		waits := found(t, manifest, "waits-for-itself")
		require.Equal(t, strings.Contains(options, "--cluster="), waits != nil, options)
		if waits != nil { // a Service that clients use is to name Ready pods alone
			require.Contains(t, waits.YAML, "podManagementPolicy: Parallel")
			require.Contains(t, found(t, strings.Replace(manifest, "clusterIP: None, ", "", 1), "waits-for-itself").YAML, "path: /healthz?js-enabled-only=true")
		}
	}
}
