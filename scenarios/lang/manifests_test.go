package lang_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/source"
)

func parseWith(t *testing.T, manifest string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), fstest.MapFS{"m.yaml": &fstest.MapFile{Data: []byte(manifest)}})
	require.NoError(t, err)
	return s
}

const smallSet = `# a comment
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, labels: {app.kubernetes.io/name: db}}
spec:
  serviceName: db
  selector:
    matchLabels: &labels {app: db}
  template:
    metadata:
      labels:
        <<: *labels
        tier: data
    spec:
      containers:
        - name: db
          image: "db:1"
          env:
            - {name: A, value: "1"}
            - name: B
              value: two
...
---
# Source: nothing but a comment
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: c, namespace: other}
    data: {mode: "0644"}
  - {apiVersion: v1, kind: Secret, metadata: {name: s}, data: {key: dmFsdWU=}}
`

func TestManifests(t *testing.T) {
	s := parseWith(t, smallSet)
	require.Len(t, s.Objects, 3)
	set := s.Objects[0].Object.(*appsv1.StatefulSet)
	require.Equal(t, "default", set.Namespace)
	require.Equal(t, map[string]string{"app": "db", "tier": "data"}, set.Spec.Template.Labels)
	require.Equal(t, "two", set.Spec.Template.Spec.Containers[0].Env[1].Value)
	config := s.Objects[1].Object.(*corev1.ConfigMap)
	require.Equal(t, "other", config.Namespace)
	require.Equal(t, map[string]string{"mode": "0644"}, config.Data)
	require.Equal(t, []byte("value"), s.Objects[2].Object.(*corev1.Secret).Data["key"])
	require.Equal(t, scenarios.Pos{File: "m.yaml", Line: 30, Column: 5}, s.Objects[1].Pos)
}

func TestFieldPositions(t *testing.T) {
	set := parseWith(t, smallSet).Objects[0]
	for path, want := range map[string]string{
		"":                 "m.yaml:3:1",
		"kind":             "m.yaml:4:7",
		"metadata.name":    "m.yaml:5:18",
		"spec":             "m.yaml:6:1",
		"spec.serviceName": "m.yaml:7:16",
		"spec.replicas":    "m.yaml:6:1", // missing: the nearest parent
		"metadata.labels[app.kubernetes.io/name]":                "m.yaml:5:55",
		"spec.template.spec.containers[0]":                       "m.yaml:17:11",
		"spec.template.spec.containers[0].name":                  "m.yaml:17:17",
		"spec.template.spec.containers[0].env[1].value":          "m.yaml:22:22",
		"spec.template.spec.containers[0].env[7].value":          "m.yaml:19:11",
		"spec.template.spec.containers[1].name":                  "m.yaml:16:7",
		"spec.template.spec.containers[0].ports[0].protocol":     "m.yaml:17:11",
		"spec.template.metadata.labels":                          "m.yaml:12:7",
		"spec.volumeClaimTemplates[0].spec.resources.requests[]": "m.yaml:6:1",
	} {
		require.Equal(t, want, set.At(path).String(), path)
	}
	p := set.Problem("spec.template.spec.containers[0].image", "the image is old", "a newer one")
	require.Equal(t, "m.yaml:18:18: the image is old\n    |           image: \"db:1\"\n    |                  ^\n  fix: a newer one", p.String())
}

func TestInlineManifestPositions(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests:\n  - |\n\n    apiVersion: v1\n    kind: ConfigMap\n    metadata:\n      name: c\n"), nil)
	require.NoError(t, err)
	require.Equal(t, "s.yaml:8:13", s.Objects[0].At("metadata.name").String())
}

// Objects of definitions that are simulated are read in each version, and the other kinds of their groups are custom resources.
func TestVersionsOfCustomKinds(t *testing.T) {
	s := parseWith(t, `{apiVersion: groupsnapshot.storage.k8s.io/v1beta1, kind: VolumeGroupSnapshot, metadata: {name: a}, spec: {source: {selector: {matchLabels: {app: db}}}}}
---
{apiVersion: velero.io/v1, kind: BackupRepository, metadata: {name: b}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Backup, metadata: {name: c}}
`)
	require.Len(t, s.Objects, 1)
	require.Len(t, s.Others, 2)
}

func TestKindsThatAreNotSimulated(t *testing.T) {
	s := parseWith(t, `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: d}}
---
{apiVersion: example.com/v1, kind: Database, metadata: {name: d}, spec: {anything: [1, 2]}}
---
{apiVersion: v1, kind: Node, metadata: {name: n}}
`)
	require.Empty(t, s.Objects)
	require.Len(t, s.Warnings, 3)
	require.Equal(t, "the kind Ingress is not simulated: the object has no effect", s.Warnings[0].What)
	require.Equal(t, scenarios.Pos{File: "m.yaml", Line: 3, Column: 36}, s.Warnings[1].Pos)
	require.Contains(t, s.Warnings[2].Cure, "cluster")
	require.Len(t, s.Others, 2, "objects without effect are kept too")
	require.Equal(t, "default", s.Others[1].Object.GetNamespace())
	text, err := json.Marshal(s.Others[1].Object)
	require.NoError(t, err)
	require.JSONEq(t, `{"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": "d", "namespace": "default"}, "spec": {"anything": [1, 2]}}`, string(text))
}

