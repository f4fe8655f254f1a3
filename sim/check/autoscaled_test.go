package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// Whoever takes the replicas out of a manifest that an autoscaler has taken over must first take them out of what was applied last, as the advice says:
// otherwise the next apply leaves one pod.
func TestAutoscaledReplicas(t *testing.T) {
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {REPLICAS serviceName: db, selector: {matchLabels: {app: db}},
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}`
	files := fstest.MapFS{"db.yaml": {Data: []byte(strings.Replace(set, "REPLICAS", "replicas: 2,", 1))}, "less.yaml": {Data: []byte(strings.Replace(set, "REPLICAS", "", 1))}}
	edited := `  - {at: 90s, kubectl: 'annotate sts db --overwrite kubectl.kubernetes.io/last-applied-configuration=''{"spec":{"serviceName":"db"}}'''}` + "\n"
	for edit, left := range map[string]int32{"": 1, edited: 4} {
		scenario, err := scenarios.Parse("test.yaml", []byte("for: 3m\nmanifests: [db.yaml]\nsteps:\n  - {at: 60s, kubectl: scale sts/db --replicas=4}\n"+edit+"  - {at: 2m, kubectl: apply -f less.yaml}\n"), files)
		require.NoError(t, err)
		rec, err := sim.Run(context.Background(), scenario, sim.Options{Seed: 1})
		require.NoError(t, err)
		require.Len(t, rec.Pods, int(left))
	}

	hpa := "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: db}\nspec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}\n"
	for _, a := range advised(t, string(files["db.yaml"].Data)+"\n"+hpa, "plain") {
		if a.Rule == "autoscaled-replicas" {
			require.Contains(t, a.YAML, "kubectl apply edit-last-applied statefulset/db")
			require.Contains(t, a.Why, "resets it to 1")
			return
		}
	}
	t.Fatal("nothing is said about the replicas")
}

// An autoscaler that never makes more pods than the manifest loses none when that is applied.
func TestAutoscalerWithinTheManifest(t *testing.T) {
	for _, c := range []struct{ replicas, most, says string }{{"1", "1", ""}, {"3", "2", ""}, {"1", "2", "the manifest says 1 replica, but"}, {"2", "5", "the manifest says 2 replicas, but"}} {
		hpa := "---\napiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: db}\nspec: {minReplicas: 1, maxReplicas: " + c.most + ", scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}\n"
		a := found(t, strings.NewReplacer("REPLICAS", c.replicas, "MAIN", "image: 'ours:1'").Replace(keeping)+hpa, "autoscaled-replicas")
		require.Equal(t, c.says == "", a == nil, "%+v", c)
		if a != nil {
			require.Contains(t, a.What, c.says)
		}
	}
}
