package lang_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
)

func TestDistributionsAreWhatTheySay(t *testing.T) {
	fraction := func(f float64) uint64 { return uint64(f * math.MaxUint64) }
	near := func(want, got time.Duration) { require.InEpsilon(t, float64(want), float64(got), 0.001) }
	d := lang.LogNormal(3*time.Millisecond, 20*time.Millisecond)
	near(3*time.Millisecond, d.Draw(fraction(0.5)))
	near(20*time.Millisecond, d.Draw(fraction(0.99)))
	u := lang.Uniform(2*time.Second, 6*time.Second)
	near(4*time.Second, u.Draw(fraction(0.5)))
	require.Equal(t, 2*time.Second, u.Draw(0))
	require.Equal(t, 6*time.Second, u.Draw(math.MaxUint64))
	require.Equal(t, time.Duration(1), lang.Distribution{}.Draw(7))
	for _, bits := range []uint64{0, math.MaxUint64} {
		require.Positive(t, lang.LogNormal(1, lang.MaxLatency).Draw(bits))
		require.LessOrEqual(t, lang.LogNormal(1, lang.MaxLatency).Draw(bits), lang.MaxLatency)
	}
}
