package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A machine that dies takes the same with it whether or not somebody intervenes, and no command promises more than the table.
func TestMachineTakesTheSame(t *testing.T) {
	c := card(t, keepingOf("1", "image: 'mongo:8', args: [--dbpath, /data], ports: [{containerPort: 27017}]"), "m.yaml", Options{Drills: []string{"node-lost", "out-of-service", "hang"}})
	for _, r := range c.rows() {
		if r.drill.ID == "node-lost" || r.drill.ID == "out-of-service" {
			require.Equal(t, unsure, r.lost(), r.drill.ID)
		}
		for _, s := range r.worst.Stuck {
			require.NotContains(t, strings.Join(s.Cure, "\n"), "lost")
		}
	}
	for _, a := range c.Advice {
		if a.Rule == "no-liveness" { // though it asks too seldom to end what lasts for 3 minutes
			return
		}
	}
	t.Fatal("nothing restarts a hung process")
}

// The members of one database are counted in all its sets, and sets without pods are told as such.
func TestMembersAreCounted(t *testing.T) {
	all := keepers()
	budget := found(t, all, "no-budget")
	require.Contains(t, budget.What, "zoo1, zoo2 and zoo3, which are one database")
	require.Contains(t, budget.YAML, "selector: {matchLabels: {app: zoo}}")
	require.Contains(t, found(t, all, "no-spread").YAML, "labelSelector: {matchLabels: {app: zoo}}")

	apart := all
	for _, n := range []string{"1", "2", "3"} {
		apart = strings.Replace(apart, "{app: zoo}}\n    spec:\n      containers", "{app: zoo}}\n    spec:\n      nodeSelector: {rack: r"+n+"}\n      containers", 1)
	}
	require.Nil(t, found(t, apart, "no-spread"))

	first, last, _ := strings.Cut(all, "metadata: {name: zoo3}\nspec:\n")
	assumed := strings.Join(baseOf(t, first+"metadata: {name: zoo3}\nspec:\n  replicas: 0\n"+last).assumed, "\n")
	require.Contains(t, assumed, "zoo3 has no pods (replicas: 0): this card does not cover it")
	require.NotContains(t, assumed, "zoo3 runs")

	later := strings.ReplaceAll(first, "labels: {app: zoo}", "labels: {app: zoo, rack: one}") + "metadata: {name: zoo3}\nspec:\n  replicas: 0\n" + last
	require.Contains(t, found(t, later, "no-budget").YAML, "selector: {matchLabels: {app: zoo}}", "a member that comes later is protected, too")
}

// kubectl apply takes the files of a directory by their names.
func TestNamespaceComesTooLate(t *testing.T) {
	const config, space = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: shop}}\n", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n"
	for first, late := range map[string]bool{config: true, space: false} {
		given := folder(t, first, map[bool]string{true: space, false: config}[late])
		base, err := newBaseScenario(given, "check", given.Names(), usual(Options{}))
		require.NoError(t, err)
		require.Equal(t, late, strings.Contains(strings.Join(base.assumed, "\n"), "the first run rejects everything before b.yaml"), base.assumed)
	}
}
