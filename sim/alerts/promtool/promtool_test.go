package promtool

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	"pgregory.net/rapid"

	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/series"
)

func TestNotationIsShort(t *testing.T) {
	is := func(v float64) cell { return cell{v, true} }
	require.Equal(t, "_x2 1x2 stale _ 0+30x2 5 stale", notation([]cell{{}, {}, is(1), is(1), is(1), {}, {}, is(0), is(30), is(60), is(5), {}, {}, {}}))
}

// promtool's own parser reads back exactly the cells.
func TestNotationReadsBack(t *testing.T) {
	values := rapid.SampledFrom([]float64{0, 0, 1, 2, 3, -1, 0.1, 0.2, 0.30000000000000004, -21720, 1 << 40, math.Inf(1), math.Inf(-1)})
	rapid.Check(t, func(t *rapid.T) {
		cells := append(rapid.SliceOf(rapid.Custom(func(t *rapid.T) cell {
			return cell{values.Draw(t, "value"), rapid.IntRange(0, 3).Draw(t, "exists") > 0}
		})).Draw(t, "cells"), cell{7, true})
		_, read, err := parser.NewParser(parser.Options{}).ParseSeriesDesc("m " + notation(cells))
		require.NoError(t, err)
		require.Len(t, read, len(cells))
		for i, c := range cells {
			ends := !c.exists && i > 0 && cells[i-1].exists
			require.Equal(t, ends, value.IsStaleNaN(read[i].Value))
			require.Equal(t, !c.exists && !ends, read[i].Omitted)
			require.True(t, !c.exists || c.value == read[i].Value)
		}
	})
}

const someRules = `groups:
- name: one
  interval: 2m
  rules:
  - {alert: Old, expr: time() - kube_pod_created > 600, annotations: {age: "{{ $value }}"}}
  - {alert: Down, expr: up == 0, for: 1m}
  - {alert: LongDown, expr: up == 0, for: 10m}
  - {alert: Never, expr: up == 2}
`

// The pod is as old on promtool's clock as it was in the run, and every group is evaluated at every step.
func TestChecksOnPromtoolsClock(t *testing.T) {
	set, problems := rules.Read("rules.yaml", []byte(someRules))
	require.Empty(t, problems)
	start := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	db := series.New(start)
	for at := -2*time.Minute + 7*time.Second; at < 15*time.Minute; at += step {
		db.Scrape("target", at, func(emit series.Emit) {
			emit("kube_pod_created", float64(start.Unix()), "pod", "db-0")
			emit("up", map[bool]float64{false: 1}[at > 2*time.Minute && at < 5*time.Minute], "job", "db")
			emit("unread", 1)
		})
	}
	all := resample(db, set, -time.Minute, 14*time.Minute)
	require.Len(t, all, 2)
	result, err := evaluate(t.Context(), set.Groups, all, 15*time.Minute)
	require.NoError(t, err)
	var got []string
	for _, c := range checksOf([]string{"Down", "LongDown", "Never", "Old"}, result.Episodes, 6*time.Minute) {
		line := c.alert + " " + clock(c.at) + " " + c.note
		for _, e := range c.firing {
			line += " " + e.Annotations["age"]
		}
		got = append(got, strings.TrimSpace(line))
	}
	require.Equal(t, []string{"Down 4m not yet", "Down 4m30s fires", "Down 6m30s resolved", "Old 11m not yet", "Old 11m30s fires 630",
		"LongDown 6m only pending, for 2m30s", "Never 6m"}, got)
}

func TestCopyReadsBack(t *testing.T) {
	set, _ := rules.Read("rules.yaml", []byte(someRules))
	test := &Test{}
	test.chooseRules(nil, set, &rules.Set{Groups: append(set.Groups, set.Groups...)})
	var b strings.Builder
	require.NoError(t, test.WriteRules(&b))
	require.True(t, isPlain([]byte(b.String())))
	again, problems := rules.Read("copy.yaml", []byte(b.String()))
	require.Empty(t, problems, "two groups of one name are renamed")
	require.Len(t, again.Alerts(), 8)
	require.Len(t, rules.Merge(set, again).Groups, 2, "the first is unchanged")
}

func TestTextsStayTexts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.String().Draw(t, "text") + rapid.SampledFrom([]string{"", `"`, `'"`, "\n"}).Draw(t, "end")
		var read map[string]string
		require.NoError(t, yaml.Unmarshal([]byte("key: "+quote(text)), &read))
		require.Equal(t, text, read["key"])
	})
}
