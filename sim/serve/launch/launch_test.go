package launch

import (
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
)

func TestListensOnLoopbackUnlessTold(t *testing.T) {
	for address, want := range map[string]string{"": "127.0.0.1 0", "6443": "127.0.0.1 6443", ":6443": "127.0.0.1 6443", "0.0.0.0:1": "0.0.0.0 1", "[::1]:1": "::1 1"} {
		host, port, err := hostAndPort(address)
		require.NoError(t, err)
		assert.Equal(t, want, host+" "+port)
	}
	url, public := urlOf(netip.MustParseAddrPort("[::]:6443"))
	assert.Equal(t, "http://127.0.0.1:6443", url)
	assert.True(t, public)

	first, err := Listen("")
	require.NoError(t, err)
	defer first.Close()
	assert.False(t, first.Public)
	_, err = Listen(first.Addr().String())
	assert.Error(t, err)
}

func TestFindTakesOnlyOurKubeconfig(t *testing.T) {
	ours, remove, err := writeKubeconfig("", serve.Kubeconfig("http://127.0.0.1:1", []string{"east", "west"}))
	require.NoError(t, err)
	theirs := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(theirs, []byte("current-context: live\nclusters: [{name: live, cluster: {server: 'http://127.0.0.1:1'}}]\n"+
		"contexts: [{name: live, context: {cluster: live, user: admin}}]\n"), 0o600))

	client, cluster, err := Find("", ours+string(filepath.ListSeparator)+theirs)
	require.NoError(t, err)
	assert.Equal(t, "http://127.0.0.1:1 east", client.URL+" "+cluster)
	_, _, err = Find("", theirs+string(filepath.ListSeparator)+ours)
	assert.ErrorContains(t, err, "is not a kubeconfig of sim serve, so nothing was sent")

	remove()
	assert.NoDirExists(t, filepath.Dir(ours))
}

func TestSources(t *testing.T) {
	empty, err := Source{}.Load()
	require.NoError(t, err)
	assert.Len(t, empty.Cluster.Nodes, 6)
	assert.True(t, empty.Served)

	piped, err := Source{Names: []string{"-"}, Stdin: strings.NewReader("for: 1m\nruns: {db: raft}\n")}.Load()
	require.NoError(t, err)
	assert.Equal(t, scenarios.Raft, piped.Runs["db"].Kind)

	piped, err = Source{Names: []string{"-"}, Stdin: strings.NewReader("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")}.Load()
	require.NoError(t, err)
	assert.Len(t, piped.Objects, 1)

	smaller, err := Source{Choice: scenarios.Choice{Set: []string{"cluster.nodesPerZone=1"}}}.Load()
	require.NoError(t, err)
	assert.Len(t, smaller.Cluster.Nodes, 3)
}

func TestAdviceNamesServe(t *testing.T) {
	file := filepath.Join(t.TempDir(), "kustomization.yaml")
	require.NoError(t, os.WriteFile(file, []byte("resources: [../base]\n"), 0o600))
	_, err := Source{Names: []string{file}}.Load()
	assert.ErrorContains(t, err, "then sim serve all.yaml")
}

func TestOpenExpectationDoesNotFailASession(t *testing.T) {
	rec := &sim.Recording{Expectations: []sim.Outcome{{Name: "somebody is paged", Open: true}}}
	text, held := Summary(rec)
	assert.True(t, held)
	assert.Contains(t, text, "only by sim run: somebody is paged")

	rec.Violations = []sim.Violation{{Invariant: "one-writer", Message: "two pods write"}}
	text, held = Summary(rec)
	assert.False(t, held)
	assert.Contains(t, text, "BROKEN: invariant one-writer: two pods write")
}

func TestSaveLosesNoSession(t *testing.T) {
	s, err := Source{}.Load()
	require.NoError(t, err)
	spare := t.TempDir()
	t.Setenv("TMPDIR", spare)
	t.Setenv("TMP", spare)
	file, err := Save(&sim.Recording{Scenario: s}, filepath.Join(spare, "gone", "today.yaml"))
	require.NoError(t, err)
	assert.Equal(t, filepath.Join(spare, "today.yaml"), file)
	again, err := Saved(file)
	require.NoError(t, err)
	assert.Equal(t, s.Cluster, again.Cluster)
}
