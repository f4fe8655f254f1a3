package failures

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/whatif/harm"
)

func harmTo(name string, kind harm.Kind, effect harm.Effect) harm.Harm {
	return harm.Harm{Cause: harm.Cause{Kind: kind, Of: harm.Subject{Namespace: "shop", Kind: "StatefulSet", Name: name}}, Effect: effect, Lasts: true}
}

// someRows has a lost zone, and a drain of the node n with each harm.
func someRows(harms ...harm.Harm) []Row {
	rows := []Row{{Failure: Failure{Kind: Nothing}, Cluster: &Cluster{Name: "prod", Nodes: []Node{{"n", "a", true}}}}, {Failure: Failure{LoseZone, "a"}},
		{Failure: Failure{Drain, "n"}, Harms: harms}}
	for i := range rows {
		rows[i].Plan, rows[i].Number, rows[i].Of = "p", i, len(rows)
	}
	return rows
}

func TestAcceptedCausesPass(t *testing.T) {
	rows := someRows(harmTo("db", harm.NoRoom, harm.Short), harmTo("cache", harm.SingleReplica, harm.Down))
	assert.Equal(t, Outage, tableOf(t, rows).Failures[1].Cost)
	some := tableOf(t, rows, "single-replica=rebuilt")
	assert.False(t, some.Passed)
	assert.Equal(t, Short, some.Failures[1].Cost)
	all := tableOf(t, rows, "*:shop/*=tests", "spread:a/b=old")
	assert.True(t, all.Passed)
	assert.Equal(t, []string{"spread:a/b"}, all.Unused)
	assert.NotContains(t, textOf(t, all, false), "shop/db")
	assert.Contains(t, textOf(t, all, true), "(accepted: tests)")
	for _, wrong := range []string{"no-room", "no-room= ", "no-rom=x", "no-room:db=x", "no-room:a/[=x"} {
		_, err := ParseAcceptances([]string{wrong})
		assert.Error(t, err, wrong)
	}
}

func TestWhatIsBrokenIsSaidOnce(t *testing.T) {
	dying := harmTo("db", harm.NoRoom, harm.Short)
	rows := someRows(dying)
	rows[0].Harms, rows[0].Cluster.Broken = []harm.Harm{dying}, []Broken{{Of: dying.Cause.Of, Ready: 2, Wants: 3}}
	table := tableOf(t, rows)
	assert.Empty(t, table.Findings)
	assert.False(t, table.Passed)
	assert.True(t, tableOf(t, rows, "broken:shop/db=known").Passed)
}

func TestShardsGiveTheSameTable(t *testing.T) {
	rows := someRows(harmTo("db", harm.NoRoom, harm.Short))
	log := bytes.NewBufferString("warning: of the pod\n")
	require.NoError(t, WriteRows(log, rows[1:]))
	require.NoError(t, WriteRows(log, rows[:2]))
	cut := log.String()[:log.Len()-5]
	merged, err := ReadRows(log)
	require.NoError(t, err)
	var whole, parts strings.Builder
	require.NoError(t, tableOf(t, rows).JSON(&whole))
	require.NoError(t, tableOf(t, merged).JSON(&parts))
	assert.Equal(t, whole.String(), parts.String())

	_, err = ReadRows(strings.NewReader(cut))
	assert.ErrorContains(t, err, "line 5")
	partial := tableOf(t, rows[:2])
	assert.False(t, partial.Passed)
	assert.Contains(t, partial.Verdict, "OPEN  Only 1 of 2 failures were played")
	_, err = New(rows[1:], nil)
	assert.ErrorContains(t, err, "shard 0")
	rows[2].Plan = "other"
	_, err = New(rows, nil)
	assert.ErrorContains(t, err, "different snapshots")
}

func TestTextFitsAScreen(t *testing.T) {
	var harms []harm.Harm
	for _, name := range strings.Split("abcdefghijklmnopqrstuvwxyz", "") {
		harms = append(harms, harmTo(name, harm.NoRoom, harm.Short))
	}
	table := tableOf(t, someRows(append(harms, harmTo("worst", harm.SingleReplica, harm.Down))...))
	text := textOf(t, table, false)
	assert.LessOrEqual(t, strings.Count(text, "\n"), screenLines)
	assert.Contains(t, text, "If n is drained, shop/worst is down and stays so.")
	assert.Contains(t, text, "more causes")
	assert.Contains(t, textOf(t, table, true), "no-room:shop/z")
}

func TestTextOfUsersStaysText(t *testing.T) {
	const name = "<img src=x>\"\n\x1b[2J@all"
	rows := someRows(harmTo(name, harm.NoRoom, harm.Blocks))
	rows[0].Cluster.Name, rows[0].Cluster.Nodes[0].Name, rows[2].Target = name, name, name
	table := tableOf(t, rows)
	var page, comment, metrics strings.Builder
	require.NoError(t, table.Page(&page))
	require.NoError(t, table.Markdown(&comment))
	require.NoError(t, table.Metrics(&metrics))
	assert.NotContains(t, textOf(t, table, true), "\x1b")
	assert.NotContains(t, page.String(), "<img")
	assert.NotContains(t, page.String(), "%!")
	assert.Contains(t, page.String(), `<a class="cost blocked" href="#drain-&lt;img`)
	prose, _, _ := strings.Cut(comment.String(), "```")
	assert.NotContains(t, prose, "<img")
	assert.Contains(t, metrics.String(), `failure="lose-zone",target="a"} 1`)
	assert.Contains(t, metrics.String(), `failure="drain",target="<img src=x>\"\n`+"\x1b[2J@all\"} 0")
	assert.False(t, slices.ContainsFunc(strings.Split(strings.TrimSpace(metrics.String()), "\n"), func(line string) bool {
		return !strings.HasPrefix(line, "# ") && !strings.HasPrefix(line, "sim_check_")
	}))
}
