package cmdline

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// FuzzParse wants a command or a Problem for any line.
func FuzzParse(f *testing.F) {
	data, err := os.ReadFile("testdata/commands.txt")
	require.NoError(f, err)
	for line := range strings.Lines(string(data)) {
		if !strings.ContainsAny(line[:1], " #\n") {
			f.Add(strings.TrimSpace(line))
		}
	}
	f.Fuzz(func(t *testing.T, line string) {
		command, err := Parse(line)
		if err == nil {
			require.NotNil(t, command)
			return
		}
		require.IsType(t, &Problem{}, err)
		require.NotEmpty(t, err.Error())
	})
}
