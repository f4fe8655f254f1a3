package why_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/record"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

func TestNodesArePoweredOnBeforeAnyDataIsGivenUp(t *testing.T) {
	for name, steps := range map[string]string{
		"one fault":  "{at: 60s, crash: the node of web-0 and the node of web-2}",
		"two faults": "{at: 60s, crash: the node of web-0}, {at: 70s, crash: the node of web-2}",
	} {
		t.Run(name, func(t *testing.T) {
			rec := setting{process: "vault", policy: "Parallel", class: "-", length: "180s", steps: steps}.run(t)
			found := record.Only(why.At(rec, rec.Virtual), func(f why.Finding) bool { return f.Symptom == why.NoLeader })
			f := cure.ProveOne(t.Context(), rec, rec.Virtual, found)[0]
			require.Regexp(t, `bring .* back.*; wait .*; then: unseal web-0, web-2 .*tried.*nothing lost`,
				f.Cure[0].Line())
			require.Len(t, f.Cure, 2)
			require.Contains(t, f.Cure[1].Line(), "gives up the data of web-0 and web-2")
		})
	}
}

func TestThreeProblemsHideEachOther(t *testing.T) {
	f := proved(t, setting{replicas: "1", process: "vault", class: "-", cluster: "nodes: [{name: a}]", length: "150s",
		steps: `{at: 60s, kubectl: cordon a}, {at: 61s, kubectl: delete pod web-0}, {at: 100s, crashLoop: web-0}`},
		"Pod web-0")
	require.NotEmpty(t, f.Cure, f.InVain())
	require.Regexp(t, `all of these are needed: kubectl uncordon a; then: fix .*then: unseal web-0 .*tried`,
		f.Cure[0].Line())
}

// The volume ties web-0 to a1, whose CPU another pod has taken.
func TestThePodInTheWayIsMoved(t *testing.T) {
	for _, c := range []struct {
		image, volumes string
		moves          bool
	}{{"mill", "[]", true}, {"mill", "[{name: files, emptyDir: {}}]", false}, {"valkey/valkey", "[]", false}} {
		f := proved(t, setting{class: "-", replicas: "1", length: "150s",
			container: `resources: {requests: {cpu: 1500m}}`,
			cluster:   `node: {cpu: "2"}, nodes: [{name: a1, zone: a}, {name: b1, zone: b, taints: ["closed=yes:NoSchedule"]}]`,
			file: `{apiVersion: apps/v1, kind: Deployment, metadata: {name: mill}, spec: {selector: {matchLabels: {app: mill}},
 template: {metadata: {labels: {app: mill}}, spec: {volumes: ` + c.volumes + `,
 containers: [{name: mill, image: ` + c.image + `, resources: {requests: {cpu: 1}}}]}}}}`,
			steps: `{at: 30s, kubectl: scale sts/web --replicas=0}, {at: 50s, kubectl: apply -f again.yaml},
 {at: 70s, kubectl: 'taint nodes b1 closed-'}, {at: 71s, kubectl: scale sts/web --replicas=1}`}, "Pod web-0")
		all := strings.Join(everything(&f), "\n")
		if c.moves {
			require.Contains(t, all, "Deployment mill has no other pod")
			require.Regexp(t, `kubectl cordon a1 && kubectl delete pod mill-.* uncordon a1   # tried: web-0 is Ready`, all)
		} else {
			require.NotContains(t, all, "delete pod mill-")
		}
	}
}

func TestAStepThatOnlyRecreatesAStuckPodIsNotBlamed(t *testing.T) {
	rec := setting{pod: "nodeSelector: {pool: none}", length: "240s",
		steps: `{at: 60s, kubectl: delete pod web-0}, {at: 120s, kubectl: delete pod web-0}`}.run(t)
	found := why.At(rec, rec.Virtual)
	require.Len(t, found, 2)
	for _, f := range found {
		require.Empty(t, f.Because, f.Object)
		require.Less(t, f.Since, time.Second, f.Object)
	}
}

func TestAWaitingCommandNamesNoBystander(t *testing.T) {
	rec := setting{replicas: "1", pod: "nodeSelector: {pool: none}", length: "120s",
		more: `- {apiVersion: v1, kind: Pod, metadata: {name: aside},
   spec: {nodeSelector: {pool: none}, containers: [{name: a, image: "a:1"}]}}`,
		steps: `{at: 10s, kubectl: rollout status sts/web}`}.run(t)
	found := why.At(rec, rec.Virtual)
	require.Contains(t, found[len(found)-1].Cure[0].Line(), "Ctrl-C stops only the command; fix Pod web-0 first")
}

func TestAllNodesArePoweredOnAndUnsealed(t *testing.T) {
	rec := setting{process: "vault", policy: "Parallel", class: "-", length: "180s",
		steps: "{at: 60s, crash: every node}"}.run(t)
	found := record.Only(why.At(rec, rec.Virtual), func(f why.Finding) bool { return f.Symptom == why.NoLeader })
	f := cure.ProveOne(t.Context(), rec, rec.Virtual, found)[0]
	require.Regexp(t, `then: unseal web-0, web-1, web-2 .*tried`, f.Cure[0].Line())
}

func TestAnotherObstacleIsNotBackdated(t *testing.T) {
	rec := setting{pod: "nodeSelector: {pool: none}", length: "180s", steps: `{at: 70s, kubectl: delete pod web-0},
 {at: 60s, kubectl: 'patch sts web -p ''{"spec":{"template":{"spec":{"nodeSelector":{"pool":"typo"}}}}}'''}`}.run(t)
	require.GreaterOrEqual(t, why.At(rec, rec.Virtual)[0].Since, time.Minute)
}
