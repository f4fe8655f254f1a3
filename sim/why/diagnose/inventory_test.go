package diagnose_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/why/diagnose"
)

func TestANameGetsWhatIsNotSimulatedOfIt(t *testing.T) {
	s, err := scenarios.Parse("test.yaml", []byte(`
for: 2m
manifests:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: mq}, spec: {replicas: 3, serviceName: mq,
   selector: {matchLabels: {app: mq}},
   template: {metadata: {labels: {app: mq}}, spec: {containers: [{name: main, image: 'emqx/emqx:5.8.0'}]}}}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 1, serviceName: web,
   selector: {matchLabels: {app: web}},
   template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'web:1'}]}}}}
- {apiVersion: example.com/v1, kind: Archive, metadata: {name: attic}, spec: {replicas: 2}}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	for name, notes := range map[string]int{"": 2, "mq": 1, "mq-1": 1, "web": 0} {
		a, err := diagnose.Look(rec, rec.Virtual, strings.Fields(name), true)
		require.NoError(t, err)
		assert.Len(t, a.NotSimulated(), notes, name)
		assert.Equal(t, notes > 0, strings.Contains(a.Fine, "in what was simulated"), a.Fine)
	}
	_, err = diagnose.Look(rec, rec.Virtual, []string{"attic"}, true)
	assert.ErrorContains(t, err, "Archive attic is not simulated")
}

func TestDoubtsComeBeforeFindings(t *testing.T) {
	const crash = "runs: {db: {process: sentinel, addresses: dns}}\nsteps: [{at: 2m, crash: the node of db-0}"
	const redis = `image: "redis:7.4"}, {name: sentinel, image: "redis:7.4"`
	text := answer(t, play(t, database(3, redis, crash+`, {at: 2m, dns: {answer: timeout, names: "db-0.*"}}]`), 1))
	assert.Regexp(t, `(?s)^Not simulated: .*may not have the problems below.*fix:`, text)
	assert.NotContains(t, text, "note: Not simulated")

	rec := play(t, database(1, "image: db", "runs: {db: single}\nsteps: [{at: 2m, crash: the node of db-0}]"), 1)
	assert.NotContains(t, answer(t, rec), "may not have the problems")
	rec.Scenario.Guesses = []lang.Guess{{Namespace: "default", Set: "db", Setting: "copies", Value: "1"}}
	const guessed = "Not simulated: StatefulSet db with a value other than the assumed copies=1"
	assert.Regexp(t, "^"+guessed, answer(t, rec))
	assert.Contains(t, told(t, rec), guessed)
}
