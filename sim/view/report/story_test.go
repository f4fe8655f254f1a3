package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/narration"
)

func several(t *testing.T, o Options, recs ...*sim.Recording) []byte {
	all := Several{Options: o}
	for _, rec := range recs {
		all.Add(rec, Context{Reproduce: "sim run " + rec.Scenario.Name})
	}
	var b bytes.Buffer
	require.NoError(t, all.Write(&b))
	return b.Bytes()
}

// Every form tells the same story, and the text begins with its outcome and fits on a screen.
func TestOneStoryInEveryForm(t *testing.T) {
	rec := played(t, "primary-crash")
	n := narrated(rec)
	require.NotEmpty(t, n.Moments)
	short := string(text(t, rec, Options{Context: once}))
	require.True(t, strings.HasPrefix(short, n.Outcome.Headline+"\n"), short)
	require.LessOrEqual(t, strings.Count(short, "\n"), 30)
	for _, form := range [][]byte{[]byte(short), drawn(t, asMarkdown, rec, once), several(t, Options{}, rec, rec)} {
		require.Equal(t, 1, bytes.Count(form, []byte("(3 Raft peers)")), "%s", form)
	}
	var d Document
	require.NoError(t, json.Unmarshal(drawn(t, JSON, rec, once), &d))
	require.Equal(t, n.Outcome.Headline, d.Outcome.Headline)
	comment, tracing, junit := string(drawn(t, asMarkdown, rec, once)), string(drawn(t, Perfetto, rec, once)), decoded(t, drawn(t, asJUnit, rec, once))
	diagram := strings.ReplaceAll(string(drawn(t, Mermaid, rec, once)), "<br/>", " ")
	for i, m := range n.Moments {
		require.Contains(t, short, m.Text)
		require.Equal(t, m.Text, d.Moments[i].Text)
		require.Contains(t, comment, escaped(m.Text))
		require.Contains(t, tracing, m.Text)
		require.Contains(t, junit[0].Out, m.Text)
		require.Contains(t, diagram, mermaidText(wrapped(m.Text, mostText)[0]))
	}
}

func TestShortReports(t *testing.T) {
	crashed, outage := played(t, "primary-crash"), played(t, "zone-outage")
	golden(t, "story.txt", text(t, crashed, Options{Context: once}))
	golden(t, "story-narrow.txt", text(t, crashed, Options{Context: once, Width: 40, Colour: true}))
	golden(t, "story-diff.txt", comparison(t, Compare(crashed, outage, sim.Normal, [2]string{"sim run primary-crash", "sim run zone-outage"}), Options{Width: 100}))
	require.Regexp(t, `^Until the interruption: `, string(text(t, failed(), Options{})))
}

func TestHeadlineHasItsOwnColour(t *testing.T) {
	lost := &narration.Outcome{Tone: narration.Bad, Headline: "3 writes lost.", Word: narration.Reproduced}
	require.Contains(t, headline(lost).style, "[31m")
	require.NotEqual(t, good("").style, result(lost.Word).style)
}

func TestSeveralRuns(t *testing.T) {
	bug, fix, wrong := twins(), twins(), failed()
	bug.Scenario.Variant, bug.Scenario.Title = "bug", "A pod runs twice"
	fix.Scenario.Variant, fix.Doubles, fix.Broken = "fix", nil, nil
	wrong.Interrupted = false
	variants := several(t, Options{}, bug, fix)
	require.True(t, bytes.HasPrefix(variants, []byte("bug: "+narrated(bug).Outcome.Headline+"\n")), "%s", variants)
	golden(t, "variants.txt", variants)

	files := several(t, Options{Width: 100}, crash(), bug, wrong, &sim.Recording{Scenario: &scenarios.Scenario{Name: "empty"}, Interrupted: true})
	require.True(t, bytes.HasPrefix(files, []byte("1 of 4 runs failed: x.\n")), "%s", files)
	require.Contains(t, string(files), "seen: failovers.size() is 2")
	golden(t, "table.txt", files)

	for line := range strings.Lines(string(several(t, Options{Width: 40}, bug, fix))) {
		require.True(t, columns(line) <= 40 && !strings.Contains(line, "…") || strings.Contains(line, "sim run"), line)
	}
}

func TestIdentifiersAreShortened(t *testing.T) {
	const volume = "pvc-5e35c7b6-a2a5-42ce-a3be-e4799fb60375"
	rec := crash()
	rec.Pods[0].Volume = volume
	require.Contains(t, string(text(t, rec, Options{Details: true})), "pvc-5e35c7b6\n")
	require.Contains(t, string(text(t, rec, Options{Details: true, Level: sim.Detail})), volume)
	require.Contains(t, string(text(t, rec, Options{Context: Context{Reproduce: "sim run x --set a=" + volume}})), volume)
}

