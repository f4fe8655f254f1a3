package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A volume that the pod names itself may be storage in the network, which is there when the pod is gone.
func TestStorageInTheNetwork(t *testing.T) {
	for volume, lost := range map[string]string{
		"nfs: {server: files.example.com, path: /db}":                                      "",
		"iscsi: {targetPortal: 10.0.2.15, iqn: iqn.2001-04.com.example, lun: 0}":           "",
		"rbd: {monitors: [10.16.154.78], image: db}":                                       "",
		"cephfs: {monitors: [10.16.154.78]}":                                               "",
		"awsElasticBlockStore: {volumeID: vol-1}":                                          "",
		"gcePersistentDisk: {pdName: db}":                                                  "",
		"azureFile: {secretName: files, shareName: db}":                                    "",
		"csi: {driver: nfs.csi.k8s.io, volumeAttributes: {server: f.example, share: /db}}": "",
		"emptyDir: {}": "an emptyDir",
		"ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}": "an ephemeral volume",
	} {
		manifest := storedIn("CONTAINER", `image: "mongo:8.0"`, "POD", "volumes: [{name: data, "+volume+"}]", "PATH", "/data/db")
		manifest = manifest[:strings.Index(manifest, "  volumeClaimTemplates")]
		base := baseOf(t, manifest)
		require.Equal(t, lost == "", base.Outlives(&base.Sets[0]), volume)
		a := found(t, manifest, "no-data-volume")
		require.Equal(t, lost == "", a == nil, volume)
		if a != nil {
			require.Contains(t, a.What, lost)
		}
		shared := baseOf(t, strings.Replace(manifest, "spec:\n", "spec:\n  replicas: 3\n", 1))
		require.Equal(t, lost == "", strings.Contains(shared.Shares(&shared.Sets[0]), "pods all share the volume"), volume)
	}
}
