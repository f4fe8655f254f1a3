package ask_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/objects/dumpfile/dumptest"
	"statefulsim/sim/whatif/ask"
)

func cluster(t *testing.T, name string) *lang.Dump {
	data, err := os.ReadFile("../testdata/clusters/" + name + ".yaml.gz")
	require.NoError(t, err)
	d, err := dumpfile.Parse("dump.yaml", data)
	require.NoError(t, err)
	return d
}

const (
	healthy = "1-lose-data-c2/before"
	broken  = "1-lose-data-c2/after"
)

func answer(t *testing.T, d *lang.Dump, seeds int, lines ...string) (*ask.Answer, string) {
	a, err := ask.Ask(t.Context(), ask.Question{Cluster: d, Lines: lines, Seed: 1, Seeds: seeds})
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, a.Text(&text, 400))
	return a, text.String()
}

func TestStories(t *testing.T) {
	d := cluster(t, healthy)
	for question, want := range map[string]struct {
		hurts bool
		lines []string
	}{
		"crash data-c2": {true, []string{"DOWN +data/queue has no Ready pod until somebody acts: queue-0 stays Terminating on data-c2",
			"SHORT +data/orders ends with 2 of 3 pods Ready: orders-1 stays Terminating on data-c2, which does not report"}},
		"crash data-c2 for 2m":  {true, []string{`DOWN +data/queue has no Ready pod for 2 min`}},
		"drain data-b1":         {true, []string{`orders-2 stays Pending: 0/9 nodes are available: 1 node\(s\) were unschedulable`, "ok +data-b1 is drained"}},
		"drain data-a1":         {true, []string{`data/ledger has no Ready pod`}},
		"drain general-b1":      {true, []string{"BLOCKED +the drain of general-b1 does not end: the budget search protects data/search-0; it needs 1 healthy pod and has 1"}},
		"drain general-b2":      {false, []string{"ok +general-b2 is drained", "shop/api and shop/web stay up", "The copy agrees with your cluster in all"}},
		"kubectl drain data-b1": {true, []string{"kubectl refuses to drain data-b1: kube-system/agent-.* needs --ignore-daemonsets"}},
		"scale orders 6":        {true, []string{"kubectl --context .* scale statefulset orders --replicas=6 -n data", "PENDING +data/orders ends with . of 6 pods Ready"}},
		"scale queue 0":         {false, []string{"ok +data/queue ends with 0 of 0 pods Ready"}},
		"cordon data-a1":        {false, []string{"no workload is affected"}},
		"crash general-b2 && kubectl taint node general-b2 node.kubernetes.io/out-of-service=x:NoExecute": {false, []string{`# \d+ min.* in`}},
		`kubectl patch sts orders -n data -p '{"spec":{"serviceName":"x"}}'`:                              {true, []string{"FAILS +kubectl --context .* patch.*Forbidden"}},
	} {
		a, text := answer(t, d, 1, ask.Lines([]string{question})...)
		assert.Equal(t, want.hurts, a.Hurts, "%s\n%s", question, text)
		for _, line := range want.lines {
			assert.Regexp(t, line, text)
		}
	}
}

func TestWhatWasWrongBeforeIsKeptApart(t *testing.T) {
	a, text := answer(t, cluster(t, broken), 1, "cordon data-a1")
	assert.False(t, a.Hurts, text)
	assert.Contains(t, text, "Already before: data/orders had 2 of 3 pods Ready; data/queue had no Ready pod")
}

// running returns the healthy cluster, in which the set orders is a database.
func running(t *testing.T, process string) *lang.Dump {
	d := cluster(t, healthy)
	for set := range lang.Dumped[*appsv1.StatefulSet](d) {
		if set.Name == "orders" {
			set.Annotations = map[string]string{lang.RunsAnnotation: process}
		}
	}
	return d
}

func TestThePrimaryIsLost(t *testing.T) {
	_, text := answer(t, running(t, "replicated"), 1, "crash the node of the primary of orders")
	assert.Regexp(t, `PRIMARY +data/orders has no primary for \d+ s`, text)
}

func TestQuorumIsLost(t *testing.T) {
	d := running(t, "etcd")
	_, text := answer(t, d, 1, "crash data-c1 and data-c2")
	assert.Contains(t, text, "data/orders has no quorum until somebody acts: it needs 2 members and is left with")
	_, text = answer(t, d, 1, "crash data-c2")
	assert.NotContains(t, text, "QUORUM")
}