// A short report has what kubectl get answers, unchanged, but no watch and no mere confirmation.
func TestAnswersOfKubectl(t *testing.T) {
	rec := crash()
	command := func(line string, do cmdline.Command, lines int) {
		rec.Scenario.Steps = append(rec.Scenario.Steps, scenarios.Step{Name: line, Do: scenarios.Kubectl{Line: line, Do: do}})
		happened(rec, rec.Virtual, 0, "kubectl", trace.VerbType, trace.KindTerminal, line, "", line, sim.Normal)
		for i := range lines {
			happened(rec, rec.Virtual, 0, "kubectl", trace.VerbPrint, trace.KindTerminal, line, "", fmt.Sprint("pvc-5e35c7b6-a2a5-42ce-a3be-e4799fb60375 ", i, " of ", line), sim.Normal)
		}
	}
	command("get pods -w", cmdline.Get{Watch: true}, 12)
	command("get pv", cmdline.Get{}, 12)
	command("get pvc", cmdline.Get{}, 12)
	command("uncordon node-a", cmdline.Cordon{}, 1)
	short, details := string(text(t, rec, Options{})), string(text(t, rec, Options{Details: true}))
	require.Contains(t, short, "  pvc-5e35c7b6-a2a5-42ce-a3be-e4799fb60375 11 of get pv\n")
	require.Contains(t, short, "The output of 1 kubectl get command is left out")
	for _, left := range []string{"0 of get pods -w", "0 of get pvc", "0 of uncordon"} {
		require.NotContains(t, short, left)
		require.Contains(t, details, left)
	}
}

func TestWorstFailover(t *testing.T) {
	rec := crash()
	slow := rec.Failovers[0]
	slow.OldPrimary, slow.NewPrimary, slow.Recovery = "mysql-1", "mysql-2", time.Minute
	rec.Failovers = append(rec.Failovers, slow, rec.Failovers[0])
	require.Contains(t, string(text(t, rec, Options{})), "mysql-1 → mysql-2 (the worst of 3)")
	rec.Failovers[2].Recovered, rec.Failovers[2].NewPrimary = false, ""
	require.Contains(t, string(text(t, rec, Options{})), "mysql-0 → none (the worst of 3)")
}

func TestStoriesShareOneClock(t *testing.T) {
	at := func(seconds time.Duration, text string) narration.Moment {
		return narration.Moment{At: seconds * time.Second, Text: text}
	}
	c := &Comparison{Runs: [2]Compared{
		{length: time.Minute, story: &narration.Narration{Moments: []narration.Moment{at(1, "Cut."), at(9, "Back.")}}},
		{length: time.Minute, story: &narration.Narration{Moments: []narration.Moment{at(1, "Cut."), at(5, "Lost.")}}},
	}}
	written := func(width int) string {
		var b strings.Builder
		p := newPage(&b, Options{Width: width})
		p.stories(c, true)
		require.NoError(t, p.out.Flush())
		return b.String()
	}
	require.Regexp(t, `both  Cut.\n.* s  B     Lost.\n.* s  A     Back.\n$`, written(0))
	require.Regexp(t, `both  Cut.\n.* s {30,}B  Lost.\n.* s  A     Back.\n$`, written(80))
}

// A primary that only comes back has not failed over, and a long run has one form for its instants.
func TestShortReportOfASingleServer(t *testing.T) {
	rec := crash()
	rec.Virtual = 3 * time.Hour
	rec.Failovers[0].NewPrimary = rec.Failovers[0].OldPrimary
	message := record.Text("at ").At(rec.Virtual).Text(": client.app.lost is 3")
	rec.Expectations = []sim.Outcome{{Name: "nothing lost", At: rec.Virtual, Message: message.String(), Timed: message, Once: true}}
	told := string(text(t, rec, Options{}))
	require.NotContains(t, told, "Failover of")
	require.Contains(t, told, "decided at 3:00:00")
	require.Contains(t, told, "seen at 3:00:00: client.app.lost is 3")
}

// A long story has ten moments unless one asks for details. Below a table of variants, the first one has its story.
func TestLongStory(t *testing.T) {
	rec := played(t, "zookeeper")
	n := narrated(rec)
	short, long, table := string(text(t, rec, Options{})), string(text(t, rec, Options{Details: true})), string(several(t, Options{}, rec, rec))
	require.Contains(t, short, fmt.Sprintf("… and %d minor moments; -v shows all", len(n.Moments)-narration.MostMoments))
	require.NotContains(t, table, narration.Pass)
	for _, m := range n.Moments {
		require.Contains(t, long, m.Text)
		if !m.Minor {
			require.Contains(t, short, m.Text)
			require.Contains(t, table, m.Text)
		}
	}
}
