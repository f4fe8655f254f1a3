package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/limits"
	"statefulsim/sim/why"
)

// Of members that are stopped together, any may be the last. A run either stays down, or says that it was lucky.
func TestRecoveryByChanceSaysSo(t *testing.T) {
	const together, inTurn = `{at: 100s, kubectl: delete pods -l app=web}`,
		`{at: 100s, kubectl: scale sts/web --replicas=0}, {at: 140s, kubectl: scale sts/web --replicas=3}`
	for name, s := range map[string]setting{
		"rabbitmq": {process: "rabbitmq", container: "ports: [{containerPort: 5672}]"},
		"galera":   {process: "{process: galera, begins: alone}", publish: "false"},
	} {
		t.Run(name, func(t *testing.T) {
			s.class, s.length = "-", "240s"
			run := func(steps string, seed uint64) (down, lucky bool) {
				s.steps = steps
				text := s.yaml()
				if name == "rabbitmq" {
					text = strings.NewReplacer("web:1", "rabbitmq:3.13", "exec: {command: [ready]}", "tcpSocket: {port: 5672}").Replace(text)
				}
				scenario, err := scenarios.Parse("test.yaml", []byte(text), nil)
				require.NoError(t, err)
				rec, err := sim.Run(t.Context(), scenario, sim.Options{Seed: seed})
				require.NoError(t, err)
				for _, gap := range limits.Find(rec) {
					lucky = lucky || strings.Contains(gap.What, "happened to be the last") && strings.Contains(gap.What, "--seeds")
				}
				return len(why.At(rec, rec.Virtual)) > 0, lucky
			}
			seen := map[bool]bool{}
			for seed := range uint64(12) {
				down, lucky := run(together, seed+1)
				require.NotEqual(t, down, lucky, "seed %d", seed+1)
				seen[lucky] = true
			}
			require.Len(t, seen, 2)
			down, lucky := run(inTurn, 1)
			require.False(t, down || lucky, "a scale-down stops web-0 last")
		})
	}
}
