package lang_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
)

// TestRuns reads each archive of testdata/runs: a scenario with its manifests and, as "want", the output of Write for each run, or the
// errors. The comment of the archive has the choice, one flag per line.
func TestRuns(t *testing.T) {
	eachArchive(t, "testdata/runs", func(t *testing.T, scenario string, files fstest.MapFS, comment string) string {
		return runsOf(t, scenario, files, choiceOf(t, comment))
	})
}

func runsOf(t *testing.T, scenario string, files fstest.MapFS, c scenarios.Choice) string {
	runs, err := parser.ParseRuns("scenario.yaml", []byte(scenario), files, c)
	if err != nil {
		require.IsType(t, scenarios.Problems{}, err)
		return err.Error() + "\n"
	}
	var b bytes.Buffer
	for _, s := range runs {
		require.NoError(t, scenarios.Write(&b, s, fmt.Sprintf("run %q", s.Variant)))
		for _, w := range s.Warnings {
			fmt.Fprintf(&b, "# warning: %s: %s\n", w.Pos, w.What)
		}
	}
	return b.String()
}

// TestRunsNeverPanic parses files with several runs, and settings for them, with random changes.
func TestRunsNeverPanic(t *testing.T) {
	type story struct {
		scenario string
		files    fstest.MapFS
	}
	var stories []story
	for _, name := range []string{"vars", "matrix", "variants", "set"} {
		archive, err := txtar.ParseFile("testdata/runs/" + name + ".txtar")
		require.NoError(t, err)
		is := story{files: fstest.MapFS{}}
		for _, f := range archive.Files {
			if is.files[f.Name] = (&fstest.MapFile{Data: f.Data}); f.Name == "scenario.yaml" {
				is.scenario = string(f.Data)
			}
		}
		stories = append(stories, is)
	}
	rapid.Check(t, func(t *rapid.T) {
		is := rapid.SampledFrom(stories).Draw(t, "story")
		set := rapid.SampledFrom([]string{"for=9s", "steps.kill.at=1s", "StatefulSet/db.spec.template.spec.containers[0].env=[]", "matrix.n=[1]",
			"variants.cure.steps=null", "runs.db.process=raft"}).Draw(t, "set")
		_, err := parser.ParseRuns("scenario.yaml", mutated(t, is.scenario), is.files, scenarios.Choice{Set: []string{string(mutated(t, set))}})
		if err != nil {
			require.IsType(t, scenarios.Problems{}, err)
			require.False(t, strings.ContainsFunc(strings.ReplaceAll(err.Error(), "\n", ""), words.Unprintable))
		}
	})
}

// choiceOf parses lines like "--set for=90s".
func choiceOf(t *testing.T, comment string) (c scenarios.Choice) {
	for line := range strings.Lines(comment) {
		flag, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch flag {
		case "--set":
			c.Set = append(c.Set, value)
		case "--kubernetes":
			c.Kubernetes = append(c.Kubernetes, strings.Split(value, ",")...)
		case "--variant":
			c.Variants = append(c.Variants, value)
		case "", "#":
		default:
			t.Fatalf("unknown flag %q", flag)
		}
	}
	return c
}

// The amount of data is a size of a volume, not of memory, and there is a warning if the claims are too small for it.
func TestDataOfAProcess(t *testing.T) {
	const file = `for: 1m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4"}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
runs: {db: {process: replicated, data: DATA}}
`
	for data, warnings := range map[string]int{"10Gi": 0, "20Gi": 1} {
		s, err := scenarios.Parse("db.yaml", []byte(strings.Replace(file, "DATA", data, 1)), fstest.MapFS{})
		require.NoError(t, err)
		require.Len(t, s.Warnings, warnings, data)
		if warnings > 0 {
			require.Contains(t, s.Warnings[0].String(), `db.yaml:12:40: the data (20Gi) does not fit the claim "data" of db, which requests 10Gi`)
		}
	}
	for _, wrong := range []string{"much", "-1Gi", "0"} {
		_, err := scenarios.Parse("db.yaml", []byte(strings.Replace(file, "DATA", wrong, 1)), fstest.MapFS{})
		require.ErrorContains(t, err, "is not an amount of data")
		require.ErrorContains(t, err, "20Gi")
	}
}
