package etcd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

var images = standin.Images{"quay.io/coreos/etcd:v3.7.4": {Servers: []string{"etcd"}, Lacks: []string{"sh", "bash"}}}

func TestReplaceMember(t *testing.T) {
	c := standin.Start(t, "testdata/etcd.yaml", images)
	c.Until("all are Ready", func() bool { return c.Ready() })
	c.Kubectl("exec etcd-0 -- etcdctl put order 17")
	c.Kubectl("delete pvc data-etcd-2 --wait=false")
	c.Kubectl("delete pod etcd-2")
	c.Until("etcd-2 gives up", func() bool { return strings.Contains(c.Log("etcd-2"), "has already been bootstrapped") })

	c.Follow("etcd/replace-member", c.Kubectl("exec etcd-0 -- etcd --version"))

	c.Until("all are Ready again", func() bool { return c.Ready() })
	require.Contains(t, c.Kubectl("exec etcd-2 -- etcdctl get order --consistency=s"), "17")
}
