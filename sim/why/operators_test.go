package why_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// No fix names what only the simulation has, or changes what an operator would set back.
func TestFixesGoThroughTheResource(t *testing.T) {
	const notes = `title: Notes
manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: notes}, spec: {instances: 1, storage: {size: 1Gi}}}
clients: [{name: app, writes: notes-rw, from: 2m}]
for: 8m
`
	for name, c := range map[string]struct {
		steps string
		want  []string
	}{
		"a drain": {`[{at: 3m, replaceNodes: {target: every node, timeout: 0s}}]`, []string{
			`kubectl patch cluster.postgresql.cnpg.io notes --type=merge -p '{"spec":{"instances":2}}'   # tried: notes-1 is evicted`,
			`kubectl patch cluster.postgresql.cnpg.io notes --type=merge -p '{"spec":{"enablePDB":false}}'   # tried: notes-1 is evicted`}},
		"a fence": {`[{at: 3m, kubectl: annotate sts notes operator.sim/fenced=notes-1}]`, []string{
			"# remove the annotation that fences pods from Cluster notes   # tried: "}},
		"requests that fit no node": {`[{at: 3m, kubectl: 'patch cluster notes --type=merge -p ''{"spec":{"resources":{"requests":{"memory":"900Gi"}}}}'''}]`, []string{
			"# change Cluster notes so that CloudNativePG gives its pods this: "}},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("test.yaml", []byte(notes+"steps: "+c.steps), fstest.MapFS{})
			require.NoError(t, err)
			rec := play(t, s)
			var lines []string
			for _, f := range cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)) {
				lines = append(lines, everything(&f)...)
			}
			all := strings.Join(lines, "\n")
			for _, want := range c.want {
				require.Contains(t, all, want)
			}
			for _, never := range []string{"operator.sim/", "statefulset", "patch pdb", "pgdata-"} {
				require.NotContains(t, all, never)
			}
		})
	}
}
