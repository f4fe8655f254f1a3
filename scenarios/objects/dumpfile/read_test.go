package dumpfile

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func recorded() []byte {
	packed := must(os.ReadFile("../../../sim/whatif/testdata/clusters/5-drain-data-b1/before.yaml.gz"))
	return must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(packed)))))
}

func gzipped(data []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	must(w.Write(data))
	must(0, w.Close())
	return b.Bytes()
}

func parsed(t *testing.T, text string) *lang.Dump {
	t.Helper()
	d, err := Parse("dump.yaml", []byte(text))
	require.NoError(t, err)
	return d
}

func asJSON(value any) string { return string(must(json.Marshal(value))) }

const aNode = "{apiVersion: v1, kind: Node, metadata: {name: a, creationTimestamp: '2026-01-01T00:00:00Z'}}\n---\n"

func TestAllFormatsGiveTheSameCluster(t *testing.T) {
	text := recorded()
	want := parsed(t, string(text))
	var list struct{ Items []map[string]any }
	require.NoError(t, yaml.Unmarshal(text, &list))
	require.Len(t, want.Objects, len(list.Items))
	require.Empty(t, want.Skipped)

	var documents, info, appended []byte
	lists := map[string]map[string]any{}
	for _, item := range list.Items {
		documents = append(append(documents, "---\n"...), must(yaml.Marshal(item))...)
		kind := item["kind"].(string)
		if lists[kind] == nil {
			lists[kind] = map[string]any{"apiVersion": item["apiVersion"], "kind": kind + "List", "items": []any{}}
		}
		delete(item, "kind")
		delete(item, "apiVersion")
		lists[kind]["items"] = append(lists[kind]["items"].([]any), item)
	}
	var tarred, zipped bytes.Buffer
	folder, inTar, inZip := fstest.MapFS{"logs/a.log": {Data: []byte("{")}, "other.json": {Data: []byte(`["a"]`)}}, tar.NewWriter(&tarred), zip.NewWriter(&zipped)
	for kind, list := range lists {
		asYAML, indented := must(yaml.Marshal(list)), must(json.MarshalIndent(list, "", "    "))
		info = fmt.Appendf(info, "%s\n==== START logs for container c of pod a/b ====\n{\"oops\n]==== END logs for container c of pod a/b ====\n", indented)
		appended = append(appended, asYAML...)
		folder["namespaces/"+kind+".yaml"], folder["again/"+kind+".json.gz"] = &fstest.MapFile{Data: asYAML}, &fstest.MapFile{Data: gzipped(indented)}
		require.NoError(t, inTar.WriteHeader(&tar.Header{Name: "bundle/" + kind + ".json", Size: int64(len(indented))}))
		must(inTar.Write(indented))
		must(must(inZip.Create(kind + ".yaml")).Write(asYAML))
	}
	require.NoError(t, inTar.Close())
	require.NoError(t, inZip.Close())
	windows := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(strings.ReplaceAll(string(text), "\n", "\r\n"))) {
		windows = append(windows, byte(unit), byte(unit>>8))
	}
	var own bytes.Buffer
	require.NoError(t, WriteGzipped(&own, want))

	all := map[string]*lang.Dump{"folder": must(ReadFS(folder, ".", "folder")), "packed": must(Unpack(Pack(want)))}
	for name, data := range map[string][]byte{"json": must(yaml.YAMLToJSON(text)), "gzip": gzipped(text), "documents": documents, "cluster-info": info,
		"appended": appended, "tar.gz": gzipped(tarred.Bytes()), "zip": zipped.Bytes(), "PowerShell": windows, "own": own.Bytes()} {
		all[name] = parsed(t, string(data))
	}
	for name, d := range all {
		assert.Empty(t, d.Skipped, name)
		assert.True(t, asJSON(want.Objects) == asJSON(d.Objects), name)
		assert.Equal(t, []any{want.Taken, want.Version, want.Gaps}, []any{d.Taken, d.Version, d.Gaps}, name)
	}
}

