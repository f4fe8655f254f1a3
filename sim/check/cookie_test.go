package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

const broker = `image: "rabbitmq:3.13"`

// The kubelet opens all files of a volume to the fsGroup at each mount, and Erlang refuses such a cookie.
func TestCookieOfRabbitMQ(t *testing.T) {
	const home, group, disks = "/var/lib/rabbitmq", "securityContext: {fsGroup: 999}", "storageClassName: gp3,"
	for _, c := range []struct {
		severity string // "": nothing is found
		with     []string
	}{
		{rules.Must, []string{"CONTAINER", broker, "POD", group, "PATH", home, "CLASS", disks}},
		{rules.Should, []string{"CONTAINER", broker, "POD", group, "PATH", home}},
		{"", []string{"CONTAINER", broker, "POD", "securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch}", "PATH", home, "CLASS", disks}},
		{"", []string{"CONTAINER", broker, "POD", group, "PATH", home + "/mnesia", "CLASS", disks}},
		{"", []string{"CONTAINER", broker, "PATH", home, "CLASS", disks}},
		{"", []string{"CONTAINER", broker, "POD", group, "PATH", home, "CLASS", "storageClassName: local-path,"}},
		{rules.Must, []string{"CONTAINER", broker + ", env: [{name: RABBITMQ_ERLANG_COOKIE, value: mycookie}]", "POD", group, "PATH", home, "CLASS", disks}},
		{"", []string{"CONTAINER", `image: "rabbitmq:3.8", env: [{name: RABBITMQ_ERLANG_COOKIE, value: a}]`, "POD", group, "PATH", home, "CLASS", disks}},
		{"", []string{"CONTAINER", broker, "POD", group + `
      initContainers: [{name: init, image: busybox, command: [sh, -c, "chmod 400 /data/.erl*"], volumeMounts: [{name: data, mountPath: /data}]}]`, "PATH", home, "CLASS", disks}},
		{"", []string{"CONTAINER", `image: "example.com/rabbitmq:3.13"`, "POD", group, "PATH", home, "CLASS", disks}},
	} {
		is := found(t, storedIn(c.with...), "cookie-opened")
		require.Equal(t, c.severity != "", is != nil, c.with)
		if is != nil {
			require.Equal(t, c.severity, is.Severity, c.with)
			require.Contains(t, is.YAML, "\n  fsGroupChangePolicy: OnRootMismatch")
		}
	}
	require.Contains(t, found(t, storedIn("CONTAINER", broker+", securityContext: {runAsUser: 1001}", "PATH", home), "volume-of-root").YAML, "fsGroup: 1001\n  fsGroupChangePolicy: OnRootMismatch")
}

// Who gives such a broker a disk is told what the cookie needs there.
func TestCookieOnANewDisk(t *testing.T) {
	manifest := strings.Split(storedIn("CONTAINER", broker, "POD", "securityContext: {fsGroup: 999}", "PATH", "/var/lib/rabbitmq"), "  volumeClaimTemplates")[0] + "      volumes: [{name: data, emptyDir: {}}]\n"
	require.Contains(t, found(t, manifest, "no-data-volume").YAML, "#   fsGroupChangePolicy: OnRootMismatch")
}

// The first pod starts, and the next one does not.
func TestCookieIsRefusedLater(t *testing.T) {
	for policy, verdict := range map[string]string{"": No, ", fsGroupChangePolicy: OnRootMismatch": Yes} {
		manifest := storedIn("CONTAINER", broker, "POD", "securityContext: {fsGroup: 999"+policy+"}", "PATH", "/var/lib/rabbitmq", "CLASS", "storageClassName: gp3,")
		c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"delete"}})
		require.Equal(t, "start", c.Results[0].Drill)
		require.Equal(t, Yes, c.Results[0].Verdict)
		require.Equal(t, verdict, c.Results[1].Verdict, c.Results[1].Reason)
	}
}

// etcd takes back no member without its data: a member that moves to another node leaves it behind, if its volume is a directory of whichever node.
func TestMovedFromItsDirectory(t *testing.T) {
	manifest := strings.Replace(storedIn("CONTAINER", `image: "quay.io/coreos/etcd:v3.5.10", command: [etcd, --data-dir=/data, "--initial-cluster=db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380"]`, "CLASS", "storageClassName: own,"), "spec:\n", "spec:\n  replicas: 3\n", 1)
	for _, name := range []string{"a", "b", "c"} {
		manifest += "---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: " + name + "}, spec: {storageClassName: own, capacity: {storage: 9Gi}, accessModes: [ReadWriteOnce], local: {path: /disk}, " +
			"nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}\n"
	}
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"drain", "node-upgrade", "node-lost"}})
	verdicts := map[string]string{}
	for _, r := range c.Results {
		verdicts[r.Drill] = r.Verdict
		switch r.Drill {
		case "node-upgrade": // in the worst order, the members do not begin a new cluster
			require.Contains(t, r.Reason, "too few members have their data for a quorum")
		case "drain":
			require.Contains(t, r.Reason, "member has already been bootstrapped")
		case "node-lost":
			require.Empty(t, r.Stuck[0].Cure, "the out-of-service taint only moves it away from its data")
		}
	}
	require.Equal(t, map[string]string{"start": Yes, "drain": ByHand, "node-upgrade": No, "node-lost": ByHand}, verdicts)

	b, _ := worstOfDrill(t, manifest, "node-upgrade", c.Seed)
	_, unforced, err := b.playOnce(t.Context(), b.runs[0])
	require.NoError(t, err)
	require.Equal(t, NotSimulated, unforced.Verdict)
	require.Contains(t, unforced.Reason, "may have started an empty database")
}
