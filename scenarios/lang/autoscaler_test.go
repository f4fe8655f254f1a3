package lang_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
)

// An autoscaler of autoscaling/v1 becomes one of v2, as in a cluster. There is a warning for one that has no metrics in a simulation.
func TestAutoscalers(t *testing.T) {
	read := func(version, by string) (*autoscalingv2.HorizontalPodAutoscaler, []scenarios.Problem) {
		s, err := scenarios.Parse("hpa.yaml", []byte("for: 1m\nmanifests:\n- {apiVersion: autoscaling/"+version+", kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: {maxReplicas: 3, "+
			"scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}, "+by+"}}\n"), fstest.MapFS{})
		require.NoError(t, err)
		require.Equal(t, []string{"default/db"}, s.Autoscaled)
		return s.Objects[0].Object.(*autoscalingv2.HorizontalPodAutoscaler), s.Warnings
	}
	hpa, warnings := read("v1", "targetCPUUtilizationPercentage: 70")
	require.Len(t, warnings, 1)
	require.Contains(t, warnings[0].What, "only the memory use of pods is simulated")
	require.Equal(t, corev1.ResourceCPU, hpa.Spec.Metrics[0].Resource.Name)
	require.Equal(t, int32(70), *hpa.Spec.Metrics[0].Resource.Target.AverageUtilization)
	_, warnings = read("v2", "metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}]")
	require.Empty(t, warnings)
}

// Many autoscalers without metrics are one warning, and so are many objects with a namespace that they cannot have, as for the API server.
func TestWarningsOfManyObjects(t *testing.T) {
	text := "for: 1m\nmanifests:\n"
	for _, name := range []string{"a", "b", "c"} {
		text += "- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: " + name + "}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}\n" +
			"- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: " + name + ", namespace: data}, provisioner: ebs.csi.aws.com}\n"
	}
	s, err := scenarios.Parse("many.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	require.Len(t, s.Warnings, 2)
	for _, w := range s.Warnings {
		require.Contains(t, w.What, "(and so for 2 other objects)")
	}
	require.Empty(t, s.Objects[1].Object.GetNamespace())
}

// A misspelt target is warned of, where there are workloads that it could be.
func TestAutoscalerWithoutTarget(t *testing.T) {
	for target, want := range map[string]int{"web": 0, "wep": 1} {
		s, err := scenarios.Parse("hpa.yaml", []byte(`for: 1m
manifests:
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: `+target+`},
   metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}]}}
`), fstest.MapFS{})
		require.NoError(t, err)
		require.Len(t, s.Warnings, want)
		if want > 0 {
			require.Contains(t, s.Warnings[0].String(), `no Deployment of the manifests is named "wep"`)
			require.Contains(t, s.Warnings[0].Cure, `did you mean "web"?`)
		}
	}
}

// Words that people use for something else lead to the right ones.
func TestOtherWords(t *testing.T) {
	for step, cure := range map[string]string{
		"replaceNodes: all":                         `did you mean "every node"?`,
		"shutdown: node node-a":                     `did you mean "powerOff: node node-a"?`,
		"kubectl: autoscale statefulset db --max=5": "a HorizontalPodAutoscaler",
	} {
		_, err := scenarios.Parse("x.yaml", []byte("for: 5m\nsteps: [{at: 1m, "+step+"}]\n"), fstest.MapFS{})
		require.ErrorContains(t, err, cure, step)
	}
}

// The process of a Deployment's pods is written back as it was read.
func TestRunsOfDeployments(t *testing.T) {
	const file = `for: 1m
manifests:
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
runs: {RUNS}
`
	s, err := scenarios.Parse("web.yaml", []byte(strings.Replace(file, "RUNS", "deployment/web: {process: plain, memory: 200Mi}", 1)), fstest.MapFS{})
	require.NoError(t, err)
	var written strings.Builder
	require.NoError(t, scenarios.Write(&written, s))
	again, err := scenarios.Parse("web.yaml", []byte(written.String()), fstest.MapFS{})
	require.NoError(t, err, written.String())
	require.Equal(t, s.Runs, again.Runs)
	for runs, want := range map[string]string{
		"web: plain":            "fix: deployment/web",
		"deployment/wep: plain": `no Deployment is named "wep"`,
		"deployment/web: raft":  "the pods of a Deployment cannot run raft",
	} {
		_, err := scenarios.Parse("web.yaml", []byte(strings.Replace(file, "RUNS", runs, 1)), fstest.MapFS{})
		require.ErrorContains(t, err, want)
	}
}
