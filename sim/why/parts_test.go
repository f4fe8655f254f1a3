package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

func TestPartsAreExplained(t *testing.T) {
	for _, c := range []struct {
		name    string
		setting setting
		says    []string
	}{
		{"the only copy", setting{process: "{process: kafka, parts: 30, copies: 1}", steps: "{at: 30s, crashLoop: web-1}"},
			[]string{"StatefulSet web: 10 partitions offline", "10 of 30 partitions have no leader: their only copy is on web-1, whose container keeps exiting", "# tried: web takes writes on every partition"}},
		{"too few in sync", setting{process: "{process: kafka, parts: 6, copies: 3, minInSync: 3}", steps: "{at: 30s, kubectl: scale sts web --replicas=2}"},
			[]string{"6 of 6 partitions take no writes: 2 of 3 copies are in sync (3 needed); 1 is on web-2, which a scale-down removed",
				"kubectl scale statefulset web --replicas=3   # tried: web takes writes on every partition"}},
		{"the last copy in sync", setting{process: "{process: kafka, parts: 5, copies: 2}", replicas: "5", steps: "{at: 30s, for: 20s, crashLoop: web-3}, {at: 45s, crashLoop: web-4}"},
			[]string{"1 of 5 partitions has no leader: 0 of 2 copies are in sync; 1 is on web-4, whose container keeps exiting; 1 is behind, on web-3", "because of step 2", "unclean", "tried in the simulation"}},
		{"controllers without a quorum", setting{process: "{process: kafka, parts: 3, copies: 3}", steps: "{at: 30s, crashLoop: web-1 and web-2}"},
			[]string{"2 are on web-1 and web-2", "only while a majority of the controllers is available"}},
		{"a red shard", setting{process: "{process: elasticsearch, parts: 3, copies: 1}", steps: "{at: 30s, crashLoop: web-2}"},
			[]string{"1 of 3 shards has no leader", "allocate_empty_primary", "tried in the simulation: web takes writes on every shard"}},
		{"a yellow single node", setting{process: "{process: elasticsearch, copies: 2}", replicas: "1"},
			[]string{"1 of 2 copies is in sync; 1 is on no member", "kubectl scale statefulset web --replicas=2   # tried: web has all its copies in sync"}},
		{"copies that do not come back", setting{process: "{process: kafka, parts: 6, copies: 3}", steps: "{at: 30s, kubectl: scale sts web --replicas=2}"},
			[]string{"6 of 6 partitions lack copies", "kubectl scale statefulset web --replicas=3   # tried: web has all its copies in sync"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.setting.class, c.setting.policy, c.setting.length = "-", "Parallel", "90s"
			rec := c.setting.run(t)
			require.Empty(t, said(why.At(rec, seconds(29))))
			answer := answered(t, rec, "sts/web")
			for _, says := range c.says {
				require.Contains(t, answer, says)
			}
		})
	}
}

func TestAHookThatWaitsForCopiesIsNotDefeated(t *testing.T) {
	s := setting{process: "rabbitmq", class: "-", policy: "OrderedReady", publish: "true", length: "4m", pod: "terminationGracePeriodSeconds: 3600",
		container: "lifecycle: {preStop: {exec: {command: [rabbitmq-upgrade, await_online_quorum_plus_one]}}}", steps: "{at: 90s, kubectl: scale sts web --replicas=1}"}
	answer := answered(t, s.run(t), "web-1")
	require.Contains(t, answer, "waits until the database can do without this member")
	require.NotContains(t, answer, "--force")
}

func TestVotersThatAreGoneExplainTheOtherSets(t *testing.T) {
	s, err := scenarios.Single(scenarios.Load("elasticsearch-masters-scaled-to-one", scenarios.Choice{Variants: []string{"bug"}}))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.Contains(t, strings.Join(said(why.At(rec, seconds(200))), "\n"), "no master. Too few members of es-master are available: 1 of 3 members answers (2 needed)")
}

// A node of Elasticsearch that has run the new version refuses the old one.
func TestAnUpgradeOfElasticsearchIsNotUndone(t *testing.T) {
	for _, policy := range []string{"Parallel", "OrderedReady"} {
		rec := setting{process: "{process: elasticsearch, copies: 2}", class: "-", policy: policy, length: "4m", set: "minReadySeconds: 30", steps: `{at: 60s, kubectl: "set image sts/web *=elasticsearch:8.5.2"}, ` +
			`{at: 80s, crashLoop: web-2}`}.run(t)
		answer := strings.Join(said(why.At(rec, rec.Virtual)), "\n")
		for _, f := range why.At(rec, rec.Virtual) {
			answer += strings.Join(everything(&f), "\n")
		}
		require.Contains(t, answer, "do not undo the rollout")
		require.NotContains(t, answer, "kubectl rollout undo")
	}
}