func TestOnlyADrawGetsMoreRuns(t *testing.T) {
	d := cluster(t, healthy)
	a, _ := answer(t, d, 0, "drain general-b1")
	assert.Equal(t, 1, a.Runs)
	a, text := answer(t, d, 0, "kubectl scale deployment web -n shop --replicas=12")
	assert.Greater(t, a.Runs, 1)
	assert.Contains(t, text, "runs agree")
}

func TestAnAutoscalerGivesASecondAnswer(t *testing.T) {
	d := cluster(t, healthy)
	for node := range lang.Dumped[*corev1.Node](d) {
		node.Labels["karpenter.sh/nodepool"] = node.Labels["pool"]
	}
	a, text := answer(t, d, 1, "scale orders 6")
	require.NotNil(t, a.WithNewNodes, text)
	assert.True(t, a.Hurts)
	assert.False(t, a.WithNewNodes.Hurts, text)
	a, text = answer(t, d, 1, "drain general-b2")
	assert.Nil(t, a.WithNewNodes)
	assert.NotContains(t, text, "Karpenter", "the answer does not depend on it")
}

func TestFilesAreApplied(t *testing.T) {
	dir := t.TempDir()
	budget := "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: search, namespace: data}, spec: {minAvailable: 0, selector: {matchLabels: {app: search}}}}"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "budget.yaml"), []byte("# looser\n"+budget), 0o600))
	_, text := answer(t, cluster(t, healthy), 1, "kubectl apply -f "+ask.Quote(filepath.ToSlash(dir)), "drain general-b1")
	assert.Contains(t, text, "general-b1 is drained")
	assert.Regexp(t, "DOWN +data/search has no Ready pod.* for ", text)
}

func TestJSON(t *testing.T) {
	a, _ := answer(t, cluster(t, healthy), 1, "drain general-b1")
	var out strings.Builder
	require.NoError(t, a.JSON(&out))
	var read struct {
		Hurts bool
		Facts []struct {
			Kind, Node string
			Pods       []struct {
				Name, Reason string
				Budgets      []string
			}
		}
	}
	require.NoError(t, json.Unmarshal([]byte(out.String()), &read))
	assert.NotContains(t, out.String(), "null")
	require.Len(t, read.Facts, 1)
	pod := read.Facts[0].Pods[0]
	assert.Equal(t, []any{true, "blocked", "general-b1", "data/search-0", "budget", []string{"search"}},
		[]any{read.Hurts, read.Facts[0].Kind, read.Facts[0].Node, pod.Name, pod.Reason, pod.Budgets})
}

func TestWrongCommands(t *testing.T) {
	d := cluster(t, healthy)
	for line, want := range map[string]string{"drain data-x1": "did you mean", "explode": "no command is named", "kubectl apply -f none.yaml": "none.yaml"} {
		_, err := ask.Ask(t.Context(), ask.Question{Cluster: d, Lines: []string{line}})
		assert.ErrorContains(t, err, want, line)
	}
}

func TestLines(t *testing.T) {
	assert.Equal(t, []string{"drain a", "drain b"}, ask.Lines([]string{"drain", "a", "&&", "drain", "b"}))
	assert.Equal(t, []string{"drain a --force", "crash zone b"}, ask.Lines([]string{"drain a", "--force", "crash zone b"}))
	assert.Equal(t, []string{`patch db -p '{"a": 1}'`}, ask.Lines([]string{"patch", "db", "-p", `{"a": 1}`}))
}

// BenchmarkAsk measures a question to a cluster that is loaded already.
func BenchmarkAsk(b *testing.B) {
	d := dumptest.Cluster(300, 5000, 100)
	node := slices.Collect(lang.Dumped[*corev1.Node](d))[0]
	for _, line := range []string{"drain " + node.Name, "crash " + node.Name, "crash zone " + node.Labels[corev1.LabelTopologyZone]} {
		b.Run(line, func(b *testing.B) {
			for b.Loop() {
				_, err := ask.Ask(b.Context(), ask.Question{Cluster: d, Lines: []string{line}, Seed: 1})
				require.NoError(b, err)
			}
		})
	}
}
