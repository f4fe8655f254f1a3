package script

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/settings"
)

// The runner and the reader print what bash prints, and end with its status, for each line of the table.
func TestRunnerAndReaderAgreeWithBash(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil || runtime.GOOS != "linux" {
		t.Skip("it needs bash and the GNU tools")
	}
	table, err := os.ReadFile("testdata/shared.sh")
	require.NoError(t, err)
	pod := settings.Alone(&corev1.Container{})
	for text := range strings.Lines(string(table)) {
		want, wantStatus := real(t, bash, text)
		out, status, guess := small(t, "bash", text)
		assert.Equal(t, []any{want, wantStatus, false}, []any{out, status, guess}, "the runner: %s", text)

		ways := pod.Try(settings.Trial{Command: []string{"bash", "-c", "{ " + text + "} > /out"}})
		file, _ := ways[0].Files.Open("/out")
		require.NotNil(t, file, text)
		assert.Equal(t, []any{want, wantStatus, 1}, []any{file.Text, ways[0].Status, len(ways)}, "the reader: %s", text)
	}
}
