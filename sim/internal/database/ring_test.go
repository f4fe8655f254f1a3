package database_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

// playRing runs a scenario with the library's manifest, in which pairs of texts are replaced, and requires that it passes.
func playRing(t *testing.T, scenario string, changes ...string) *sim.Recording {
	t.Helper()
	manifest, err := os.ReadFile(library + "/manifests/cassandra-ring.yaml")
	require.NoError(t, err)
	inline := strings.ReplaceAll(strings.NewReplacer(changes...).Replace(string(manifest)), "\n", "\n    ")
	return ringRun(t, "manifests:\n  - |\n    "+inline+scenario)
}

func ringRun(t *testing.T, scenario string) *sim.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte("title: test\n"+scenario), nil)
	require.NoError(t, err)
	return passes(t, s)
}

// ringHalted returns the last trouble with which a member gave up.
func ringHalted(t *testing.T, rec *sim.Recording) *trace.Trouble {
	t.Helper()
	for _, e := range slices.Backward(rec.Events) {
		if trouble, is := e.Data.(*trace.Trouble); is && e.Verb == trace.VerbHalt {
			return trouble
		}
	}
	require.Fail(t, "no member gave up")
	return nil
}

// ringRemedy returns the steps of a trouble's first remedy, as those of a scenario.
func ringRemedy(trouble *trace.Trouble, at string) (steps string) {
	for _, o := range trouble.Remedies[0].Steps {
		if o.Pod == "" {
			steps += "\n  - {at: " + at + ", kubectl: " + o.Command + "}"
		} else {
			steps += "\n  - {at: " + at + ", admin: {target: " + o.Pod + ", command: " + o.Command + "}}"
		}
	}
	return steps
}

const ringRuns = "\nruns: {cassandra: cassandra}"

func TestRingARollingRestartFailsOnlyALL(t *testing.T) {
	rec := playRing(t, ringRuns+`
for: 7m
clients:
  - {name: writer, writes: cql, consistency: QUORUM, from: 230s}
  - {name: reader, reads: cql, consistency: QUORUM, from: 230s}
  - {name: strict, writes: cql, consistency: ALL, from: 230s}
steps: [{at: 4m, kubectl: rollout restart statefulset/cassandra}]
expect:
  - finally: set.cassandra.updatedReplicas == 3 && set.cassandra.readyReplicas == 3
  - finally: client.writer.failed + client.writer.unknown + client.reader.failed + client.reader.old == 0
  - finally: client.strict.failed > 10 && client.strict.lost == 0`)
	outages, failing := 0, false
	for _, r := range rec.Requests {
		if fails := r.Outcome != invariants.Acknowledged; r.Client == 2 && r.Outcome != invariants.Unknown {
			if fails && !failing {
				outages++
			}
			failing = fails
		}
	}
	require.Equal(t, 3, outages, "one for each pod")
}

func TestRingONEReadsOldValuesUntilTheHintsArrive(t *testing.T) {
	playRing(t, ringRuns+`
for: 7m
clients:
  - {name: writer, writes: cql, from: 250s, until: 298s}
  - {name: soon, reads: cql, rate: 20, reconnects: true, from: 5m, until: 310s}
  - {name: later, reads: cql, reconnects: true, from: 6m}
steps:
  - {at: 4m, for: 1m, partition: {from: cassandra-2, to: cassandra-0}}
  - {at: 4m, for: 1m, partition: {from: cassandra-2, to: cassandra-1}}
expect:
  - finally: client.soon.old > 0 && client.later.old == 0 && client.later.found > 50 && client.writer.lost == 0`)
}

