package repo

import (
	"strings"
	"testing"

	"github.com/aymanbagabas/go-udiff"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/origin"
)

func patchOf(w *Workload, spec string) string {
	set := w.Stateful[0]
	return "apiVersion: " + set.TextAt("apiVersion") + "\nkind: " + set.TextAt("kind") + "\nmetadata: {name: " + idOf(set).name +
		", namespace: " + idOf(set).namespace + "}\nspec: " + spec + "\n"
}

func budgetFor(w *Workload, app string) string {
	return "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: " + idOf(w.Stateful[0]).name + "-budget, namespace: " +
		idOf(w.Stateful[0]).namespace + "}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: " + app + "}}}\n"
}

// followed makes a change, and returns its edit with the lines that come and go.
func followed(t *testing.T, w *Workload, patch string) (edit origin.Edit, lines string) {
	t.Helper()
	e := w.Editor(t.Context())
	files, edit, err := e.Follow(w.Files, patch)
	require.NoError(t, err)
	before, after := e.Sources(files)
	for i, f := range before.Files {
		old := string(f.Data)
		diff, err := udiff.ToUnifiedDiff("", "", old, udiff.Lines(old, string(after.Files[i].Data)), 0)
		require.NoError(t, err)
		lines += f.Name + "\n"
		for _, hunk := range diff.Hunks {
			for _, l := range hunk.Lines {
				if l.Kind != udiff.Equal {
					lines += map[udiff.OpKind]string{udiff.Insert: "+", udiff.Delete: "-"}[l.Kind] + l.Content
				}
			}
		}
	}
	return edit, lines
}

func TestEditsValues(t *testing.T) {
	needs(t, "helm")
	laid(t, "chart")
	write(t, "mine.yaml", "# ours\nversion: 1.0\n")
	w, err := opened(t, "charts/kv", Options{Values: []string{"mine.yaml"}}).Render(t.Context())
	require.NoError(t, err)
	container := func(fields string) string {
		return patchOf(w, "{template: {spec: {containers: [{name: kv, "+fields+"}]}}}")
	}
	const config = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kv}\n" +
		"data: {kv.conf: \"dir /data\\nappendonly yes\\nsave off\\nmaxmemory 1gb\\n\"}\n"
	for patch, want := range map[string]string{
		patchOf(w, "{replicas: 3}"):                                "replicaCount: 3",
		patchOf(w, "{replicas: 3, podManagementPolicy: Parallel}"): "replicaCount: 3\nserver:\n  podManagementPolicy: Parallel",
		container("resources: {limits: {memory: 1Gi}}"):            "server:\n  resources:\n    limits:\n      memory: 1Gi",
		container("env: [{name: MODE, value: safe}]"):              "server:\n  extraEnvVars:\n    - name: MODE\n      value: safe",
		budgetFor(w, "kv"):                                         "pdb:\n  create: true\n  maxUnavailable: 1\n  minAvailable: null",
		config:                                                     "settings: |\n  appendonly yes\n  save off\n  maxmemory 1gb",
	} {
		edit, lines := followed(t, w, patch)
		assert.Equal(t, origin.Edit{In: origin.InValues, File: "mine.yaml", YAML: want}, edit)
		assert.NotContains(t, lines, "\n-", "the rest of the file stays")
	}
	for patch, want := range map[string]string{
		patchOf(w, "{template: {spec: {terminationGracePeriodSeconds: 90}}}"): "the value terminationGracePeriodSeconds sets this, but it " +
			"also changes spec.minReadySeconds of StatefulSet kv",
		patchOf(w, "{revisionHistoryLimit: 2}"): "no key of the chart's values was found that sets only this",
	} {
		_, edit, err := w.Editor(t.Context()).Follow(w.Files, patch)
		assert.EqualError(t, err, want)
		assert.Equal(t, origin.Edit{In: origin.InValues, File: "mine.yaml"}, edit)
	}

	w, err = opened(t, "charts/kv", Options{}).Render(t.Context())
	require.NoError(t, err)
	_, lines := followed(t, w, patchOf(w, "{replicas: 3}"))
	assert.Equal(t, "charts/kv/values.yaml\n-replicaCount: 1 # pods\n+replicaCount: 3 # pods\n", lines)
}

