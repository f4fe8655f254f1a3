package rehearse

import (
	"fmt"
	"testing"
	"testing/fstest"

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

func TestNewStatefulSetThatNeverStarts(t *testing.T) {
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %[1]s}, spec: {serviceName: %[1]s,
   selector: {matchLabels: {app: %[1]s}},
   template: {metadata: {labels: {app: %[1]s}}, spec: {containers: [{name: main, image: '%[1]s:1'}]}}}}`
	files := fstest.MapFS{
		"web.yaml":  {Data: fmt.Appendf(nil, set, "web")},
		"copy.yaml": {Data: fmt.Appendf(nil, set, "copy")},
	}
	s, err := scenarios.Parse("test.yaml", []byte(`
for: 4m
manifests: [web.yaml]
steps: [{at: 50s, failPull: 'copy:1'}, {at: 70s, kubectl: apply -f copy.yaml}]
drill:
  disaster: {at: 1m, kubectl: delete pod web-0}
`), files)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	r := Judge(rec)
	assert.Equal(t, []string{"copy"}, r.Down)
	assert.False(t, r.Passed)
}
