package dumpfile

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
)

const (
	nodeInJSON = `{"apiVersion": "v1", "items": [{"metadata": {"name": "%s"}}], "kind": "NodeList"}` + "\n"
	nodeInYAML = "apiVersion: v1\nitems:\n- metadata:\n    name: %s\nkind: NodeList\n"
)

func TestMessagesAndMarksAroundDocuments(t *testing.T) {
	for around, skipped := range map[string]int{
		"\ufeff": 0,
		"Warning: v1 Endpoints is deprecated: use EndpointSlice\r\n":    0,
		"E0102 15:04:05.000000 1 memcache.go:287] couldn't get: a: b\n": 0,
		"```\n":                0,
		"No resources found\r": 0,
		"Error from server (Forbidden): pods is forbidden: User \"a\"\n": 2,
	} {
		for _, format := range []string{nodeInJSON, nodeInYAML} {
			d := parsed(t, around+fmt.Sprintf(format, "a")+around+fmt.Sprintf(format, "b"))
			require.Len(t, d.Objects, 2, around)
			require.Len(t, d.Skipped, skipped, around)
		}
	}
	d := parsed(t, "\n[me@host ~]$ kubectl get nodes -o json\n"+fmt.Sprintf(nodeInJSON, "a"))
	require.ErrorContains(t, d.Skipped, "dump.yaml:2:1: this line is not part of the JSON below it")
}

func TestNullAsAString(t *testing.T) {
	const claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {storageClassName: 'null'}}\n---\n"
	classIn := func(d *lang.Dump) string {
		return *slices.Collect(lang.Dumped[*corev1.PersistentVolumeClaim](d))[0].Spec.StorageClassName
	}
	require.Equal(t, "null", classIn(parsed(t, claim+aNode)))

	d := parsed(t, claim+`apiVersion: v1
kind: Pod
metadata: {name: a}
spec: {volumes: "null", affinity: "null", nodeSelector: {role: "null"}}
status: {conditions: [{type: Ready, lastProbeTime: "null"}]}
`)
	require.Empty(t, d.Skipped)
	require.Empty(t, classIn(d))
	pod := slices.Collect(lang.Dumped[*corev1.Pod](d))[0]
	require.Equal(t, corev1.PodSpec{NodeSelector: map[string]string{"role": ""}}, pod.Spec)
}

func TestItemWithoutATypeIsNamed(t *testing.T) {
	d := parsed(t, aNode+"kind: List\nitems:\n- {kind: Pod, metadata: {name: a}}\n- {apiVersion: v1, metadata: {name: b}}\n")
	require.Len(t, d.Skipped, 2)
	require.ErrorContains(t, d.Skipped, "dump.yaml:6:1: this item lacks its apiVersion or its kind")
}

func TestDumpWithOnlyUnreadablePodsIsRefused(t *testing.T) {
	err := Unanswerable(parsed(t, aNode+"{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: 1}"))
	require.ErrorContains(t, err, "no pod in the dump can be read")
	require.ErrorContains(t, err, "dump.yaml:3:1: Pod default/a cannot be read")
}

func TestZipIsRefusedByItsIndex(t *testing.T) {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	must(archive.CreateRaw(&zip.FileHeader{Name: "pods.json", UncompressedSize64: mostBytes + 1}))
	require.NoError(t, archive.Close())
	require.ErrorContains(t, new(Reader).File("a.zip", &data), "more than 8 GiB")
}

type endless struct{ text, left string }

func (e *endless) Read(p []byte) (int, error) {
	if e.left == "" {
		e.left = e.text
	}
	n := copy(p, e.left)
	e.left = e.left[n:]
	return n, nil
}

