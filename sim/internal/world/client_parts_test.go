package world

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/validation"
)

// withKafka reads a scenario about the brokers and controllers of the library.
func withKafka(rest string) (*scenarios.Scenario, error) {
	return scenarios.Parse("k.yaml", []byte("manifests: [manifests/kafka/controllers.yaml, manifests/kafka/brokers.yaml]\n"+rest), os.DirFS("../../../scenarios"))
}

const oneKafka = "runs: {kafka: kafka, controller: {process: kafka, joins: kafka}}\n"

func TestAClientOfAnUnknownPartFailsTheRun(t *testing.T) {
	s, err := withKafka(oneKafka + "for: 40s\nclients: [{name: app, writes: kafka, part: event-3}]\n")
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.Len(t, rec.Violations, 1)
	require.Contains(t, rec.Violations[0].Message, `has no key in a part named "event-3": did you mean "events-3"?`)
}

// A silent leader costs one timeout, not one for each of its partitions, and the dead pod in the Service costs none.
func TestAClientAsksAMemberThatAnswers(t *testing.T) {
	s, err := withKafka(oneKafka + "for: 100s\nclients: [{name: app, writes: kafka, timeout: 2s, rate: 2, from: 30s}]\nsteps: [{at: 60s, crash: the node of kafka-2}]\n")
	require.NoError(t, err)
	late := 0
	for _, r := range run(t, s, 1).Requests {
		if r.From.Seconds() > 76 {
			late++
			require.Less(t, (r.Until - r.From).Seconds(), 1.0, "%+v", r)
		}
	}
	require.Greater(t, late, 40)
}

func TestMistakesAboutParts(t *testing.T) {
	for text, want := range map[string]string{
		"clients: [{name: app, writes: kafka, part: events-3}]": "part has no effect: no StatefulSet runs a database in parts",
		"runs: {kafka: {process: kafka, partitions: 6}}":        "kafka has elects, acknowledges, parts, copies,",
		"runs: {kafka: {process: kafka, copie: 6}}":             `did you mean "copies"?`,
		"runs: {kafka: {process: kafka, replicationFactor: 3}}": "remove it; kafka has",
	} {
		_, err := withKafka("for: 1m\n" + text)
		require.ErrorContains(t, err, want)
	}
	s, err := withKafka("for: 1m\nruns: {kafka: kafka, controller: kafka}")
	require.NoError(t, err)
	require.ErrorContains(t, validation.Warnings(s), "kafka and controller run as two databases, although they look like one")
	s, err = withKafka("for: 1m\n" + oneKafka)
	require.NoError(t, err)
	require.Empty(t, validation.Warnings(s))
}
