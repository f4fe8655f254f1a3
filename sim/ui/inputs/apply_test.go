package inputs

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
)

const (
	namespace  = "apiVersion: v1\nkind: Namespace\nmetadata: {name: prod}\n"
	till       = "apiVersion: example.com/v1\nkind: Till\nmetadata: {name: front}\nspec: {open: true}\n"
	definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tills.example.com
spec:
  group: example.com
  scope: Cluster
  names: {kind: Till, plural: tills}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`
	postgres = `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: ledger}
spec: {instances: 2, storage: {size: 1Gi}}
`
	ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}
`
	service = `apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {clusterIP: None, selector: {app: shop}, ports: [{port: 3306}], publishNotReadyAddresses: false}
`
)

func workloadIn(t *testing.T, namespace, manifests string) *Workload {
	r := Reader{Stdin: strings.NewReader(manifests)}
	r.Namespace = namespace
	w, err := r.Read(t.Context(), []string{"-"})
	require.NoError(t, err)
	return w
}

// applied applies files in a sandbox, checks that the saved session replays, and returns what kubectl has printed.
func applied(t *testing.T, w *Workload, files ...string) (printed []string, rec *sim.Recording) {
	run := func(s *scenarios.Scenario) *sim.Recording {
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		return rec
	}
	base, _, err := w.Sandbox(t.Context(), 1, scenarios.Choice{})
	require.NoError(t, err)
	s := session.NewLive(base)
	rec = run(s.Scenario())
	for _, file := range files {
		read := func([]string) (*scenarios.Given, error) {
			return &scenarios.Given{Files: []scenarios.GivenFile{{Name: "a.yaml", Data: []byte(file)}}}, nil
		}
		meaning, err := s.Read(story.Of(rec).World(), session.Line{Text: "apply -f a.yaml", At: s.End(), Files: read})
		require.NoError(t, err)
		s.Act(meaning.Commands...)
		s.Advance(s.End() + 30*time.Second)
		rec = run(s.Scenario())
	}
	file, err := s.File(rec)
	require.NoError(t, err)
	assert.NotContains(t, string(file.Text), "hunter")
	saved, err := scenarios.Parse("saved.yaml", file.Text, nil)
	require.NoError(t, err)
	assert.Equal(t, rec.Hash, run(saved).Hash)
	for _, e := range rec.Events {
		if e.Verb == trace.VerbPrint {
			printed = append(printed, e.Detail)
		}
	}
	return printed, rec
}

func TestApplyingTheSameManifestsChangesNothing(t *testing.T) {
	for name, c := range map[string]struct{ namespace, manifests string }{
		"a password":          {"", shop},
		"a namespace":         {"prod", namespace + "---\n" + shop + "---\n" + service},
		"fewer replicas":      {"", strings.Replace(shop, "replicas: 1", "replicas: 12", 1)},
		"data beside its PVC": {"", strings.Replace(shop, "/var/lib/mysql", "/srv", 1)},
		"a custom resource":   {"", shop + "---\n" + definition + "---\n" + till},
		"an operator":         {"", postgres},
		"an Ingress":          {"", shop + "---\n" + ingress},
	} {
		t.Run(name, func(t *testing.T) {
			_, before := applied(t, workloadIn(t, c.namespace, c.manifests))
			printed, after := applied(t, workloadIn(t, c.namespace, c.manifests), c.manifests)
			assert.Equal(t, before.Pods, after.Pods)
			require.NotEmpty(t, printed)
			for _, line := range printed {
				// kubectl says "configured" of any StatefulSet with volumeClaimTemplates, which the API server completes.
				assert.Regexp(t, ` (unchanged|configured)$|^Warning: .*last-applied`, line)
			}
		})
	}
}

func TestAnEditKeepsTheOtherAdaptations(t *testing.T) {
	large := strings.Replace(shop, "replicas: 1", "replicas: 12", 1)
	printed, rec := applied(t, workloadIn(t, "prod", large), strings.Replace(large, "hunter2", "hunter3", 1))
	assert.Equal(t, []string{"statefulset.apps/shop configured"}, printed)
	assert.LessOrEqual(t, len(rec.Pods), 9)
}

func TestASessionReplaysWhateverIsApplied(t *testing.T) {
	needy := strings.NewReplacer("shop", "cart", "value: hunter2-Xk91", "valueFrom: {secretKeyRef: {name: a, key: b}}")
	for name, files := range map[string][]string{
		"a namespace":        {namespace, namespace},
		"a changed Ingress":  {ingress, strings.Replace(ingress, "80", "81", 1)},
		"a definition":       {definition, till, till},
		"a late definition":  {till, definition, till},
		"an assumed Service": {service, service},
		"missing objects":    {needy.Replace(shop)},
		"an operator":        {postgres, strings.Replace(postgres, "instances: 2", "instances: 3", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			printed, _ := applied(t, workloadIn(t, "", shop), files...)
			assert.NotEmpty(t, printed)
		})
	}
}

func TestTheStarterLosesWhatIsOnAnEmptyDir(t *testing.T) {
	withoutPVC, _, _ := strings.Cut(shop, "  volumeClaimTemplates:")
	for manifests, loses := range map[string]bool{
		shop: false, withoutPVC + "      volumes: [{name: data, emptyDir: {}}]\n": true,
	} {
		runs, _, err := workloadIn(t, "prod", manifests).Runs(scenarios.Choice{})
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1})
		require.NoError(t, err)
		assert.Equal(t, loses, rec.Clients[0].Lost > 0)
	}
}
