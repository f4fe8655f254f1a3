package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// tipsOf are what rules say of manifests with a container of a database in them, by the rules' ids.
func tipsOf(t *testing.T, manifest string) map[string]rules.Tip {
	t.Helper()
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	all := map[string]rules.Tip{}
	for _, tip := range base.Judge() {
		all[tip.Rule.ID] = tip
	}
	return all
}

// A volume that several containers have is moved in all of them, or in none.
func TestVolumeOfSeveralContainers(t *testing.T) {
	const db = `image: "postgres:16", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]`
	init := func(names ...string) string {
		inits := ""
		for _, name := range names {
			inits += "{name: " + name + `, image: "postgres:16", volumeMounts: [{name: data, mountPath: /copy}]}, `
		}
		return strings.NewReplacer("CONTAINER", db, "      containers:\n", "      initContainers: ["+inits+"]\n      containers:\n").Replace(asking)
	}
	alone := tipsOf(t, init())["lost-and-found"]
	require.NotContains(t, alone.YAML, "as well")
	how, _ := alone.Save()
	require.Empty(t, how, "a database that has data is to stay as it is")
	both := tipsOf(t, init("fill"))["lost-and-found"]
	require.Contains(t, both.YAML, "and in fill as well")
	patch := both.Patch()
	require.Regexp(t, `(?s)initContainers:.*name: "fill".*mountPath: /copy\n\s+subPath: data`, patch)
	require.NotContains(t, tipsOf(t, init("fill", "own")), "lost-and-found")
}

// A request below the heap of Java is more than worth a thought.
func TestMemoryOfJava(t *testing.T) {
	search := strings.Replace(asking, "CONTAINER", `image: "elasticsearch:9.0.0", env: [{name: ES_JAVA_OPTS, value: "-Xms512m -Xmx512m"}], resources: {requests: {memory: 100Mi}}`, 1)
	found := tipsOf(t, search)["memory-above-request"]
	require.Equal(t, rules.Should, found.Severity)
	require.Contains(t, found.What, "512Mi through -Xmx")
}

// No two pieces of advice write the same probe of a container.
func TestOneProbeOnce(t *testing.T) {
	for _, container := range []string{`image: "solr:9", livenessProbe: {tcpSocket: {port: 8983}}`, `image: "ours:1", livenessProbe: {tcpSocket: {port: 80}}`, `image: "postgres:17", startupProbe: {tcpSocket: {port: 5432}}, livenessProbe: {exec: {command: [pg_isready]}}`} {
		writes := 0
		for _, tip := range tipsOf(t, strings.Replace(asking, "CONTAINER", container, 1)) {
			writes += strings.Count(tip.YAML, "startupProbe:")
		}
		require.Equal(t, 1, writes, container)
	}
}
