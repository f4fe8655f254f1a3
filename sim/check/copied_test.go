package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// copiedRedis is a Redis without a disk whose replicas are in a set of their own.
const copiedRedis = `apiVersion: v1
kind: Service
metadata: {name: first}
spec: {clusterIP: None, selector: {app: store, part: first}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: first}
spec:
  serviceName: first
  selector: {matchLabels: {app: store, part: first}}
  template:
    metadata: {labels: {app: store, part: first}}
    spec: {containers: [{name: redis, image: "redis:7.4", command: [redis-server]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: more}
spec:
  serviceName: more
  replicas: 2
  selector: {matchLabels: {app: store, part: more}}
  template:
    metadata: {labels: {app: store, part: more}}
    spec: {containers: [{name: redis, image: "redis:7.4", command: [redis-server, --replicaof, first-0.first, "6379"]}]}
`

// guards are Sentinels whose configuration a script writes; LINE is one of it.
const guards = `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: guard}
spec:
  serviceName: guard
  replicas: 3
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec:
      initContainers:
        - name: conf
          image: redis:7.4
          command:
            - sh
            - -c
            - |
              cat > /conf/sentinel.conf << END
              LINE
              sentinel monitor main first-0.first 6379 2
              END
          volumeMounts: [{name: conf, mountPath: /conf}]
      containers:
        - name: sentinel
          image: redis:7.4
          command: [redis-sentinel, /conf/sentinel.conf]
          volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, emptyDir: {}}]
`

// What a script writes to the file of a server counts as its settings, and a finding without anything to write has no YAML.
func TestSettingsThatScriptsWrite(t *testing.T) {
	blind := copiedRedis + strings.Replace(guards, "LINE", "port 26379", 1)
	is := found(t, blind, "sentinel-ends")
	require.NotNil(t, is)
	require.Contains(t, is.What, "does not resolve the name first-0.first")
	require.Empty(t, is.YAML)
	require.Nil(t, found(t, copiedRedis+strings.Replace(guards, "LINE", "sentinel resolve-hostnames yes", 1), "sentinel-ends"))

	echoed := strings.NewReplacer("cat > /conf/sentinel.conf << END", "echo 'port 26379' > /conf/sentinel.conf", "LINE", "", "sentinel monitor main first-0.first 6379 2", "echo \"sentinel monitor main first-0.first 6379 2\" >> /conf/sentinel.conf", "              END\n", "").Replace(guards)
	require.NotNil(t, found(t, copiedRedis+echoed, "sentinel-ends"))
	replaced := strings.Replace(echoed, ">> /conf/sentinel.conf", ">> /conf/sentinel.conf; sed -i 's/first-0.first/10.0.0.1/' /conf/sentinel.conf", 1)
	require.Nil(t, found(t, copiedRedis+replaced, "sentinel-ends"))

	const config = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata:\n  sentinel.conf: sentinel monitor main first-0.first 6379 2\n"
	given := strings.NewReplacer("cat > /conf/sentinel.conf << END", "cp /in/sentinel.conf /conf", "              LINE\n", "", "              sentinel monitor main first-0.first 6379 2\n", "", "              END\n", "",
		"volumeMounts: [{name: conf, mountPath: /conf}]\n      containers", "volumeMounts: [{name: conf, mountPath: /conf}, {name: in, mountPath: /in}]\n      containers", "emptyDir: {}}", "emptyDir: {}}, {name: in, configMap: {name: conf}}").Replace(guards)
	is = found(t, copiedRedis+given+config, "sentinel-ends")
	require.NotNil(t, is)
	require.Equal(t, "ConfigMap conf", is.Object)
	require.Equal(t, "data[sentinel.conf]", is.Path)
}

// Replicas in a set of their own copy a primary that comes back empty, unless Redis Sentinel promotes one of them.
func TestPrimaryWithReplicasElsewhere(t *testing.T) {
	heavy.Test(t)
	drills := Options{Drills: []string{"kill", "node-lost", "control-plane"}}
	of := func(c *Card, drill, target string) *Result {
		for i := range c.Results {
			if r := &c.Results[i]; r.Drill == drill && strings.Contains(r.Target, target) {
				return r
			}
		}
		t.Fatalf("%s of %s is not run", drill, target)
		return nil
	}
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(copiedRedis)}}, "m.yaml", drills)
	require.Equal(t, No, of(c, "node-lost", "first-0").Verdict)
	require.Equal(t, Lost, of(c, "kill", "first-0").Verdict)
	require.Contains(t, of(c, "kill", "first-0").Reason, "its replicas resync from it and lose the same data")
	stuck := of(c, "node-lost", "first-0").Stuck
	require.NotContains(t, strings.Join(stuck[0].Cure, "\n"), "kubectl", "the primary would come back empty, and wipe its replicas")

	c = card(t, fstest.MapFS{"m.yaml": {Data: []byte(copiedRedis + strings.Replace(guards, "LINE", "sentinel resolve-hostnames yes", 1))}}, "m.yaml", drills)
	lost := of(c, "node-lost", "first-0")
	require.Equal(t, NotSimulated, lost.Verdict, lost.Reason)
	require.Contains(t, lost.Reason, "sim does not simulate whether a replica is promoted")
	require.Equal(t, NotSimulated, of(c, "kill", "first-0").Verdict)
	require.Contains(t, of(c, "kill", "first-0").Reason, "lose the same data")
	require.Equal(t, Yes, of(c, "control-plane", "").Verdict)
	require.Equal(t, Yes, of(c, "kill", "more-0").Verdict)
}

// Replicas are kept from the node of their primary, too.
func TestSpreadOverSets(t *testing.T) {
	require.Contains(t, found(t, copiedRedis, "no-spread").YAML, "labelSelector: {matchLabels: {app: store}}")
	require.Contains(t, found(t, copiedRedis+strings.NewReplacer("LINE", "port 26379", "{app: guard}", "{app: store, part: guard}").Replace(guards), "no-spread").YAML, "labelSelector: {matchLabels: {app: store, part: more}}")
}