func TestSupportBundle(t *testing.T) {
	d, err := ReadFS(fstest.MapFS{
		"b/cluster-info/cluster_version.json":                     {Data: []byte(`{"info": {"gitVersion": "v1.31.2-gke.1"}}`)},
		"b/cluster-resources/nodes.json":                          {Data: []byte(`[{"metadata": {"name": "a"}, "status": {"nodeInfo": {"kubeletVersion": "v1.9.0"}}}]`)},
		"b/cluster-resources/pod-disruption-budgets/default.json": {Data: []byte(`[]`)},
		"b/cluster-resources/pvs-errors.json":                     {Data: []byte(`["forbidden"]`)},
		"b/cluster-resources/custom-resources/nodes.example.com/a.yaml": {Data: []byte(
			"- apiVersion: example.com/v1\n  kind: Node\n  metadata:\n    name: a\n  ip: ***HIDDEN***:80\n")},
	}, "b", "b")
	require.NoError(t, err)
	require.Len(t, d.Objects, 2)
	assert.Equal(t, "***HIDDEN***:80", d.Objects[1].(*kinds.Other).Body["ip"])
	assert.Equal(t, "1.31", d.Version)
	assert.False(t, d.Lacks(kinds.PodDisruptionBudget))
	assert.True(t, d.Lacks(kinds.PersistentVolume))
}

func TestBadObjectsStopNothing(t *testing.T) {
	d := parsed(t, `apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata: {name: typed}
  spec: {priority: hunter2}
- apiVersion: v1
  kind: Pod
  metadata: {name: "broken}
- apiVersion: v1
  kind: Pod
  metadata: {name: twice, resourceVersion: "10", labels: {is: new}, managedFields: [{manager: m}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: twice, namespace: default, resourceVersion: "9"}
- apiVersion: policy/v1beta1
  kind: PodDisruptionBudget
  metadata: {name: old}
  spec: {selector: {}}
kind: List
`)
	require.Len(t, d.Objects, 2)
	assert.Nil(t, d.Objects[0].(*policyv1.PodDisruptionBudget).Spec.Selector)
	assert.Equal(t, "new", d.Objects[1].GetLabels()["is"])
	assert.Empty(t, d.Objects[1].GetManagedFields())
	require.Len(t, d.Skipped, 2)
	assert.Contains(t, d.Skipped.Error(), "dump.yaml:3:1: Pod default/typed cannot be read: its field spec.priority has the wrong type")
	assert.NotContains(t, d.Skipped.Error(), "hunter2")

	d = parsed(t, `{"kind": "NodeList", "apiVersion": "v1", "items": [{"metadata": {"name": "a" "b"}},`+"\n"+`{"metadata": {"name": "c"}}]}`)
	assert.Len(t, d.Objects, 1)
	assert.Len(t, d.Skipped, 1)
}

func TestErrorsNameTheFileAndAFix(t *testing.T) {
	text := recorded()
	laughs := "a: &a [" + strings.Repeat("x", 1000) + "]\n"
	for c := 'b'; c < 'm'; c++ {
		laughs += fmt.Sprintf("%c: &%[1]c [%s]\n", c, strings.Repeat("*"+string(c-1)+",", 9))
	}
	for want, inputs := range map[string][][]byte{
		"cut off":                {text[:len(text)/2], gzipped(text)[:5000], must(yaml.YAMLToJSON(text))[:5000]},
		"no objects":             {nil, []byte("NAME READY\ndb-0 1/1\n"), []byte("[1, 2]")},
		"neither nodes nor pods": {[]byte("apiVersion: v1\nkind: Service\nmetadata: {name: a}\n")},
		"neither text":           {{1, 0, 2}},
		"not YAML":               {[]byte(laughs)},
		"not a valid object":     {[]byte(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"a":` + strings.Repeat("[", 200) + strings.Repeat("]", 200) + "}")},
		"too large":              {gzipped(bytes.Repeat([]byte("a"), 2*longest)), gzipped(gzipped(gzipped(gzipped(gzipped(text)))))},
	} {
		for _, data := range inputs {
			_, err := Parse("x.yaml", data)
			assert.ErrorContains(t, err, want)
			assert.ErrorContains(t, err, "x.yaml")
		}
	}
}

func TestTheDateIsTheLatestPastTime(t *testing.T) {
	lease := func(name, at string) string {
		return "apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: " + name + ", namespace: kube-node-lease}\nspec: {renewTime: '" + at + ".000000Z'}\n---\n"
	}
	for _, text := range []string{
		"apiVersion: v1\nkind: Pod\nmetadata: {name: a, deletionTimestamp: '2026-01-02T01:00:00Z', deletionGracePeriodSeconds: 3600}",
		"apiVersion: events.k8s.io/v1\nkind: Event\nmetadata: {name: a}\ndeprecatedLastTimestamp: '2026-01-02T00:00:00Z'",
		lease("a", "2026-01-01T23:59:55") + lease("b", "2026-01-02T00:00:00") + lease("wrong-clock", "2031-01-01T00:00:00"),
	} {
		assert.Equal(t, time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC), parsed(t, aNode+text).Taken, text)
	}
}

func TestWarningsNameTheKindsThatMatter(t *testing.T) {
	assert.Empty(t, Warnings(parsed(t, string(recorded()))))
	d := parsed(t, aNode+`apiVersion: v1
kind: Pod
metadata: {name: a, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: a}]}
spec: {volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]}`)
	assert.ErrorContains(t, Warnings(d), " get storageclasses,poddisruptionbudgets,statefulsets,persistentvolumeclaims,persistentvolumes -A -o yaml")
}

func TestStandInsKeepTemplatesEqualOrDifferent(t *testing.T) {
	spec := func(password string) string {
		return `{containers: [{name: db, image: mysql, args: [--password, ` + password + `], env: [{name: DB_PASSWORD, value: ` + password + `}]}]}`
	}
	revision := func(name, password string) string {
		return "apiVersion: apps/v1\nkind: ControllerRevision\nmetadata: {name: " + name + "}\ndata: {spec: {template: {spec: " + spec(password) + "}}}\n---\n"
	}
	d := parsed(t, revision("new", "s3cr3t-new")+revision("old", "s3cr3t-old")+`apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"env":[{"name":"TOKEN","value":"s3cr3t-applied"}]}'}
