package check

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// crowdOf checks some manifests among so many servers that have nothing to do with them.
func crowdOf(t *testing.T, servers int, manifests string) *Suite {
	for i := range servers {
		name := fmt.Sprintf("web%d", i)
		manifests += strings.Replace(server(name, name), "image: nginx,", "image: nginx, envFrom: [{secretRef: {name: "+name+"-keys}}],", 1)
	}
	given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(manifests)}}}
	b, err := New(context.Background(), given, "", given.Names(), usual(Options{Drills: []string{"delete"}}))
	require.NoError(t, err)
	return b
}

// simulated lists the objects in the scenario of the first run that hits a set.
func simulated(t *testing.T, b *Suite, set string) (all []string) {
	w := b.worldOf(b.base.set(set))
	s, err := w.base.scenario(&run{drill: &starting})
	require.NoError(t, err)
	for _, m := range s.Objects {
		all = append(all, m.Object.GetObjectKind().GroupVersionKind().Kind+" "+m.Object.GetName())
	}
	return all
}

// Twice the sets are twice the runs, each of the same size. So are the trials of advice, and what is read to judge it.
func TestWorkIsLinearInSets(t *testing.T) {
	events := func(servers int) (n int) {
		b := crowdOf(t, servers, "")
		require.Equal(t, servers, b.Len())
		for i := range b.runs {
			rec, err := b.runs[i].in.play(context.Background(), &b.runs[i])
			require.NoError(t, err)
			n += len(rec.Events)
		}
		require.NotEmpty(t, b.tips)
		for i := range b.tips {
			if tip := &b.tips[i]; tip.Writes() {
				require.Len(t, b.base.narrowed(b.base.crowd.groupOf(tip.Set), tip.Patch()).Objects, 2)
			}
		}
		return n
	}
	require.InEpsilon(t, 2*events(mostSets+1), events(2*(mostSets+1)), 0.05)
}

func TestCrowdKeepsWhatBearsOnSet(t *testing.T) {
	const (
		waits = "initContainers: [{name: wait, image: busybox, command: [sh, -c, 'until nc -z web1 80; do sleep 2; done']}]\n      containers:"
		shuns = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
			"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web2}}}]}}\n      containers:"
	)
	namesake := strings.ReplaceAll(server("web3", "web3"), "metadata: {name: web3}", "metadata: {name: web3, namespace: other}")
	b := crowdOf(t, mostSets, strings.Replace(server("shop", "shop"), "containers:", waits, 1)+
		strings.Replace(server("blog", "blog"), "containers:", shuns, 1)+namesake)
	require.ElementsMatch(t, []string{"Service web0", "StatefulSet web0", "Secret web0-keys"}, simulated(t, b, "web0"))
	require.ElementsMatch(t, []string{"Service shop", "StatefulSet shop", "Service web1", "StatefulSet web1", "Secret web1-keys"}, simulated(t, b, "shop"))
	require.Contains(t, simulated(t, b, "web2"), "StatefulSet blog")
	require.ElementsMatch(t, []string{"Service web3", "StatefulSet web3-default", "Secret web3-keys"}, simulated(t, b, "web3-default"))
	require.Contains(t, strings.Join(b.base.assumed, "\n"), "without the pods that it neither needs")

	// The rules find the same as when all manifests are read again.
	all := b.base.unnarrowed().judged()
	require.Len(t, b.tips, len(all))
	for i := range all {
		require.Equal(t, all[i].Placed(), b.tips[i].Placed())
	}
	for _, r := range doTasks(t, b, b.Tasks()) {
		require.True(t, r.Survived(), r.Reason)
	}
}

func TestOneAddressForTwoServices(t *testing.T) {
	manifests := strings.ReplaceAll(server("shop", "shop")+server("blog", "blog"), "spec: {selector:", "spec: {clusterIP: 10.96.1.1, selector:")
	given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(manifests)}}}
	_, err := New(context.Background(), given, "", given.Names(), usual(Options{}))
	require.ErrorContains(t, err, "m.yaml:21:19: ")
	require.ErrorContains(t, err, "the address 10.96.1.1 is already allocated")
}

// A suite that is told of the start has the same tasks, with the same results.
func TestStartedSuiteDoesSameTasks(t *testing.T) {
	b := crowdOf(t, mostSets+1, "")
	work := b.Schedule(nil)
	require.True(t, work.Started())
	given := b.base.fsys.(*scenarios.Given)
	worker, err := New(context.Background(), given, "", given.Names(), usual(Options{Drills: []string{"delete"}, Started: true, Worker: true}))
	require.NoError(t, err)
	require.Empty(t, worker.baseline.Drill)
	require.Equal(t, b.firstCure(), worker.firstCure())
	for _, task := range []int{0, b.Len() - 1, b.number(trial{tip: len(b.tips) - 1}), b.firstCure()} {
		want, err := b.Try(context.Background(), task)
		require.NoError(t, err)
		found, err := worker.Try(context.Background(), task)
		require.NoError(t, err)
		require.Equal(t, want, found)
	}
	require.False(t, crowdOf(t, 1, "").Schedule(nil).Started(), "its drills take place in the world of the start")
}
