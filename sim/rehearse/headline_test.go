package rehearse

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

func TestHeadlineNamesWhatIsDownOrLeftOut(t *testing.T) {
	const text = `
for: 4m
manifests:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 1, serviceName: web,
   selector: {matchLabels: {app: web}},
   template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'web:1'}]}}}}
- {apiVersion: example.com/v1, kind: Archive, metadata: {name: attic}, spec: {replicas: 2}}
steps: [{at: 50s, failPull: 'web:2'}]
drill:
  disaster: {at: 1m, kubectl: 'set image sts/web main=%s'}
`
	for image, says := range map[string]string{
		"web:2": "no Ready pod at the end: web", "web:3": "not simulated: Archive attic",
	} {
		s, err := scenarios.Parse("test.yaml", fmt.Appendf(nil, text, image), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		r := Judge(rec)
		assert.Contains(t, r.Reasons(), says)
		assert.Equal(t, image == "web:3", r.Passed)
	}
}
