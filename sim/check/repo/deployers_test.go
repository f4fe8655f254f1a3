package repo

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func foundIn(t *testing.T, path string) *Found {
	t.Helper()
	found, err := opened(t, path, Options{}).Scan(t.Context())
	require.NoError(t, err)
	return found
}

// Each archive begins with what its directory deploy gives, in any order: the name, replicas, image and labels of each
// StatefulSet, and the reasons for what is not checked.
func TestDeployers(t *testing.T) {
	needs(t, "helm", "kustomize")
	files, _ := filepath.Glob("testdata/deployers/*.txtar")
	require.NotEmpty(t, files)
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txtar")
		t.Run(name, func(t *testing.T) {
			archive, err := txtar.ParseFile(file)
			require.NoError(t, err)
			laid(t, "tiny", "deployers/"+name)
			found := foundIn(t, "deploy")
			var got []string
			for _, w := range found.Workloads {
				for _, set := range w.Stateful {
					fields := flattened(treeOf(set))
					line := idOf(set).qualified() + " " + textOf(fields["spec.replicas"])
					line = strings.TrimSpace(line + " " + textOf(fields["spec.template.spec.containers.0.image"]))
					for key, value := range treeOf(set.Get("metadata").Get("labels")) {
						line += " " + key + "=" + scalar(value)
					}
					got = append(got, line)
				}
			}
			for _, s := range found.Skipped {
				got = append(got, s.reason())
			}
			assert.ElementsMatch(t, strings.Split(strings.TrimSpace(string(archive.Comment)), "\n"), got)
		})
	}
}

func TestEditsRespectOverrides(t *testing.T) {
	needs(t, "helm")
	laid(t, "tiny", "deployers/argo-overrides")
	found, _ := scanned(t, "deploy", Options{})
	_, lines := followed(t, found["us"], patchOf(found["us"], "{replicas: 7}"))
	assert.Equal(t, "deploy/apps.yaml", strings.Split(lines, "\n")[0], "the shared file would change eu too")

	w := found["eu"]
	_, _, err := w.Editor(t.Context()).Follow(w.Files, patchOf(w, "{replicas: 7}"))
	assert.ErrorContains(t, err, "overrides the value replicas")

	write(t, "chart/.argocd-source-eu.yaml", "helm:\n  valuesObject:\n    replicas: 3\n")
	found, _ = scanned(t, "deploy", Options{})
	_, lines = followed(t, found["eu"], patchOf(found["eu"], "{replicas: 7}"))
	assert.Equal(t, "chart/.argocd-source-eu.yaml\n-    replicas: 3\n+    replicas: 7\n", lines)
}

func TestAnUnknownFieldQualifiesAllThatIsDeployed(t *testing.T) {
	laid(t, "tiny")
	write(t, "deploy/set.yaml", `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all}
spec:
  future: true
  generators: [{clusters: {}}]
  template: {metadata: {name: "{{name}}"}, spec: {source: {path: plain}}}
`)
	w := foundIn(t, "deploy").Workloads[0]
	require.Len(t, w.Unknown(), 1)
	assert.Contains(t, w.Unknown()[0], "spec.future (deploy/set.yaml:5)")
	_, _, err := w.Editor(t.Context()).Follow(w.Files, patchOf(w, "{replicas: 7}"))
	assert.ErrorContains(t, err, "may be overridden")
}

func TestChangesInTheFilesOfDeployers(t *testing.T) {
	needs(t, "helm", "kustomize")
	for _, c := range []struct{ archive, file, text string }{
		{"argo-overrides", "chart/.argocd-source-eu.yaml", ""},
		{"argo-generators", "envs/eu/config.json", `{"db": {"tier": "Tin"}}`},
		{"argo-tools", "dir/lib.libsonnet", "{}"},
		{"flux-ignore", "apps/.sourceignore", ""},
		{"unknown-fields", "chart/.argocd-source.yaml", "helm:\n  future: true\n"},
	} {
		t.Run(c.archive, func(t *testing.T) {
			laid(t, "tiny", "deployers/"+c.archive)
			before := foundIn(t, "deploy")
			pairs, _, skipped := Changed(before, foundIn(t, "deploy"))
			assert.Zero(t, len(pairs)+len(skipped))
			write(t, c.file, c.text)
			pairs, _, skipped = Changed(before, foundIn(t, "deploy"))
			assert.NotZero(t, len(pairs)+len(skipped))
		})
	}
}

func TestAWorkloadThatIsNoLongerDeployedIsAChange(t *testing.T) {
	laid(t, "tiny")
	write(t, "app.yaml", "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a}\n"+
		"spec: {source: {path: plain}}\n")
	before := foundIn(t, ".")
	write(t, "plain/.argocd-source.yaml", "directory: {exclude: set.yaml}\n")
	_, _, skipped := Changed(before, foundIn(t, "."))
	require.Len(t, skipped, 1)
	assert.Contains(t, skipped[0].Why, "no longer deploys")
}

func TestOnlyWithheldObjectsInUseCount(t *testing.T) {
	needs(t, "kustomize")
	laid(t, "tiny", "withheld")
	harmless := map[bool][]string{}
	for _, s := range foundIn(t, "deploy").Skipped {
		harmless[s.Harmless] = append(harmless[s.Harmless], s.withheld.name)
	}
	assert.ElementsMatch(t, []string{"dashboard", "web"}, harmless[true])
	assert.ElementsMatch(t, []string{"variables", "config", "more", "db", "join", "script"}, harmless[false])
}

func TestRecurseSubmodulesCountsOnlyWithSubmodules(t *testing.T) {
	needs(t, "kustomize")
	laid(t, "tiny")
	write(t, "deploy/flux.yaml", `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: own}
spec: {recurseSubmodules: true}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: db}
spec: {path: plain, sourceRef: {kind: GitRepository, name: own}}
`)
	assert.Empty(t, foundIn(t, "deploy").Skipped)

	write(t, ".gitmodules", "[submodule \"more\"]\npath = plain/more\n")
	skipped := foundIn(t, "deploy").Skipped
	require.Len(t, skipped, 1)
	assert.Equal(t, "spec.recurseSubmodules (deploy/flux.yaml:4)", skipped[0].Detail)
	assert.NotContains(t, skipped[0].Fix, "spelling")
}
