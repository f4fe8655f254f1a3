package lang_test

import (
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
)

// longestSeed keeps the fuzzer fast, and the targets quick as plain tests.
const longestSeed = 4 << 10

// seed adds the embedded files that match a pattern, and the scenarios or the manifests of the archives of bad input.
func seed(f *testing.F, pattern string, isScenario bool) {
	add := func(data []byte) {
		if len(data) <= longestSeed {
			f.Add(data)
		}
	}
	names, err := fs.Glob(scenarios.Library(), pattern)
	require.NoError(f, err)
	for _, name := range names {
		data, err := fs.ReadFile(scenarios.Library(), name)
		require.NoError(f, err)
		add(data)
	}
	names, err = filepath.Glob("testdata/*/*.txtar")
	require.NoError(f, err)
	for _, name := range names {
		archive, err := txtar.ParseFile(name)
		require.NoError(f, err)
		for _, file := range archive.Files {
			if file.Name != "want" && (file.Name == "scenario.yaml") == isScenario {
				add(file.Data)
			}
		}
	}
}

// readOrRefused wants runs that can be written, or problems that can be shown on a terminal.
func readOrRefused(t *testing.T, runs []*scenarios.Scenario, err error) {
	if err != nil {
		require.IsType(t, scenarios.Problems{}, err)
		require.NotEmpty(t, err.Error())
		require.False(t, strings.ContainsFunc(strings.ReplaceAll(err.Error(), "\n", ""), words.Unprintable), "%q", err)
		return
	}
	require.NotEmpty(t, runs)
	require.NoError(t, scenarios.Write(io.Discard, runs[0]))
}

func FuzzScenario(f *testing.F) {
	seed(f, "*.yaml", true)
	f.Fuzz(func(t *testing.T, data []byte) {
		runs, err := parser.ParseRuns("scenario.yaml", data, scenarios.Library(), scenarios.Choice{})
		readOrRefused(t, runs, err)
	})
}

// FuzzManifest reads a file as sim check does, and hands it to a worker.
func FuzzManifest(f *testing.F) {
	seed(f, "manifests/*.yaml", false)
	f.Add([]byte("apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: ConfigMap\n  metadata: &m\n    name: a\n  data:\n    a: |\n      - b\n" +
		"- apiVersion: v1\n  kind: Service\n  metadata: {<<: *m, uid: c}\n  spec: {ports: [{port: 80}]}\n  status: {}\nkind: List\n"))
	f.Add([]byte(`{"apiVersion": "v1", "kind": "PodList", "items": [{"metadata": {"name": "\ud83d\ude00"}}]} {"kind": "List", "items": null}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: data}}}
		runs, err := parser.ParseRuns("scenario.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), given, scenarios.Choice{})
		readOrRefused(t, runs, err)
		_, err = given.Pack()
		require.NoError(t, err)
	})
}
