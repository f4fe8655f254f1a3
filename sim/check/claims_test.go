package check

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

func TestAProofNamesWhatWasCompared(t *testing.T) {
	var c comparison
	c.add("drain", pair{&Result{Verdict: No}, &Result{Verdict: Yes}})
	c.add("hang", pair{&Result{Verdict: Yes}, &Result{Verdict: Yes}})
	require.Equal(t, "with this change, 1 more drill passes (drain); hang ends no worse; other drills were not compared", new(c.proof("")).text(false, false))
}

func TestTheCostOfMinReadySecondsIsTold(t *testing.T) {
	const green = "startupProbe: {httpGet: {port: 9200, path: '/_cluster/health?wait_for_status=green'}}, "
	for rule, parallel := range map[string]string{
		"update-outruns-copies":   combined(threeCopies, twoInSync),
		"upgrade-waits-for-green": searchNodes("master", "3", "master,data", green),
	} {
		tip := tipsOf(t, parallel)[rule]
		require.NotContains(t, tip.Heed(), "OrderedReady")
		tip = tipsOf(t, strings.Replace(parallel, "Parallel", "OrderedReady", 1))[rule]
		require.Contains(t, tip.Heed(), "the last one starts 120 s later", rule)
	}
}

// A set without volumes is offered some on the same card.
func TestAStrictSpreadNamesItsCondition(t *testing.T) {
	with := kept("3", "image: 'elasticsearch:8.15.0'")
	without := "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3, selector: {matchLabels: {app: db}}, " +
		"template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: 'elasticsearch:8.15.0'}]}}}}"
	for _, manifest := range []string{with, without} {
		tip := tipsOf(t, manifest)["no-spread"]
		require.Contains(t, tip.YAML, "topology.kubernetes.io/zone")
		require.Contains(t, tip.Heed(), "can stay Pending")
	}
}

func TestPlacementCountsThoseThatElect(t *testing.T) {
	notes := func(manifest string) string {
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "", []string{"m.yaml"}, usual(Options{Drills: []string{"start"}}))
		require.NoError(t, err)
		require.Len(t, b.layouts, 1, b.baseline.Reason)
		return strings.Trim(fmt.Sprint(b.placement(&b.layouts[0], nodes)), "[]")
	}
	require.Regexp(t, `^lucky placement: .* stops writes to all shards: the masters lose their majority$`, notes(searchNodes("master", "3", "master,data", "")))

	apart := strings.Replace(brokers("db", "3", "broker", "ctl", threeCopies, twoInSync), "      containers:", "      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "+
		"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}\n      containers:", 1)
	require.Equal(t, "lucky placement: nothing keeps ctl-0 and ctl-1 from sharing a node, whose loss then leaves the controllers without a majority: no partition can get a new leader",
		notes(apart+brokers("ctl", "3", "controller", "ctl")))
}

func TestEachPartOfAChangeHasItsLocation(t *testing.T) {
	c := &Card{Results: []Result{{Drill: starting.ID, Verdict: Yes}}}
	for _, name := range []string{"a", "b"} {
		c.Advice = append(c.Advice, Advice{Rule: "no-readiness", Severity: rules.Should, Object: "StatefulSet " + name, Path: "spec",
			YAML: "x: y\n---\napiVersion: v1\nkind: Service\nmetadata: {name: " + name + "}"})
	}
	require.Equal(t, 2, strings.Count(string(text(t, c, 120)), "add at the end of the file"))
}

func TestAMustComesBeforeAShouldThatFixesADrill(t *testing.T) {
	failing := []string{"drain"}
	must, fixes, helps := Advice{Severity: rules.Must}, Advice{Severity: rules.Should, Proved: true, rescues: failing}, Advice{Severity: rules.Should, Proved: true}
	require.IsIncreasing(t, []int{must.urgency(failing), fixes.urgency(failing), helps.urgency(failing)})
}
