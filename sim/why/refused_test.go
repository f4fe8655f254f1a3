package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const (
	lowDefault = "- {apiVersion: v1, kind: LimitRange, metadata: {name: lr}, spec: {limits: [{type: Container, default: {cpu: 200m}}]}}"
	podQuota   = `- {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: "4"}}}`
	lower      = `{at: 60s, name: lower, kubectl: 'patch quota q -p ''{"spec":{"hard":{"pods":"3"}}}'''}, {at: 70s, name: gone, kubectl: delete pod web-1}`
)

// What the API server refuses is named, with a cure that was tried and that fits it.
func TestRefusedPods(t *testing.T) {
	cases := []struct {
		name                 string
		setting              setting
		at                   float64 // 0: at the end
		since                float64
		rule, because, cures string
	}{
		{"a default limit below the request", setting{more: lowDefault, container: "resources: {requests: {cpu: 300m}}"}, 0, 0.04,
			"The LimitRange lr sets the default cpu limit of a container to 200m, but web requests 300m", "", `"resources":{"limits":{"cpu":"300m"}}`},
		{"a container above the maximum", setting{more: "- {apiVersion: v1, kind: LimitRange, metadata: {name: lr}, spec: {limits: [{type: Container, max: {memory: 1Gi}}]}}",
			container: "resources: {limits: {memory: 2Gi}}"}, 0, 0.04, "The LimitRange lr allows a Container maximum memory of 1Gi, but web-0 requests 2Gi", "", `"limits":{"memory":"1Gi"}`},
		{"a claim above the maximum, with a default limit behind it", setting{class: "-", container: "resources: {requests: {cpu: 300m}}",
			more: "- {apiVersion: v1, kind: LimitRange, metadata: {name: lr}, spec: {limits: [{type: Container, default: {cpu: 200m}}, {type: PersistentVolumeClaim, max: {storage: 512Mi}}]}}"}, 0, 0.04,
			"a claim of web-0 requests 1Gi", "", "kubectl delete statefulset web --cascade=orphan && kubectl create -f web-new.yaml"},
		{"a quota between two retries", setting{length: "1000s", replicas: "4", policy: "Parallel", more: podQuota, steps: lower}, 300, 70, "has no room for web-1", "the step lower at 60 s",
			`{"spec":{"hard":{"pods":"4"}}}`},
		{"surplus pods that wait behind the refused one", setting{length: "400s", replicas: "4", policy: "Parallel", more: podQuota,
			steps: lower + `, {at: 120s, kubectl: scale statefulset web --replicas=2}`}, 0, 70, "deletes surplus pods only after", "the step lower at 60 s", "kubectl delete pod web-3 &&"},
		{"storage of a quota", setting{class: "-", more: "- {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {requests.storage: 2Gi}}}"}, 0, 3, "requests.storage=1Gi", "",
			`--for=jsonpath='{.status.hard.requests\.storage}'=3Gi`},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			at := rec.Virtual
			if c.at > 0 {
				at = seconds(c.at)
			}
			found := cure.Prove(context.Background(), rec, at, why.At(rec, at))
			require.Len(t, found, 1, "%v", said(found))
			require.Contains(t, found[0].Rule, c.rule)
			require.Contains(t, found[0].Because, c.because)
			require.InDelta(t, c.since, found[0].Since.Seconds(), 15, "since the first refusal, whenever the controller tried last")
			var helps string
			for _, trial := range found[0].Tried {
				if trial.Helps {
					helps += trial.Cure + "\n"
				}
			}
			require.Contains(t, helps, c.cures, strings.Join(why.Lines(found[0].Cure), "\n"))
		})
	}
}

// A command that the API server refuses leaves the set as it was, and the way to what it asked for is a new set around the same pods.
func TestFixedFieldOfASet(t *testing.T) {
	f := proved(t, setting{replicas: "2", file: strings.Replace(like("", ""), "serviceName: web", "serviceName: other", 1), steps: `{at: 60s, name: upgrade, kubectl: apply -f again.yaml}`}, "StatefulSet web")
	require.Contains(t, f.Rule, "The API server refused the command")
	require.Contains(t, f.Because, "upgrade")
	require.Contains(t, f.Cure[0].Line(), "kubectl delete statefulset web --cascade=orphan && kubectl apply -f again.yaml   # tried: web is recreated")
}
