package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// A member that knows only its own name finds no others, whatever its image is.
func TestOwnNameJoinsNobody(t *testing.T) {
	const own = `, env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}, {name: ADVERTISE, value: "http://$(POD_NAME).db.default.svc.cluster.local:1000"}]`
	const etcd = "image: 'example.com/our-etcd:3.5.17', command: [etcd]" + own
	for _, main := range []string{etcd, "image: 'rqlite/rqlite:8.36.0'" + own, "image: 'typesense/typesense:28.0'" + own, "image: 'pingcap/pd:v8.5.0'" + own} {
		tip := tipsOf(t, memberOf("1", main))["one-replica"]
		require.Contains(t, tip.What, "would be separate", main)
		require.Empty(t, tip.YAML, main)
		if main != etcd {
			require.Contains(t, strings.Join(baseOf(t, memberOf("3", main)).assumed, "\n"), "no setting for that", main)
		}
	}
	require.Contains(t, tipsOf(t, memberOf("3", etcd))["separate-databases"].What, "without --initial-cluster")
	require.NotContains(t, tipsOf(t, memberOf("3", strings.Replace(etcd, "[etcd]", "[etcd, --discovery-srv, db]", 1))), "separate-databases")
}

// In a cluster of one node no pod leaves its data behind.
func TestClusterOfOneNode(t *testing.T) {
	tip := tipsOf(t, onDirectory(""))["data-on-node"]
	require.Contains(t, tip.Heed(), "--zones 1 --nodes-per-zone 1")
	for _, manifest := range []string{onDirectory(""), memberOf("3", "image: 'memcached:1.6'")} {
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, ".", []string{"m.yaml"},
			Options{Seed: 1, Zones: 1, NodesPerZone: 1, Drills: []string{"delete", "shutdown", "out-of-service", "node-upgrade"}})
		require.NoError(t, err)
		require.Equal(t, []NotRun{{"out-of-service", noSpare}, {"node-upgrade", noSpare}}, b.notRun)
		for _, tip := range b.tips {
			require.NotContains(t, []string{"data-on-node", "no-spread", "no-spread-zones", "no-budget"}, tip.Rule.ID)
		}
		for i := range b.runs {
			r, err := b.Run(context.Background(), i)
			require.NoError(t, err)
			require.Equal(t, Yes, r.Verdict, r.Reason)
		}
	}
}

// The sidecar's old driver initiates no replica set of a new MongoDB.
func TestSidecarWithOldDriver(t *testing.T) {
	const sidecar = "        - {name: sidecar, image: cvallance/mongo-k8s-sidecar}\n  volumeClaimTemplates"
	for image, verdict := range map[string]string{"mongo:5.0": Yes, "mongo:6": ByHand, "mongo": ByHand} {
		b, _ := ran(t, kept("3", "image: '"+image+"', args: [--replSet, rs, --bind_ip_all]", "mountPath: /data", "mountPath: /data/db", "  volumeClaimTemplates", sidecar), "start")
		require.Equal(t, verdict, b.baseline.Verdict, image)
	}
}

// A new node does not have an image that nobody pulls.
func TestImageThatIsNeverPulled(t *testing.T) {
	b, first := ran(t, memberOf("1", "image: 'example.com/db:1', imagePullPolicy: Never"), "node-upgrade", "delete")
	require.Equal(t, NotSimulated, first["node-upgrade"].Verdict)
	require.Contains(t, first["node-upgrade"].Reason, "ErrImageNeverPull")
	require.Equal(t, Yes, first["delete"].Verdict)
	require.Contains(t, strings.Join(b.base.assumed, "\n"), "every node already has example.com/db:1 (")
}

// CockroachDB is configured to take its livenessProbe out, and not to put it back.
func TestLivenessOfCockroachDB(t *testing.T) {
	const probe = "{httpGet: {path: /health, port: 8080}}"
	const main = "image: 'cockroachdb/cockroach:v24.3.0', args: [start, --join, db-0.db], startupProbe: " + probe
	base := baseOf(t, memberOf("3", main+", livenessProbe: "+probe))
	tip := tipsOf(t, memberOf("3", main+", livenessProbe: "+probe))["liveness-under-load"]
	changed, err := base.following(&tip)
	require.NoError(t, err)
	require.Nil(t, changed.Sets[0].Spec.Template.Spec.Containers[0].LivenessProbe)
	for _, tip := range changed.Judge() {
		require.NotContains(t, tip.Rule.ID, "liveness")
	}
}
