package narration

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Only the pods of a StatefulSet have its name in theirs.
func TestHeadlineNamesWhatStuckPodsBelongTo(t *testing.T) {
	const spec = "spec: {nodeSelector: {no: where}, containers: [{name: c, image: i}]}"
	const two = ", metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, " + spec + "}"
	const set, deployment = "{apiVersion: apps/v1, kind: StatefulSet" + two + ", podManagementPolicy: Parallel}}", "{apiVersion: apps/v1, kind: Deployment" + two + "}}"
	const bare = "{apiVersion: v1, kind: Pod, metadata: {name: left}, " + spec + "}, {apiVersion: v1, kind: Pod, metadata: {name: right}, " + spec + "}"
	for scenario, says := range map[string]string{
		"manifests: [" + set + "]":        "2 pods of web are",
		"manifests: [" + deployment + "]": "2 pods of the Deployment web are",
		"manifests: [" + bare + "]":       "left is still stuck Pending",
		"manifests: [" + set + "]\nsteps: [{at: 1m, kubectl: delete sts web --cascade=orphan}]":               "web-0 is still stuck Pending",
		"manifests: [" + deployment + "]\nsteps: [{at: 1m, kubectl: delete deployment web --cascade=orphan}]": "2 pods of the ReplicaSet web-",
		"clusters: {east: {manifests: [" + deployment + "]}, west: {}}":                                       "In east, 2 pods of the Deployment web are",
	} {
		n, _ := narrate(t, parse(t, "for: 3m\n"+scenario))
		assert.Contains(t, n.Outcome.Headline, says)
	}
}

func TestOrphansThatStayReadyAreNoDowntime(t *testing.T) {
	const web = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {a: b}}, " +
		"template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}"
	downtimeOf := func(steps string) string {
		n, _ := narrate(t, parse(t, "for: 6m\nmanifests: ["+web+"]\nfiles: {web.yaml: ["+web+"]}\nsteps:\n"+steps))
		for _, f := range n.Outcome.Figures {
			if f.Label == downtime {
				return f.Value
			}
		}
		return ""
	}
	const orphan, again = "- {at: 1m, kubectl: delete sts web --cascade=orphan}\n", "- {at: 4m, kubectl: apply -f web.yaml}\n"
	assert.Equal(t, "none", downtimeOf(orphan+again))
	assert.Equal(t, "none", downtimeOf(orphan))
	assert.Regexp(t, `^6\d s$`, downtimeOf(orphan+"- {at: 3m, kubectl: delete pod web-0 web-1}\n"+again))
	assert.Contains(t, downtimeOf("- {at: 1m, kubectl: delete sts web}\n"+again), "3 min")
}
