package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A kubelet lists again after 0.8 s, then with growing delays. Two minutes with a working watch reset the delay.
func TestRelistBackOff(t *testing.T) {
	var b listBackOff
	now := time.Duration(0)
	for _, want := range []time.Duration{800, 1600, 3200, 6400, 12800, 25600, 30000, 30000} {
		got := b.wait(now, 0.5)
		require.Equal(t, want*3/2*time.Millisecond, got)
		now += got
	}
	require.Equal(t, firstRelist, b.wait(now+3*time.Minute, 0))
}
