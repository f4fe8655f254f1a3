package oncall

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPagesAreTrue(t *testing.T) {
	claims := []struct {
		says  string
		ready int
		down  time.Duration // for how long writes have failed, if the page says so
	}{
		1:  {"cannot save orders", 0, 0},
		2:  {"failing for almost a minute", 0, 55 * time.Second},
		3:  {"is green", 3, 0},
		4:  {"only 2 of its 3 replicas", 2, 0},
		5:  {"stopped answering a minute ago", 0, time.Minute},
		6:  {"cannot save orders", 0, 0},
		7:  {"keeps losing its connection", 0, 0},
		8:  {"orders are failing", 0, 0},
		9:  {"no primary for a minute", 0, time.Minute},
		10: {"has not come back", 0, 0},
		11: {"No pod of the database kv is Ready", 0, 0},
		12: {"has not come back", 0, 0},
		13: {"cannot save orders", 1, 0},
		14: {"cannot save orders", 0, 0},
		15: {"not been able to save a single order", 0, 105 * time.Second}, // since the client's start
		16: {"cannot connect", 0, 0},
	}
	require.Len(t, claims[1:], len(All()))
	eachIncident(t, func(t *testing.T, s *Shift) {
		claim, onlyDegraded := claims[s.Incident.Number], s.Incident.Number == 4
		assert.Contains(t, s.Incident.Page.In("en"), claim.says)
		assert.Equal(t, claim.ready, s.Health().Ready)
		assert.Equal(t, !onlyDegraded, s.Score().Failing)
		if claim.down > 0 {
			assert.InDelta(t, claim.down.Seconds(), s.Score().Downtime.Seconds(), 5)
		}
	})
}
