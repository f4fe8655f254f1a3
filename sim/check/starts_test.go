package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// An app is a set of some pods with a headless Service. What is put in for the words in capitals differs between the tests.
const app = `
apiVersion: v1
kind: Service
metadata: {name: app}
spec: {SERVICE ports: [{port: 80}], selector: {app: app}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app}
spec:
  serviceName: app
  replicas: 3
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      POD
      containers:
        - {name: app, image: "app:1", ports: [{containerPort: 80}], CONTAINER livenessProbe: {tcpSocket: {port: 80}}}
  CLAIMS
`

// started is what comes of a set's start; with gives what is to stand for the words.
func started(t *testing.T, runs string, with ...string) *Suite {
	t.Helper()
	return startedWith(t, Options{Seed: 1, Drills: []string{}}, runs, with...)
}

func startedWith(t *testing.T, o Options, runs string, with ...string) *Suite {
	t.Helper()
	manifest := strings.NewReplacer(append(with, "SERVICE", "clusterIP: None,", "POD", "", "CONTAINER", "", "CLAIMS", "")...).Replace(app)
	if runs != "" {
		o.Runs = []string{"app=" + runs}
	}
	b, err := New(context.Background(), fstest.MapFS{"app.yaml": {Data: []byte(manifest)}}, ".", []string{"app.yaml"}, o)
	require.NoError(t, err)
	return b
}

const (
	apart      = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: KEY, labelSelector: {matchLabels: {app: app}}}]}}"
	claim      = "volumeClaimTemplates: [{metadata: {name: data ANNOTATIONS}, spec: {CLASS accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]"
	localClass = "\n---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}"
	near       = "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [RULES]}]}}}"
)

// The cluster that is made is one in which the pods start, whatever they ask of it.
func TestClusterFits(t *testing.T) {
	for name, with := range map[string][]string{
		"a node for each":           {"replicas: 3", "replicas: 7", "POD", strings.Replace(apart, "KEY", "kubernetes.io/hostname", 1)},
		"a zone for each":           {"replicas: 3", "replicas: 4", "POD", strings.Replace(apart, "KEY", "topology.kubernetes.io/zone", 1)},
		"a port of the node":        {"replicas: 3", "replicas: 7", "POD", "hostNetwork: true"},
		"architecture":              {"POD", "nodeSelector: {kubernetes.io/arch: arm64, disk: ssd}"},
		"zones by name":             {"POD", strings.Replace(near, "RULES", "{key: topology.kubernetes.io/zone, operator: In, values: [west-1, west-2]}", 1)},
		"zones by an older label":   {"POD", strings.Replace(near, "RULES", "{key: failure-domain.beta.kubernetes.io/zone, operator: In, values: [west-1]}", 1)},
		"hosts by name":             {"POD", strings.Replace(near, "RULES", "{key: kubernetes.io/hostname, operator: In, values: [big, small]}", 1)},
		"a number, and not a kind":  {"POD", strings.Replace(near, "RULES", `{key: cores, operator: Gt, values: ["7"]}, {key: spot, operator: DoesNotExist}, {key: gen, operator: NotIn, values: ["1"]}, {key: db, operator: Exists}`, 1)},
		"racks":                     {"POD", "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app}}}]"},
		"much memory":               {"CONTAINER", "resources: {requests: {memory: 100Gi, cpu: 30}},"},
		"a class":                   {"CLAIMS", claim, "ANNOTATIONS", "", "CLASS", "storageClassName: fast,"},
		"a class in an annotation":  {"CLAIMS", claim, "ANNOTATIONS", ", annotations: {volume.beta.kubernetes.io/storage-class: old}", "CLASS", ""},
		"no class in an annotation": {"CLAIMS", claim, "ANNOTATIONS", `, annotations: {volume.beta.kubernetes.io/storage-class: ""}`, "CLASS", ""},
		"a claim":                   {"POD", "volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]"},
		"a claim that all share":    {"POD", strings.Replace(apart, "KEY", "kubernetes.io/hostname", 1) + "\n      volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]"},
		"disks of the nodes":        {"CLAIMS", claim + localClass, "ANNOTATIONS", "", "CLASS", "storageClassName: local,"},
		"volumes of no class":       {"CLAIMS", claim, "ANNOTATIONS", "", "CLASS", `storageClassName: "",`},
		"a label without a value":   {"POD", `nodeSelector: {node-role.kubernetes.io/worker: ""}`},
		"the name of a node":        {"POD", "nodeName: worker-1"},
		"another scheduler":         {"POD", "schedulerName: stork"},
		"IPv6":                      {"SERVICE", "ipFamilies: [IPv6],"},
	} {
		t.Run(name, func(t *testing.T) {
			for i := 1; i < len(with); i += 2 { // what is put in has words of its own
				with[i] = strings.NewReplacer(with...).Replace(with[i])
			}
			b := started(t, "", with...)
			require.Equal(t, Yes, b.baseline.Verdict, "%s\n%v", b.baseline.Reason, b.base.text)
		})
	}
}

