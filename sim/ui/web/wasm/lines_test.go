//go:build linux && amd64

package wasm

import (
	"debug/gosym"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// The test's own program has the same table as WebAssembly, so this also notices if a new Go changes it.
func TestLinesAreForgotten(t *testing.T) {
	file, err := os.Executable()
	require.NoError(t, err)
	program, err := os.ReadFile(file)
	require.NoError(t, err)
	lineOfAFunction := func() int {
		table, err := gosym.NewTable(nil, gosym.NewLineTable(tableIn(program), 0))
		require.NoError(t, err)
		f := table.LookupFunc(module + "/sim/web/wasm.forgetLines")
		require.NotNil(t, f)
		_, line, _ := table.PCToLine(f.Entry)
		return line
	}
	require.Positive(t, lineOfAFunction())
	forgetLines(program)
	require.Equal(t, -1, lineOfAFunction())
}
