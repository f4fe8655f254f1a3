package world

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

const snapshotOfAShop = `
for: 260s
manifests: [manifests/shop.yaml]
runs: {shop: {process: replicated, data: 5Gi}}
clients: [{name: orders, writes: shop-primary, rate: 2, from: 30s}]
steps:
- {at: 60s, kubectl: create -f manifests/nightly.yaml}
`

// A snapshot has the data of the moment when it was taken. It is ready once the storage has completed it, here after 41 s, and once the sidecar
// has asked again.
func TestSnapshotIsReadyAfterItsData(t *testing.T) {
	requireSnapshots(t, snapshotOfAShop+`
- {at: 150s, kubectl: scale sts/shop --replicas=0}
- {at: 160s, kubectl: delete pvc data-shop-0}
- {at: 165s, kubectl: create -f manifests/restored.yaml}
- {at: 170s, kubectl: scale sts/shop --replicas=1}
expect:
- {name: it is taken at once, at: 70s, that: 'snapshot.nightly.cutSeconds > 60.0 && snapshot.nightly.cutSeconds < 70.0 && snapshot.nightly.restoreSize == "10Gi"'}
- {name: it is not complete, at: 100s, that: '!snapshot.nightly.ready'}
- {name: it is ready, at: 140s, that: snapshot.nightly.ready}
- {name: orders after it are lost, finally: 'client.orders.lost > 150 && client.orders.lost < 200'}
`)
}

// A component that was stopped takes up the snapshots that it has missed, and a storage that does not answer delays them.
func TestSnapshotsWaitForTheirComponents(t *testing.T) {
	for _, fault := range []string{"stop: snapshot-controller", "stop: csi-driver", "storage: {operation: snapshot}"} {
		requireSnapshots(t, snapshotOfAShop+`
- {at: 55s, for: 40s, `+fault+`}
expect:
- {name: no snapshot is taken, at: 94s, that: 'snapshot.nightly.cutSeconds < 0.0'}
- {name: it is ready later, finally: snapshot.nightly.ready && snapshot.nightly.cutSeconds > 95.0}
`)
	}
}

func requireSnapshots(t *testing.T, text string) {
	t.Helper()
	s, err := scenarios.Parse("snapshots.yaml", []byte(text), os.DirFS("../../../scenarios"))
	require.NoError(t, err)
	rec, err := Run(context.Background(), s, Options{Seed: 3})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%+v", rec.Expectations)
}
