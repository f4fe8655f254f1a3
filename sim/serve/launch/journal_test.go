package launch

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
)

func journalIn(t *testing.T, name string) *Journal {
	return &Journal{Name: name, Seed: 3, Warn: func(err error) { t.Error(err) }}
}

// Wherever the process dies, the file has all steps that were written whole.
func TestJournalIsAlwaysAScenario(t *testing.T) {
	for _, start := range []string{"for: 1m\n", "for: 1h\nsteps: [{at: 50m, crash: node node-a}]\nexpect: [{finally: 'true'}]\n"} {
		s := piped(t, start)
		j := journalIn(t, filepath.Join(t.TempDir(), "session.yaml"))
		live, err := sim.Start(context.Background(), s, sim.LiveOptions{Seed: j.Seed, Paused: true, Journal: j})
		require.NoError(t, err)
		head, err := os.ReadFile(j.Name)
		require.NoError(t, err)
		for i := range 2 {
			require.NoError(t, live.Step(10*time.Minute))
			body := fmt.Appendf(nil, "{\"metadata\": {\"name\": \"c%d\"},\n\"data\": {\"a\": \"größe ${HOME}\"}}", i)
			require.NoError(t, live.Request("", api.Request{Method: "POST", Path: "/api/v1/namespaces/default/configmaps", Type: "application/json", Body: body}).Err())
		}
		text, err := os.ReadFile(j.Name)
		require.NoError(t, err)
		assert.False(t, IsLeftOver(j.Name), "it still runs")
		rec, err := live.End()
		require.NoError(t, err)

		var whole *scenarios.Scenario
		for end := len(head); end <= len(text); end++ {
			whole, err = scenarios.Parse("session.yaml", text[:end], nil)
			require.NoError(t, err, "%s", text[:end])
			require.Len(t, whole.Steps, strings.Count(string(text[:end]), "}\n")-len(s.Expect))
		}
		require.Len(t, whole.Steps, len(s.Steps)+2)
		require.Equal(t, 20*time.Minute+time.Second, whole.For)
		whole.For = rec.Scenario.For
		again, err := sim.Run(context.Background(), whole, sim.Options{Seed: j.Seed})
		require.NoError(t, err)
		assert.Equal(t, rec.Hash, again.Hash)
		j.Discard()
		assert.NoFileExists(t, j.Name)
	}
}

func TestJournalOverwritesOnlyItself(t *testing.T) {
	t.Chdir(t.TempDir())
	s := piped(t, "for: 1m\nname: today\n")
	died, next := journalIn(t, ""), journalIn(t, "")
	died.Begin(s)
	next.Begin(s)
	assert.Empty(t, next.LeftOver())
	died.close()
	assert.Equal(t, []string{"today-session.yaml"}, next.LeftOver())

	require.NoError(t, os.Rename("today-session-2.yaml", "moved"))
	require.NoError(t, os.WriteFile("today-session-2.yaml", []byte("mine"), 0o600))
	saved, err := next.Save(&sim.Recording{Scenario: s})
	require.NoError(t, err)
	assert.Equal(t, "today-session-3.yaml", saved)
	assert.False(t, IsLeftOver(saved))
}

func TestOnlyAStaleKubeconfigIsRemoved(t *testing.T) {
	socket, err := Listen("")
	require.NoError(t, err)
	ours := string(serve.Kubeconfig(socket.URL, []string{"east", "west"}))
	removes := func(text string) bool {
		name := filepath.Join(t.TempDir(), "config")
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
		RemoveStale(name)
		return Unused("--kubeconfig", name) == nil
	}
	assert.False(t, removes(ours), "its server listens")
	require.NoError(t, socket.Close())
	assert.True(t, removes(ours))
	assert.True(t, removes(strings.ReplaceAll(ours, "namespace: default", "namespace: db")))
	for _, theirs := range []string{
		"", "not: [yaml", ours + "- {name: admin, user: {token: t}}\n", strings.Replace(ours, "user: {}", "user: {token: t}", 1),
		strings.Replace(ours, "contexts:", "- {name: live, cluster: {server: 'https://live.example'}}\ncontexts:", 1),
		strings.ReplaceAll(ours, "sim-serve", "admin"),
	} {
		assert.False(t, removes(theirs), theirs)
	}
}
