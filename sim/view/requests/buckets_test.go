package requests

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
)

// However the time is divided, each request and each lost write is in exactly one bucket, and a single bucket for the whole run matches the
// counts of the recording.
func TestBucketsHoldEachRequestOnce(t *testing.T) {
	s, err := scenarios.Single(scenarios.Load("isolated-primary-keeps-writing", scenarios.Choice{Variants: []string{"bug"}}))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.NotEmpty(t, rec.Lost)
	for i, c := range InBuckets(rec, 0, rec.Virtual, 1) {
		want, b := rec.Clients[i], c.Buckets[0]
		require.Equal(t, want, sim.ClientResult{Name: c.Name, Acknowledged: b.OK, Failed: b.Failed, Unknown: b.Unknown, Lost: b.Lost})
	}
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 50).Draw(t, "n")
		each := time.Duration(rapid.Int64Range(1, int64(rec.Virtual)/int64(n)).Draw(t, "each"))
		from := time.Duration(rapid.Int64Range(0, int64(rec.Virtual-each*time.Duration(n))).Draw(t, "from"))
		if rapid.Bool().Draw(t, "from a request") {
			from = min(from, rapid.SampledFrom(rec.Requests).Draw(t, "request").Until)
		}
		for i, c := range InBuckets(rec, from, from+each*time.Duration(n), n) {
			require.Len(t, c.Buckets, n)
			for j, got := range c.Buckets {
				begin := from + each*time.Duration(j)
				require.Equal(t, bucketOf(rec, i, begin, begin+each), got)
			}
		}
	})
}

// bucketOf counts in the simplest way.
func bucketOf(rec *sim.Recording, client int, from, until time.Duration) (b Bucket) {
	in := func(at time.Duration) bool {
		return from <= at && (at < until || at == until && until == rec.Virtual)
	}
	var took []time.Duration
	for _, r := range rec.Requests {
		if r.Client != client || !in(r.Until) {
			continue
		}
		switch r.Outcome {
		case invariants.Acknowledged:
			b.OK++
			took = append(took, r.Until-r.From)
		case invariants.Failed:
			b.Failed++
		case invariants.Unknown:
			b.Unknown++
		}
	}
	for _, w := range rec.Lost {
		if w.Client == client && in(w.At) {
			b.Lost++
		}
	}
	if slices.Sort(took); len(took) > 0 {
		b.Worst = took[len(took)-1]
		b.Median = (took[(len(took)-1)/2] + took[len(took)/2]) / 2
	}
	return b
}