func TestEditsOverlay(t *testing.T) {
	needs(t, "kustomize")
	laid(t, "overlays")
	w, err := opened(t, "web/prod", Options{}).Render(t.Context())
	require.NoError(t, err)
	edit, lines := followed(t, w, patchOf(w, "{podManagementPolicy: Parallel}"))
	assert.Equal(t, origin.InOverlay, edit.In)
	assert.Equal(t, `web/prod/kustomization.yaml
+patches:
+  - patch: |
+      apiVersion: apps/v1
+      kind: StatefulSet
+      metadata:
+        name: web
+      spec:
+        podManagementPolicy: Parallel
+    target:
+      kind: StatefulSet
+      name: web
`, lines)
	edit, lines = followed(t, w, budgetFor(w, "web"))
	assert.Equal(t, "web/prod/web-budget-poddisruptionbudget.yaml", edit.File)
	assert.Contains(t, lines, "+  - web-budget-poddisruptionbudget.yaml\n")
	assert.NotContains(t, lines, "web/base")
}

func TestEditsWhatFluxAndArgoApply(t *testing.T) {
	needs(t, "helm", "kustomize")
	laid(t, "chart", "overlays", "plain", "flux", "argo")
	found, _ := scanned(t, ".", Options{})
	const parallel = "{podManagementPolicy: Parallel}"
	for _, c := range []struct{ workload, spec, lines string }{
		{"data/data-kv", parallel, "apps/kv/release.yaml\n+    server:\n+      podManagementPolicy: Parallel\n"},
		{"data/pg", "{storage: {size: 9Gi}}", "apps/data/pg.yaml\n-    size: 1Gi\n+    size: 9Gi\n"},
		{"one/sessions", parallel, "argo/apps.yaml\n+        server:\n+          podManagementPolicy: Parallel\n"},
		{"two/multi", parallel, "charts/kv/values-prod.yaml\n+server:\n+  podManagementPolicy: Parallel\n"},
		{"inflated/small", parallel, "argo/inflated/kustomization.yaml\n+      server:\n+        podManagementPolicy: Parallel\n"},
		{"orders/orders", "{instances: 3}", "ops/orders/all.yaml\n-spec: {instances: 1}\n+spec: {instances: 3}\n"},
	} {
		require.Contains(t, names(found), c.workload)
		_, lines := followed(t, found[c.workload], patchOf(found[c.workload], c.spec))
		assert.Equal(t, c.lines, lines, c.workload)
	}
	edit, _ := followed(t, found["data/data-kv"], patchOf(found["data/data-kv"], "{revisionHistoryLimit: 2}"))
	assert.Contains(t, edit.YAML, "postRenderers:", "the chart has no key for it")
}

// A chart names its keys as it likes: after a variable, a part of a field, or what a switch is for.
func TestFindsKeysWithOtherNames(t *testing.T) {
	needs(t, "helm")
	laid(t, "switches")
	w, err := opened(t, "db", Options{}).Render(t.Context())
	require.NoError(t, err)
	container := func(fields string) string {
		return patchOf(w, "{template: {spec: {containers: [{name: db, "+fields+"}]}}}")
	}
	claim := "{template: {spec: {volumes: [{name: data, $patch: delete}]}}, " +
		"volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 10Gi}}}}]}"
	spread := "{template: {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone}]}}}"
	for patch, want := range map[string]string{
		container("env: [{name: DB_KEEP_HOURS, value: '1'}]"): `keepHours: "1"`,
		container("image: example.com/archive/db:2"):          "image:\n  repository: archive/db",
		budgetFor(w, "db"): "podDisruptionBudget:\n  maxUnavailable: 1",
		patchOf(w, claim):  "disk:\n  enabled: true\n  size: 10Gi",
		patchOf(w, spread): "topologySpreadConstraints:\n  - maxSkew: 1\n    topologyKey: zone",
	} {
		edit, _ := followed(t, w, patch)
		assert.Equal(t, want, edit.YAML)
	}
	assert.Equal(t, "topologyKey: a\nclusterKey: ***", maskedBut("topologyKey: a\nclusterKey: hunter22", "spec: {maxSkew: 1, topologyKey: b}"))
}

func TestEditsKeepEncodingAndLineEnds(t *testing.T) {
	for name, saved := range map[string]func(string) string{
		"CRLF": func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") },
		"CR":   func(text string) string { return strings.ReplaceAll(text, "\n", "\r") },
		"UTF-16": func(text string) string {
			return "\xff\xfe" + strings.Join(strings.Split(strings.ReplaceAll(text, "\n", "\r\n"), ""), "\x00") + "\x00"
		},
	} {
		for _, text := range []string{"# ours\n", "# ours\na: 1\n"} {
			edited, err := parse(name, []byte(saved(text))).merging(name, home{}, tree{"b": tree{"c": 2}})
			require.NoError(t, err)
			assert.Equal(t, saved(text+"b:\n  c: 2\n"), string(edited), name)
		}
	}
}
