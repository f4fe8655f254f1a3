package lang_test

import (
	"fmt"
	"runtime"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects/dumpfile"
)

// BenchmarkTinyObjects reports how much memory 100,000 ConfigMaps keep once they are read. See docs/figures.md.
func BenchmarkTinyObjects(b *testing.B) {
	var data []byte
	for i := range 100_000 {
		data = fmt.Appendf(data, "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c%d\ndata:\n  k: v\n---\n", i)
	}
	b.Run("manifests", func(b *testing.B) {
		reportKept(b, func() (any, error) {
			return scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), fstest.MapFS{"m.yaml": {Data: data}})
		})
	})
	b.Run("dump", func(b *testing.B) {
		dump := append([]byte("{apiVersion: v1, kind: Node, metadata: {name: a}}\n---\n"), data...)
		reportKept(b, func() (any, error) { return dumpfile.Parse("d.yaml", dump) })
	})
}

func reportKept(b *testing.B, read func() (any, error)) {
	liveMB := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc) / (1 << 20)
	}
	before := liveMB()
	var kept any
	for b.Loop() {
		var err error
		kept, err = read()
		require.NoError(b, err)
	}
	b.ReportMetric(liveMB()-before, "MB-kept")
	runtime.KeepAlive(kept)
}