// Raft peers start where real ones do: they join when DNS knows them, which a probe that asks for no leader lets happen.
func TestRaftStarts(t *testing.T) {
	port, command := "readinessProbe: {tcpSocket: {port: 80}},", "readinessProbe: {exec: {command: [ready]}},"
	for name, c := range map[string]struct {
		verdict string
		with    []string
	}{
		"asked for a port":                   {Yes, []string{"CONTAINER", port}},
		"asked by a command":                 {Yes, []string{"CONTAINER", command}},
		"names before they are ready":        {Yes, []string{"CONTAINER", command, "SERVICE", "clusterIP: None, publishNotReadyAddresses: true,"}},
		"nobody asks":                        {Yes, nil},
		"all at once":                        {Yes, []string{"CONTAINER", port, "CLAIMS", "podManagementPolicy: Parallel"}},
		"one member alone":                   {Yes, []string{"replicas: 3", "replicas: 1", "CONTAINER", command, "SERVICE", ""}},
		"no names at all":                    {No, []string{"serviceName: app", "serviceName: other"}},
		"names of a Service with an address": {Yes, []string{"CONTAINER", port, "SERVICE", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			b := started(t, "raft", c.with...)
			require.Equal(t, c.verdict, b.baseline.Verdict, b.baseline.Reason)
		})
	}
}

// A probe of a port that is not there never finds its pod Ready, and a primary needs no headless Service to be found by its replicas.
func TestStartsAsInACluster(t *testing.T) {
	require.Equal(t, No, started(t, "", "CONTAINER", "readinessProbe: {tcpSocket: {port: web}},").baseline.Verdict)
	require.Equal(t, Yes, started(t, "replicated", "SERVICE", "", "CONTAINER", "readinessProbe: {tcpSocket: {port: 80}},").baseline.Verdict)
}

// Where no cluster can fit, the card has the scheduler's reason.
func TestNoClusterFits(t *testing.T) {
	b := started(t, "", "POD", "nodeSelector: {disk: ssd}\n      "+strings.Replace(near, "RULES", "{key: disk, operator: NotIn, values: [ssd]}", 1))
	require.Equal(t, No, b.baseline.Verdict)
	require.Equal(t, "no node can run the pod app-0: 0/6 nodes are available: 6 node(s) didn't match Pod's node affinity/selector.", b.baseline.Reason)
}

// With --strict nothing is there that the manifests do not have.
func TestStrict(t *testing.T) {
	strict := Options{Seed: 1, Strict: true, Drills: []string{}}
	b := startedWith(t, strict, "", "CONTAINER", "envFrom: [{secretRef: {name: root}}],")
	require.Equal(t, No, b.baseline.Verdict)
	require.Equal(t, "StatefulSet app needs the Secret root, which does not exist (app.yaml:19:79)", b.baseline.Reason)
	require.Equal(t, No, startedWith(t, strict, "", "POD", "volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]").baseline.Verdict)
	require.Equal(t, Yes, startedWith(t, strict, "").baseline.Verdict)
}

// Sets that do not start say what they wait for.
func TestWhatIsMissingAtTheStart(t *testing.T) {
	const wait = `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until nslookup app; do sleep 2; done"]}]`
	for reason, with := range map[string][]string{
		"The ConfigMap conf has no key b": {"CONTAINER", "env: [{name: A, valueFrom: {configMapKeyRef: {name: conf, key: b}}}],", "CLAIMS",
			"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {a: b}}"},
		"wait waits for app": {"POD", wait},
	} {
		b := started(t, "", with...)
		require.False(t, b.baseline.Survived())
		require.Contains(t, b.baseline.Reason, reason)
	}
	require.True(t, started(t, "", "SERVICE", "clusterIP: None, publishNotReadyAddresses: true,", "POD", wait).baseline.Survived())
}
