package check

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/rules"
)

// folder is a good manifest with others beside it, as in a directory.
func folder(t *testing.T, others ...string) *scenarios.Given {
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "good.yaml", Data: good, Found: true}}}
	for i, text := range others {
		given.Files = append(given.Files, scenarios.GivenFile{Name: string(rune('a'+i)) + ".yaml", Data: []byte(text), Found: true})
	}
	return given
}

// What kubectl apply refuses does not keep the rest from being judged, and comes first.
func TestRefused(t *testing.T) {
	const web = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  selector: {matchLabels: {app: web}}\n  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:1'}]}}\n"
	for _, c := range []struct{ file, object, where, what, why string }{
		{"apiVersion: v1\nkind: Secret\nmetadata: {name: tls}\ntype: kubernetes.io/tls\ndata: {tls.crt: <your certificate>, tls.key: aGk=}\n", "Secret tls", "a.yaml:5:17",
			"kubectl apply rejects it: data[tls.crt] is not base64", "Fix: write it in base64"},
		{"apiVersion: v1\nkind: Secret\nmetadata: {name: tls, namespace: shop}\ntype: kubernetes.io/tls\n", "Secret shop/tls", "a.yaml:1:1",
			"kubectl apply rejects it: data[tls.crt]: Required value; data[tls.key]: Required value", "The other objects are still created. Fix: add data[tls.crt]; add data[tls.key]"},
		{web + "  volumes: []\n", "Deployment web", "a.yaml:7:3", `kubectl apply rejects it: spec has no field "volumes"`, "it belongs to the pods: template.spec.volumes"},
		{"apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80000}]}\n", "Service web", "a.yaml:4:", "spec.ports[0].port: Invalid value: 80000", ""},
		{strings.Replace(web, "{name: web}", "{name: WEB}", 1), "Deployment WEB", "a.yaml:3:18", "metadata.name: Invalid value", ""},
		{"apiVersion: v1\nkind: Deploymant\nmetadata: {name: web}\n", "Deploymant web", "a.yaml:2:7", `unknown kind "Deploymant"`, ""},
		{web + "---\nspec: {a: b\n---\n" + web, "a.yaml", "a.yaml:", "kubectl apply stops reading the file here: this is not YAML", "Later objects are not created."},
		{"apiVersion: 1\nproviders: []\n", "a.yaml", "a.yaml:1:1", "the manifest has no apiVersion", ""},
		{"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: other}\nspec: {selector: {matchLabels: {app: o}}, template: {metadata: {labels: {app: o}}, spec: {containers: [{name: o}]}}}\n", "StatefulSet other",
			"a.yaml:4:", "containers[0].image: Required value", "This card covers only those."},
	} {
		given := folder(t, c.file)
		base, err := newBaseScenario(given, "check", given.Names(), usual(Options{Runs: []string{"db=replicated"}}))
		require.NoError(t, err, c.file)
		require.Len(t, base.Sets, 1)
		all := base.refusals()
		require.Len(t, all, 1, c.file)
		require.Equal(t, c.object, all[0].Object)
		require.Contains(t, all[0].Where, c.where)
		require.Contains(t, all[0].What, c.what)
		require.Contains(t, all[0].Why, c.why)

		packed, err := given.Pack()
		require.NoError(t, err)
		there, err := objects.Unpack(packed)
		require.NoError(t, err)
		same, err := newBaseScenario(there, "check", there.Names(), usual(Options{Runs: []string{"db=replicated"}}))
		require.NoError(t, err, "another process reads the same")
		require.Equal(t, base.text, same.text)
	}
}

// An object whose name has yet to be filled in is somebody's template: a remark, and nothing that must change.
func TestTemplatesOfOthers(t *testing.T) {
	for name, severity := range map[string]string{"'job-<number>'": rules.Could, "'${JOB}'": rules.Could, "Job": rules.Must} {
		given := folder(t, "apiVersion: batch/v1\nkind: Job\nmetadata: {name: "+name+"}\nspec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}}\n")
		base, err := newBaseScenario(given, "check", given.Names(), usual(Options{Runs: []string{"db=replicated"}}))
		require.NoError(t, err)
		require.Len(t, base.refusals(), 1, name)
		require.Equal(t, severity, base.refusals()[0].Severity, name)
	}
}

// The Service by which a set has its names is there once it is fixed and is not advised again.
func TestRefusedService(t *testing.T) {
	given := folder(t)
	given.Files[0].Data = []byte(strings.Replace(string(given.Files[0].Data), "ports: [{port: 5432}]", "ports: [{port: 5432}, {port: 5433}]", 1)) // without names
	b, err := New(context.Background(), given, "", given.Names(), usual(Options{Runs: []string{"db=replicated"}, Drills: []string{"kill"}}))
	require.NoError(t, err)
	c := b.Card(make([]Result, b.Len()))
	require.True(t, c.started(), c.Verdict)
	require.Equal(t, "refused", c.Advice[0].Rule)
	require.Len(t, c.Advice, 1)
	require.Contains(t, c.Assumed, inCluster+"Service db")
	require.False(t, c.Passed)
	require.Contains(t, c.Verdict, "1 thing must change (refused)")
}

// Without anything that could be judged there is no card: what is wrong is an error, as it is for a file that the user has named and that is no manifest.
func TestNothingButRefused(t *testing.T) {
	given := folder(t)
	given.Files[0].Data = []byte(strings.Replace(string(given.Files[0].Data), "replicas: 3", "replicsa: 3", 1))
	_, err := New(context.Background(), given, "", given.Names(), usual(Options{}))
	require.ErrorContains(t, err, `spec has no field "replicsa"`)
	given = folder(t, "a: b: c\n")
	given.Files[1].Found = false
	_, err = New(context.Background(), given, "", given.Names(), usual(Options{}))
	require.ErrorContains(t, err, "a.yaml:1:4: this is not YAML")
}

// A set that is scaled to zero is told as that.
func TestScaledToZero(t *testing.T) {
	given := folder(t)
	given.Files[0].Data = []byte(strings.Replace(string(given.Files[0].Data), "replicas: 3", "replicas: 0", 1))
	b, err := New(context.Background(), given, "", given.Names(), usual(Options{}))
	require.NoError(t, err)
	c := b.Card(doTasks(t, b, b.Tasks()))
	require.False(t, c.Passed)
	require.Equal(t, "FAIL  no drill ran: db is scaled to 0 replicas. To see what it survives, set replicas to the number you run when it is in use", c.Verdict)
	require.Empty(t, c.Advice)
	require.NotContains(t, string(text(t, c, 80)), "Assumed")
	_, err = New(context.Background(), given, "", given.Names(), usual(Options{Runs: []string{"bd=raft"}}))
	require.ErrorContains(t, err, `did you mean "db"?`)
}
