package limits_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/rehearse"
	"statefulsim/sim/view/limits"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/diagnose"
)

const set = `- {apiVersion: v1, kind: Service, metadata: {name: %[1]s}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: %[1]s},
    ports: [{port: 80}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %[1]s}, spec: {replicas: 3, serviceName: %[1]s, selector: {matchLabels: {app: %[1]s}},
    template: {metadata: {labels: {app: %[1]s}}, spec: {containers: [{name: db, image: "%[2]s", args: [%[3]s],
      volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]}}
`

const writer = "clients: [{name: w, writes: db, rate: 1, from: 60s}]\n"

// play runs a scenario with a set db, whose arguments point at a set zk.
func play(t *testing.T, rest string) *sim.Recording {
	t.Helper()
	text := "title: test\nfor: 5m\nmanifests:\n" + fmt.Sprintf(set, "db", "db:2.0", "zk") + fmt.Sprintf(set, "zk", "zookeeper:3.8", "") + rest
	s, err := scenarios.Parse("test.yaml", []byte(text), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

func TestRunsMeetSituations(t *testing.T) {
	const again = ", {at: 100s, kubectl: delete pod db-1}"
	for steps, want := range map[string][]limits.Situation{
		"{at: 90s, kubectl: rollout restart sts/db}":             nil,
		"{at: 90s, crash: the node of db-1, for: 1m}":            nil,
		"{at: 90s, kubectl: set image sts/db db=db:1.4}":         {limits.Downgrade},
		"{at: 90s, disk: {target: db-1, fault: full}, for: 10s}": {limits.DiskFull},
		"{at: 90s, dns: {answer: timeout}, for: 1m}" + again:     {limits.DNSTimeout},
		"{at: 90s, dns: {answer: nxdomain}, for: 1m}" + again:    {limits.NoSuchName},
		"{at: 90s, kubectl: delete pod -l app=zk --wait=false}":  {limits.KeeperUnknown},
	} {
		var met []limits.Situation
		for _, gap := range limits.Find(play(t, "runs: {db: gossip}\n"+writer+"steps: ["+steps+"]\n")) {
			met = append(met, gap.Situation)
		}
		assert.Equal(t, want, met, steps)
	}
}

func TestNoViewClaimsARecovery(t *testing.T) {
	rec := play(t, "runs: {db: gossip}\n"+writer+"steps: [{name: back, at: 90s, kubectl: set image sts/db db=db:1.4}]\ndrill: {disaster: back}\n")
	require.True(t, rec.Passed())

	outcome := narration.Of(story.Of(rec)).Outcome
	assert.True(t, strings.HasPrefix(outcome.Headline, "Not simulated: what the real database does when db-2 starts with version 1.4"), outcome.Headline)
	assert.NotContains(t, outcome.Headline, "Nothing was lost")
	assert.NotEqual(t, narration.Good, outcome.Tone)

	answer, err := diagnose.Look(rec, rec.Virtual, nil, true)
	require.NoError(t, err)
	assert.Contains(t, answer.Fine, "the real database may be stuck")

	report := rehearse.Judge(rec)
	assert.True(t, report.Undecided && !report.Passed, report.Reasons())
}

func TestRehearsalWithoutDataIsNoPass(t *testing.T) {
	report := rehearse.Judge(play(t, `steps: [{name: loss, at: 90s, kubectl: delete pvc data-db-1 --wait=false}, {at: 91s, kubectl: delete pod db-1}]
drill: {disaster: loss}
`))
	assert.True(t, report.Undecided && !report.Passed, report.Reasons())
}
