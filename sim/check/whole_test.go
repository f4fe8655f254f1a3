package check

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

// whole makes the card of a manifest, and checks that its advice is sound.
func whole(t *testing.T, manifest string, drills ...string) (*Card, *scenarios.Given) {
	t.Helper()
	files := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(manifest)}}}
	c, err := checker(t, Options{Drills: drills})(t.Context(), files, nil)
	require.NoError(t, err)
	sound(t, c, files)
	return c, files
}

// sound checks that no must is called a practice, and that whoever pastes all advice gets no new must.
func sound(t *testing.T, c *Card, files *scenarios.Given) {
	t.Helper()
	for _, a := range c.Advice {
		assert.False(t, a.Severity == rules.Must && strings.Contains(a.Proof, practice), a.Rule)
		if a.tip == nil || a.later || a.YAML == "" || strings.Contains(a.YAML, "PORT") {
			continue
		}
		var err error
		files, err = files.Overlaid(scenarios.Amendment{YAML: a.tip.Patch(), Beside: a.tip.Set.Manifest.Pos.File})
		require.NoError(t, err, a.Rule)
	}
	pasted, err := newBaseScenario(files, "check", files.Names(), Options{})
	require.NoError(t, err)
	for _, tip := range pasted.Judge() {
		known := slices.ContainsFunc(c.Advice, func(a Advice) bool { return a.Rule == tip.Rule.ID })
		assert.False(t, !known && !tip.Slight && !tip.MustHelp && tip.Rule.Practice && cmp.Or(tip.Severity, tip.Rule.Severity) == rules.Must, "%s: %s", tip.Rule.ID, tip.What)
	}
}

func verdicts(c *Card) map[string]string {
	all := map[string]string{}
	for _, r := range c.rows() {
		all[r.drill.ID] = r.worst.Verdict
	}
	return all
}

const postgresServer, postgresData = "image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: x}, {name: PGDATA, value: /var/lib/postgresql/data/pg}]", "/var/lib/postgresql/data"

// onDirectory is a database whose volume is a directory of a node, with more fields of that volume.
func onDirectory(more string) string {
	return placed("1", postgresServer, postgresData, sharedClaim) + strings.Replace(claimOfAll, "MODE", "ReadWriteOnce", 1) + strings.TrimSuffix(directory, "}\n") + more + "}\n"
}

// More pods and a readinessProbe are each harmless, and together keep RabbitMQ from coming back.
func TestAdviceIsSoundTogether(t *testing.T) {
	for version, caveat := range map[string]bool{"3.12": true, "4.1": false} {
		set := storedIn("CONTAINER", `image: "rabbitmq:`+version+`", `+rabbitMeets)
		c, _ := whole(t, withFile(set, rabbitConf, rabbitPeers), "node-lost")
		said := string(text(t, c, 300))
		require.Contains(t, said, "podManagementPolicy: Parallel")
		require.Equal(t, caveat, strings.Contains(said, "after the cluster has formed"), said)
	}
}

func TestFixReplacesNoPodThatLosesData(t *testing.T) {
	c, files := whole(t, onDirectory(""), "hang")
	f, err := (&Search{Check: checker(t, Options{Drills: []string{"hang"}})}).Fix(t.Context(), files, c)
	require.NoError(t, err)
	require.Empty(t, f.Files)
	require.Equal(t, "no-liveness", f.Left[1].Rule)
	require.Contains(t, f.Left[1].Why, "do data-on-node first")
}

// A pod that comes back to the node with its data has only been lucky.
func TestDataOnNodeWithAnySeed(t *testing.T) {
	files := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(onDirectory(""))}}}
	for seed := range uint64(8) {
		b, err := New(t.Context(), files, "", files.Names(), Options{Seed: seed + 1, Drills: []string{"delete", "kill"}})
		require.NoError(t, err)
		require.Equal(t, map[string]string{"start": Yes, "kill": Yes, "delete": Lost}, verdicts(b.Part(doTasks(t, b, b.Runs([]string{"delete", "kill"})))))
	}
}

func TestLossThatNoClientSees(t *testing.T) {
	_, set, _ := strings.Cut(placed("3", "image: 'zookeeper:3.9', command: [sh, -c, 'export ZOO_MY_ID=$((${HOSTNAME##*-}+1)); exec /docker-entrypoint.sh zkServer.sh start-foreground'], env: [{name: ZOO_SERVERS, value: 'server.1=db-0.db:2888:3888;2181 server.2=db-1.db:2888:3888;2181 server.3=db-2.db:2888:3888;2181'}]", "/data", "emptyDir: {}"), "---\n")
	c, _ := whole(t, set, "all-deleted")
	require.Equal(t, Lost, verdicts(c)["all-deleted"], c.Verdict)
	require.True(t, c.Results[1].emptied(), c.Results[1].Reason)
}

// A volume that nothing mounts is not filled, and mounting it is proved although Redis still loses its newest writes.
func TestVolumeThatNothingMounts(t *testing.T) {
	manifest := strings.Replace(placed("1", "image: 'redis:7.4'", "/tmp", "emptyDir: {}"), "  template:", "  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]\n  template:", 1)
	c, _ := whole(t, strings.ReplaceAll(manifest, "5432", "6379"), "kill", "delete", "disk-full")
	require.NotContains(t, verdicts(c), "disk-full")
	require.Equal(t, "with this change, 1 more drill passes (delete), kill loses some writes instead of all data; other drills were not compared", c.Advice[0].Proof)
}

func TestRefusedVolume(t *testing.T) {
	heavy.Test(t)
	const affinity = ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ['NODE']}]}]}}"
	for node, verdict := range map[string]string{"__DATA_NODE__": No, "${DATA_NODE}": No, "<data node>": No, "no name!": NotSimulated} {
		c, _ := whole(t, strings.ReplaceAll(onDirectory(strings.Replace(affinity, "NODE", node, 1)), "storageClassName: own, ", ""), "out-of-service")
		require.Equal(t, rules.Refused, c.Advice[0].Rule)
		require.Equal(t, verdict, verdicts(c)["out-of-service"], node)
		require.Equal(t, verdict == No, strings.Contains(strings.Join(c.Assumed, "\n"), "in the drills it is data-node"), node)
	}
}

func TestUnknownProgramWithVolumes(t *testing.T) {
	c, _ := whole(t, storedIn("CONTAINER", "image: 'example.com/ours:1'"), "kill")
	require.True(t, c.Passed)
	require.Equal(t, "OPEN", c.mark)
	require.Equal(t, "--answer db.runs=plain", c.Questions[0].Flag)
}
