package repo

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	chartYAML   = "apiVersion: v2\nname: db\nversion: 1.0.0\n"
	statefulSet = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\n"
)

// chartWith makes a repository with a chart that puts the result of a template into an annotation.
func chartWith(t *testing.T, template string) {
	t.Helper()
	needs(t, "helm")
	laid(t)
	write(t, "chart/Chart.yaml", chartYAML)
	write(t, "chart/templates/_note.tpl", `{{ define "note" }}`+template+`{{ end }}`)
	write(t, "chart/templates/set.yaml", statefulSet+`  annotations: {note: {{ include "note" . | quote }} }`)
}

func note(w *Workload) string { return field(w, "metadata", "annotations", "note") }

func rendered(t *testing.T, path string, o Options) *Workload {
	t.Helper()
	w, err := opened(t, path, o).Render(t.Context())
	require.NoError(t, err)
	return w
}

func TestValuesReachHelmUnchanged(t *testing.T) {
	chartWith(t, "{{ toJson .Values }}")
	write(t, "mine.yaml", "disk:\n\u00a0\u00a0persist: true\non: !!binary aGk=\n0x10: a\u00a0b\n---\nsecond: 1\n")
	direct, err := exec.Command("helm", "template", "chart", "-f", "mine.yaml").Output()
	require.NoError(t, err)
	w := rendered(t, "chart", Options{Values: []string{"mine.yaml"}})
	assert.Equal(t, string(direct), string(w.Files.Files[0].Data))
	require.Len(t, w.repository.Warnings(), 1)
	assert.Equal(t, "mine.yaml:2:1", w.repository.Warnings()[0].Pos.String())
}

func TestInlineValuesReachHelmUnchanged(t *testing.T) {
	chartWith(t, "{{ .Values.v }}")
	const values = "{v: a\u00a0b}"
	application := func(name, helm string) string {
		return "---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: " + name + "}\n" +
			"spec: {destination: {namespace: " + name + "}, source: {path: chart, helm: {" + helm + "}}}\n"
	}
	write(t, "argo/all.yaml", application("object", "valuesObject: "+values)+application("text", "values: '"+values+"'"))
	write(t, "flux/all.yaml", "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a, namespace: flux}\n"+
		"spec: {chart: {spec: {chart: chart, sourceRef: {kind: GitRepository}}}, values: "+values+"}\n")
	found, _ := scanned(t, ".", Options{})
	for _, name := range []string{"object/db", "text/db", "flux/db"} {
		require.Contains(t, found, name)
		assert.Equal(t, "a\u00a0b", note(found[name]), name)
	}
}

func TestChartsRenderTheSameEachTime(t *testing.T) {
	chartWith(t, `{{ $m := dict "d" 4 "b" 2 "a" 1 "c" 3 "e" 5 -}}
keys {{ range keys (omit $m ")|}}") -}} {{ . }}{{ end }} {{ $m | keys | first }}
values {{ range $i, $v := values $m }}{{ printf "%d:%d," $i $v }}{{ end }} {{ dict "x" ($m | values) | values }}
{{ randAscii 5 }} {{ 2 | randNumeric }} {{ randInt 30000 32000 }} {{ now.Year }} {{ len uuidv4 }}
{{ genPrivateKey "rsa" | trim }} {{ bcrypt "a" }} {{ randBytes 24 }}`)
	assert.Equal(t, "keys abcde a\nvalues 0:1,1:2,2:3,3:4,4:5, [[1 2 3 4 5]]\nzQ7xz 11 30000 2026 36\n"+drawn+" "+drawn+" "+drawn,
		note(rendered(t, "chart", Options{})))
	assert.Equal(t, `{{ genPrivateKey "ecdsa" }}`, repeatable(`{{ genPrivateKey "rsa" }}`))
}

func TestSteadyKeepsWhatHasMoved(t *testing.T) {
	const web, admin = "---\nname: web\nport: 80\n", "---\nname: admin\nport: 81\n"
	assert.Equal(t, web+"key: "+drawn+"\n"+admin, steady(web+"key: aB3x\n"+admin, admin+web+"key: Zk9q\n"))
}

func TestSelfContainedSchemaStillValidates(t *testing.T) {
	url, requests := counting(t)
	chartWith(t, "")
	write(t, "chart/values.yaml", "v: text")
	write(t, "chart/values.schema.json", `{"$id": "`+url+`/s.json",
		"properties": {"v": {"$ref": "#/definitions/n"}}, "definitions": {"n": {"type": "integer"}}}`)
	_, err := opened(t, "chart", Options{}).Render(t.Context())
	assert.ErrorContains(t, err, "integer")
	assert.Zero(t, requests.Load())
}

func TestOutputPastALimitIsReported(t *testing.T) {
	chartWith(t, "")
	write(t, "chart/templates/set.yaml", statefulSet+`spec: {{ repeat 200 "[" }}{{ repeat 200 "]" }}`)
	_, skipped := scanned(t, ".", Options{})
	assert.Contains(t, skipped["chart chart"].Detail, "nested more than 100 deep")
}

func TestHelmErrorNamesTheFileOfValues(t *testing.T) {
	chartWith(t, "")
	write(t, "mine.yaml", "[a, list]")
	_, err := opened(t, "chart", Options{Values: []string{"mine.yaml"}}).Render(t.Context())
	assert.ErrorContains(t, err, "failed to parse mine.yaml")
}

func TestHelmGetsAChartsOwnValuesInUTF8(t *testing.T) {
	utf16 := []byte("\xff\xfea\x00:\x00 \x001\x00")
	c := chartReader{files: chartFiles{}}
	require.NoError(t, c.add("charts/db/values.yaml", utf16))
	require.NoError(t, c.add("files/values.yaml", utf16))
	require.Equal(t, chartFiles{"charts/db/values.yaml": []byte("a: 1"), "files/values.yaml": utf16}, c.files)
}
