package software

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// What keeps a member of etcd, Consul, Vault, MinIO or SeaweedFS from serving is found by what it is told, and by how it is asked.
func TestFaultsOfKeepers(t *testing.T) {
	get := func(port int32, scheme corev1.URIScheme) *corev1.Probe {
		return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(port), Scheme: scheme}}}
	}
	run := func(command ...string) *corev1.Probe {
		return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: command}}}
	}
	named := []corev1.EnvVar{{Name: "ETCD_NAME", Value: "a"}}
	const etcd, three = "quay.io/coreos/etcd:v3.5.9", "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380"
	for _, c := range []struct {
		container corev1.Container
		told      string
		members   int
		says      string
	}{
		{corev1.Container{Image: etcd, Command: []string{"etcd", "--name=a"}, Env: named}, "", 3, "--name and ETCD_NAME"},
		{corev1.Container{Image: "quay.io/coreos/etcd:v3.3.9", Command: []string{"etcd", "--name=a"}, Env: named}, "", 3, ""},
		{corev1.Container{Image: etcd, Command: []string{"etcd", "--data-dir=/d"}, Env: named}, "", 3, ""},
		{corev1.Container{Image: etcd, Command: []string{"/bin/sh", "-c", "exec etcd"}}, "", 3, "started with /bin/sh"},
		{corev1.Container{Image: "quay.io/coreos/etcd:v3.5.6", Command: []string{"/bin/sh", "-c", "exec etcd"}}, "", 3, ""},
		{corev1.Container{Image: "quay.io/coreos/etcd:v3.4.30", Command: []string{"/bin/sh", "-c", "exec etcd"}}, "", 3, ""},
		{corev1.Container{Image: etcd, ReadinessProbe: run("/bin/sh", "-c", "etcdctl endpoint health")}, "", 3, "the readinessProbe runs a shell"},
		{corev1.Container{Image: etcd, LivenessProbe: run("/bin/sh", "-c", "etcdctl endpoint health")}, "", 3, ""}, // the kubelet ignores a command that it cannot run
		{corev1.Container{Image: etcd, LivenessProbe: get(2381, "")}, "", 3, "the livenessProbe checks port 2381"},
		{corev1.Container{Image: etcd, LivenessProbe: get(2381, "")}, "--listen-metrics-urls=http://0.0.0.0:2381", 3, ""},
		{corev1.Container{Image: etcd, ReadinessProbe: get(2379, "HTTPS")}, "--client-cert-auth --name=a", 3, "a client certificate"},
		{corev1.Container{Image: etcd, ReadinessProbe: get(2379, "HTTPS")}, "--peer-client-cert-auth --peer-trusted-ca-file=/ca", 3, ""},
		{corev1.Container{Image: etcd}, three, 5, "lists 3 members"},
		{corev1.Container{Image: etcd}, three, 3, ""},
		{corev1.Container{Image: "bitnami/etcd:3.5.9"}, three, 5, ""}, // whose script adds the others
		{corev1.Container{Image: "consul:1.15"}, "-bootstrap-expect=5", 3, "waits for 5 servers before it elects its first leader"},
		{corev1.Container{Image: "consul:1.15"}, `{"bootstrap_expect": 3}`, 3, ""},
		{corev1.Container{Image: "hashicorp/vault:1.20"}, "storage \"raft\" {\n path = \"/d\"\n}\nretry_join {\n leader_api_addr = \"x\"\n}", 3, "retry_join is outside"},
		{corev1.Container{Image: "hashicorp/vault:1.20"}, "storage \"raft\" {\n retry_join {\n leader_api_addr = \"x\"\n}\n path = \"/d\"\n}", 3, ""},
		{corev1.Container{Image: "hashicorp/vault:1.20"}, `{"storage": {"raft": {"path": "/d", "retry_join": [{"leader_api_addr": "x"}]}}}`, 3, ""},
		{corev1.Container{Image: "minio/minio:latest"}, "server http://m-{0...3}.m/data{0...1}", 2, "all 4 configured servers"},
		{corev1.Container{Image: "minio/minio:latest"}, "server http://m-{0...3}.m/data{0...1}", 4, ""},
		{corev1.Container{Image: "minio/minio:latest"}, "server http://m-{0...3}.m/data http://m-{4...7}.m/data", 4, ""},
		{corev1.Container{Image: "chrislusf/seaweedfs:4.15", Command: []string{"weed", "volume"}}, "weed volume", 1, "at most 8 volumes"},
		{corev1.Container{Image: "chrislusf/seaweedfs:4.15", Args: []string{"volume"}}, "volume", 1, ""},
	} {
		says := ""
		for _, f := range Of(&c.container).Faults(&c.container, c.told, c.members, true) {
			says += f.Says
		}
		require.Equal(t, c.says == "", says == "", "%+v: %s", c, says)
		require.Contains(t, says, c.says)
	}
}

// A probe that asks all members fails with any of them.
func TestAsksEach(t *testing.T) {
	all := []corev1.EnvVar{{Name: "ETCDCTL_ENDPOINTS", Value: "a:2379,b:2379"}, {Name: "ALL", Value: "a:2379,b:2379"}}
	for command, each := range map[string]bool{
		"etcdctl endpoint health":                            true,
		"etcdctl endpoint health --cluster":                  true,
		"etcdctl --endpoints=$(ALL) endpoint health":         true,
		"etcdctl --endpoints=127.0.0.1:2379 endpoint health": false,
		"etcdctl member list":                                false,
	} {
		probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", command}}}}
		require.Equal(t, each, AsksEach(&corev1.Container{Env: all}, probe), command)
	}
	require.False(t, AsksEach(&corev1.Container{}, &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"etcdctl", "endpoint", "health"}}}}))
}
