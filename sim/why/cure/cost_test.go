package cure

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A cure that is no better than to wait says whether it is worse.
func TestBesideWaiting(t *testing.T) {
	for reached, says := range map[time.Duration]string{
		70 * time.Second: ", hardly sooner than without it", 80 * time.Second: ", no sooner than without it", 180 * time.Second: ", later than without it",
	} {
		tried := judge(&Result{Reached: []time.Duration{reached}, Outcome: "web-0 is Ready"}, &Result{}, 80*time.Second)
		require.False(t, tried.Helps)
		require.Equal(t, "web-0 is Ready"+says, tried.Outcome)
	}
}
