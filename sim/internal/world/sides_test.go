package world

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

const blueAndGreen = `manifests: [manifests/blue-green/service.yaml, manifests/blue-green/blue.yaml, manifests/blue-green/green.yaml]
clients: [{name: shop, writes: orders, rate: 2, from: 50s}]
`

// playSides runs a scenario that can use the shipped manifests.
func playSides(t *testing.T, lines ...string) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("sides.yaml", []byte(strings.Join(lines, "\n")), os.DirFS("../../../scenarios"))
	require.NoError(t, err)
	return run(t, s, 1)
}

func requireHeld(t *testing.T, rec *record.Recording) {
	t.Helper()
	require.True(t, rec.Passed(), "%+v\n%+v", rec.Expectations, rec.Violations)
}

// However the writes travel, a move with the token loses none: not after failovers on both sides, and not if both ends crash during it.
func TestCutOverLosesNothing(t *testing.T) {
	for _, by := range []string{"stream", "files", "snapshots"} {
		t.Run(by, func(t *testing.T) {
			lines := []string{blueAndGreen, "for: 150s", "recovers: 45s",
				"runs: {blue: {process: replicated, fencing: lease}, green: {process: replicated, fencing: lease, follows: {set: blue, by: " + by + "}}}",
				"steps: [{at: 55s, kubectl: delete pod blue-0 green-0}, {at: 90s, cutOver: green}, {at: 90.001s, kill: blue-1}, {at: 90.05s, kill: green-1}]",
				`expect: [{never: set.blue.writableSides > 1}, {finally: 'set.green.writable == 1 && set.blue.follows == "green" && set.green.lostWrites == 0'}]`}
			rec := playSides(t, lines...)
			requireHeld(t, rec)
			require.Empty(t, rec.Lost)
			require.Len(t, rec.Cutovers, 1)
			c := rec.Cutovers[0]
			require.Equal(t, record.WithToken, c.How)
			require.Zero(t, c.Waiting+c.Stayed)
			require.Positive(t, c.Refused)
			requireSameTrace(t, rec, playSides(t, lines...))
		})
	}
}

// Synchronous replication promises nothing about another set, and the writes of a connection that stays are counted with the cut-over.
func TestConnectionThatStaysIsMeasured(t *testing.T) {
	rec := playSides(t, blueAndGreen, "for: 80s", "runs: {blue: {process: replicated, replication: sync}, green: {process: replicated, follows: blue}}",
		`steps: [{at: 60s, promote: {set: green, force: true}}, {at: 60s, kubectl: 'patch service orders -p ''{"spec": {"selector": {"side": "green"}}}'''},`,
		"  {at: 70s, endConnections: the pods of blue}]", "expect: [{finally: set.green.lostWrites == client.shop.lost}]")
	requireHeld(t, rec)
	c := rec.Cutovers[0]
	require.InDelta(t, 20, c.Lost, 2)
	require.Equal(t, []int{len(rec.Lost), 1, c.Lost, 0}, []int{c.Lost, c.Stayed, rec.SplitBrains[0].Writes, c.Refused})
	require.InDelta(t, c.Lost, c.StayedWrites, 1, "green follows until it hears of its promotion")
	require.Zero(t, rec.SplitBrains[0].Until, "blue was never told")
	require.Empty(t, rec.Failovers)
}

// Writes of 20 KiB a second over a link of 10 KiB: the lag grows by about half of them, and a lost cluster loses just those.
func TestLagOfANarrowLinkIsWhatIsLost(t *testing.T) {
	rec := playSides(t, "for: 110s", "manifests: [manifests/blue-green/service.yaml, manifests/blue-green/blue.yaml]", "clusters: {east: {}, west: {}}",
		"runs: {blue: {process: replicated, data: 10Ki, follows: {cluster: east}}}", "clusterLinks: [{between: [east, west], bandwidth: 10Ki}]",
		"clients: [{name: shop, writes: orders, rate: 20, from: 50s, until: 100s}]",
		"steps: [{at: 100s, crash: cluster east}, {at: 105s, in: west, promote: {set: blue, force: true}}]",
		"expect: [{in: west, at: 104s, that: set.blue.lag > 450 && set.blue.lagSeconds > 25.0 && set.blue.lostWrites == 0},",
		"  {in: west, finally: set.blue.lag == 0 && set.blue.lostWrites == client.shop.lost}]")
	requireHeld(t, rec)
	require.InDelta(t, 600, rec.Cutovers[0].Lost, 150)
	require.Equal(t, "blue in west was promoted", rec.Failovers[0].EndedBy)
}

// A set whose claim comes from a snapshot fetches no full copy, although its volume is in a later timeline than its Lease.
func TestFollowerFromASnapshot(t *testing.T) {
	rec := playSides(t, "for: 200s", "clients: [{name: shop, writes: orders, from: 50s}]",
		"manifests: [manifests/blue-green/service.yaml, manifests/blue-green/blue.yaml, manifests/kv-snapshots/class.yaml]",
		"runs: {blue: replicated, green: {process: replicated, follows: blue}}", `files:
  snapshot.yaml: [{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: blue}, spec: {volumeSnapshotClassName: disks, source: {persistentVolumeClaimName: data-blue-1}}}]
  claim.yaml:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-green-0}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: blue}}
steps:
- {at: 55s, transferLeadership: blue-1}
- {at: 60s, kubectl: apply -f snapshot.yaml}
- {at: 100s, kubectl: apply -f claim.yaml -f manifests/blue-green/green.yaml}
- {at: 100s, kubectl: scale statefulset green --replicas=1}
- {at: 190s, cutOver: green}
expect: [{finally: set.green.writable == 1 && client.shop.lost == 0}]`)
	requireHeld(t, rec)
	require.Zero(t, told(rec, "green", "Copying", ""))
}

func TestStepsOnSidesSayWhyTheyFail(t *testing.T) {
	wants := [][2]string{
		{"at: 1s, promote: {set: green, force: true, timeout: 2s}", "after 2 s, no instance of green has taken up its role"},
		{"at: 50s, promote: green", "blue was not demoted, and may still take writes"},
		{"at: 50s, promote: blue", "there is nothing to promote"},
		{"at: 50s, demote: green", "it follows blue already"},
		{"at: 50s, demote: {set: blue, successor: red}", "set successor to"},
		{"at: 50s, follow: blue", "use demote and promote"},
		{"at: 50s, cutOver: {set: green, service: shop}", `no Service named "shop" selects the pods of blue`},
		{"at: 51s, for: 10s, partition: {from: the pods of blue, to: the pods of green}", ""},
		{"at: 58s, cutOver: green", "the move does not begin"},
		{"at: 58s, demote: {set: blue, timeout: 1s}", "after 1 s, green still lacks"},
		{"at: 60s, promote: {set: green, token: false}", ""},
		{"at: 62s, follow: blue", "has to be cloned anew"},
	}
	lines := []string{blueAndGreen, "for: 75s", "runs: {blue: replicated, green: {process: replicated, follows: blue}}", "steps:"}
	for _, want := range wants {
		lines = append(lines, "- {optional: true, "+want[0]+"}")
	}
	rec := playSides(t, lines...)
	for i, want := range wants {
		require.Contains(t, rec.Steps[i].Failed, want[1], want[0])
		require.Equal(t, want[1] == "", rec.Steps[i].Failed == "", want[0])
	}
	require.Equal(t, 58*time.Second, rec.Cutovers[0].Began.Round(time.Second))
}
