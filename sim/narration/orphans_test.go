package narration

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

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