spec: {template: {spec: `+spec("s3cr3t-new")+`}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0}
spec: `+spec("s3cr3t-old")+`
status: {containerStatuses: [{name: db, state: {terminated: {message: "cannot reach mysql://root:s3cr3t-ended@db"}}}]}
---
apiVersion: v1
kind: SecretList
items:
- {metadata: {name: a}, stringData: {any: s3cr3t-listed}}
---
{apiVersion: example.com/v1, kind: Database, metadata: {name: a}, spec: {rootPassword: s3cr3t-custom}}
---
{apiVersion: v1, kind: Event, metadata: {name: a}, message: "password=s3cr3t-event is wrong"}
`)
	require.Len(t, d.Objects, 7)
	assert.NotContains(t, asJSON(d.Objects), "s3cr3t")
	assert.NotContains(t, string(d.Objects[0].(*corev1.Secret).StringData["any"]), "s3cr3t")
	inRevision := func(at int) corev1.PodSpec {
		var set appsv1.StatefulSet
		require.NoError(t, json.Unmarshal(d.Objects[at].(*appsv1.ControllerRevision).Data.Raw, &set))
		return set.Spec.Template.Spec
	}
	assert.Equal(t, d.Objects[1].(*appsv1.StatefulSet).Spec.Template.Spec, inRevision(2))
	assert.Equal(t, d.Objects[4].(*corev1.Pod).Spec, inRevision(3))
	assert.NotEqual(t, inRevision(2), inRevision(3))

	again := must(Unpack(Pack(d)))
	assert.Equal(t, asJSON(d.Objects), asJSON(again.Objects))
	fresh := text(again.Secrets.Document(`{"password":"another-one"}`, false), "password")
	assert.NotContains(t, asJSON(d.Objects), fresh+`"`, "a stand-in got a second meaning")
}

func FuzzConverterAgreesWithTheParser(f *testing.F) {
	for _, seed := range []string{
		"a: 1\nb:\n- c: 0644\n  d: yes\n- - 1\n- 1e3\n- 10.0.0.1\n- --x\n- -1\ne:\nf: {}\n", "- a: |\n    x\n\n    # y\n  b: 'it''s'\n",
		"a: one\n  two\nb: \"q\\n\"\n\"c d\": 1\n$e:\n- f\n", "a: &x {b: 1}\nc:\n  <<: *x\n", "a: b # c\n# d\ne: 2026-01-01\nf: 0x1F\ng: 1_000\nh: Null\n",
		"a:\n  text\nb: >-\n  c\n  d\n", "-\n  a: 1\n-   b: 2\n    c: 3\n", "a: ü\nb: 1:30\nc: 68fccf88d7\nd: .5\n",
	} {
		f.Add(seed)
	}
	f.Add(string(recorded()))
	f.Fuzz(func(t *testing.T, text string) {
		_, _ = Parse("any", []byte(text)) // it must not panic
		want, problem := parse(text, source.Pos{})
		if text == "" || !strings.HasSuffix(text, "\n") || strings.ContainsAny(text, "\r\u0085\u2028\u2029") || strings.Contains(text, "managedFields") {
			return
		}
		if got, _ := new(converter).convert(text, source.Pos{}); problem == nil && want != got {
			assert.JSONEq(t, want, got)
		}
	})
}
