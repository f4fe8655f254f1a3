package lang_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios/lang"
)

// A process exceeds an amount of memory at the age that Exceeds returns, and not a nanosecond earlier.
func TestMemoryExceeds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		amount := rapid.Int64Range(0, 1<<40)
		m := lang.Memory{Start: amount.Draw(t, "start"), Grows: amount.Draw(t, "grows"), Every: time.Duration(rapid.Int64Range(1, int64(time.Hour)).Draw(t, "every"))}
		if rapid.Bool().Draw(t, "bounded") {
			m.Most = m.Start + amount.Draw(t, "more")
		}
		limit := amount.Draw(t, "limit")
		age, over := m.Exceeds(limit)
		if !over {
			require.LessOrEqual(t, m.At(lang.MaxLatency), limit)
			return
		}
		require.Greater(t, m.At(age), limit)
		if age > 0 {
			require.LessOrEqual(t, m.At(age-1), limit)
		}
	})
}

func TestMemoryGrows(t *testing.T) {
	m := lang.Memory{Start: 200, Grows: 10, Every: time.Second, Most: 225}
	for age, want := range map[time.Duration]int64{0: 200, time.Second - 1: 200, time.Second: 210, 2 * time.Second: 220, 3 * time.Second: 225, 1000 * time.Hour: 225} {
		require.Equal(t, want, m.At(age), age)
	}
	require.Equal(t, int64(300), lang.Memory{Start: 300}.At(time.Hour))
	require.Zero(t, lang.Memory{}.At(time.Hour))
}
