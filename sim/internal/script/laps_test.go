package script

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

// told returns what a script tells the user, and its exit code; -1 if it does not end.
func told(t *testing.T, text string) (events string, status int) {
	t.Helper()
	h := &host{dir: t.TempDir(), status: -1}
	none := func(string) (string, bool) { return "", false }
	p := &Program{Plain: workload.Plain{Host: h}, env: Environment{Command: []string{"bash", "-c", text}, Vars: none, File: none, Told: map[string]bool{}}}
	p.Boot()
	return strings.Join(h.events, "\n"), h.status
}

// A loop that never ends because of something that is not simulated is left. Another one goes on, as it would in reality, but costs little.
func TestLoopsWithoutAnEnd(t *testing.T) {
	const vain, rare = "a loop is left after 500 turns, since what would end it depends on something that is not simulated: ", "a loop goes round without a pause, and nothing changes; its turns are rarer here: "
	for text, want := range map[string]struct {
		says   string
		status int
	}{
		`while [ $(ls /tmp | wc -l) -lt 1 ]; do touch "$(ask)"; done`:    {vain + "while [ $(ls /tmp | wc -l) -lt 1 ]", 0},
		`for ((;;)); do rm -f "$(ask)"; done`:                            {vain + "for (( ; ; ))", 0},
		`while [ ! -f /tmp/done ]; do :; done`:                           {rare + "while [ ! -f /tmp/done ]", -1},
		`while true; do rm -f "$(ask)"; sleep 1; done`:                   {"", -1},
		`i=0; while [ $i -lt 600 ]; do rm -f "$(ask)"; i=$((i+1)); done`: {"", 0},
	} {
		says, status := told(t, text)
		require.Equal(t, want.status, status, text)
		require.Equal(t, want.says != "", strings.Contains(says, "a loop "), says)
		require.Contains(t, says, want.says, text)
	}
}

// What is missing only because a tool is not simulated is no mistake of the user.
func TestFilesOfSkippedTools(t *testing.T) {
	for text, want := range map[string]string{
		`set -e; redis-cli -h db --rdb /tmp/dump.rdb; cp /tmp/dump.rdb /tmp/x`:              "",
		`set -e; xtrabackup --backup --target-dir=/tmp/full; cat /tmp/full/xtrabackup_info`: "",
		`set -e; redis-cli -h db --rdb /tmp/dump.rdb; cp /tmp/other.rdb /tmp/x`:             "cp: /tmp/other.rdb: file does not exist",
	} {
		says, status := told(t, text)
		require.Equal(t, want != "", status != 0, says)
		require.Contains(t, says, "is not simulated")
		require.Equal(t, want != "", strings.Contains(says, "does not exist"), says)
		require.Contains(t, says, want)
	}
}
