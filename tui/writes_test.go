package tui

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

func TestRaftLogsAreBarsWithoutWrites(t *testing.T) {
	rec := *recorded("primary-crash")
	rec.Logs = nil
	s := indexStory(&rec)
	v := &view{story: s.Story, ledgers: s.ledgers, scene: s.At(s.end()), theme: &theme{}, at: s.end()}
	g := &v.scene.Groups[0]
	peers, legend := v.peers(g, v.electorate(g), 100)
	require.Len(t, peers, 3)
	for _, peer := range peers {
		require.Contains(t, textOf(peer), times("█", 30))
	}
	require.Contains(t, textOf(legend), "█ committed and applied")
}

func TestLossesOfDataInPartsAreCounted(t *testing.T) {
	rec := firstRun(t, "kafka-unclean-election")
	s := indexStory(rec)
	v := &view{story: s.Story, ledgers: s.ledgers, theme: &theme{}, at: s.told.Start()}
	require.Empty(t, v.losses())
	v.at = s.end()
	require.Equal(t, fmt.Sprintf("✗ %d acknowledged writes lost", len(rec.Lost)), textOf(v.losses()[0]))
}

func firstRun(t *testing.T, name string) *sim.Recording {
	runs, err := scenarios.Find(name)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1, Logs: true})
	require.NoError(t, err)
	return rec
}

func textOf(r row) (all string) {
	for _, p := range r {
		all += p.text
	}
	return all
}

func TestTheTerminalShowsLagAndLosses(t *testing.T) {
	rec := firstRun(t, "async-failover-loses-acks")
	s := indexStory(rec)
	v := &view{story: s.Story, ledgers: s.ledgers, theme: &theme{}, at: 65 * second}
	require.Equal(t, "■■■■■", textOf(v.log("mysql-0", 5)))
	require.Equal(t, "·····", textOf(v.log("mysql-1", 5)))
	require.Empty(t, v.losses())
	v.at = 116 * second
	require.Equal(t, "✗✗✗✗✗", textOf(v.log("mysql-0", 5)))
	require.Equal(t, fmt.Sprintf("✗ %d acknowledged writes lost", len(rec.Lost)), textOf(v.losses()[0]))
}

func TestThePaneShowsASplitVote(t *testing.T) {
	s := indexStory(firstRun(t, "split-vote"))
	pane := func(at time.Duration, words map[string]string) (text string) {
		v := &view{story: s.Story, ledgers: s.ledgers, scene: s.At(at), theme: &theme{}, at: at, words: words}
		for _, r := range v.raftGroup(&v.scene.Groups[0], 78, 12) {
			require.LessOrEqual(t, r.cells(), 78)
			text += textOf(r) + "\n"
		}
		return text
	}
	require.Regexp(t, `mysql-1 +━+╌+ +timeout 1 s; no heartbeat for \d+ ms`, pane(80500*time.Millisecond, nil))
	split := pane(81050*time.Millisecond, nil)
	require.Regexp(t, `mysql-1 +Candidate +term 3 +█+░ `, split)
	require.Contains(t, split, "mysql-2  ●○|○  1 of 3 votes (mysql-2); quorum 2")
	require.Contains(t, split, "█ committed and applied  ░ stored\n")
	require.Regexp(t, `(?s)t2█+t4█.*t\d term \d`, pane(84*second, nil))
	require.Contains(t, pane(81050*time.Millisecond, chinese), "得票 1/3")
}
