package vault

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPeersThatAdvertiseTheirAddressesLoseEachOther(t *testing.T) {
	c := start(t, "testdata/sealed.yaml", "set env statefulset/vault 'VAULT_CLUSTER_ADDR=https://$(IP):8201'", "delete pods -l app=vault")
	old := c.IP("vault-1")
	c.Kubectl("delete pods -l app=vault")
	before := len(c.Log("vault-0"))
	c.keepUnsealed()
	c.Until("vault-0 calls the old address in several elections", func() bool {
		since := c.Log("vault-0")[before:]
		return strings.Contains(since, old+":8201") && strings.Count(since, "Election timeout reached") >= 3
	})
	require.Empty(t, c.leader())
}

func TestAScaleDownAndEmptyDisks(t *testing.T) {
	c := start(t, "testdata/sealed.yaml")
	c.Kubectl("scale statefulset vault --replicas=1")
	c.Until("vault-0 has no quorum", func() bool { return c.IP("vault-1") == "" && c.IP("vault-2") == "" && c.leader() == "" })
	require.Error(t, c.at("vault-0").write(17))

	c.Kubectl("delete pvc -l app=vault --wait=false")
	c.Kubectl("delete pod vault-0")
	before := len(c.Log("vault-0"))
	c.Kubectl("scale statefulset vault --replicas=3")
	c.Until("it looks for a cluster again and again", func() bool { return strings.Count(c.Log("vault-0")[before:], "failed to retry join") >= 5 })
	initialized, err := c.at("vault-0").Sys().InitStatus()
	require.NoError(t, err)
	require.False(t, initialized)
}
