package lang_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/scenarios"
)

const template = `template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}`

func TestRemovedVersions(t *testing.T) {
	s := parseWith(t, `{apiVersion: apps/v1beta1, kind: StatefulSet, metadata: {name: old}, spec: {`+template+`}}
---
{apiVersion: apps/v1beta2, kind: StatefulSet, metadata: {name: newer}, spec: {selector: {matchLabels: {app: db}}, `+template+`}}
---
{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: web}, spec: {`+template+`}}
---
{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {maxUnavailable: 1}}
---
{apiVersion: autoscaling/v2beta2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 3, scaleTargetRef: {kind: Deployment, name: web}}}
---
{apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: dump}, spec: {schedule: "@daily", jobTemplate: {spec: {`+template+`}}}}
---
{apiVersion: scheduling.k8s.io/v1beta1, kind: PriorityClass, metadata: {name: high}, value: 5}
---
{apiVersion: storage.k8s.io/v1beta1, kind: StorageClass, metadata: {name: fast}, provisioner: disk}
---
{apiVersion: storage.k8s.io/v1beta1, kind: CSIDriver, metadata: {name: disk}}
---
{apiVersion: rbac.authorization.k8s.io/v1beta1, kind: Role, metadata: {name: db}}
`)
	require.Len(t, s.Objects, 9)
	old, newer := s.Objects[0].Object.(*appsv1.StatefulSet), s.Objects[1].Object.(*appsv1.StatefulSet)
	require.Equal(t, map[string]string{"app": "db"}, old.Spec.Selector.MatchLabels)
	require.Equal(t, appsv1.OnDeleteStatefulSetStrategyType, old.Spec.UpdateStrategy.Type)
	require.Empty(t, newer.Spec.UpdateStrategy.Type)
	require.Empty(t, s.Objects[2].Object.(*appsv1.Deployment).Spec.Strategy.Type)
	require.Equal(t, "apps/v1beta1", s.Objects[0].RemovedVersion())
	require.Equal(t, "policy/v1", s.Objects[3].Object.(*policyv1.PodDisruptionBudget).APIVersion)
	require.Equal(t, "rbac.authorization.k8s.io/v1", s.Others[0].Object.GetObjectKind().GroupVersionKind().GroupVersion().String())
	require.Equal(t, "apps/v1beta1 for a StatefulSet was removed in Kubernetes 1.16: kubectl apply refuses it; here it is taken for apps/v1", s.Warnings[0].What)
	require.Equal(t, "apiVersion: apps/v1, and add to spec what the old version had by default: selector: {matchLabels: {app: db}}, updateStrategy: {type: OnDelete}", s.Warnings[0].Cure)
	require.Equal(t, scenarios.Pos{File: "m.yaml", Line: 1, Column: 14}, s.Warnings[0].Pos)
}

// What an old version had in other fields is left out, but for sets: these have the same in all versions.
func TestRemovedVersionsWithOtherFields(t *testing.T) {
	s := parseWith(t, `{apiVersion: autoscaling/v2beta1, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {metrics: [{resource: {name: cpu, targetAverageUtilization: 50}}]}}
---
{apiVersion: extensions/v1beta1, kind: Ingress, metadata: {name: web}, spec: {backend: {serviceName: web}}}
`)
	require.Empty(t, s.Objects)
	require.Len(t, s.Warnings, 3)
	require.Contains(t, s.Warnings[0].What, "removed in Kubernetes 1.25: kubectl apply refuses it, and it is left out here")
	require.Contains(t, s.Warnings[1].What, "removed in Kubernetes 1.22: kubectl apply refuses it")
	require.Contains(t, s.Warnings[1].Cure, "apiVersion: networking.k8s.io/v1, where a backend is service: {name: …")
	require.Empty(t, s.Others[0].RemovedVersion())
}

func TestPatchesOfRemovedVersions(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte(`for: 1m
manifests:
  - {apiVersion: apps/v1beta1, kind: StatefulSet, metadata: {name: db}, spec: {`+template+`}}
  - {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: {maxReplicas: 3, targetCPUUtilizationPercentage: 50, scaleTargetRef: {kind: StatefulSet, name: db}}}
variants:
  more:
    manifests:
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3}}
      - {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: {maxReplicas: 5}}
`), nil)
	require.NoError(t, err)
	require.Len(t, s.Objects, 2)
	set := s.Objects[0].Object.(*appsv1.StatefulSet)
	require.EqualValues(t, 3, *set.Spec.Replicas)
	require.Equal(t, map[string]string{"app": "db"}, set.Spec.Selector.MatchLabels)
}

// Kinds of OpenShift had no group at first.
func TestKindsOfOpenShift(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: SecurityContextConstraints, metadata: {name: db}}
---
{apiVersion: v1, kind: Route, metadata: {name: db}}
`)
	require.Len(t, s.Others, 2)
	require.Equal(t, "security.openshift.io", s.Others[0].Object.GetObjectKind().GroupVersionKind().Group)
	require.Contains(t, s.Warnings[1].What, "the kind Route is not simulated")
}

func TestOneNameTwice(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {key: first}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {key: same}}
---
{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {key: last}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {key: same}}
---
{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: other}, stringData: {key: other}}
`)
	require.Len(t, s.Objects, 3)
	require.Equal(t, "last", s.Objects[0].Object.(*corev1.Secret).StringData["key"])
	require.Len(t, s.Warnings, 1)
	require.Equal(t, `there is a second Secret named "a": it takes the place of the one at m.yaml:1:49, as with kubectl apply`, s.Warnings[0].What)
	require.Equal(t, scenarios.Pos{File: "m.yaml", Line: 5, Column: 49}, s.Warnings[0].Pos)
}

// The API server refuses some changes, and then the first object stays.
func TestOneNameTwiceWhereItIsFixed(t *testing.T) {
	claim := func(class string) string {
		return `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {storageClassName: ` + class + `, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	}
	s := parseWith(t, claim("fast")+"\n---\n"+claim("slow"))
	require.Len(t, s.Objects, 1)
	require.Equal(t, "fast", *s.Objects[0].Object.(*corev1.PersistentVolumeClaim).Spec.StorageClassName)
	require.Contains(t, s.Warnings[0].What, "the one at m.yaml:1:64 stays, because no update can change its storageClassName")

	service := func(spec string) string {
		return `{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 1}], ` + spec + `}}`
	}
	for _, c := range []struct{ first, second, port, address string }{
		{"clusterIP: None", "selector: {a: b}", "b", corev1.ClusterIPNone},
		{"clusterIP: None", "selector: {a: b}, type: NodePort", "", corev1.ClusterIPNone},
		{"selector: {a: c}", "selector: {a: b}, clusterIP: None", "c", ""},
		{"selector: {a: c}", "selector: {a: b}", "b", ""},
	} {
		s := parseWith(t, service(c.first)+"\n---\n"+service(c.second))
		require.Len(t, s.Objects, 1)
		is := s.Objects[0].Object.(*corev1.Service)
		require.Equal(t, c.port, is.Spec.Selector["a"], c)
		require.Equal(t, c.address, is.Spec.ClusterIP, c)
	}
}
