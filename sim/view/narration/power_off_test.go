package narration

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSeveralMachinesAreShutDown(t *testing.T) {
	const web = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 3, selector: {matchLabels: {a: b}}, " +
		"template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}"
	n, _ := narrate(t, parse(t, "for: 5m\nmanifests: ["+web+"]\nsteps: [{at: 2m, for: 1m, powerOff: the nodes of web}]"))
	var story string
	for _, m := range n.Moments {
		story += m.Text + "\n"
	}
	assert.Contains(t, story, " are shut down.")
	assert.Contains(t, story, "The machines are switched on again.")
}