func TestRingHintsCoverThreeHoursOfFour(t *testing.T) {
	for writes, old := range map[string]string{"from: 170m, until: 171m": "== 0", "from: 200m, until: 201m": "> 5"} {
		playRing(t, ringRuns+`
for: 260m
clients:
  - {name: writer, writes: cql, `+writes+`}
  - {name: before, reads: cql, reconnects: true, from: 250m, until: 251m}
  - {name: after, reads: cql, reconnects: true, from: 259m}
steps:
  - {at: 5m, kubectl: scale statefulset/cassandra --replicas=2}
  - {at: 245m, kubectl: scale statefulset/cassandra --replicas=3}
  - {at: 255m, admin: {target: cassandra-2, command: nodetool repair}}
expect:
  - finally: client.before.old `+old+` && client.after.old == 0 && client.after.found > 50`)
	}
}

// ringAbsence deletes all rows while a member is away for so many hours, and reads them after its return. It has one node, since the leases of
// nodes are all that takes time in such a run.
func ringAbsence(t *testing.T, runs, hours, old string) {
	t.Helper()
	playRing(t, runs+`
for: `+hours+`15m
cluster: {zones: [zone-a], nodesPerZone: 1}
clients:
  - {name: writer, writes: cql, consistency: QUORUM, from: 4m, until: 5m}
  - {name: deleter, writes: cql, deletes: true, consistency: QUORUM, from: 8m, until: 9m}
  - {name: reader, reads: cql, consistency: QUORUM, reconnects: true, from: `+hours+`14m}
steps:
  - {at: 6m, kubectl: scale statefulset/cassandra --replicas=2}
  - {at: `+hours+`7m, kubectl: scale statefulset/cassandra --replicas=3}
expect:
  - finally: client.reader.acknowledged > 50 && client.reader.old `+old+` && client.reader.found == client.reader.old`)
}

func TestRingDeletedRowsAreBackAfterElevenDays(t *testing.T) {
	heavy.Test(t)
	ringAbsence(t, ringRuns, "264h", "> 30")
}

func TestRingDeletedRowsStayDeletedWithinTheGrace(t *testing.T) {
	ringAbsence(t, "\nruns: {cassandra: {process: cassandra, gcGrace: 2h}}", "1h", "== 0")
}

func TestRingOfTwoThatJoinAtOnceOneIsRefused(t *testing.T) {
	rec := playRing(t, ringRuns+`
for: 12m
steps: [{at: 6m, kubectl: scale statefulset/cassandra --replicas=5}]
expect: [{finally: "members.size() == 5 && members.all(m, m.voters.size() == 5 && m.role == 'Up/Normal')"}]`,
		"replicas: 3", "replicas: 3\n  podManagementPolicy: Parallel")
	require.True(t, slices.ContainsFunc(rec.Events, func(e sim.Event) bool {
		return e.Verb == trace.VerbHalt && e.Name >= "cassandra-3" && strings.Contains(e.Detail, "other bootstrapping")
	}))
}

func TestAMemberThatIsScaledDownStaysInTheRing(t *testing.T) {
	scenario := ringRuns + `
for: 10m
clients: [{name: strict, writes: cql, consistency: ALL, keys: 50, from: 9m}]
steps:
  - {at: 5m, kubectl: scale statefulset/cassandra --replicas=3}`
	rec := playRing(t, scenario+`
expect: [{finally: "client.strict.failed > 20 && members.all(m, m.missing == ['cassandra-3'])"}]`, "replicas: 3", "replicas: 4")
	require.True(t, slices.ContainsFunc(rec.Frames[len(rec.Frames)-1].Members, func(m sim.MemberState) bool {
		return len(m.Parts) == 3 && m.Parts[0].Needs == 3 && slices.Equal(m.Parts[0].Missing, []string{"cassandra-3"})
	}))
	playRing(t, scenario+`
  - {at: 7m, admin: {target: cassandra-0, command: nodetool removenode cassandra-3}}
expect: [{finally: "client.strict.failed == 0 && members.all(m, m.voters.size() == 3)"}]`, "replicas: 3", "replicas: 4")
}

