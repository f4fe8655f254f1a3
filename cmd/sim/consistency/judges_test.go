package consistency

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// These tests are about the judges themselves. A mistake in one would hide violations, or report false ones.

func TestPromisesCanBeBroken(t *testing.T) {
	endsWith := func(text string) ending {
		var r result
		require.NoError(t, yaml.Unmarshal([]byte(text), &r))
		return ending{results: results{r}}
	}
	fine, lossy := endsWith(`verdict: "yes"`), endsWith("{verdict: data lost, lostWrites: 3}")
	slow := endsWith(`{verdict: "yes", services: [{outageSeconds: 300}]}`)
	for _, c := range []struct {
		sentence     string
		kept, broken ending
	}{
		{"tried: it starts", fine, endsWith(`verdict: "no"`)},
		{"tried: the drill passes", fine, ending{}},
		{"tried: no outage", fine, slow},
		{"tried: back in 2 min plus your start time", fine, slow},
		{"with args: [a, b], no acknowledged write is lost. Save the data first", fine, lossy},
		{"with no affinity, it comes back, but loses acknowledged writes", lossy, ending{lossy.results, true}},
	} {
		promise := triedFix.FindStringSubmatch(c.sentence)[2]
		kept, known := c.kept.keeps(promise)
		require.True(t, kept && known, c.sentence)
		kept, _ = c.broken.keeps(promise)
		require.False(t, kept, c.sentence)
	}
}

// A judge that looks for a phrase would go silent if sim changed its wording.
func TestJudgesKnowTheWording(t *testing.T) {
	ephemeral := passingServer()
	replacePVCs(ephemeral.statefulSet(), "emptyDir: {}")
	tried := try(t, input{files: tree{"db.yaml": ephemeral.String()}, drills: []string{"delete"}}, func(t *trial) {
		t.expect(t.checkAgain("db.yaml").ending("delete", finding{}).losesAll, "the loss of all data is not recognised")

		t.write("durable.yaml", passingServer().String())
		file := t.write("crash.yaml", "{manifests: [durable.yaml], for: 4m, steps: [{at: 1m, crash: the node of db-0}]}")
		fixes := fmt.Sprint(askAgain[diagnosis](t, "why", file, "--at=4m"))
		t.expect(readyLater.MatchString(fixes), "the time until a pod is Ready is not recognised in %s", fixes)
	})
	require.Empty(t, tried.violations)
}

func TestPasteFindsThePlace(t *testing.T) {
	for text, path := range map[string]string{
		"podManagementPolicy: Parallel":          "spec.podManagementPolicy",
		"terminationGracePeriodSeconds: 60":      podSpec + ".terminationGracePeriodSeconds",
		"livenessProbe: {tcpSocket: {port: 80}}": mainContainer + ".livenessProbe.tcpSocket",

		"replicas: 2\n# and in the container db:\n#   args:\n#     - -v": mainContainer + ".args.0",
	} {
		set := newStatefulSet("db", "db:1")
		_, err := paste(objects{set}, set, podLabels, text)
		require.NoError(t, err)
		require.NotNil(t, set.get(path), set.String())
	}
}

func TestRenameFollowsPodNames(t *testing.T) {
	set := newStatefulSet("db", "db:1")
	set.add(mainContainer+".args", "--join=db-0.db,db-${i}.db")
	require.True(t, rename(objects{set}, "eu-"))
	require.Equal(t, "--join=eu-db-0.db,eu-db-${i}.db", set.text(mainContainer+".args.0"))
	set.add(mainContainer+".args", "--statefulset=eu-db")
	require.False(t, rename(objects{set}, "old-"))
}

func TestInputsAreRecognised(t *testing.T) {
	set := newStatefulSet("db", "db:1").String()
	require.Equal(t, manifests, kindOf("a", tree{"a/db.yaml": set}))
	require.Equal(t, repository, kindOf("a", tree{"a/b/db.yaml": set}))
	require.Equal(t, chart, kindOf("a", tree{"a/Chart.yaml": chartYAML, "a/templates/db.yaml": set}))
	require.Equal(t, scenario, kindOf("a.yaml", tree{"a.yaml": "manifests: [db.yaml]"}))
	require.Equal(t, unusable, kindOf("README.md", tree{"README.md": set}))
	dump := anyCluster.Example(1)
	require.Equal(t, cluster, kindOf(dump.path, dump.files))
}
