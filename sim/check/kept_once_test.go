package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// once is a database whose class keeps so many copies of its volume.
const once = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: few}
provisioner: PROVISIONER
parameters: {PARAMETER: "COPIES"}
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "postgres:17", env: [{name: PGDATA, value: /data/pg}], volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: few, accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}]
`

// No setting of the storage helps the only copy on a disk of a node: the card begins with that, and does not say that nothing is known.
func TestOnlyCopyOnOneNode(t *testing.T) {
	local := strings.Replace(once[strings.Index(once, "apiVersion: v1"):], "storageClassName: few", "storageClassName: local-path", 1)
	is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(local)}}, "m.yaml", Options{Drills: []string{"out-of-service"}})
	said := string(text(t, is, 200))
	_, todo, _ := strings.Cut(said, "To do\n")
	first, _, _ := strings.Cut(todo, "\n")
	require.Equal(t, "  should  StatefulSet db: the only copy of its data is on one node's disk (volume-kept-once)", first)
	require.NotContains(t, said, "is known")
	require.Nil(t, found(t, strings.Replace(local, "postgres:17", "redis:7\", args: [--save, ''], stdin: true, tty: true, workingDir: \"/x", 1), "volume-kept-once"), "a cache")
	require.Nil(t, found(t, strings.Replace(local, "local-path", "gp3", 1), "volume-kept-once"))
}

// A class is known by its provisioner, too, whatever its name. What was on a disk that is gone is not told as kept.
func TestClassOfOneNodeByItsProvisioner(t *testing.T) {
	local := strings.NewReplacer("PROVISIONER", "openebs.io/local", "parameters: {PARAMETER: \"COPIES\"}\n", "").Replace(once)
	is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(local)}}, "m.yaml", Options{Drills: []string{"out-of-service"}})
	require.Equal(t, "volume-kept-once", is.Advice[0].Rule)
	require.NotContains(t, string(text(t, is, 200)), "sim knows no manifest change")
	for _, r := range is.rows() {
		require.Equal(t, r.drill.ID != "start", r.lost() == unsure, r.drill.ID)
	}
}

// A budget of other pods holds up the same drains. Its command changes the field that the manifest has, so the next kubectl apply is not refused.
func TestBudgetBesideTheSets(t *testing.T) {
	const web = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 9
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 9, selector: {matchLabels: {app: web}}}
`
	is := cardOf(t, kept("1", `image: "postgres:17", env: [{name: PGDATA, value: /data/pg}]`)+web, "drain")
	at := slices.IndexFunc(is.Advice, func(a Advice) bool { return a.Rule == "budget-blocks" })
	require.GreaterOrEqual(t, at, 0)
	require.Equal(t, "PodDisruptionBudget web", is.Advice[at].Object)
	require.Equal(t, "it allows no disruption while web has 9 pods", is.Advice[at].What)
	require.True(t, is.Advice[at].Proved, is.Advice[at].Proof)
	said := strings.Join(strings.Fields(string(text(t, is, 200))), " ")
	require.Contains(t, said, `'{"spec":{"minAvailable":8}}'`)
	require.Contains(t, said, "It requires 9 healthy pods, and with no more than that it never allows one.")

	// The drain that the neighbour holds up has evicted the database all the same.
	_, results := ran(t, memberOf("1", `image: "postgres:17"`)+web, "drain")
	drained := results["drain"]
	require.True(t, drained.Verdict == No && drained.emptied(), drained.Claims)
}

// Storage in the network survives a node only if it keeps more than one copy.
func TestVolumesKeptOnce(t *testing.T) {
	for _, c := range []struct{ provisioner, parameter, copies, drain, lost string }{
		{"driver.longhorn.io", "numberOfReplicas", "1", "Longhorn blocks a drain of", "if that node is lost, so is the data"},
		{"driver.longhorn.io", "numberOfReplicas", "2", "", ""},
		{"linstor.csi.linbit.com", "linstor.csi.linbit.com/placementCount", "1", "", "if that node is lost, so is the data"},
		{"ebs.csi.aws.com", "numberOfReplicas", "1", "", ""},
	} {
		manifest := strings.NewReplacer("PROVISIONER", c.provisioner, "PARAMETER", c.parameter, "COPIES", c.copies).Replace(once)
		is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"drain", "out-of-service"}})
		advised := false
		for _, a := range is.Advice {
			advised = advised || a.Rule == "volume-kept-once"
		}
		require.Equal(t, c.lost != "", advised, c.provisioner)
		for _, r := range is.Results {
			says := map[string]string{"drain": c.drain, "out-of-service": c.lost}[r.Drill]
			require.Equal(t, says != "", r.Verdict == NotSimulated, "%s %s: %s", c.provisioner, r.Drill, r.Reason)
			require.Contains(t, r.Reason, says)
		}
	}
}