func TestRingAPodWithoutItsVolumeMustReplaceItsFormerSelf(t *testing.T) {
	scenario := ringRuns + `
for: 12m
clients:
  - {name: writer, writes: cql, consistency: ALL, from: 200s, until: 230s}
  - {name: reader, reads: cql, reconnects: true, from: 11m}
steps:
  - {at: 4m, kubectl: delete pvc data-cassandra-2 --wait=false}
  - {at: 241s, kubectl: delete pod cassandra-2}`
	trouble := ringHalted(t, playRing(t, scenario+`
expect: [{always: set.cassandra.readyReplicas == 2, from: 5m}]`))
	require.Contains(t, trouble.Says, "is down (the former cassandra-2)")
	playRing(t, scenario+ringRemedy(trouble, "7m")+`
expect:
  - finally: set.cassandra.readyReplicas == 3 && members.all(m, m.voters.size() == 3 && m.missing.size() == 0)
  - finally: client.reader.old == 0 && client.reader.found > 40`)
}

func TestRingWithOneCopyEachRestartFailsAThirdOfTheKeys(t *testing.T) {
	playRing(t, `
runs: {cassandra: {process: cassandra, replicationFactor: 1}}
for: 6m
clients: [{name: reader, reads: cql, rate: 5, keys: 300, from: 5m}]
steps: [{at: 4m, for: 2m, crashLoop: cassandra-1}]
expect: [{finally: client.reader.failed > 60 && client.reader.failed < 140 && client.reader.acknowledged > 150}]`)
}

func TestRingADecommissionedMemberReturnsOnlyWithoutItsVolume(t *testing.T) {
	scenario := `
runs: {cassandra: {process: cassandra, replicationFactor: 2}}
for: 12m
steps:
  - {at: 4m, kubectl: delete pod cassandra-2 --wait=false}`
	hook := []string{"[nodetool, drain]", "[nodetool, decommission]"}
	trouble := ringHalted(t, playRing(t, scenario+`
expect: [{finally: "set.cassandra.readyReplicas == 2 && members.all(m, m.voters.size() == 2)"}]`, hook...))
	playRing(t, scenario+ringRemedy(trouble, "8m")+`
expect: [{finally: "set.cassandra.readyReplicas == 3 && members.all(m, m.voters.size() == 3)"}]`, hook...)
}

func TestRingADrainedMemberNeedsARestart(t *testing.T) {
	scenario := ringRuns + `
for: 7m
steps:
  - {at: 4m, admin: {target: cassandra-1, command: nodetool drain}}`
	rec := playRing(t, scenario+"\nexpect: [{finally: set.cassandra.readyReplicas == 2}]")
	playRing(t, scenario+ringRemedy(rec.Frames[len(rec.Frames)-1].Members[1].Trouble, "5m")+"\nexpect: [{finally: set.cassandra.readyReplicas == 3}]")
}

func TestRingItFormsWithoutNamesOfPodsThatAreNotReady(t *testing.T) {
	for _, policy := range []string{"OrderedReady", "Parallel"} {
		playRing(t, ringRuns+`
for: 25m
expect: [{finally: "set.cassandra.readyReplicas == 7 && members.all(m, m.voters.size() == 7 && m.missing.size() == 0)"}]`,
			"replicas: 3", "replicas: 7\n  podManagementPolicy: "+policy, "publishNotReadyAddresses: true", "")
	}
}

// ringSet returns a set of three with its headless Service.
func ringSet(name string) string {
	return strings.ReplaceAll(`
  - {apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {clusterIP: None, selector: {app: NAME}, ports: [{port: 9000}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: NAME}
    spec:
      serviceName: NAME
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: NAME}}
      template:
        metadata: {labels: {app: NAME}}
        spec: {containers: [{name: main, image: NAME, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]`, "NAME", name)
}

