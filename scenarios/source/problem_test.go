package source

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLongLineShowsNoSecret(t *testing.T) {
	filler := strings.Repeat("é", longestQuoted)
	for _, value := range []string{"!!int hunter2", "*hunter2", "!hunter2 x"} {
		line := `{data: {a: ` + filler + `, b: ` + value + ` , c: ` + filler + `}, kind: Secret}`
		var all Problems
		ParseManifest(NewText("m.yaml", []byte(line)), line, func(p Problem) { all = append(all, p) })
		require.NotEmpty(t, all, value)
		require.NotContains(t, all.Error(), "hunter2")
		require.Empty(t, all[0].Excerpt)
	}

	line := `{"a": "` + filler + `", "name": "shop", "url": "postgres://app:hunter2@db"}`
	p := NewText("m.json", []byte(line)).Problem(1, longestQuoted+10, `"shop" cannot have "hunter2"`, "")
	require.Equal(t, Problem{Pos: Pos{"m.json", 1, longestQuoted + 10}, What: `"shop" cannot have ***`}, p)
}
