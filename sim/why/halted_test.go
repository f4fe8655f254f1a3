package why_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A database with an operator that has lost all its data does not work, though its pods are Ready without a readiness probe. A snapshot brings the data back.
func TestServesNobody(t *testing.T) {
	const snapshot = `{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: nightly}, spec: {volumeSnapshotClassName: copies, source: {persistentVolumeClaimName: data-web-0}}}`
	s := setting{class: "-", replicas: "2", process: "replicated", length: "300s",
		more:  "- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: copies}, driver: disk.csi.statefulsim, deletionPolicy: Delete}",
		steps: `{at: 60s, kubectl: create -f nightly.yaml}, {at: 150s, name: mistake, kubectl: delete pvc data-web-0 data-web-1 --wait=false}, {at: 151s, kubectl: delete pod web-0 web-1}`}
	unprobed := strings.Replace(s.yaml(), "readinessProbe: {exec: {command: [ready]}, periodSeconds: 1}", "", 1)
	rec := playWith(t, unprobed, map[string]string{"nightly.yaml": snapshot})
	requireFinding(t, cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)),
		expected{"Pod web-0", "serves nobody", "its data is gone", "", "", "tried: web-0 serves"})
	require.Empty(t, why.At(rec, seconds(140)))
}

// playWith runs a scenario whose steps use files.
func playWith(t *testing.T, yaml string, files map[string]string) *sim.Recording {
	t.Helper()
	all := fstest.MapFS{}
	for name, content := range files {
		all[name] = &fstest.MapFile{Data: []byte(content)}
	}
	scenario, err := scenarios.Parse("test.yaml", []byte(yaml), all)
	require.NoError(t, err)
	return play(t, scenario)
}
