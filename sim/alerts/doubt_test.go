package alerts_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/verdict"
)

func TestSilenceIsUnknownWhileARuleIsNotJudged(t *testing.T) {
	const run = "for: 2m\n" + database + "steps: [{at: 100s, kubectl: scale sts/mysql --replicas=0}]\n"
	const unjudged, other = "{alert: A, expr: node_load1 > 9}", `{alert: B, expr: 'up{job="apiserver"} == 0'}`
	for rules, begins := range map[string]string{
		unjudged:                "It is unknown whether anybody was told",
		unjudged + ", " + other: "No judged rule reported that .*, so it is unknown whether anybody was told",
		other:                   "Nobody was told",
		unjudged + ", {alert: C, expr: kube_statefulset_replicas > 9}": "No judged rule reported that .*, so it is unknown whether anybody was told",
	} {
		rec := judged(t, run+"alerts: {name: g, rules: ["+rules+"]}")
		alerts.Must(rec)
		assert.False(t, rec.Passed(), rules)
		assert.Regexp(t, "^"+begins, rec.Alerts.Answer(), rules)
		assert.Regexp(t, "^"+begins, rec.Expectations[0].Message, rules)
	}
}

func TestReasonsAndAssumptionsOfRules(t *testing.T) {
	v := judged(t, `for: 70s
manifests: [manifests/mysql.yaml]
alerts:
  name: g
  rules:
  - {alert: Endpoints, expr: kube_endpoint_address > 1000 * time()}
  - {alert: Exporter, expr: mysql_up == 0}
  - {alert: Labels, expr: kube_pod_labels}
  - {alert: Typo, expr: 'kube_statefulset_replicas{statefulset="mysq"} == 0'}
`).Alerts
	require.Len(t, v.NotJudged, 3)
	assert.Equal(t, "needs mysql_up (the manifests do not show mysqld_exporter)", v.NotJudged[0].Reason())
	assert.Contains(t, v.NotJudged[2].Reason(), `matches no series here: the label statefulset is "mysql"`)
	assert.Equal(t, []string{"2 need metrics that are not simulated", "1 selects labels that no series here has"}, verdict.Lacks(v.NotJudged))
	assert.Contains(t, v.NotJudged[1].Reason(), "unless kube-state-metrics runs with --metric-labels-allowlist")
	assert.Empty(t, v.CannotFire)
	assert.Contains(t, strings.Join(v.Assumptions, " "), "--resources names endpoints")
}

func TestAnOutageOfOneClientIsNamedSo(t *testing.T) {
	runs, err := scenarios.Find("isolated-primary-keeps-writing")
	require.NoError(t, err)
	s := runs[slices.IndexFunc(runs, func(s *scenarios.Scenario) bool { return s.Variant == "raft" })]
	s.Alerts = parsed(t, "for: 1m\n"+usualRules).Alerts
	rec, err := alerts.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	assert.Equal(t, `the client "beside" could not write to mysql for 2m`, failureOf(t, rec.Alerts, verdict.Outage).What)
}

func TestStrimzisExporterTellsOfItsBrokers(t *testing.T) {
	v := judged(t, `for: 5m
manifests:
- apiVersion: kafka.strimzi.io/v1beta2
  kind: Kafka
  metadata: {name: bus}
  spec:
    kafka: {replicas: 3, config: {default.replication.factor: 3}, storage: {type: persistent-claim, size: 1Gi}}
    zookeeper: {replicas: 1, storage: {type: persistent-claim, size: 1Gi}}
    kafkaExporter: {}
steps: [{at: 2m, for: 150s, crashLoop: bus-kafka-1}]
alerts: {name: g, rules: [{alert: Behind, expr: kafka_topic_partition_under_replicated_partition > 0}]}
`).Alerts
	assert.Equal(t, "Behind", failureOf(t, v, verdict.PodDown).ToldBy)
}

func TestAHangThatARestartHasEndedNeedsNoSequel(t *testing.T) {
	const run = "manifests: [manifests/mysql.yaml]\nsteps: [{at: 70s, hang: mysql-1}]\n" + usualRules
	assert.False(t, judged(t, "for: 3m\n"+run).Alerts.RanOn)
	assert.True(t, judged(t, "for: 75s\n"+run).Alerts.RanOn)
}

func TestLengthsOfTimeReadWell(t *testing.T) {
	assert.Equal(t, "12h", verdict.Time(12*time.Hour+25*time.Second).String())
}
