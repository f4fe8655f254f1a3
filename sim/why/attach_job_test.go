package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A Job that hangs holds the volume of a set on the old node. To delete its pod is not enough: the Job creates it again.
func TestJobThatHoldsAVolume(t *testing.T) {
	text := setting{replicas: "1", class: "-", length: "400s", cluster: "zones: [zone-a], nodesPerZone: 2",
		more: `- {apiVersion: batch/v1, kind: Job, metadata: {name: copy}, spec: {template: {spec: {restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}],
    affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}},
    containers: [{name: c, image: "copy:1", volumeMounts: [{name: data, mountPath: /data}]}]}}}}`,
		steps: "{name: moved, at: 100s, sequence: [{kubectl: cordon NODE}, {kubectl: delete pod web-0}]}"}.yaml()
	text = strings.Replace(text, "latencies: {", "latencies: {jobRun: 1h, ", 1)
	first := playWith(t, strings.Replace(text, "NODE", "node-a-1", 1), nil)
	rec := playWith(t, strings.Replace(text, "NODE", nodeOf(first, "web-0"), 1), nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Pod web-0", found[0].Object, said(found))
	require.True(t, found[0].Cure[0].Tried)
	require.Contains(t, found[0].Cure[0].Line(), "kubectl delete job copy")
	require.Contains(t, found[0].Cure[1].Line(), "give Job copy an activeDeadlineSeconds")
}

// Several Jobs of a CronJob can hold a volume. It is free only when the last of their pods has ended, and the next Job must not take it again.
func TestJobsThatHoldAVolume(t *testing.T) {
	text := setting{replicas: "1", class: "-", length: "640s", cluster: "zones: [zone-a], nodesPerZone: 2",
		more: `- {apiVersion: batch/v1, kind: CronJob, metadata: {name: copy}, spec: {schedule: "*/2 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}],
    affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}},
    containers: [{name: c, image: "copy:1", volumeMounts: [{name: data, mountPath: /data}]}]}}}}}}`,
		steps: "{name: moved, at: 500s, sequence: [{kubectl: cordon NODE}, {kubectl: delete pod web-0}]}"}.yaml()
	text = strings.Replace(text, "latencies: {", "latencies: {jobRun: 1h, ", 1)
	first := playWith(t, strings.Replace(text, "NODE", "node-a-1", 1), nil)
	rec := playWith(t, strings.Replace(text, "NODE", nodeOf(first, "web-0"), 1), nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	at := slices.IndexFunc(found, func(f why.Finding) bool { return f.Object == "Pod web-0" })
	require.GreaterOrEqual(t, at, 0, said(found))
	require.Regexp(t, `where the pods copy-.* and copy-\S+ still mount it`, found[at].Rule)
	require.Regexp(t, `^kubectl patch cronjob copy -p '{"spec":{"suspend":true}}' && kubectl delete job copy-\d+ copy-\d+.* # tried: web-0 is Ready`, found[at].Cure[0].Line())
	require.Contains(t, strings.Join(why.Lines(found[at].Cure), "\n"), "give CronJob copy the concurrencyPolicy Forbid and an activeDeadlineSeconds")
}

// nodeOf is the node on which a pod was put first.
func nodeOf(rec *sim.Recording, pod string) string {
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Kind == "Pod" && e.Name == pod && e.Reason == "Scheduled" {
			return e.Detail[strings.LastIndexByte(e.Detail, ' ')+1:]
		}
	}
	return ""
}
