package search

import (
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

func TestTheAnnotationsOfAClaimTemplateAreHistory(t *testing.T) {
	set := func(name, version string) *appsv1.StatefulSet {
		meta := metav1.ObjectMeta{Name: name, Annotations: map[string]string{"version": version}}
		return &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: meta}}}}
	}
	stored := set("data", "1")
	require.Equal(t, shapeOf(stored), shapeOf(set("data", "2")))
	require.NotEqual(t, shapeOf(stored), shapeOf(set("logs", "1")))
	require.Equal(t, set("data", "1"), stored)
}

func TestWhatCountsAsOneCause(t *testing.T) {
	cause := func(kind Kind, written store.Kind, path string) string {
		d := Disturbance{Kind: kind, Write: Write{Verb: "create", Object: store.Key{Kind: written}}}
		return new(run).cause(d, Symptom{What: Differs, Object: store.Key{Kind: store.StatefulSet}, Path: path})
	}
	require.Equal(t, cause(Error, store.Secret, "status.phase"), cause(Stale, store.Pod, "status.phase"))
	require.NotEqual(t, cause(Error, store.Secret, "spec.replicas"), cause(Error, store.Pod, "spec.replicas"))
	require.Equal(t, cause(Change, store.Pod, "spec.template.metadata"), cause(Change, store.Pod, "spec.template.spec"))
	require.NotEqual(t, cause(Change, store.Pod, "spec.template.spec"), cause(Change, store.Pod, "spec.volumeClaimTemplates[0].spec"))
}
