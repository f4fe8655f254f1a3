package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// ensemble is a database whose five members are in two sets; PEERS is what the second is told.
const ensemble = `apiVersion: v1
kind: Service
metadata: {name: one}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: one}, ports: [{port: 2181}]}
---
apiVersion: v1
kind: Service
metadata: {name: two}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: two}, ports: [{port: 2181}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: one}
spec:
  serviceName: one
  replicas: 3
  selector: {matchLabels: {app: one}}
  template:
    metadata: {labels: {app: one}}
    spec: {containers: [{name: zk, image: "zookeeper:3.9", env: [{name: ZOO_MY_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: ZOO_SERVERS, value: "one-0.one one-1.one one-2.one two-0.two two-1.two"}]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: two}
spec:
  serviceName: two
  replicas: 2
  selector: {matchLabels: {app: two}}
  template:
    metadata: {labels: {app: two}}
    spec: {containers: [{name: zk, image: "zookeeper:3.9", env: [{name: ZOO_MY_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: ZOO_SERVERS, value: "PEERS"}]}]}
`

// A set that is only a part of a database may be without a majority of its own.
func TestEnsembleOfTwoSets(t *testing.T) {
	heavy.Test(t)
	for _, c := range []struct {
		peers string
		fails bool
	}{
		{"one-0.one one-1.one one-2.one two-0.two two-1.two", false},
		{"two-0.two two-1.two", true},
	} {
		manifest := strings.Replace(ensemble, "PEERS", c.peers, 1)
		is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"node-lost"}})
		require.Equal(t, c.fails, strings.Contains(is.Verdict, "failed: node-lost"), is.Verdict)
		assumed := strings.Join(is.Assumed, "\n")
		require.Equal(t, !c.fails, strings.Contains(assumed, "one and two are one database of 5 members"), assumed)
		require.Empty(t, is.Results[1].noModel())
		for _, a := range is.Advice {
			require.False(t, !c.fails && a.Rule == "even-replicas", "five are not even")
		}
	}
}

// A card says which drills it lacks.
func TestNotRun(t *testing.T) {
	const alone = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: web, image: "web:1"}]}}
`
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(alone)}}, "m.yaml", Options{Drills: []string{"kill", "scale", "disk-full"}})
	require.Contains(t, string(short(t, c, 200)), "not run: scale, disk-full; -v says why\n")
	require.Contains(t, string(text(t, c, 200)), "scale (no set has more than one pod)")
}

// One database has one budget and one rule for its places, however many sets its members are in.
func TestAdviceForAnEnsemble(t *testing.T) {
	peers := strings.Replace(ensemble, "PEERS", "one-0.one one-1.one one-2.one two-0.two two-1.two", 1)
	for manifest, budgets := range map[string][]string{
		strings.NewReplacer("labels: {app: one}", "labels: {app: one, part-of: zk}", "labels: {app: two}", "labels: {app: two, part-of: zk}").Replace(peers): {"{part-of: zk}"},
		peers: {"{app: one}", "{app: two}"}, // nothing is common to their pods
	} {
		var found []string
		for _, a := range advised(t, manifest, "") {
			if _, selects, is := strings.Cut(a.YAML, "selector: {matchLabels: "); is && a.Rule == "no-budget" {
				found = append(found, strings.TrimSuffix(selects, "}"))
			}
			if a.Rule == "no-spread" && len(budgets) == 1 {
				require.Contains(t, a.YAML, "labelSelector: {matchLabels: {part-of: zk}}")
			}
		}
		require.Equal(t, budgets, found)
	}
}

// keepers are three members of ZooKeeper, each in a set of its own, whose log is on no disk. One Service names them all.
func keepers() string {
	all := "apiVersion: v1\nkind: Service\nmetadata: {name: zoo}\nspec: {clusterIP: None, selector: {app: zoo}, ports: [{port: 2181}]}\n"
	for _, n := range []string{"1", "2", "3"} {
		all += strings.ReplaceAll(`---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zooNUMBER}
spec:
  serviceName: zoo
  selector: {matchLabels: {app: zoo}}
  template:
    metadata: {labels: {app: zoo}}
    spec:
      containers:
        - name: zk
          image: zookeeper:3.9
          ports: [{containerPort: 2181}]
          env: [{name: ZOO_MY_ID, value: "NUMBER"}, {name: ZOO_SERVERS, value: "server.1=zoo1-0.zoo:2888:3888;2181 server.2=zoo2-0.zoo:2888:3888;2181 server.3=zoo3-0.zoo:2888:3888;2181"}]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}]
`, "NUMBER", n)
	}
	return all
}

// What one member has lost the others have, in whatever sets they are.
func TestMembersInSetsOfTheirOwn(t *testing.T) {
	heavy.Test(t)
	is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(keepers())}}, "m.yaml", Options{Drills: []string{"kill", "all-killed"}})
	for _, r := range is.Results {
		require.Contains(t, map[string][]string{"start": {Yes}, "kill": {Yes, NotSimulated}, "all-killed": {Lost}}[r.Drill], r.Verdict, "%+v", r)
	}
	all := string(text(t, is, 200))
	require.NotContains(t, all, "did not start")
	require.NotContains(t, all, "whenever its pods restart")
	for _, a := range is.Advice {
		if a.Rule == "no-readiness" { // until it is Ready a member would have no name
			require.Contains(t, a.YAML, "publishNotReadyAddresses: true")
		}
	}
}
