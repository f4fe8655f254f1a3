package lang_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestDNSOfACluster(t *testing.T) {
	for text, want := range map[string]scenarios.DNS{
		"":                                 {},
		"cluster: {dns: {ttl: 5s}}\n":      {TTL: 5 * time.Second},
		"cluster: {dns: {negative: 3s}}\n": {Negative: 3 * time.Second},
	} {
		s, err := scenarios.Parse("test.yaml", []byte("for: 1m\n"+text), nil)
		require.NoError(t, err)
		require.Equal(t, want, s.Cluster.DNS)
	}
}
