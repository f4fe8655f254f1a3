package rules

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/series"
)

const (
	sec    = time.Second
	minute = time.Minute
)

func newDB() *series.DB { return series.New(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)) }

func read(t *testing.T, text string) *Set {
	t.Helper()
	set, problems := Read("rules.yaml", []byte(text))
	require.Empty(t, problems)
	return set
}

// group reads one group, whose rules are given in flow style.
func group(t *testing.T, fields string, rules ...string) *Set {
	text := "groups:\n- name: g\n  " + fields + "\n  rules:\n"
	for _, rule := range rules {
		text += "  - {" + rule + "}\n"
	}
	return read(t, text)
}

func varied(t *testing.T) *Set {
	text, err := os.ReadFile("testdata/varied.yaml")
	require.NoError(t, err)
	return read(t, string(text))
}

// random returns series that rest, change, vanish and come back.
func random(seed uint64, until time.Duration) *series.DB {
	db, r := newDB(), rand.New(rand.NewPCG(seed, 0))
	for pod := range 3 {
		name, interval := fmt.Sprint("p", pod), []time.Duration{30 * sec, 30 * sec, 20 * sec, 6 * minute}[r.IntN(4)]
		a, b, c, up := 0, 1, 0, 1
		for at := -15*minute + time.Duration(r.IntN(30))*sec; at < until; at += interval {
			switch r.IntN(24) {
			case 0, 1:
				a = r.IntN(3)
			case 2:
				b = r.IntN(3)
			case 3, 4:
				c, up = (c+1)%4, 1
			case 5:
				up = 0
			}
			db.Scrape(name, at, func(emit series.Emit) {
				emit("up", float64(up), "job", "j", "pod", name)
				for metric, value := range map[string]int{"a": a, "b": b, "c": c} {
					if up == 1 {
						emit(metric, float64(value), "job", "j", "pod", name)
					}
				}
			})
		}
	}
	return db
}

// timeline evaluates rules on the gauge x, which has one digit for each evaluation, or a dash for none. It returns each episode as the
// numbers of the evaluations at which it began, fired and ended.
func timeline(t *testing.T, set *Set, values string) (episodes []string, failures []Failure) {
	db, first := newDB(), set.Groups[0].Next(0, 1)
	for i, digit := range values {
		db.Scrape("t", first+time.Duration(i)*30*sec, func(emit series.Emit) {
			if digit != '-' {
				emit("x", float64(digit-'0'), "pod", "a")
				emit("x", float64(digit-'0')-1, "pod", "b")
			}
		})
	}
	result, err := Evaluate(t.Context(), set, db, 0, first+time.Duration(len(values)-1)*30*sec, 1)
	require.NoError(t, err)
	number := func(at time.Duration, is bool) string {
		if !is {
			return "-"
		}
		return fmt.Sprint(int((at - first) / (30 * sec)))
	}
	for _, e := range result.Episodes {
		episodes = append(episodes, fmt.Sprint(e.Rule.Alert, " ", number(e.PendingAt, true), " ", number(e.FiredAt, e.Fired), " ", number(e.ResolvedAt, e.Resolved)))
	}
	return episodes, result.Failures
}

func TestStatesOfAlerts(t *testing.T) {
	const a = "alert: A, expr: x > 0"
	for _, c := range []struct {
		name, fields string
		rules        []string
		values       string
		want         []string
		failure      string
	}{
		{"at once", "", []string{a}, "0110", []string{"A 1 1 3"}, ""},
		{"a gap restarts for", "", []string{a + ", for: 1m"}, "1101111", []string{"A 0 - 2", "A 3 5 -"}, ""},
		{"a series ends at once", "", []string{a}, "1--", []string{"A 0 0 1"}, ""},
		{"kept from the first absence", "", []string{a + ", keep_firing_for: 1m"}, "10010000", []string{"A 0 0 6"}, ""},
		{"pending is not kept", "", []string{a + ", for: 1m, keep_firing_for: 5m"}, "100", []string{"A 0 - 1"}, ""},
		{"a value in a label", "", []string{`alert: A, expr: 'x{pod="a"}', for: 1m, labels: {v: "{{ $value }}"}`}, "1122", []string{"A 0 - 2", "A 2 - -"}, ""},
		{"equal labels", "", []string{a + ", labels: {pod: p}"}, "1220", []string{"A 0 0 3"}, `two of its results have the same labels, {alertname="A", pod="p"}`},
		{"limit", "limit: 1", []string{a}, "121", []string{"A 0 0 1", "A 2 2 -"}, "it has 2 alerts, and the limit of its group is 1"},
		{"offset", "query_offset: 1m", []string{a}, "01000", []string{"A 3 3 4"}, ""},
		{"recorded first", "", []string{"record: r, expr: x > 0", "alert: A, expr: r"}, "0100", []string{"A 1 1 2"}, ""},
		{"recorded last", "", []string{"alert: A, expr: r", "record: r, expr: x > 0"}, "0100", []string{"A 2 2 3"}, ""},
		{"states", "", []string{a + ", for: 30s", `alert: B, expr: 'ALERTS{alertname="A",alertstate="firing"}'`}, "1110", []string{"A 0 1 3", "B 1 1 3"}, ""},
	} {
		episodes, failures := timeline(t, group(t, c.fields, c.rules...), c.values)
		assert.Equal(t, c.want, episodes, c.name)
		if c.failure == "" {
			assert.Empty(t, failures, c.name)
		} else if assert.Len(t, failures, 1, c.name) {
			assert.Equal(t, c.failure, failures[0].What)
		}
	}
}

