package repo

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// counting serves an empty JSON object on loopback, and counts the requests.
func counting(t *testing.T) (url string, requests *atomic.Int32) {
	requests = &atomic.Int32{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		fmt.Fprint(w, "{}")
	}))
	t.Cleanup(server.Close)
	return server.URL, requests
}

func TestHelmFetchesNoSchema(t *testing.T) {
	url, requests := counting(t)
	chartWith(t, "")
	schemas := map[string]string{
		"ref":       `{"$ref": "URL/a"}`,
		"relative":  `{"$id": "URL/s.json", "properties": {"v": {"$ref": "a.json"}}}`,
		"nested":    `{"properties": {"v": {"$id": "URL/s.json", "items": {"$ref": "a.json"}}}}`,
		"meta":      `{"$schema": "URL/meta"}`,
		"escaped":   `{"\u0024ref": "\u0068ttp:\/\/HOST/a"}`,
		"capitals":  `{"$ref": "HTTP://HOST/a"}`,
		"dynamic":   `{"$dynamicRef": "URL/a"}`,
		"duplicate": `{"$ref": "#", "$ref": "URL/a"}`,
	}
	filled := strings.NewReplacer("URL", url, "HOST", strings.TrimPrefix(url, "http://")).Replace
	for name, schema := range schemas {
		write(t, "chart/charts/"+name+"/Chart.yaml", strings.Replace(chartYAML, "db", name, 1))
		write(t, "chart/charts/"+name+"/values.schema.json", filled(schema))
	}
	files := chartFiles{"Chart.yaml": []byte(chartYAML), "values.schema.json": []byte(filled(schemas["ref"]))}
	for range 6 {
		require.NoError(t, files.pack("chart/charts/packed.tgz"))
		packed, err := os.ReadFile("chart/charts/packed.tgz")
		require.NoError(t, err)
		files = chartFiles{"Chart.yaml": []byte(chartYAML), "charts/inner.tgz": packed}
	}
	write(t, "beside/Chart.yaml", strings.Replace(chartYAML, "db", "linked", 1))
	write(t, "beside/values.schema.json", filled(schemas["ref"]))
	link(t, "chart/charts/linked", "../../beside")

	w := rendered(t, "chart", Options{})
	assert.Zero(t, requests.Load())
	assert.Len(t, w.repository.Warnings(), len(schemas)+2)

	w = rendered(t, "chart", Options{Download: true})
	assert.NotZero(t, requests.Load())
	assert.Empty(t, w.repository.Warnings())
}

func TestSchemaReadsNoFile(t *testing.T) {
	for _, ref := range []string{"file:///private.json", "../private.json"} {
		files := chartFiles{"values.schema.json": []byte(`{"allOf": [{"$ref": "` + ref + `"}]}`)}
		_, err := files.confineSchemas(true)
		require.NoError(t, err)
		assert.Empty(t, files, ref)
	}
}

func TestTargetPathLoadsNothing(t *testing.T) {
	url, requests := counting(t)
	chartWith(t, "")
	write(t, "flux/all.yaml", `{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {values.yaml: x}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: a}
spec:
  chart: {spec: {chart: chart, sourceRef: {kind: GitRepository}}}
  valuesFrom: [{kind: Secret, name: s, targetPath: "a=`+url+`/x,b"}]
`)
	_, skipped := scanned(t, "flux", Options{})
	assert.Contains(t, skipped["HelmRelease a in flux/all.yaml"].Detail, "equals sign")
	assert.Zero(t, requests.Load())
}

const patchPlugin = "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: PATH}"

func TestKustomizeFetchesNothing(t *testing.T) {
	needs(t, "helm", "kustomize")
	url, requests := counting(t)
	url = strings.Replace(url, "://", "://hunter2@", 1)
	laid(t)
	plugin := strings.Replace(patchPlugin, "PATH", `"`+url+`/a"`, 1)
	write(t, "app/set.yaml", statefulSet)
	write(t, "app/list/all.yaml", "{apiVersion: v1, kind: List, items: ["+plugin+"]}")
	write(t, "app/list/kustomization.yaml", "resources: [all.yaml]")
	write(t, "app/built/all.yaml", patchPlugin)
	write(t, "app/built/kustomization.yaml", "resources: [all.yaml]\npatches: [{patch: '"+plugin+"'}]")
	write(t, "app/base/kustomization.yaml", "resources: ["+url+"/a]")
	write(t, "app/copy/kustomization.yaml", "configMapGenerator: [{name: c, files: [../base/kustomization.yaml]}]")
	for _, field := range []string{
		"bases: [URL/a]", "components: ['URL/a/b.git?ref=v1']", "crds: [URL/a]", "configurations: [URL/a]",
		"openapi: {path: URL/a}", "replacements: [{path: URL/a}]", "patchesStrategicMerge: [URL/a]",
		"configMapGenerator: [{name: c, Files: [k=URL/a]}]", "secretGenerator: [{name: c, envs: [URL/a]}]",
		"helmCharts: [{name: c, repo: URL}]", "helmCharts: [{name: c, valuesFile: URL/a}]",
		"Transformers: ['" + plugin + "']", "transformers: [list]", "transformers: [built]", "bases: [base, copy]",
	} {
		write(t, "app/kustomization.yaml", "resources: [set.yaml]\n"+strings.ReplaceAll(field, "URL", url))
		r := opened(t, "app", Options{})
		app := r.single()
		r.render(t.Context(), app, nil)
		assert.Zero(t, requests.Swap(0), field)
		require.Len(t, app.skipped, 1, field)
		assert.Equal(t, download, app.skipped[0].Fix, field)
		assert.NotContains(t, app.skipped[0].Error(), "hunter2", field)
	}
}

func TestBuiltInPluginsStillRun(t *testing.T) {
	needs(t, "kustomize")
	laid(t)
	write(t, "app/set.yaml", statefulSet)
	write(t, "app/patch.yaml", statefulSet+"spec: {replicas: 5}")
	write(t, "app/plugins/patch.yaml", strings.Replace(patchPlugin, "PATH", "patch.yaml", 1))
	write(t, "app/plugins/kustomization.yaml", "resources: [patch.yaml]")
	for _, entry := range []string{"plugins", "plugins/patch.yaml"} {
		write(t, "app/kustomization.yaml", "resources: [set.yaml]\ncommonAnnotations: {path: /}\ntransformers: ["+entry+"]")
		assert.Equal(t, "5", field(rendered(t, "app", Options{}), "spec", "replicas"), entry)
	}
}

func TestMessagesOfToolsShowNoCredentials(t *testing.T) {
	needs(t, "helm", "kustomize")
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	url := strings.Replace(server.URL, "://", "://hunter2@", 1)
	laid(t)
	write(t, "file/kustomization.yaml", "resources: ['"+url+"/a?sig=hunter2']")
	write(t, "git/kustomization.yaml", "resources: ['"+url+"/a/b.git']")
	write(t, "chart/Chart.yaml", chartYAML+"dependencies: [{name: a, version: 1.0.0, repository: '"+url+"'}]")
	_, skipped := scanned(t, ".", Options{Download: true, Progress: func(text string) { assert.NotContains(t, text, "hunter2") }})
	require.Len(t, skipped, 3)
	for _, s := range skipped {
		assert.Contains(t, s.Detail, "127.0.0.1")
		assert.NotContains(t, s.Detail, "hunter2")
	}
}
