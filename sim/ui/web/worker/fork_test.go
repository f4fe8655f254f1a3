package worker

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim"
)

// requestsBefore returns the requests of a run that were over by an instant.
func requestsBefore(t *testing.T, s spec, at time.Duration) (all []sim.Request) {
	t.Helper()
	_, r, err := s.play(func(any) {})
	require.NoError(t, err)
	for _, request := range r.rec.Requests {
		if request.Until < at {
			all = append(all, request)
		}
	}
	return all
}

func TestFaultAtTheEndIsMeasured(t *testing.T) {
	once := valueOf[result](t, "fork", typed{Spec: crash, At: 90 * second, Line: "kill the primary of mysql"})
	require.Equal(t, 120*second, once.Summary.Length)
	twice := valueOf[result](t, "fork", typed{Spec: once.Spec, At: 120 * second, Line: "kill the primary of mysql"})
	assert.NotEqual(t, once.Summary.Figures[0].Value, twice.Summary.Figures[0].Value)
	assert.Contains(t, twice.Summary.Headline, "in 3 outages")
	assert.NotContains(t, twice.Summary.Headline, "No client")
	assert.Equal(t, requestsBefore(t, once.Spec, 2*time.Minute), requestsBefore(t, twice.Spec, 2*time.Minute))
	repeats(t, twice.Spec)
}

func TestHeadlineSaysThatNoClientWrote(t *testing.T) {
	_, r, err := crash.play(func(any) {})
	require.NoError(t, err)
	assert.NotContains(t, r.Narration().Outcome.Headline, "No client")

	o, err := crash.load()
	require.NoError(t, err)
	text, _ := o.folder.text(o.File)
	early := spec{Main: o.File, Files: map[string]string{o.File: strings.ReplaceAll(text, "until: 115s", "until: 90s")}}
	now := valueOf[result](t, "fork", typed{Spec: early, At: 100 * second, Line: "cordon node-a"})
	assert.Contains(t, now.Summary.Headline, "No client was writing after 90.0 s")
}

func TestRunGoesOnUntilAWaitCountsAsStuck(t *testing.T) {
	now := valueOf[result](t, "fork", typed{Spec: crash, At: 98 * second, Line: "kubectl delete pvc data-mysql-0 --wait=false"})
	assert.Contains(t, now.Summary.Headline, "The claim data-mysql-0 is still stuck Terminating")
	assert.Equal(t, "not fixed yet", now.Summary.Intervention.Value)
}

// The terminal has the same test.
func TestCommandAtTheEndExtendsTheRunUntilItsEffect(t *testing.T) {
	now := valueOf[result](t, "fork", typed{Spec: crash, At: 120 * second, Line: "crash node-b"})
	assert.Contains(t, now.Summary.Headline, "Terminating")
	assert.Equal(t, 11*60*second, now.Summary.Length)
	repeats(t, now.Spec)
}