func TestPodsThatWillBeRefused(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: ServiceAccount, metadata: {name: there}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccountName: there, priorityClassName: system-node-critical, containers: [{name: p, image: p}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: q}, spec: {serviceAccountName: gone, priorityClassName: high, containers: [{name: q, image: q}]}}
`)
	require.Len(t, s.Warnings, 2)
	require.Equal(t, `the manifests have no ServiceAccount "gone", so the API server rejects the pods`, s.Warnings[0].What)
	require.Equal(t, scenarios.Pos{File: "m.yaml", Line: 5, Column: 102}, s.Warnings[1].Pos)
}

func TestColonsWithoutSpaces(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [
  {name: p, image: nginx:1.29, command: [a:b, c, http://d:80/e, h:8]}]}}`)
	c := s.Objects[0].Object.(*corev1.Pod).Spec.Containers[0]
	require.Equal(t, "nginx:1.29", c.Image)
	require.Equal(t, []string{"a:b", "c", "http://d:80/e", "h:8"}, c.Command)
}

func TestServiceThatIsMissing(t *testing.T) {
	s := parseWith(t, smallSet)
	require.Len(t, s.Warnings, 1)
	require.Equal(t, `m.yaml:7:16: the manifests have no Service "db", so the pods have no names in DNS`, strings.Split(s.Warnings[0].String(), "\n")[0])
	require.Equal(t, "add a headless Service", s.Warnings[0].Cure)
	s = parseWith(t, smallSet+"\n---\n{apiVersion: v1, kind: Service, metadata: {name: database}, spec: {clusterIP: None, selector: {app: db}}}")
	require.Equal(t, "say serviceName: database, the headless Service that selects its pods", s.Warnings[0].Cure)
	s = parseWith(t, smallSet+"\n---\n{apiVersion: v1, kind: Service, metadata: {name: database}, spec: {clusterIP: None, selector: {app: db}}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: peers}, data: {peers: 'db-0.db:5432'}}")
	require.Contains(t, s.Warnings[0].Cure, "add a headless Service db:", "the names that the pods are told stay right")
	for label, cure := range map[string]string{"db": "put both into one namespace", "other": ""} { // a second one might take its place
		s = parseWith(t, smallSet+"\n---\n{apiVersion: v1, kind: Service, metadata: {name: db, namespace: data}, spec: {selector: {app: "+label+"}, ports: [{port: 1}]}}")
		require.Equal(t, `the manifests have the Service "db" in the namespace data, and not in default, so the pods have no names in DNS`, s.Warnings[0].What)
		require.Equal(t, cure, s.Warnings[0].Cure)
	}
}

func TestTextsAreSafeForATerminal(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte(`{title: "a\u001b[31m\nb", why: "c\u0007\nd", for: 1m, expect: [{name: "e\u202ef", finally: "now > 1"}]}`), nil)
	require.NoError(t, err)
	require.Equal(t, "a [31m b", s.Title)
	require.Equal(t, "c·\nd", s.Why)
	require.Equal(t, "e f", s.Expect[0].Name)
}

func TestFilesThatAreTooMuch(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"binary":      {"\x7fELF\x00\xff", "not UTF-8 text"},
		"null bytes":  {"for: 1m\n\x00", "s.yaml:2:1: the file contains a control character"},
		"size":        {"why: " + strings.Repeat("x", source.MaxBytes), "larger than 8 MiB"},
		"tokens":      {strings.Repeat("- a\n", source.MaxTokens), "more than 100000 YAML tokens"},
		"aliases":     {"a: &a 1\nb: [" + strings.Repeat("*a,", source.MaxAliases+1) + "]", "more than 10000 aliases"},
		"flow":        {strings.Repeat("[", 100_000), "nested more than"},
		"entries":     {strings.Repeat("- ", 40_000) + "a", "nested more than"},
		"indentation": {indented(200), "nested more than"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := scenarios.Parse("s.yaml", []byte(test.text), nil)
			require.ErrorContains(t, err, test.want)
			require.Less(t, len(err.Error()), 1000)
		})
	}
}

func indented(depth int) string {
	var b strings.Builder
	for i := range depth {
		fmt.Fprintf(&b, "%sa:\n", strings.Repeat(" ", i))
	}
	return b.String()
}

