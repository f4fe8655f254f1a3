package database_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

var update = flag.Bool("update", false, "rewrite testdata/*.txt")

// TestLifecycleOperator plays the scenarios in testdata, whose expectations are about the database. The file beside each has what the operator did
// and refused, in order, and what sim why says at the end.
func TestLifecycleOperator(t *testing.T) {
	dir := t.TempDir()
	for from, to := range map[string]string{"testdata": dir, library + "/manifests": filepath.Join(dir, "manifests")} {
		if err := os.CopyFS(to, os.DirFS(from)); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"primary", "kafka", "elasticsearch", "resource"} {
		t.Run(name, func(t *testing.T) {
			runs, err := scenarios.Load(filepath.Join(dir, name+".yaml"), scenarios.Choice{})
			if err != nil {
				t.Fatal(err)
			}
			var got strings.Builder
			for _, s := range runs {
				got.WriteString(s.Variant + "\n" + playLifecycle(t, s))
			}
			lifecycleCompare(t, filepath.Join("testdata", name+".txt"), got.String())
		})
	}
}

func playLifecycle(t *testing.T, s *scenarios.Scenario) (told string) {
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if !rec.Passed() {
		t.Errorf("%s: expectations %+v, violations %+v", s.Variant, rec.Expectations, rec.Violations)
	}
	for _, e := range rec.Events {
		if e.Kind == trace.KindOperator && e.Level == trace.Headline {
			told += "  " + e.Detail + "\n"
		}
	}
	for _, f := range why.At(rec, rec.Virtual) {
		if f.Goal == (why.AsRequestedGoal{}) {
			told += "  why: " + f.State + ": " + f.Rule + "\n"
		}
	}
	return told
}

func lifecycleCompare(t *testing.T, file, got string) {
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(file); err != nil || string(want) != got {
		t.Errorf("%s differs (%v); got:\n%s", file, err, got)
	}
}
