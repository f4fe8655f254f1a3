package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// Two servers with hostNetwork and ports of their own share a node without harm.
func TestServersOnOneNode(t *testing.T) {
	manifests := strings.ReplaceAll(server("shop", "shop")+strings.ReplaceAll(server("blog", "blog"), "80}", "8080}"), "spec:\n      containers:", "spec:\n      hostNetwork: true\n      containers:")
	for seed := range uint64(3) {
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifests)}}, ".", []string{"m.yaml"}, Options{Seed: seed, Zones: 1, NodesPerZone: 1, Drills: []string{"delete"}})
		require.NoError(t, err)
		require.Equal(t, Yes, b.baseline.Verdict, b.baseline.Reason)
		for i := range b.Len() {
			r, err := b.Run(context.Background(), i)
			require.NoError(t, err)
			require.Equal(t, Yes, r.Verdict, r.Reason)
		}
	}
}