func TestLoadFromDisk(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	write("in/my-story.yaml", "for: 1m\nmanifests: [deeper/m.yaml, inside.yaml]\n")
	write("in/deeper/m.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}")
	write("in/outside.yaml", "for: 1m\nmanifests: [link.yaml, deeper]\n")
	write("secret.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}")
	write("in/deeper/other.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: d}}")
	require.NoError(t, os.Symlink("../secret.yaml", filepath.Join(dir, "in/link.yaml")))
	require.NoError(t, os.Symlink("deeper/other.yaml", filepath.Join(dir, "in/inside.yaml")))

	s, err := scenarios.Single(scenarios.Load(filepath.Join(dir, "in/my-story.yaml"), scenarios.Choice{}))
	require.NoError(t, err)
	require.Equal(t, "my-story", s.Name)
	require.Len(t, s.Objects, 2)
	require.Equal(t, filepath.ToSlash(filepath.Join(dir, "in/deeper/m.yaml")), s.Objects[0].Pos.File)

	_, err = scenarios.Single(scenarios.Load(filepath.Join(dir, "in/outside.yaml"), scenarios.Choice{}))
	require.ErrorContains(t, err, `outside.yaml:2:13: the path "link.yaml" leads outside the scenario's directory`)
	require.Len(t, err, 1, "a directory means the manifests in it")

	require.NoError(t, os.Symlink("loop.yaml", filepath.Join(dir, "in/loop.yaml")))
	_, err = scenarios.Single(scenarios.Load(filepath.Join(dir, "in/loop.yaml"), scenarios.Choice{}))
	require.ErrorContains(t, err, "loop.yaml: the file cannot be read: too many levels of symbolic links")

	// The user may pass a link that leads anywhere. The manifests are looked up in the directory of the link.
	write("elsewhere.yaml", "for: 1m\nmanifests: [deeper/m.yaml]\n")
	require.NoError(t, os.Symlink("../elsewhere.yaml", filepath.Join(dir, "in/linked.yaml")))
	s, err = scenarios.Single(scenarios.Load(filepath.Join(dir, "in/linked.yaml"), scenarios.Choice{}))
	require.NoError(t, err)
	require.Equal(t, "linked", s.Name)

	_, err = scenarios.Single(scenarios.Load(filepath.Join(dir, "in/my-stori.yaml"), scenarios.Choice{}))
	require.ErrorContains(t, err, "the file does not exist")
	require.ErrorContains(t, err, `my-story.yaml"?`)
	_, err = scenarios.Single(scenarios.Load(dir, scenarios.Choice{}))
	require.ErrorContains(t, err, "this is a directory")
}

// TestDocumentedLanguage parses the example in the package's documentation.
func TestDocumentedLanguage(t *testing.T) {
	text, err := os.ReadFile("../doc.go")
	require.NoError(t, err)
	var example strings.Builder
	for line := range strings.Lines(string(text)) {
		if yaml, is := strings.CutPrefix(line, "//\t"); is {
			example.WriteString(strings.Replace(yaml, ", heartbeatTimeout: 1s, …", "", 1))
		}
	}
	runs, err := parser.ParseRuns("doc.yaml", []byte(example.String()), scenarios.Library(), scenarios.Choice{})
	require.NoError(t, err)
	require.Len(t, runs, 4)
	s := runs[0]
	require.Equal(t, "bug, kubernetes=1.34", s.Variant)
	require.Empty(t, s.Warnings)
	require.Len(t, s.Cluster.Nodes, 4)
	require.Len(t, s.Steps, 6)
	require.Len(t, s.Expect, 5)
	require.Equal(t, scenarios.Client{Name: "writer", Writes: true, Service: "mysql-primary", Namespace: "default", Zone: "zone-a", Rate: 5, Timeout: time.Second,
		Retries: 3, Keys: 8, From: 30 * time.Second, Until: 80 * time.Second, Pos: s.Clients[0].Pos}, s.Clients[0])
	require.Equal(t, scenarios.Process{Kind: scenarios.Raft}, s.Runs["mysql"])
	require.Equal(t, scenarios.LogNormal(300*time.Microsecond, 2*time.Millisecond), s.Latency("network"))
}

func TestLoadFindsEmbeddedScenarios(t *testing.T) {
	s, err := scenarios.Single(scenarios.Load("ordered-start", scenarios.Choice{}))
	require.NoError(t, err)
	require.Equal(t, "ordered-start", s.Name)
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("ordered-start", 0o755))
	_, err = scenarios.Single(scenarios.Load("ordered-start", scenarios.Choice{}))
	require.NoError(t, err, "a directory is not a scenario")
	_, err = scenarios.Single(scenarios.Load("orderd-start", scenarios.Choice{}))
	require.ErrorContains(t, err, `did you mean "ordered-start"?`)
	_, err = scenarios.Single(scenarios.Load("nowhere/primary-crash.yaml", scenarios.Choice{}))
	require.ErrorContains(t, err, `did you mean the embedded scenario "primary-crash"?`)
}
