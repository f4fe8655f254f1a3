package standin

import (
	"os"
	"os/exec"
	"strings"

	"github.com/stretchr/testify/require"
)

// Fix is Follow for a remedy that needs only kubectl, and so has no runbook: it types the first line of sim why that has some text.
func (c *Cluster) Fix(text string) {
	c.T.Helper()
	out, err := exec.Command(os.Getenv("SIM_PROGRAM"), "why", c.Scenario).CombinedOutput()
	require.NoError(c.T, err, "sim why: %s", out)
	for line := range strings.Lines(string(out)) {
		if command, _, _ := strings.Cut(line, "   # "); strings.HasPrefix(command, "    kubectl ") && strings.Contains(command, text) {
			c.T.Log(line, c.Must(line))
			return
		}
	}
	require.Fail(c.T, "sim why does not offer "+text, "%s", out)
}
