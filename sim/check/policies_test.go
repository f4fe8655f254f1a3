package check

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

func withPolicy(manifest, spec string) string {
	return manifest + "\n---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {" + spec + "}}\n"
}

func shipped(t *testing.T, name string) string {
	data, err := os.ReadFile("../../scenarios/manifests/" + name)
	require.NoError(t, err)
	return string(data)
}

func TestPolicyBlocks(t *testing.T) {
	const (
		cnpg    = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 3, storage: {size: 1Gi}}}"
		members = "policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]"
	)
	for _, c := range []struct{ manifest, spec, lacks string }{
		{shipped(t, "etcd-static.yaml"), "ingress: [{ports: [{port: 2379}]}]", "between the members of etcd (port 2380)"},
		{shipped(t, "etcd-static.yaml"), members, "from etcd to DNS"},
		{shipped(t, "redis-cluster.yaml"), "ingress: [{ports: [{port: 6379}]}]", "between the members of redis (port 16379)"},
		{shipped(t, "redis-cluster.yaml"), members, ""},
		{shipped(t, "patroni.yaml"), members, "from pg to the API server"},
		{shipped(t, "web.yaml"), "policyTypes: [Ingress, Egress]", ""},
		{cnpg, "ingress: [{from: [{podSelector: {}}]}]", "from the operator to db (port 8000)"},
		{cnpg, "ingress: [{ports: [{port: 5432}, {port: 8000}]}]", ""},
	} {
		var found []string
		for _, a := range advised(t, withPolicy(c.manifest, c.spec), "") {
			if a.Rule == "policy-blocks" {
				found = append(found, strings.TrimPrefix(a.What, "no policy allows connections "))
			}
		}
		require.Equal(t, c.lacks, strings.Join(found, "; "), c.spec)
	}
}

func TestPolicyOnTheCard(t *testing.T) {
	heavy.Test(t)
	check := func(spec string) *Card {
		files := fstest.MapFS{"m.yaml": {Data: []byte(withPolicy(shipped(t, "etcd-static.yaml"), spec))}}
		return card(t, files, "m.yaml", Options{Drills: []string{"start"}})
	}
	c := check("policyTypes: [Ingress, Egress]")
	require.Contains(t, c.Verdict, "NetworkPolicy p is blocking connections")
	at := slices.IndexFunc(c.Advice, func(a Advice) bool { return a.Rule == "policy-blocks" })
	require.True(t, at >= 0 && c.Advice[at].Proved, "the fix was tried")
	require.Equal(t, []string{"ConfigMap", "Secret", "ServiceAccount", "PodDisruptionBudget"}, c.Missing)

	c = check("ingress: [{from: [{podSelector: {matchLabels: {app: etcd}}}]}]") // no rule for any client
	require.True(t, c.Results[0].Survived(), c.Verdict)
	require.Contains(t, c.Assumed, "the NetworkPolicy p lets the clients of etcd in: the simulated ones have no labels")
}
