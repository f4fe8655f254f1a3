package rules

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/series"
)

const restarts = "kube_pod_container_status_restarts_total"

var fed = Fed{
	Metrics: []string{"up", "kube_pod_info", "kube_pod_status_phase", "kube_pod_status_reason", "kube_statefulset_replicas", restarts, "mysql_up"},
	Jobs:    []string{"ksm", "kubelet", "mysql", "lost"},
	Gone:    func(metric string) (string, bool) { return "the exporter has renamed " + metric, metric == "old" },
	Off:     func(metric string) (string, bool) { return metric + " is off", metric == "kube_pod_labels" },
}

func small() *series.DB {
	db := newDB()
	db.Scrape("ksm", 0, func(emit series.Emit) {
		emit("up", 1, "job", "ksm")
		emit("up", 1, "job", "kubelet", "metrics_path", "/metrics", "namespace", "kube-system")
		emit("kube_pod_info", 1, "job", "ksm", "namespace", "default", "pod", "db-0")
		emit("kube_statefulset_replicas", 1, "job", "ksm", "namespace", "default", "statefulset", "db")
	})
	db.Repeat("ksm", 30*sec, minute)
	db.Scrape("mysql", 0, func(emit series.Emit) { emit("mysql_up", 1, "job", "mysql") })
	db.Repeat("mysql", 10*sec, minute)
	return db
}

// sorted returns what Sort says of the alert A.
func sorted(t *testing.T, expr, wait string) string {
	set := group(t, "", "alert: A, expr: '"+expr+"', for: "+wait, "record: good, expr: up, labels: {env: prod}", "record: bad, expr: good + node_load1",
		"record: joined, expr: up * kube_pod_labels", "record: circle, expr: circle or up", "alert: Unjudged, expr: node_load1", "alert: Judged, expr: up")
	s := set.Sort(fed, small())
	require.Equal(t, 3, len(s.Judged.Alerts())+len(s.NotJudged)+len(s.CannotFire))
	switch {
	case len(s.CannotFire) > 0:
		return "never: " + s.CannotFire[0].Why
	case s.NotJudged[0].Rule.Alert == "A":
		return strings.Join(s.NotJudged[0].Metrics, " ")
	}
	return ""
}

func TestWhatIsMissingIsNotSilence(t *testing.T) {
	for expr, missing := range map[string]string{
		`vector(1)`:                          "",
		`up == 0`:                            "",
		`absent(up{job="lost"})`:             "",
		`absent(up{job=~"kube.*"})`:          "",
		`up{job!="node-exporter"} == 0`:      "",
		`good{env="prod"} + circle`:          "",
		`{__name__=~"up|mysql_up"} == 0`:     "",
		`ALERTS{severity="info"}`:            "",
		`ALERTS{alertname="Judged"}`:         "",
		`up unless kube_pod_labels{a="b"}`:   "",
		`up unless kube_pod_info{pod="web"}`: "",
		`kube_pod_status_reason{job="ksm",namespace="default",reason="Evicted"}`: "",

		`up > 0 or absent(node_load1) or b`:           "b node_load1",
		`up unless node_load1`:                        "node_load1",
		`absent(bad)`:                                 "node_load1",
		`good{env="test"}`:                            "good",
		`good{job="node"}`:                            `good{job="node"}`,
		`ALERTS{alertname="Unjudged"}`:                "node_load1",
		`absent(ALERTS{alertname="Other"})`:           `ALERTS{alertname="Other"}`,
		`absent(kube_pod_labels)`:                     "kube_pod_labels",
		`up or old`:                                   "old",
		`{__name__=~"node_.*"}`:                       `{__name__=~"node_.*"}`,
		`absent(up{job="node-exporter"})`:             `up{job="node-exporter"}`,
		`absent(up{job="kubelet",metrics_path="/x"})`: `up{job="kubelet",metrics_path="/x"}`,
		`up{namespace="default"} == 0`:                `up{namespace="default"}`,
		`kube_pod_info{job="kubelet"}`:                `kube_pod_info{job="kubelet"}`,
		`kube_pod_status_reason{cluster="eu"}`:        `kube_pod_status_reason{cluster="eu"}`,
		`kube_pod_status_reason{instance="a:80"}`:     `kube_pod_status_reason{instance="a:80"}`,
		`kube_pod_info{statefulset="db"}`:             `kube_pod_info{statefulset="db"}`,
		`up offset 1w`:                                `up offset 1w`,
		`up offset -1m`:                               `up offset -1m`,
		`max_over_time(up[1d:1ms])`:                   `up[1d:1ms]`,

		`absent(kube_statefulset_replicas{statefulset="redis"})`: `kube_statefulset_replicas{statefulset="redis"}`,
		`rate(node_load1[10s]) < -1`:                             "node_load1",
	} {
		assert.Equal(t, missing, sorted(t, expr, "0"), expr)
	}
}

