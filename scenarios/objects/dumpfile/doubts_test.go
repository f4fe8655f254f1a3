package dumpfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
)

func everyPod(*corev1.Pod) bool { return true }

// without returns the recorded cluster without some kinds.
func without(t *testing.T, gone ...kinds.Kind) *lang.Dump {
	d := parsed(t, string(recorded()))
	d.Objects = slices.DeleteFunc(d.Objects, func(obj kinds.Object) bool { return slices.Contains(gone, kinds.Of(obj)) })
	for _, kind := range gone {
		d.Gaps = append(d.Gaps, lang.Gap{Kind: kind})
	}
	return d
}

func TestADumpWithoutAStateIsRefused(t *testing.T) {
	assert.NoError(t, Unanswerable(without(t)))
	assert.ErrorContains(t, Unanswerable(without(t, kinds.Pod)), cmdline.Program(cmdline.UnknownContext)+" get pods -A")
	assert.ErrorContains(t, Unanswerable(parsed(t, "{apiVersion: v1, kind: Pod, metadata: {name: a}}")), "no pod in the dump has a status")
	assert.ErrorContains(t, Unanswerable(parsed(t, aNode+"{apiVersion: v1, kind: Pod, metadata: {name: a}, status: {phase: Running}}")), "no node in")
}

func TestDoubtsNameWhatIsAssumed(t *testing.T) {
	assert.Empty(t, Doubts(without(t), everyPod))
	assert.Empty(t, Doubts(without(t, kinds.Namespace, kinds.PersistentVolumeClaim), everyPod), "the volumes name their claims")
	assert.Empty(t, Doubts(without(t, kinds.PersistentVolume), func(pod *corev1.Pod) bool { return pod.Namespace == "shop" }))
	for kind, fix := range map[kinds.Kind]string{kinds.PersistentVolume: "get persistentvolumes", kinds.Node: "get nodes"} {
		doubts := Doubts(without(t, kind), everyPod)
		require.Len(t, doubts, 1)
		assert.Contains(t, doubts[0].Fix, fix)
	}
}

func TestMissingNamespacesAreNoticed(t *testing.T) {
	text := aNode + "{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: a}}\n---\n"
	assert.ErrorContains(t, Warnings(parsed(t, text)), "--all-namespaces")
	assert.Len(t, Doubts(parsed(t, text), everyPod), 1)
	assert.Empty(t, Doubts(parsed(t, text+"{apiVersion: v1, kind: Namespace, metadata: {name: kube-system}}"), everyPod))
	text += "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: a}}\n---\n"
	assert.Empty(t, Doubts(parsed(t, text), everyPod))
	emptyNodes := strings.Replace(aNode, "name: a", "name: b", 1) + strings.Replace(aNode, "name: a", "name: c", 1)
	assert.Len(t, Doubts(parsed(t, text+emptyNodes), everyPod), 1)
}

func TestTextAroundDocuments(t *testing.T) {
	const asJSON = `{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}}` + "\n"
	const asYAML = "apiVersion: v1\nkind: Node\nmetadata: {name: a}\n"
	const last = "Cluster info dumped to standard output\n"
	for _, text := range []string{
		asJSON + last, asYAML + last, aNode + asYAML, asJSON + "# a comment\n---\n" + asYAML,
		`{"apiVersion": "v1", kind: Node, metadata: {name: a}}` + "\n---\n" + asYAML,
	} {
		d := parsed(t, text)
		assert.Len(t, d.Objects, 1, text)
		assert.Empty(t, d.Skipped, text)
	}
	_, err := Parse("nodes.json", []byte(`{"resourceVersion": "1", "Items": [{"Name": "a"}]}`))
	assert.ErrorContains(t, err, "the format of this dump is not known")
}

func TestAKindThatCouldNotBeListedIsADoubtWhereItDecides(t *testing.T) {
	refused := func(kind kinds.Kind) *lang.Dump {
		d := without(t, kind)
		d.Gaps = []lang.Gap{{Kind: kind, Refused: true}}
		return d
	}
	for _, kind := range []kinds.Kind{kinds.PodDisruptionBudget, kinds.StatefulSet, kinds.Deployment, kinds.CSINode} {
		assert.Len(t, Doubts(refused(kind), everyPod), 1, kind)
		assert.Empty(t, Doubts(refused(kind), everyPod, kind), kind)
	}
	assert.Empty(t, Doubts(refused(kinds.CSINode), func(*corev1.Pod) bool { return false }))
	assert.Empty(t, Doubts(refused(kinds.Lease), everyPod))
}

func TestASnapshotRemembersWhatItLacks(t *testing.T) {
	const budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {selector: %s}}\n"
	reread := func(d *lang.Dump, more ...string) *lang.Dump {
		var snapshot strings.Builder
		require.NoError(t, Write(&snapshot, d))
		var r Reader
		for i, file := range append(more, snapshot.String()) {
			require.NoError(t, r.File(fmt.Sprint(i), strings.NewReader(file)))
		}
		d, err := r.Dump()
		require.NoError(t, err)
		return d
	}
	for _, selector := range []string{"1", `"`} { // the wrong type, and no YAML
		d := reread(reread(parsed(t, aNode+fmt.Sprintf(budget, selector))))
		assert.Contains(t, fmt.Sprint(Doubts(d, everyPod)), "poddisruptionbudgets", selector)
		assert.ErrorContains(t, Warnings(d), "could not be read")
	}
	d := parsed(t, aNode)
	d.Gaps = []lang.Gap{{Kind: kinds.PodDisruptionBudget, Failed: true}}
	assert.Equal(t, d.Gaps, reread(d, aNode).Gaps)
	assert.Empty(t, reread(d, fmt.Sprintf(budget, "{}")).Gaps)
}

const jsonNode = `{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}}`

func TestAnOlderSnapshotLacksSecrets(t *testing.T) {
	d := parsed(t, `{"apiVersion": "v1", "kind": "List", "statefulsim": {"name": "a"}, "items": [`+jsonNode+`]}`)
	assert.True(t, d.Lacks(kinds.Secret))
}

func TestALineOfATerminalIsNoDoubt(t *testing.T) {
	for _, line := range []string{"Warning: v1 Endpoints is deprecated\n", "$ kubectl get nodes -o json\n"} {
		assert.Empty(t, Doubts(parsed(t, line+jsonNode), everyPod), line)
	}
}
