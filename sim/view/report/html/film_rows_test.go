package html

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

func TestAVolumeThatPodsShareIsNoFault(t *testing.T) {
	s, err := scenarios.Parse("shared.yaml", []byte(`
title: Two pods share a claim
for: 3m
manifests:
  - |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: files}
    spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: web}
    spec:
      serviceName: web
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: web, image: "web:1", volumeMounts: [{name: files, mountPath: /files}]}]
          volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
cluster: {zones: [zone-a], nodesPerZone: 2}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	scene := story.Of(rec).At(3 * time.Minute)
	volumes := record.Only(rowsOf(rec, scene), func(r filmRow) bool { return r.Is == "volume" })
	require.Len(t, volumes, 2)
	for _, v := range volumes {
		_, look := inspect.Attachment(&scene.Claims[0], v.On)
		require.Equal(t, []story.State{story.Serving, story.Serving}, []story.State{story.State(v.State), look})
	}
}

func TestALocalVolumeInUseIsNotDetached(t *testing.T) {
	s, err := scenarios.Parse("local.yaml", []byte(`
for: 2m
manifests:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: local}
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: web}
    spec:
      serviceName: web
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "web:1", volumeMounts: [{name: files, mountPath: /files}]}]}
      volumeClaimTemplates:
        - metadata: {name: files}
          spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	scene := story.Of(rec).At(2 * time.Minute)
	volumes := record.Only(rowsOf(rec, scene), func(r filmRow) bool { return r.Is == "volume" })
	require.Len(t, volumes, 1)
	require.Equal(t, story.Serving, story.State(volumes[0].State))
	require.Empty(t, scene.Claims[0].Attached)
	_, look := inspect.Attachment(&scene.Claims[0], volumes[0].On)
	require.Equal(t, story.Serving, look)
}
