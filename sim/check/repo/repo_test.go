package repo

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/simtest/heavy"
)

// needs skips a test without some programs, unless no test may be skipped.
func needs(t *testing.T, programs ...string) {
	t.Helper()
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil && !heavy.All() {
			t.Skip("it needs " + program)
		}
	}
}

// laid makes a repository of archives in testdata, enters it, and gives helm a home of its own.
func laid(t *testing.T, archives ...string) {
	t.Helper()
	dir, home := t.TempDir(), t.TempDir()
	for _, name := range archives {
		archive, err := txtar.ParseFile(filepath.Join("testdata", name+".txtar"))
		require.NoError(t, err)
		require.NoError(t, txtar.Write(archive, dir))
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, ".git"), 0o700))
	for _, variable := range []string{"HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "LocalAppData"} {
		t.Setenv(variable, home)
	}
	t.Chdir(dir)
}

func write(t *testing.T, name, text string) {
	t.Helper()
	require.NoError(t, put(name, []byte(text)))
}

func opened(t *testing.T, path string, o Options) *Repository {
	t.Helper()
	r, err := Open(path, o)
	require.NoError(t, err)
	t.Cleanup(r.Close)
	return r
}

func scanned(t *testing.T, path string, o Options) (byName map[string]*Workload, skipped map[string]Skip) {
	t.Helper()
	found, err := opened(t, path, o).Scan(t.Context())
	require.NoError(t, err)
	byName, skipped = map[string]*Workload{}, map[string]Skip{}
	for _, w := range found.Workloads {
		require.NotContains(t, byName, w.Name(), "it is found twice")
		byName[w.Name()] = w
	}
	for _, s := range found.Skipped {
		skipped[s.What] = s
	}
	return byName, skipped
}

func names[T any](m map[string]T) (all []string) {
	for name := range m {
		all = append(all, name)
	}
	return all
}

func object(w *Workload, kind string) *source.Node {
	for _, n := range w.Files.Objects() {
		if n.TextAt("kind") == kind {
			return n
		}
	}
	return nil
}

func field(w *Workload, path ...string) string { return scalar(valueAt(treeOf(w.Stateful[0]), path)) }

func image(w *Workload) string {
	return field(w, "spec", "template", "spec", "containers", "[0]", "image")
}

func TestPlainFiles(t *testing.T) {
	laid(t, "plain")
	found, skipped := scanned(t, ".", Options{Namespace: "shop"})
	assert.ElementsMatch(t, []string{"shop/cache", "shop/orders", "own/queue"}, names(found))
	assert.Equal(t, []string{"ops/orders"}, found["shop/orders"].Arguments())
	assert.Nil(t, found["shop/cache"].Arguments(), "sim check would stop at the template beside it")
	for name, want := range map[string]Skip{
		"ops/cache/old.yaml":    {Why: "it is a template outside a chart"},
		"ops/cache/broken.yaml": {Why: "it cannot be read as YAML", Harmless: true},
		"ops/cache/sealed.yaml": {Why: "sops has encrypted all of it", Harmless: true},
	} {
		assert.Equal(t, want, Skip{Why: skipped[name].Why, Harmless: skipped[name].Harmless}, name)
	}
	assert.Len(t, skipped, 3)
}

func TestShapes(t *testing.T) {
	laid(t, "plain", "chart", "overlays")
	for path, want := range map[string]Shape{".": Tree, "ops": Tree, "ops/orders": Manifests, "ops/cache": Manifests,
		"ops/cache/set.yaml": Manifests, "charts/kv": Single, "web/prod": Single, "web/base": Manifests, "web": Tree} {
		assert.Equal(t, want, opened(t, path, Options{}).Shape(false), path)
	}
	assert.Equal(t, Manifests, opened(t, "ops", Options{}).Shape(true))
}

func TestHome(t *testing.T) {
	const cluster = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg}\n---\n"
	backup := func(namespace, of string) string {
		return "apiVersion: postgresql.cnpg.io/v1\nkind: ScheduledBackup\nmetadata: {name: b, namespace: " + namespace +
			"}\nspec: {cluster: {name: " + of + "}}\n---\n"
	}
	for text, want := range map[string]string{
		cluster + backup("data", "pg"):                                                 "data",
		cluster + backup("data", "other"):                                              "",
		cluster + backup("data", "pg") + backup("test", "pg"):                          "",
		strings.Replace(cluster, "pg}", "pg, namespace: x}", 1) + backup("data", "pg"): "",
	} {
		home, _ := Home(&objects.Given{Files: []objects.GivenFile{{Name: "a.yaml", Data: []byte(text)}}})
		assert.Equal(t, want, home, text)
	}
}