func TestEndlessInputMeetsALimit(t *testing.T) {
	const noObject = "in a row without a Kubernetes object"
	long := strings.Repeat("x", 10_000)
	for _, c := range []struct{ first, again, want string }{
		{"", "# " + long + "\n", noObject},
		{"", "---\n", noObject},
		{"", "[]", noObject},
		{`{"items": [`, "1,", noObject},
		{"", long, "more than 16 MiB"},
		{"", "{a: &a " + long + ", b: [" + strings.Repeat("*a, ", 100) + "]}\n---\n", "aliases expand to more than 64 MiB"},
	} {
		err := new(Reader).File("stdin", io.MultiReader(strings.NewReader(c.first), &endless{text: c.again}))
		require.ErrorContains(t, err, c.want)
	}
}

func TestRepeatedObjectsCount(t *testing.T) {
	r := Reader{repeated: mostObjects}
	require.ErrorContains(t, r.File("a", strings.NewReader(aNode+aNode)), "more than 2,000,000 objects")
}

func TestOtherDataInABundleEndsOnlyItsFile(t *testing.T) {
	d, err := ReadFS(fstest.MapFS{
		"metrics.json": {Data: []byte(`["a"` + strings.Repeat(",1", 2*mostFillerDocuments) + "]")},
		"nodes.yaml":   {Data: []byte(aNode)},
	}, ".", "bundle")
	require.NoError(t, err)
	require.Len(t, d.Objects, 1)
}

func TestABundleSaysWhatItCouldNotList(t *testing.T) {
	d, err := ReadFS(fstest.MapFS{
		"cluster-resources/nodes.yaml":                         {Data: []byte(aNode)},
		"cluster-resources/pod-disruption-budgets/other.json":  {Data: []byte(`[]`)},
		"cluster-resources/pod-disruption-budgets-errors.json": {Data: []byte(`{"shop": "forbidden"}`)},
		"cluster-resources/resource-quota-errors.json":         {Data: []byte(`["timeout"]`)},
		"cluster-resources/limitranges-errors.json":            {Data: []byte(`{}`)},
		"helm/errors.json":                                     {Data: []byte(`["not found"]`)},
	}, ".", "bundle")
	require.NoError(t, err)
	require.Len(t, d.Unreadable, 2)
	doubts := Doubts(d, everyPod)
	require.Len(t, doubts, 1)
	require.Contains(t, doubts[0].What, "poddisruptionbudgets")
	require.Contains(t, doubts[0].What, "resourcequotas")
}

func TestSignsOfMissingObjects(t *testing.T) {
	const status = `{"apiVersion": "v1", "kind": "Status", "metadata": {}, "status": "Failure", "details": {"kind": "limitranges"}}`
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop}, status: {readyReplicas: 1},
  spec: {selector: {matchLabels: {app: db}}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: shop, labels: {app: other}}}`
	for _, c := range []struct{ file, content, doubt string }{
		{"cluster-resources/pods/shop.json", "", "may lack pods"},
		{"shop/pods.json", "\ufeff\n", "may lack pods"},
		{"more.yaml", "", "poddisruptionbudgets"},
		{"cluster-resources/pdb-info.json", `{"shop": "forbidden"}`, "may lack poddisruptionbudgets"},
		{"response.json", status, "may lack limitranges"},
		{"db.yaml", set, "shop/db reports Ready pods"},
		{"jobs/pdb.yaml", "", "may lack poddisruptionbudgets"},
		{"whole.yaml", strings.Replace(set, "other", "db", 1), ""},
		{"idle.yaml", strings.Replace(set, "readyReplicas: 1", "", 1), ""},
		{"pods/a.log", "", ""},
	} {
		d, err := ReadFS(fstest.MapFS{"nodes.yaml": {Data: []byte(aNode)}, c.file: {Data: []byte(c.content)}}, ".", "bundle")
		require.NoError(t, err, c.file)
		doubts := Doubts(d, everyPod)
		require.Equal(t, doubts, Unread(d), c.file)
		if c.doubt == "" {
			require.Empty(t, doubts, c.file)
			continue
		}
		require.Len(t, doubts, 1, c.file)
		require.Contains(t, doubts[0].What, c.doubt)
	}
}