func TestRingWritesFailWhileTheKeeperHasNoQuorum(t *testing.T) {
	for _, kind := range []string{"clickhouse", "plain"} {
		ringRun(t, "manifests:"+ringSet("db")+ringSet("keeper")+`
for: 5m
runs: {db: {process: `+kind+`, needs: keeper}, keeper: etcd}
clients:
  - {name: one, writes: db, from: 80s, until: 110s}
  - {name: two, writes: db, from: 140s, until: 170s}
  - {name: reader, reads: db, from: 140s, until: 170s}
  - {name: later, writes: db, from: 4m}
steps:
  - {at: 1m, kubectl: scale statefulset/keeper --replicas=2}
  - {at: 2m, kubectl: scale statefulset/keeper --replicas=1}
  - {at: 3m, kubectl: scale statefulset/keeper --replicas=3}
expect:
  - finally: client.two.acknowledged == 0 && client.two.failed > 20
  - finally: clients.all(c, c.name == "two" || c.acknowledged > 20 && c.failed + c.unknown + c.lost + c.old == 0)
  - {always: set.db.readyReplicas == 3, from: 1m}`)
	}
}

func TestRingAKindWithOneLogDeletesRowsToo(t *testing.T) {
	ringRun(t, "manifests:"+ringSet("db")+`
for: 2m
runs: {db: etcd}
clients:
  - {name: writer, writes: db, keys: 1, from: 60s, until: 70s}
  - {name: deleter, writes: db, deletes: true, keys: 1, from: 80s, until: 90s}
  - {name: reader, reads: db, keys: 1, from: 100s}
expect: [{finally: client.reader.acknowledged > 10 && client.reader.found + client.reader.old + client.deleter.lost == 0}]`)
}

func TestRingMistakesInTheOptions(t *testing.T) {
	for text, says := range map[string]string{
		"runs: {db: {process: clickhouse, needs: db}}":                         "db cannot need itself",
		"runs: {db: {process: clickhouse, needs: keeper}}":                     "keeper",
		"runs: {db: ring}\nclients: [{name: c, reads: db, deletes: true}]":     "deletes has no effect",
		"runs: {db: ring}\nclients: [{name: c, reads: db, consistency: MOST}]": "unknown consistency level",
	} {
		_, err := scenarios.Parse("test.yaml", []byte("title: test\nfor: 1m\nmanifests:"+ringSet("db")+"\n"+text), nil)
		require.ErrorContains(t, err, says)
	}
}

func TestRingTheOnlySeedWithoutItsVolumeIsARingOfItsOwn(t *testing.T) {
	playRing(t, ringRuns+`
for: 8m
steps:
  - {at: 4m, kubectl: delete pvc data-cassandra-0 --wait=false}
  - {at: 241s, kubectl: delete pod cassandra-0}
  - {at: 7m, admin: {target: cassandra-1, command: nodetool reloadseeds}}
expect:
  - {at: 419s, that: "set.cassandra.readyReplicas == 3 && members.exists(m, m.voters.size() == 1)"}
  - finally: members.all(m, m.voters.size() == 4)`)
}

func TestRingAMemberDoesNotRestartWhileNoSeedHasAName(t *testing.T) {
	rec := playRing(t, ringRuns+`
for: 6m
steps:
  - {at: 4m, for: 2m, crashLoop: cassandra-0}
  - {at: 5m, kill: cassandra-1}
expect: [{at: 350s, that: set.cassandra.readyReplicas == 1}]`, "publishNotReadyAddresses: true", "")
	require.Equal(t, "the seed provider lists no seeds", ringHalted(t, rec).Says)
}

func TestRingAMemberWhoseDiskWasFullNeedsARestart(t *testing.T) {
	scenario := ringRuns + `
for: 7m
clients: [{name: writer, writes: cql, from: 230s, until: 5m}]
steps:
  - {at: 4m, for: 30s, disk: {target: cassandra-1, fault: full}}`
	rec := playRing(t, scenario+"\nexpect: [{finally: set.cassandra.readyReplicas == 2}]")
	playRing(t, scenario+ringRemedy(rec.Frames[len(rec.Frames)-1].Members[1].Trouble, "5m")+"\nexpect: [{finally: set.cassandra.readyReplicas == 3}]")
}
