package narration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestDowntimeAddsWhatClientsDidNotSee(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(mysql, "from: 60s", "from: 60s, until: 110s", 1)+`steps:
- {at: 70s, kill: the primary of mysql}
- {at: 120s, for: 60s, crash: every node}
`))
	assert.Regexp(t, `; 2 outages add up to `+n.Outcome.Figures[0].Value+`\.`, n.Outcome.Headline)
}

func TestOnDeleteUpdatesNoPod(t *testing.T) {
	text := strings.NewReplacer("replicas: 3", "replicas: 3\n    updateStrategy: {type: OnDelete}", "for: 4m", "for: 2m").Replace(mysql) + `steps:
- {at: 70s, kubectl: set image sts/mysql mysql=mysql:9}
`
	n, _ := narrate(t, parse(t, text))
	assert.Contains(t, n.Outcome.Headline, "No pod of mysql was updated")
	assert.Contains(t, n.Moments[len(n.Moments)-1].Text, "OnDelete")
	n, _ = narrate(t, parse(t, text+"- {at: 75s, kubectl: delete pod mysql-2}\n"))
	assert.Contains(t, n.Outcome.Headline, "2 of 3 pods of mysql were not updated")
}

func TestPowerIsRestoredToOneOfTwoNodes(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(mysql, "for: 4m", "for: 90s", 1)+`steps:
- {at: 70s, crash: node node-a}
- {at: 70s, for: 10s, crash: node node-b}
`))
	var told []string
	for _, m := range n.Moments {
		told = append(told, m.Text)
	}
	assert.Contains(t, told, "Power is restored to node-b.")
}

// A Service that publishes pods which are not Ready keeps a database in use. The client's word counts, even if it stops before the end.
func TestNoDowntimeWhileWritesSucceed(t *testing.T) {
	s, err := scenarios.Parse("unready.yaml", []byte(`for: 10m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 7000}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1, serviceName: db, selector: {matchLabels: {app: db}},
   template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", readinessProbe: {tcpSocket: {port: 7000}}}]}}}}
runs: {db: raft}
clients: [{name: writer, writes: db, from: 30s, until: 9m, rate: 1}]
steps: [{at: 40s, failProbe: {target: db-0, probe: readiness}}]
`), nil)
	require.NoError(t, err)
	n, rec := narrate(t, s)
	require.Zero(t, rec.Clients[0].Failed+rec.Clients[0].Unknown)
	require.Equal(t, "none", n.Outcome.Figures[0].Value, n.Outcome.Headline)
}

func TestHeadlineNamesADatabaseWithoutClients(t *testing.T) {
	manifests, rest, _ := strings.Cut(mysql, "runs:")
	ledger := strings.ReplaceAll(manifests[strings.Index(manifests, "- apiVersion: apps"):], "mysql", "ledger")
	n, _ := narrate(t, parse(t, manifests+ledger+"runs:"+rest+`steps:
- {at: 100s, for: 70s, crash: every node}
`))
	assert.Regexp(t, `mysql was not writable for .*; also down: ledger \(`, n.Outcome.Headline)
}
