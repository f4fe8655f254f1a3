package tui

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

const twoClusters = `for: 100s
clusters: {east: {region: us-east}, west: {region: us-west}}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 7000}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1, serviceName: db, selector: {matchLabels: {app: db}},
   template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}
runs: {db: replicated}
clients: [{name: writer, writes: db, from: 30s, rate: 1}]
steps: [{at: 90s, crash: region us-east}]
`

func TestActsOnSeveralClusters(t *testing.T) {
	scenario, err := scenarios.Parse("two.yaml", []byte(twoClusters), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), scenario, sim.Options{Seed: 1})
	require.NoError(t, err)
	s := opened(t, optionsFor(rec), 120, 40)
	s.goTo(50 * second)
	s.press("C")
	s.sees("east ● 1/1 Ready ← writer  [west ● 1/1 Ready] │ east-west ● 36ms")

	s.command("kill db-0")
	s.command("scale db 2 --context wst")
	s.sees(`no cluster is named "wst"`)
	s.press("esc")
	s.command("kubectl --context east scale db 2")
	require.Equal(t, "east", s.story.Here())
	s.press("0", "down", "down", "enter")
	s.sees("east-west ✗ cut")
	s.command("move-client writer to west")
	s.press("end")
	s.sees("[east ✗ no power]  west ● 1/1 Ready ← writer")
	var in []string
	for _, step := range s.session.Scenario().Steps[1:] {
		in = append(in, step.Cluster())
	}
	require.Equal(t, []string{"west", "east", "", ""}, in)
	s.send(tea.MouseClickMsg{X: 23, Y: s.layout.clusters.y, Button: tea.MouseLeft})
	require.Equal(t, "west", s.story.Here())

	s.press("w", "enter")
	again, err := scenarios.Parse("again.yaml", []byte(s.files["two-session.yaml"]), nil)
	require.NoError(t, err)
	replayed, err := sim.Run(t.Context(), again, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.Equal(t, s.story.Rec.Hash, replayed.Hash)

	picture := ansi.Strip(strings.Join(NewPicture(rec, Look{}).Draw(95*second, 80, 20), "\n"))
	require.Contains(t, picture, "[east ✗ no power ← writer]")
	require.Equal(t, 2, strings.Count(picture, "db-0"), picture)
}

func TestFollowsTheActionToAnotherCluster(t *testing.T) {
	scenario, err := scenarios.Parse("two.yaml", []byte(strings.Replace(twoClusters, "{at: 90s, crash: region us-east}", "{at: 80s, in: west, kill: db-0}", 1)), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), scenario, sim.Options{Seed: 1})
	require.NoError(t, err)
	s := opened(t, optionsFor(rec), 80, 24)
	require.Equal(t, "east", s.story.Here())
	s.press("m")
	require.Equal(t, "west", s.story.Here())

	s.press("C")
	s.goTo(79 * second)
	s.press("space")
	for now := time.Unix(0, 0); s.view.at < 80*second; now = now.Add(second / framesPerSecond) {
		s.tick(tickMsg{s.player.turn, now})
	}
	require.Equal(t, "west", s.story.Here())
}