func TestWhatCanNeverFire(t *testing.T) {
	for _, c := range [][3]string{
		{`sum(old) > 3600`, "0", "the exporter has renamed old"},
		{`node_load1 and on (pod) kube_pod_labels`, "0", "kube_pod_labels node_load1"}, // a flag may turn it on, so it is only not judged
		{`joined or old`, "0", "kube_pod_labels old"},
		{`rate(up[30s]) > 0`, "0", "rate() needs two samples, and a range of 30 s has only one when scrapes are 30 s apart"},
		{`changes(up[1m]) > 1`, "0", `a range of 60 s has only 2 samples when scrapes are 30 s apart, so "> 1" is never true`},
		{`max by (pod) (kube_pod_status_phase) > 1`, "0", `kube_pod_status_phase is 0 or 1, so "> 1" is never true`},
		{`0 > kube_statefulset_replicas`, "0", `kube_statefulset_replicas is never negative, so "< 0" is never true`},
		{`count(up == 1) == 0`, "0", `count() of nothing has no result, rather than 0, so "== 0" is never true`},
		{`increase(` + restarts + `[1m]) > 3`, "2m", "it needs 6 restarts of one container within 3 min, and the kubelet's default back-off allows 5"},

		{`increase(` + restarts + `[1m]) > 3`, "1m", ""},
		{`increase(` + restarts + `[1m]) > 0`, "2m", ""},
		{`increase(` + restarts + `[1h]) > 5`, "1h", ""},
		{`sum(increase(` + restarts + `[1m])) > 3`, "2m", ""},
		{`rate(up[31s]) > 0`, "0", ""},
		{`rate(mysql_up[30s]) > 0`, "0", ""},
		{`absent(rate(up[30s]))`, "0", ""},
		{`changes(up[61s]) > 1`, "0", ""},
		{`sum(up) > 1`, "0", ""},
		{`up >= 1 or up <= 0 or up < 2`, "0", ""},
		{`up > bool 1`, "0", ""},
		{`up unless up > 1`, "0", ""},
		{`(count(up == 1) or vector(0)) == 0`, "0", ""},
		{`vector(scalar(up > 1))`, "0", ""},
	} {
		assert.Equal(t, c[2], strings.TrimPrefix(sorted(t, c[0], c[1]), "never: "), c[0])
	}
}

func TestOnlyWhatIsJudgedCounts(t *testing.T) {
	set := group(t, "", `alert: A, expr: "changes(r[10m]) > 0", for: 15m`, `alert: B, expr: "rate(b[6h])", for: 1h`, "record: r, expr: mysql_up", "record: unused, expr: "+restarts)
	judged := set.Sort(fed, nil).Judged
	assert.Len(t, judged.Groups[0].Rules, 2)
	assert.Equal(t, Horizon{Range: 10*minute + 30*sec, For: 15 * minute, Settle: 26*minute + 30*sec}, judged.Horizon())
	assert.True(t, judged.Wants("mysql_up"))
	assert.False(t, judged.Wants(restarts))
}

func TestALabelThatMatchesNothingIsNamed(t *testing.T) {
	for expr, why := range map[string]string{
		`mysql_up{job="db"} == 0`:         `mysql_up{job="db"} matches no series here: the label job is "mysql"`,
		`up{job="db"} == 0`:               `up{job="db"} matches no series here: the label job is "ksm" or "kubelet"`,
		`mysql_up{service="db"} == 0`:     `mysql_up{service="db"} matches no series here: the metric has no label service`,
		`mysql_up{job="db"} + node_load1`: "",
	} {
		assert.Equal(t, why, group(t, "", "alert: A, expr: '"+expr+"'").Sort(fed, small()).NotJudged[0].Unmatched)
	}
}