func TestOnlyLeavesOutWhatServesOthers(t *testing.T) {
	laid(t, "plain")
	set, err := os.ReadFile("ops/cache/set.yaml")
	require.NoError(t, err)
	write(t, "two/all.yaml", strings.ReplaceAll(string(set), "cache", "one")+"---\n"+strings.ReplaceAll(string(set), "cache", "two"))
	found, _ := scanned(t, "two", Options{})
	both := found["one"]
	part := both.Only(both.Stateful[1:])
	assert.Len(t, part.Files.Objects(), 2)
	assert.Equal(t, "two", object(part, "Service").TextAt("metadata", "name"))
	assert.Equal(t, both.Stateful[1].Pos(), part.Stateful[0].Pos())
}

func TestOverlays(t *testing.T) {
	needs(t, "kustomize")
	laid(t, "overlays")
	found, skipped := scanned(t, ".", Options{})
	assert.ElementsMatch(t, []string{"prod/eu-web", "test/web"}, names(found), "the base is no workload")
	assert.Equal(t, "3", field(found["prod/eu-web"], "spec", "replicas"))
	assert.Equal(t, []string{"a remote resource is left out: https://charts.invalid/more.yaml", "a plugin of kustomize is not run: Stamp"},
		found["test/web"].Unknown())
	assert.NoFileExists(t, "web/test/ran")
	assert.Equal(t, "kustomize build fails", skipped["overlay web/wrong"].Why)
	assert.Contains(t, skipped["overlay web/wrong"].Detail, "web/wrong/missing.yaml")
	assert.NotContains(t, skipped["overlay web/wrong"].Detail, "sim-render")
}

func TestNothingOutsideTheRepositoryIsRead(t *testing.T) {
	laid(t, "overlays")
	write(t, "../private.txt", "x")
	write(t, "web/prod/kustomization.yaml", "resources: [../base]\nconfigMapGenerator: [{name: c, files: [../../../private.txt]}]\n")
	_, err := opened(t, "web/prod", Options{}).Render(t.Context())
	assert.ErrorContains(t, err, "private.txt: it leads outside the repository")
}

func TestWithoutTools(t *testing.T) {
	laid(t, "plain", "chart", "overlays")
	t.Setenv("PATH", t.TempDir())
	found, skipped := scanned(t, ".", Options{})
	assert.Len(t, found, 3)
	assert.Equal(t, "helm is not installed", skipped["chart charts/kv"].Why)
	assert.Equal(t, "neither kustomize nor kubectl is installed", skipped["overlay web/prod"].Why)
}

func TestCharts(t *testing.T) {
	needs(t, "helm")
	laid(t, "chart")
	render := func(o Options) *Workload {
		w, err := opened(t, "charts/kv", o).Render(t.Context())
		require.NoError(t, err)
		return w
	}
	w := render(Options{Namespace: "shop", Values: []string{"charts/kv/values-prod.yaml"}})
	assert.Equal(t, "shop/kv", w.Name())
	assert.Equal(t, "policy/v1", object(w, "PodDisruptionBudget").TextAt("apiVersion"), "the chart asks for the kind")
	assert.Nil(t, object(w, "Probe"))
	assert.NotNil(t, object(render(Options{APIVersions: []string{"example.com/v1"}}), "Probe"))
	assert.Equal(t, render(Options{}).digest(), render(Options{}).digest(), "its password is random")
	assert.NoDirExists(t, "charts/kv/charts")

	found, err := opened(t, ".", Options{}).Scan(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Workloads, 2)
	assert.Equal(t, []string{"charts/kv", "-f", "charts/kv/values-prod.yaml"}, found.Workloads[1].Arguments())
}

func TestFlux(t *testing.T) {
	needs(t, "helm", "kustomize")
	laid(t, "chart", "flux")
	for _, path := range []string{".", "apps/kv"} {
		found, _ := scanned(t, path, Options{})
		w := found["data/data-kv"]
		require.NotNil(t, w, path)
		assert.Equal(t, "HelmRelease apps/kv in apps/kv/release.yaml", w.Title())
		assert.Equal(t, "5", field(w, "spec", "replicas"), "the values win over valuesFrom, and have variables")
		assert.Equal(t, "mirror.example/kv:7", image(w), "valuesFrom and the post renderer")
		assert.NotNil(t, object(w, "NetworkPolicy"), "another Kustomization applies it")
		assert.Nil(t, object(w, "PersistentVolumeClaim"), "nothing would fill it")
		assert.Empty(t, w.Unknown())
	}
	found, skipped := scanned(t, ".", Options{})
	assert.ElementsMatch(t, []string{"data/data-kv", "data/pg", "kv"}, names(found), "values-prod.yaml is not deployed")
	assert.Equal(t, "2", field(found["data/pg"], "spec", "instances"), "the patch of the Kustomization")
	assert.Equal(t, []string{"CLASS"}, found["data/pg"].Placeholders())
	assert.Equal(t, "oci://charts.invalid/all/queue 1.2.3", skipped["HelmRelease apps/queue in apps/kv/release.yaml"].Detail)
	assert.Equal(t, "its source is another repository", skipped["Kustomization flux-system/foreign in clusters/eu/apps.yaml"].Why)
}

