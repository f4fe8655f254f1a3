package surroundings_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/surroundings"
)

// picky is a set of seven pods that cannot share a node, require certain nodes, and refer to missing objects.
const picky = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: data}
spec:
  serviceName: db
  replicas: 7
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      serviceAccountName: db
      priorityClassName: high
      nodeSelector: {disk: ssd, kubernetes.io/os: linux}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}
      volumes: [{name: tls, secret: {secretName: tls}}, {name: more, secret: {secretName: more, optional: true}}, {name: unused, configMap: {name: unused}}]
      containers: [{name: db, image: "db:1", volumeMounts: [{name: tls, mountPath: /tls}, {name: more, mountPath: /more}], envFrom: [{configMapRef: {name: settings}}], resources: {requests: {memory: 20Gi}}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
`

func TestSurroundings(t *testing.T) {
	files := fstest.MapFS{"db.yaml": {Data: []byte(picky)}}
	s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests: [db.yaml]\n"), files)
	require.NoError(t, err)
	around := surroundings.Around(s.Objects, surroundings.Room{})
	require.Equal(t, "the cluster has 4 nodes in each of 3 zones, with 4 CPUs and 24Gi of memory, and the labels that the pods require: "+
		"disk=ssd", around.String())
	var named []string
	for i := range around.Assumed {
		named = append(named, around.Assumed[i].String())
	}
	require.Equal(t, []string{"ConfigMap data/settings", "Namespace data", "PriorityClass high", "Secret data/tls", "Service data/db", "ServiceAccount data/db", "StorageClass fast"}, named)

	// The first scenario has the same cluster, and the missing objects.
	var page bytes.Buffer
	require.NoError(t, surroundings.Starter(&page, files, surroundings.Known{Runs: []string{"db: raft"}}, "db.yaml"))
	begun, err := parser.Parse("begun.yaml", page.Bytes(), files)
	require.NoError(t, err)
	require.Equal(t, around.Cluster, begun.Cluster)
	require.Len(t, begun.Objects, 7)
	require.Equal(t, lang.Raft, begun.Runs["db"].Kind)
}

// The first scenario says why it has no client, and has no text that a report would show as the user's.
func TestStarterWithoutClient(t *testing.T) {
	files := fstest.MapFS{"db.yaml": {Data: []byte(picky + "---\n{apiVersion: v1, kind: Service, metadata: {name: db, namespace: data}, spec: {ports: [{port: 5432}]}}\n")}}
	var page bytes.Buffer
	require.NoError(t, surroundings.Starter(&page, files, surroundings.Known{Runs: []string{"db: raft"}}, "db.yaml"))
	require.Contains(t, page.String(), "# There is no client, because no Service selects the pods.\n# The Service db has no selector")
	begun, err := parser.Parse("begun.yaml", page.Bytes(), files)
	require.NoError(t, err)
	require.Empty(t, begun.Clients)
	require.Empty(t, begun.Why)
}

// If pods cannot share a region, each zone is a separate region. DaemonSets need additional room on every node.
func TestRegionsAndDaemons(t *testing.T) {
	text := strings.NewReplacer("kubernetes.io/hostname", "topology.kubernetes.io/region", "replicas: 7", "replicas: 4", "memory: 20Gi", "memory: 9Gi").Replace(picky) + `---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: agent, image: "agent:1", ports: [{containerPort: 1, hostPort: 1}], resources: {requests: {memory: 10Gi}}}]}
`
	s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests: [db.yaml]\n"), fstest.MapFS{"db.yaml": {Data: []byte(text)}})
	require.NoError(t, err)
	around := surroundings.Around(s.Objects, surroundings.Room{})
	require.Equal(t, "the cluster has 2 nodes in each of 4 zones, with 4 CPUs and 20Gi of memory, and the labels that the pods require: "+
		"disk=ssd; there are 4 zones because of the required anti-affinity of db: with fewer some of its pods may stay Pending", around.String())
	require.Equal(t, "zone-d", around.Cluster.Nodes[6].Labels["topology.kubernetes.io/region"])
}

// Where volumes are bound to a zone, its other nodes hold all pods of it when one is down.
func TestRoomInEachZone(t *testing.T) {
	text := strings.NewReplacer("replicas: 7", "replicas: 4", "memory: 20Gi", "cpu: 4", "      affinity: {podAntiAffinity", "      # ").Replace(picky)
	s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests: [db.yaml]\n"), fstest.MapFS{"db.yaml": {Data: []byte(text)}})
	require.NoError(t, err)
	require.Contains(t, surroundings.Around(s.Objects, surroundings.Room{}).String(), "2 nodes in each of 3 zones, with 8 CPUs")
}

// The disk of a local volume is in one machine, whatever label says which. A label for which several ask may stand for several.
func TestOneMachine(t *testing.T) {
	const volume = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /disk}, " +
		"nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: example.com/node, operator: In, values: [one]}]}]}}}}"
	for _, c := range []struct{ volumes, nodes int }{{1, 1}, {2, 6}} {
		text := "for: 1m\nmanifests:\n"
		for i := range c.volumes {
			text += "- " + strings.Replace(volume, "NAME", fmt.Sprintf("disk-%d", i), 1) + "\n"
		}
		s, err := parser.Parse("test.yaml", []byte(text), fstest.MapFS{})
		require.NoError(t, err)
		labelled := 0
		for _, n := range surroundings.Around(s.Objects, surroundings.Room{}).Cluster.Nodes {
			if n.Labels["example.com/node"] == "one" {
				labelled++
			}
		}
		require.Equal(t, c.nodes, labelled)
	}
}
