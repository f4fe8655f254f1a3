package oncall

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func debrief(t *testing.T, s *Shift) *Debrief {
	t.Helper()
	d, _, err := s.Debrief(t.Context())
	require.NoError(t, err)
	return d
}

func TestPausingDoesNotBeatTheBestFix(t *testing.T) {
	someIncidents(t, func(t *testing.T, s *Shift) {
		var err error
		for _, line := range s.Incident.Fix {
			s, err = s.typeAfter(t.Context(), 0, line)
			require.NoError(t, err)
		}
		d := debrief(t, attempt(t, s, 5*time.Minute))
		assert.Zero(t, d.BestFrom)
		assert.Zero(t, d.Best.Lost)
		assert.Equal(t, d.Your, d.Best)
	})
}

func TestTheBestFixStartsWithTheFirstChange(t *testing.T) {
	s := begin(t, 1)
	assert.Equal(t, Reaction, s.reaction())
	const refused = `patch sts shop -p '{"spec": {"serviceName": "other"}}'`
	assert.Equal(t, 10*time.Second, attempt(t, s, 0, refused, "uncordon node-b").reaction().Round(time.Second))
	assert.Equal(t, Reaction, attempt(t, attempt(t, s, 2*time.Minute), 0, "uncordon node-b").reaction())
}

func TestRemovingTheProbeIsSlowerThanParallel(t *testing.T) {
	const remove = `[{"op": "remove", "path": "/spec/template/spec/containers/0/readinessProbe"}]`
	d := debrief(t, attempt(t, begin(t, 12), 5*time.Minute,
		"patch sts mysql --type=json -p '"+remove+"' && delete pod mysql-0"))
	require.True(t, d.Your.Repaired)
	assert.Less(t, d.Best.Downtime, d.Your.Downtime)
}

func TestTheTimelineHasBothEndsOfEveryOutage(t *testing.T) {
	s := begin(t, 7)
	s = attempt(t, s, 3*time.Minute, s.Incident.Fix[0], "delete pod -l app.kubernetes.io/name=mysql")
	var text, ends string
	for _, m := range debrief(t, s).Timeline {
		text += m.Text + "\n"
		switch {
		case strings.Contains(m.Text, "start to fail"), strings.Contains(m.Text, " stall"):
			ends += "("
		case strings.Contains(m.Text, "succeed again"):
			ends += ")"
		}
	}
	assert.Regexp(t, `^(\(\)){4}$`, ends, text)
	assert.Contains(t, text, "You run “kubectl delete pod -l app.kubernetes.io/name=mysql”.")
	assert.NotContains(t, text, "An admin")
}

func TestTheTimelineNamesNoWildcard(t *testing.T) {
	var texts []string
	for _, m := range debrief(t, begin(t, 11)).Timeline {
		texts = append(texts, m.Text)
	}
	assert.Contains(t, texts, "The registry stops serving all images.")
}