func TestSubstitution(t *testing.T) {
	for text, want := range map[string]string{
		"${A} $A $${A} ${B}.": "one $A ${A} .", "${B:=x y} ${A:-z} ${B:=${A}}": "x y one one", `${B:="1"}`: `"1"`,
		"${A:0:2} ${A/n/N} ${A^^}": "on oNe ONE", "${KEY}": "unknown-key", "${A/n/$(id)}": "${A/n/$(id)}",
		"metadata: {labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}\na: ${A}\n---\nb: ${A}": "metadata: {labels: " +
			"{kustomize.toolkit.fluxcd.io/substitute: disabled}}\na: ${A}\n---\nb: one",
	} {
		v := variables{known: map[string]string{"A": "one", "KEY": "ENC[x]"}}
		assert.Equal(t, want, string(v.substitute([]byte(text))))
	}
}

func TestArgo(t *testing.T) {
	needs(t, "helm", "kustomize")
	laid(t, "chart", "overlays", "plain", "argo")
	found, _ := scanned(t, "argo", Options{})
	assert.ElementsMatch(t, []string{"one/sessions", "two/multi", "prod/eu-web-b", "orders/orders", "own/queue", "inflated/small"}, names(found))
	assert.Equal(t, "4", field(found["one/sessions"], "spec", "replicas"), "a parameter wins")
	assert.Equal(t, "kv:8", image(found["one/sessions"]))
	assert.Equal(t, "3", field(found["two/multi"], "spec", "replicas"))
	assert.Equal(t, "other:2", image(found["prod/eu-web-b"]))
	assert.Equal(t, "2", field(found["inflated/small"], "spec", "replicas"))
}

func TestSteady(t *testing.T) {
	// Both configs are "port=1234\npass=" and a word.
	got := steady("a: x1Y\nb: same\nc: cG9ydD0xMjM0CnBhc3M9b25l\n", "a: 9zz\nb: same\nc: cG9ydD0xMjM0CnBhc3M9dHdv\n")
	assert.Equal(t, "a: "+drawn+"\nb: same\nc: cG9ydD0xMjM0CnBhc3M9ZW5wNmVucDY=\n", got)
}

func TestChanged(t *testing.T) {
	needs(t, "git")
	laid(t, "plain")
	for _, args := range []string{"init -q", "add .", "-c user.name=a -c user.email=a@example.com commit -qm first"} {
		require.NoError(t, exec.Command("git", strings.Fields(args)...).Run())
	}
	set, err := os.ReadFile("ops/cache/set.yaml")
	require.NoError(t, err)
	write(t, "ops/cache/set.yaml", strings.Replace(string(set), "cache:1", "cache:2", 1))
	write(t, "ops/orders/all.yaml", "kind: Cluster\n  oops: [")
	r := opened(t, ".", Options{})
	after, err := r.Scan(t.Context())
	require.NoError(t, err)
	old, err := r.At(t.Context(), "HEAD")
	require.NoError(t, err)
	before, err := old.Scan(t.Context())
	require.NoError(t, err)
	pairs, same, skipped := Changed(before, after)
	require.Len(t, pairs, 1, "what cannot be read any more is not taken as removed")
	assert.Equal(t, []string{"cache:1", "cache:2"}, []string{image(pairs[0].Before), image(pairs[0].After)})
	assert.Equal(t, 1, same)
	require.Len(t, skipped, 1, "the template has not changed")
	assert.Equal(t, "ops/orders/all.yaml", skipped[0].What)
	_, err = r.At(t.Context(), "nothing")
	assert.ErrorContains(t, err, "git knows no such revision")
}

// Who has named their values is not told to do so, and learns what else keeps data.
func TestChartWithoutStatefulSet(t *testing.T) {
	const text = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: db},
  spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db}}]}}}}`
	chart := &target{kind: Chart, path: "chart", files: []string{"dev.yaml"}, output: output{objects: parse("out", []byte(text)).objects()}}
	skip := (&Repository{}).stateless(chart)
	require.Contains(t, skip.Why, "sim cannot check Deployment db")
	require.NotContains(t, skip.Fix, "-f")
}
