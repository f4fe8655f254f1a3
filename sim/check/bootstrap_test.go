package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// searching is a set of Elasticsearch with its disk in the right place, and some variables.
func searching(replicas, image string, env ...string) string {
	return strings.Replace(memberOf(replicas, `image: "elasticsearch:`+image+`", env: [`+strings.Join(env, ", ")+"]"), "/data}", "/usr/share/elasticsearch/data}", 1)
}

const (
	seeds    = `{name: discovery.seed_hosts, value: db}`
	masters  = `{name: cluster.initial_master_nodes, value: "db-0,db-1,db-2"}`
	lone     = `{name: discovery.type, value: single-node}`
	open     = `{name: xpack.security.enabled, value: "false"}`
	guarded  = `{name: xpack.security.enabled, value: "true"}`
	password = `{name: ELASTIC_PASSWORD, valueFrom: {secretKeyRef: {name: s, key: k}}}`
	encrypts = `{name: xpack.security.transport.ssl.enabled, value: "true"}`
	atHome   = `{name: network.host, value: 127.0.0.1}`
)

// Where other nodes may reach one of Elasticsearch, it ends if it does not know them, or if it wants to know who asks and its connections are open.
func TestElasticsearchThatDoesNotStart(t *testing.T) {
	for _, c := range []struct{ manifest, says, yaml string }{
		{searching("3", "8.7.0", seeds, masters), "Transport SSL must be enabled", "env:    # in the existing list\n  - {name: xpack.security.enabled, value: \"false\"}"},
		{searching("3", "8.7.0", seeds, masters, password), "certificates for the nodes", ""},
		{searching("3", "8.7.0", seeds, masters, guarded), "certificates for the nodes", ""},
		{searching("3", "8.7.0", seeds, masters, open), "", ""},
		{searching("3", "8.7.0", seeds, masters, guarded, encrypts), "", ""},
		{searching("3", "8.7.0", seeds, masters, atHome), "", ""},
		{searching("3", "7.17.0", seeds, masters), "", ""},
		{searching("3", "7.17.0", seeds, masters, guarded), "no transport certificates", ""},
		{searching("1", "8.7.0", seeds), "Transport SSL must be enabled", "xpack.security.enabled"},
		{searching("1", "8.7.0", open), "unsuitable for production use", "{name: discovery.type, value: single-node}"},
		{searching("1", "7.17.0", open), "unsuitable for production use", "{name: discovery.type, value: single-node}"},
		{searching("1", "8.7.0", lone), "", ""},
		{searching("1", "8.7.0", lone, masters), "initial_master_nodes and discovery.type", ""},
		{searching("1", "8.7.0", `{name: A, value: b}`), "loses them with its container", "{name: xpack.security.enabled, value: \"false\"}"},
		{searching("1", "8.7.0", password), "loses them with its container", "{name: xpack.security.enabled, value: \"true\"}"},
	} {
		a := found(t, c.manifest, "does-not-start")
		if c.says == "" {
			require.Nil(t, a, c.manifest)
			continue
		}
		require.NotNil(t, a, c.manifest)
		require.Equal(t, rules.Must, a.Severity)
		require.Contains(t, a.What, c.says)
		require.Contains(t, a.YAML, c.yaml)
		require.Equal(t, c.yaml == "", a.YAML == "", a.YAML)
	}
	require.Contains(t, found(t, searching("1", "8.7.0", lone), "refuses-clients").Why, "clients need https until the first restart")
	require.Nil(t, found(t, searching("1", "8.7.0", lone, open), "refuses-clients"))
	require.Contains(t, found(t, memberOf("1", `image: "opensearchproject/opensearch:2.15.0", env: [`+lone+`, {name: DISABLE_INSTALL_DEMO_CONFIG, value: "true"}]`), "does-not-start").What, "neither node certificates")
}

// Certificates that a node has made itself are gone when its container restarts, and then it ends.
func TestElasticsearchThatStartsOnce(t *testing.T) {
	for _, c := range []struct{ manifest, start, kill string }{
		{searching("1", "8.7.0", `{name: A, value: b}`), Yes, No},
		{searching("1", "8.7.0", lone, open), Yes, Yes},
		{searching("3", "7.17.0", seeds, masters, guarded), Yes, ByHand},
		{searching("3", "8.7.0", seeds, masters), No, ""},
	} {
		got := cardOf(t, c.manifest, "kill")
		require.Equal(t, c.start, got.Results[0].Verdict, got.Results[0].Reason)
		if c.kill != "" {
			require.Equal(t, c.kill, got.Results[1].Verdict, got.Results[1].Reason)
		}
	}
}
