package printers

import (
	"bufio"
	"compress/gzip"
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/kinds"
)

// TestRowsAreTheServers compares the cells of generated objects with those of the API server's own printers. Recorded with: cd
// conformance && go run ./rows -o ../controller/internal/printers/testdata/rows.jsonl.gz
func TestRowsAreTheServers(t *testing.T) {
	file, err := os.Open("testdata/rows.jsonl.gz")
	require.NoError(t, err)
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	require.NoError(t, err)
	seen := map[string]bool{}
	for lines := bufio.NewScanner(unzipped); lines.Scan(); {
		var row struct {
			Kind           string
			Now            time.Time
			Object         json.RawMessage
			Columns, Cells []string
		}
		require.NoError(t, json.Unmarshal(lines.Bytes(), &row))
		kind, known := kinds.Named(row.Kind)
		require.True(t, known, row.Kind)
		obj, columns := kind.New(), ColumnsOf(kind)
		require.NoError(t, json.Unmarshal(row.Object, obj))
		if !seen[row.Kind] {
			requireColumns(t, row.Columns, columns)
		}
		seen[row.Kind] = true
		require.Equal(t, row.Cells, columns.cells(obj, row.Now), "%s", lines.Text())
	}
	for _, kind := range kinds.All() {
		require.True(t, kind.Custom() || seen[kind.String()] || unrecorded[kind.String()] != nil, kind)
	}
}

// requireColumns checks the titles of columns; those that are shown only with -o wide are recorded with a star.
func requireColumns(t *testing.T, recorded []string, have Columns) {
	var titles []string
	wide := 0
	for _, name := range recorded {
		title, star := strings.CutSuffix(strings.ToUpper(name), "*")
		titles = append(titles, title)
		if star {
			wide++
		}
	}
	require.Equal(t, titles, have.Titles)
	require.Equal(t, wide, have.Wide)
}
