package check

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/simtest/heavy"
)

const asynchronousPair = `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: %s}
spec: {instances: 2, storage: {size: 1Gi}}
`

// worstOfDrill makes the runs of a drill without trying any fix.
func worstOfDrill(t *testing.T, manifest, drill string, seed uint64) (*Suite, Result) {
	files := fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}
	b, err := New(t.Context(), files, ".", []string{"m.yaml"}, Options{Seed: seed, Drills: []string{drill}})
	require.NoError(t, err)
	require.NotZero(t, b.Len(), b.baseline.Reason)
	var worst Result
	for i := range b.Len() {
		result, err := b.Run(t.Context(), i)
		require.NoError(t, err)
		if i == 0 || worse(&result, &worst) {
			worst = result
		}
	}
	return b, worst
}

func libraryManifest(t *testing.T, name string) string {
	text, err := os.ReadFile("../../scenarios/manifests/" + name)
	require.NoError(t, err)
	return string(text)
}

func TestALostRaceIsFoundAndReplays(t *testing.T) {
	wasForced := false
	for i, name := range []string{"billing", "carts", "stock", "wiki"} {
		b, worst := worstOfDrill(t, fmt.Sprintf(asynchronousPair, name), "shutdown", uint64(i))
		require.Equal(t, Lost, worst.Verdict, name)
		require.Regexp(t, `^a race decides this: it happened in [12] of 3 runs`, strings.Join(worst.Luck, ""))
		wasForced = wasForced || worst.Odds.Order != ""

		replay, err := b.Replay(t.Context(), worst.Drill, worst.Target)
		require.NoError(t, err)
		require.True(t, IsReplay([]byte(replay.Text)))
		s, err := scenarios.Parse("replay.yaml", []byte(replay.Text), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: replay.Seed})
		require.NoError(t, err)
		require.Equal(t, worst.Lost, measure.LostWrites(rec), name)
	}
	require.True(t, wasForced, "every first run has lost the race by itself")
}

func TestRacesEndAlikeWithEachSeed(t *testing.T) {
	forceDeleted := strings.Replace(kept("1", "image: 'redis:7'"),
		"      containers:", "      terminationGracePeriodSeconds: 0\n      containers:", 1)
	for i, c := range []struct{ drill, manifest string }{
		{"delete", forceDeleted},
		{"all-deleted", libraryManifest(t, "galera.yaml")},
		{"node-upgrade", libraryManifest(t, "redis.yaml")},
	} {
		t.Run(c.drill, func(t *testing.T) {
			if !heavy.Sample(i) {
				heavy.Test(t)
			}
			for seed := range uint64(4) {
				_, worst := worstOfDrill(t, c.manifest, c.drill, seed+1)
				require.Equal(t, No, worst.Verdict, "seed %d", seed+1)
			}
		})
	}
}

// With this seed, the scheduler puts no primary in the zone of its replica.
func TestABadPlacementIsFound(t *testing.T) {
	heavy.Test(t)
	b, worst := worstOfDrill(t, libraryManifest(t, "redis-cluster.yaml"), "zone-outage", 2)
	require.Equal(t, Lost, worst.Verdict)
	require.Contains(t, worst.Target, fmt.Sprint("with seed ", worst.Odds.Seed))
	require.Equal(t, byPlacement, worst.Odds.DecidedBy)
	replay, err := b.Replay(t.Context(), worst.Drill, worst.Target)
	require.NoError(t, err)
	require.Equal(t, worst.Odds.Seed, replay.Seed)
	s, err := scenarios.Parse("replay.yaml", []byte(replay.Text), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: replay.Seed})
	require.NoError(t, err)
	require.Equal(t, worst.Lost, measure.LostWrites(rec))
}

func TestAPowerFailureJustAfterAWriteLosesIt(t *testing.T) {
	files := fstest.MapFS{"m.yaml": {Data: []byte(libraryManifest(t, "redis-cluster.yaml"))}}
	for zoneHas, seed := range map[string]uint64{"a whole shard": 102, "most primaries": 302} {
		b, err := New(t.Context(), files, ".", []string{"m.yaml"}, Options{Seed: seed, Drills: []string{"zone-outage"}})
		require.NoError(t, err)
		search := worstCase{world: b}
		lucky, err := search.try(t.Context(), mostCrowded(b.runs))
		require.NoError(t, err)
		require.NotEmpty(t, lucky.result.Exposed, zoneHas)
		unlucky, err := search.tryBeforeSync(t.Context(), lucky)
		require.NoError(t, err)
		require.Equal(t, Lost, unlucky.result.Verdict, zoneHas)
		require.Contains(t, unlucky.result.Accepted, "by design", zoneHas)
	}
}

func TestALostWriteHidesNoLossOfAllData(t *testing.T) {
	onPVCs := libraryManifest(t, "redis-cluster.yaml")
	pods, _, _ := strings.Cut(onPVCs, "  volumeClaimTemplates:")
	oneWrite := played{result: Result{Verdict: Lost, Lost: 1, Services: []Service{{Name: "redis", Lost: 1}}}}

	search := worstCase{world: &Suite{base: baseOf(t, onPVCs)}}
	search.add(oneWrite)
	require.True(t, search.done(), "no pod can come back empty")

	search = worstCase{world: &Suite{base: baseOf(t, pods+"      volumes: [{name: data, emptyDir: {}}]\n")}}
	search.add(oneWrite)
	require.False(t, search.done())
	allData := oneWrite
	allData.in, allData.result.Cause.NoneLeft = search.world, true
	search.add(allData)
	require.True(t, search.worst.result.emptied())
	require.True(t, search.done())
	require.Equal(t, "it happened in 1 of 2 runs; 1 more failed in another way", search.odds().clause().Why)
}

// With these seeds, the client still misses a shard when all pods are healthy.
func TestARunWaitsForTheClientsOfEachShard(t *testing.T) {
	_, worst := worstOfDrill(t, libraryManifest(t, "redis-cluster.yaml"), "delete", 2)
	require.Equal(t, Yes, worst.Verdict, worst.Reason)

	b, _ := worstOfDrill(t, libraryManifest(t, "rabbitmq.yaml"), "dns", 104)
	require.Equal(t, Yes, b.begun().Verdict, b.begun().Reason)
}

func TestAQuorumThatRecoversIsNotRepeated(t *testing.T) {
	b, _ := worstOfDrill(t, libraryManifest(t, "etcd.yaml"), "blackout", 1)
	search := worstCase{world: b, counts: true}
	require.NoError(t, search.find(t.Context(), b.runs[0]))
	require.Equal(t, []ending{{verdict: Yes}}, search.endings)
}

func TestOddsCountOtherFailuresApart(t *testing.T) {
	b, _ := worstOfDrill(t, fmt.Sprintf(asynchronousPair, "db"), "dns", 1)
	search := worstCase{world: b, worst: played{run: b.runs[0], result: Result{Verdict: Lost}}, endings: []ending{
		{verdict: No, fails: true}, {verdict: Lost, fails: true, loss: measure.SomeWrites}, {verdict: Yes},
	}}
	require.Equal(t, "it happened in 1 of 3 runs; 1 more failed in another way", search.odds().clause().Why)
}
