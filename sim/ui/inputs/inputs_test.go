package inputs

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim"
	"statefulsim/sim/check"
)

// shop is a StatefulSet without its Service.
const shop = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop}
spec:
  serviceName: shop
  replicas: 1
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
        - name: db
          image: mysql:8.4.3
          env: [{name: MYSQL_ROOT_PASSWORD, value: hunter2-Xk91}]
          volumeMounts: [{name: data, mountPath: /var/lib/mysql, subPath: data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`

func sandboxOf(t *testing.T, manifests string, set ...string) (rec *sim.Recording, preface string) {
	w, err := Reader{Stdin: strings.NewReader(manifests)}.Read(t.Context(), []string{"-"})
	require.NoError(t, err)
	s, lines, err := w.Sandbox(t.Context(), 1, scenarios.Choice{Set: set})
	require.NoError(t, err)
	require.True(t, s.OpenEnded())
	require.Empty(t, s.Steps)
	rec, err = sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec, strings.Join(lines, "\n")
}

func TestASandboxOpensHealthyAndReplays(t *testing.T) {
	rec, preface := sandboxOf(t, shop)
	assert.Contains(t, preface, "A client that writes to the Service shop")
	assert.Contains(t, preface, "assumes to exist\n  Service shop")
	assert.Positive(t, rec.Clients[0].Acknowledged)
	assert.Zero(t, rec.Clients[0].Failed)

	var file bytes.Buffer
	require.NoError(t, printer.WriteExactly(&file, rec.Scenario))
	assert.NotContains(t, file.String()+preface, "hunter2")
	saved, err := scenarios.Parse("saved.yaml", file.Bytes(), nil)
	require.NoError(t, err)
	again, err := sim.Run(t.Context(), saved, sim.Options{Seed: 1})
	require.NoError(t, err)
	assert.Equal(t, rec.Hash, again.Hash)
}

func TestASandboxOpensForAnyWorkload(t *testing.T) {
	for _, c := range []struct{ old, new, says string }{
		{"mysql:8.4.3", "nginx:1.27", "shop runs only a stand-in"},
		{"replicas: 1", "replicas: 0", "No client"},
		{"replicas: 1", "replicas: 12", "shop starts with 9 of its 12 replicas"},
		{"name: db\n", "name: db\n          readinessProbe: {tcpSocket: {port: nowhere}}\n", "a problem with the start"},
		{"containers:", `initContainers: [{name: wait, image: busybox,
        command: [sh, -c, "until nc -z shop 3306; do sleep 1; done"]}]
      containers:`, "does not become healthy"},
	} {
		_, preface := sandboxOf(t, strings.Replace(shop, c.old, c.new, 1))
		assert.Contains(t, preface, c.says)
	}
}

func TestASandboxTakesAChoice(t *testing.T) {
	rec, _ := sandboxOf(t, shop, "StatefulSet/shop.spec.replicas=3")
	require.Len(t, rec.Pods, 3)
	assert.True(t, rec.Pods[2].Ready)
}

func TestArguments(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("shop.yaml", []byte(shop), 0o600))
	require.NoError(t, os.Mkdir("shop", 0o700))
	require.NoError(t, os.Mkdir("zookeeper", 0o700))
	for args, want := range map[string]bool{
		"shop.yaml": true, "shop": true, "-": true, "shop.yaml missing.yaml": true, "./zookeeper": true,
		"zookeeper": false, "missing.yaml": false, "shop.yaml primary-crash": false,
	} {
		assert.Equal(t, want, AreManifests(strings.Fields(args)), args)
	}
	object, _ := CutObject([]string{"shop", "shop.yaml"})
	assert.Equal(t, []string{"shop"}, object)
	object, _ = CutObject(new(Reader).Arguments([]string{"shop", "shop.yaml"}))
	assert.Empty(t, object)
}

func TestUnwrap(t *testing.T) {
	u, err := Unwrap([]string{"primary-crash"}, "")
	require.NoError(t, err)
	assert.Equal(t, []string{"manifests/mysql.yaml"}, u.Files.Names())
	assert.Equal(t, []string{"mysql=raft"}, u.Runs)

	for _, name := range []string{"statefulset-basics", "kafka-unclean-election", "search-patroni", "operator-undoes-scale"} {
		u, err := Unwrap([]string{name}, "")
		require.NoError(t, err, name)
		_, err = check.WithoutDrills(t.Context(), u.Files, check.Options{Runs: u.Runs})
		assert.NoError(t, err, name)
	}
}
