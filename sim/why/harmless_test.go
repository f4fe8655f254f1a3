package why_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

func TestASetIsSavedBeforeItIsDeleted(t *testing.T) {
	rec := setting{pod: `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until nslookup web-1.web; do sleep 2; done"]}]`}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, []string{"kubectl get statefulset web -o yaml > web-saved.yaml",
		`kubectl patch --local -f web-saved.yaml -p '{"spec":{"podManagementPolicy":"Parallel"}}' -o yaml > web-new.yaml`,
		"kubectl delete statefulset web --cascade=orphan", "kubectl create -f web-new.yaml"}, found[0].Cure[0].Commands())
	require.True(t, found[0].Cure[0].Tried)
}

func TestAServiceWithoutASelectorIsNoMistake(t *testing.T) {
	rec := setting{process: "patroni", class: "-", more: `- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
clients: [{name: app, writes: db, from: 50s}]`}.run(t)
	found := why.At(rec, rec.Virtual)
	requireFinding(t, found, expected{"Service db", "takes no writes", "somebody else does", "not simulated", "", "leave the real Service as it is"})
	require.Len(t, found[0].Cure, 1)
}

func TestNobodyNeedsTheImageOfATemplateThatWasGivenUp(t *testing.T) {
	const wrong = `{at: 50s, failPull: "web:wrong"}, {at: 60s, kubectl: "set image sts/web web=web:wrong"}`
	cures := func(steps string) string {
		rec := setting{steps: steps}.run(t)
		return strings.Join(why.Lines(why.At(rec, rec.Virtual)[0].Cure), "\n")
	}
	require.Contains(t, cures(wrong), "push the image to its registry if its name is right")
	require.NotContains(t, cures(wrong+`, {at: 100s, kubectl: "set image sts/web web=web:1"}`), "registry")
}

func TestVaultWithNewAddressesGetsItsRunbook(t *testing.T) {
	for process, want := range map[string]string{"vault": "as the only member, by a file peers.json", "raft": "current addresses of the others"} {
		rec := setting{process: "{process: " + process + ", addresses: ip}", class: "-", policy: "Parallel", steps: `{at: 60s, kubectl: delete pods -l app=web}`,
			container: "env: [{name: VAULT_SEAL_TYPE, value: awskms}]"}.run(t)
		found := why.At(rec, rec.Virtual)
		requireFinding(t, found, expected{"StatefulSet web", "no leader", "IP addresses that have changed", "", "", want})
		require.NotContains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "Sentinel")
	}
}

func TestAnUntriedFixIsPrintedOnce(t *testing.T) {
	rec := setting{process: "kafka", class: "-", policy: "Parallel", length: "400s", container: "livenessProbe: {tcpSocket: {port: 9092}}",
		steps: `{at: 59s, slowStart: {target: the pods of web, by: 3m}}, {at: 60s, kill: the pods of web}`}.run(t)
	patches := func(found []why.Finding) (n int) {
		for _, f := range found {
			n += strings.Count(strings.Join(why.Lines(f.Cure), "\n"), `"startupProbe"`)
		}
		return n
	}
	found := why.Together(why.At(rec, rec.Virtual))
	require.Greater(t, patches(found), 1)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.Equal(t, 1, patches(cure.Prove(ctx, rec, rec.Virtual, found)))
}

func TestPowerAndKeysComeBeforeADestructiveFix(t *testing.T) {
	rec := setting{process: "vault", class: "-", policy: "Parallel", steps: `{at: 60s, crash: the node of web-1 and the node of web-2}`}.run(t)
	found := slices.DeleteFunc(why.At(rec, rec.Virtual), func(f why.Finding) bool { return f.Object != "StatefulSet web" })
	fixes := why.Lines(cure.Prove(t.Context(), rec, rec.Virtual, found)[0].Cure)
	require.Regexp(t, `bring .* back.*then: unseal web-1, web-2 .*tried.*nothing lost`, fixes[0])
	require.Contains(t, fixes[1], "peers.json")
}

func TestAScaleDownThatDeletesPVCsRetainsTheirVolumes(t *testing.T) {
	for policy, volumes := range map[string]int{"Delete": 2, "Retain": 0} {
		rec := setting{class: "-", length: "60s", set: "persistentVolumeClaimRetentionPolicy: {whenScaled: " + policy + ", whenDeleted: Delete}"}.run(t)
		view, set := rec.Frames[len(rec.Frames)-1].Store, kubecmd.Named(store.StatefulSet, "", "web")
		require.Len(t, set.Scale(1).Destroys(view), volumes)
		require.Empty(t, set.Delete(kubecmd.Orphan).Destroys(view))
		all := set.Delete().Destroys(view)
		require.Len(t, all, 3)
		require.Equal(t, all[1:], kubecmd.Retain(all[0]).Then(set.Delete()).Destroys(view))
	}
}

// unaddressed matches a kubectl command that has an argument, but no context. A sentence may name a verb.
var unaddressed = regexp.MustCompile(`kubectl ([a-z]+[ /]){1,3}(-|web\b|db\b|[a-z-]+-\w\d?\b)`)

// requireSafeFixes checks the fixes for the end of a run as if its manifests came from a real cluster: they name a context, and destroy
// no volume that has data. It sees the runs of this package's tests, which cover the rules.
func requireSafeFixes(t *testing.T, rec sim.Recording) {
	if len(rec.Scenario.Clusters) > 0 || len(rec.Scenario.Objects) == 0 {
		return
	}
	rec.Scenario = new(*rec.Scenario)
	rec.Scenario.Objects = slices.Clone(rec.Scenario.Objects)
	rec.Scenario.Objects[0].Dumped = true
	view := rec.Frames[len(rec.Frames)-1].Store
	for _, f := range why.At(&rec, rec.Virtual) {
		for _, c := range f.Cure {
			require.NotRegexp(t, unaddressed, c.Line()+c.Runbook.Script())
			for _, volume := range c.Shell().Destroys(view) {
				claim := trace.Name(volume.Spec.ClaimRef.Namespace, volume.Spec.ClaimRef.Name)
				require.True(t, why.DiskGone(view, volume) || slices.Contains(f.Vacant, claim), "nothing saves %s: %s", claim, c)
			}
		}
	}
}
