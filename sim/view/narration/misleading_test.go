package narration

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
)

// unsaved is a set of three without volumes, to which a test adds what it runs, its clients and its steps.
const unsaved = `for: 4m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 7000}]}}
- {apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {ports: [{port: 7000}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3, serviceName: db, podManagementPolicy: Parallel,
   selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}
`

// listed returns the first of the major moments that has a text.
func listed(t *testing.T, n *Narration, text string) Moment {
	t.Helper()
	major := Major(n.Moments)
	at := slices.IndexFunc(major, func(m Moment) bool { return strings.Contains(m.Text, text) })
	require.NotEqual(t, -1, at, "%q is not in %+v", text, major)
	return major[at]
}

// barAt returns the colour of the bar beside Play.
func barAt(n *Narration, at time.Duration) Tone {
	for _, p := range slices.Backward(n.Periods) {
		if p.From <= at && at < p.Until {
			return p.Tone
		}
	}
	return Plain
}

func TestClientFailsAfterThePartsAreBack(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(unsaved, "replicas: 3", "replicas: 6", 1)+`cluster: {zones: [a, b, c], nodesPerZone: 2}
runs: {db: {process: redis-cluster, copies: 2}}
clients: [{name: shop, writes: db, rate: 2, from: 60s}]
steps: [{at: 120s, crash: the node of db-0}]
`))
	m := listed(t, n, "take writes again")
	assert.Equal(t, Warn, m.Tone)
	assert.Regexp(t, `“shop” still has trouble: it waits \d+ s for a member that does not answer, and it keeps an old map`, m.Text)
}

func TestLossHasAMomentWithItsCause(t *testing.T) {
	n, rec := narrate(t, parse(t, unsaved+`runs: {db: {process: kafka, copies: 1}}
clients: [{name: shop, writes: db, rate: 2, from: 60s}]
steps: [{at: 120s, kubectl: delete pod db-1}]
`))
	m := listed(t, n, words.Count(len(rec.Lost), "confirmed write")+" are lost: db-1 is back without its data, which was on no volume.")
	assert.Greater(t, m.At, 120*time.Second)
	assert.Equal(t, []string{Pass, Unchecked}, []string{n.Outcome.Word, n.Outcome.Shown})
}

// The replica is back before Kubernetes notices the first time, and not the second time.
func TestDeadMemberIsAmberAndNoDowntime(t *testing.T) {
	n, _ := narrate(t, parse(t, mysql+`steps:
- {at: 80s, for: 5s, crash: the node of mysql-2}
- {at: 170s, crash: the node of mysql-2}
`))
	assert.Equal(t, "none", n.Outcome.Figures[0].Value)
	assert.Equal(t, []Tone{Good, Warn, Good, Warn}, []Tone{barAt(n, 79*time.Second), barAt(n, 82*time.Second), barAt(n, 169*time.Second), barAt(n, 230*time.Second)})
}

func TestServiceWithoutSelectorIsNoVerdict(t *testing.T) {
	n, rec := narrate(t, parse(t, unsaved+"runs: {db: raft}\nclients: [{name: shop, writes: manual, rate: 1, from: 60s}]\n"))
	require.Positive(t, rec.Clients[0].Failed)
	assert.Equal(t, Warn, n.Outcome.Tone)
	assert.Regexp(t, `^Not simulated: .* Service manual, .* cannot tell .* a Service that selects the pods\.`, n.Outcome.Headline)
	assert.False(t, slices.ContainsFunc(n.Outcome.Figures, func(f Figure) bool { return f.Tone == Bad }), n.Outcome.Figures)
	assert.Equal(t, Good, barAt(n, 3*time.Minute))
}