func steady() *series.DB {
	db := newDB()
	db.Scrape("t", -2*time.Hour, func(emit series.Emit) { emit("x", 0.25, "pod", "a") })
	db.Repeat("t", 30*sec, time.Hour)
	return db
}

func TestLabelsAndTextAreExpanded(t *testing.T) {
	set := group(t, "labels: {team: db, severity: info}", `alert: A, expr: x, labels: {severity: page, who: "{{ $labels.pod }}"}, `+
		`annotations: {summary: short, description: "{{ $value | humanizePercentage }} of {{ query \"x\" | first | label \"pod\" }}\nmore"}`)
	result, err := Evaluate(t.Context(), set, steady(), 0, minute, 1)
	require.NoError(t, err)
	require.Len(t, result.Episodes, 1)
	assert.Equal(t, map[string]string{"alertname": "A", "pod": "a", "severity": "page", "team": "db", "who": "a"}, result.Episodes[0].Labels)
	assert.Equal(t, "25% of a", result.Episodes[0].Text)
}

func TestRecordedSeriesHaveAHistory(t *testing.T) {
	set, db := group(t, "", "alert: A, expr: absent(s offset 30m)", "record: s, expr: r offset 20m", "record: r, expr: x"), steady()
	result, err := Evaluate(t.Context(), set, db, 0, 5*minute, 1)
	require.NoError(t, err)
	assert.Empty(t, result.Episodes)
	assert.Equal(t, Horizon{Range: 51 * minute, Settle: 16 * minute}, set.Horizon())
	assert.Len(t, db.All(), 1, "the series are left as they were")
}

func TestShortcutsChangeNothing(t *testing.T) {
	set, fired := varied(t), map[string]bool{}
	for seed := range uint64(8) {
		db := random(seed, 30*minute)
		want, err := (&evaluator{ctx: t.Context(), plain: true}).run(set, db, 0, 40*minute, seed)
		require.NoError(t, err)
		got, err := Evaluate(t.Context(), set, db, 0, 40*minute, seed)
		require.NoError(t, err)
		for _, episodes := range [][]Episode{want.Episodes, got.Episodes} {
			for i := range episodes {
				episodes[i].db = nil // only without shortcuts does it have ALERTS
			}
		}
		require.Equal(t, want, got, "seed %d", seed)
		for _, e := range got.Episodes {
			fired[e.Rule.Alert] = fired[e.Rule.Alert] || e.Fired
		}
	}
	for _, r := range set.Alerts() {
		assert.Equal(t, r.Alert != "Nothing", fired[r.Alert], r.Alert)
	}
}

func TestACalmWorldTakesOneQueryARule(t *testing.T) {
	set := group(t, "", "alert: A, expr: x > 1", `alert: B, expr: "rate(x[5m]) > changes(x[10m])"`, "alert: C, expr: time() - y > 1",
		`alert: D, expr: "avg_over_time(r[1m:]) > 1"`, `alert: E, expr: "predict_linear(x[1h], 60) < 0"`, "record: r, expr: y")
	e := &evaluator{ctx: t.Context()}
	_, err := e.run(set, steady(), 0, 45*minute, 1)
	require.NoError(t, err)
	assert.Equal(t, 6, e.queries)
}

func TestALongerForNeverFiresSooner(t *testing.T) {
	// A rule that reads ALERTS sees the other rules' for as well.
	short := varied(t).Map(func(r *Rule) bool { return r.Alert != "Alerting" && r.Alert != "Long" && r.Alert != "Many" })
	first := func(set *Set, seed uint64) map[string]time.Duration {
		result, err := Evaluate(t.Context(), set, random(seed, 20*minute), 0, 20*minute, seed)
		require.NoError(t, err)
		at := map[string]time.Duration{}
		for _, e := range slices.Backward(result.Episodes) {
			if e.Fired {
				at[fmt.Sprint(e.Labels)] = e.FiredAt
			}
		}
		return at
	}
	for seed := range uint64(5) {
		sooner, later := first(short, seed), first(short.Map(func(r *Rule) bool { r.For += time.Duration(seed+1) * 25 * sec; return true }), seed)
		require.NotEmpty(t, later)
		for alert, at := range later {
			require.Contains(t, sooner, alert)
			assert.LessOrEqual(t, sooner[alert], at, alert)
		}
	}
}

func TestOrderOfFilesDoesNotMatter(t *testing.T) {
	var files []*Set
	for _, g := range varied(t).Groups {
		files = append(files, &Set{Groups: []*Group{g}})
	}
	// Groups of one name are evaluated at the same instants, so their order shows.
	files = append(files, group(t, "", "record: r, expr: a"), group(t, "", "alert: A, expr: r > 1"))
	db := random(1, 10*minute)
	want, err := Evaluate(t.Context(), Merge(files...), db, 0, 10*minute, 1)
	require.NoError(t, err)
	slices.Reverse(files)
	got, err := Evaluate(t.Context(), Merge(append(files, nil, files[0])...), db, 0, 10*minute, 1)
	require.NoError(t, err)
	assert.Equal(t, want, got)
}

func TestTheSeedChoosesThePhase(t *testing.T) {
	g, phases := &Group{Name: "g", Interval: minute}, map[time.Duration]bool{}
	for seed := range uint64(10) {
		at := g.Next(-90*sec, seed)
		assert.True(t, at >= -90*sec && at < -30*sec, at)
		assert.Equal(t, at+2*minute, g.Next(at+minute+1, seed))
		phases[at] = true
	}
	assert.Len(t, phases, 10)
}

func TestEvaluationCanBeCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := Evaluate(ctx, varied(t), steady(), 0, time.Hour, 1)
	assert.ErrorIs(t, err, context.Canceled)
}
