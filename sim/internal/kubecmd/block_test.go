//go:build unix

package kubecmd_test

import (
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	. "statefulsim/sim/internal/kubecmd"
)

// inShells calls test for each installed shell, with a function that pastes a text into an interactive one and returns its output.
func inShells(t *testing.T, test func(t *testing.T, paste func(string) string)) {
	for name, noSettings := range map[string]string{"bash": "--norc", "zsh": "-f"} {
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(name); err != nil {
				t.Skip(err)
			}
			test(t, func(text string) string {
				cmd := exec.Command(name, noSettings, "-i", "-s")
				cmd.Env, cmd.Stdin = []string{"PATH=/usr/bin:/bin", "HOME=" + t.TempDir()}, strings.NewReader(text+"\necho alive\n")
				cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // away from the developer's terminal
				out, err := cmd.Output()
				require.NoError(t, err)
				return string(out)
			})
		})
	}
}

func TestABlockStopsAndLeavesTheShellOpen(t *testing.T) {
	block := func(check string) string {
		return strings.Join(append(BlockStart(true), "# it's a comment; echo comment!", Step(1), Link("echo one"), check,
			Link("false || echo two; echo three"), BlockLast, BlockEnd), "\n")
	}
	inShells(t, func(t *testing.T, paste func(string) string) {
		for _, check := range []string{"false", "false && true", "false | cat", "X=$(false)", `echo "${NOTHING:?}"`, "exit 1"} {
			require.Equal(t, "one\nalive\n", paste(block(Link(check))), check)
		}
		require.Equal(t, "one\nalive\n", paste(block(Confirm(""))+"\nno"))
		require.Equal(t, "one\ntwo\nthree\nDone.\nalive\n", paste(block(Confirm("it's"))+"\nyes"))
	})
}

func TestTheContextReachesKubectlOrNothingRuns(t *testing.T) {
	const fake = `kubectl() { printf '%s\n' "$2"; }` + "\n"
	inShells(t, func(t *testing.T, paste func(string) string) {
		for _, context := range []string{"arn:aws:eks:eu-west-1:1:cluster/a", `it's  "my" $HOME; and more!`} {
			wrapped := words.Command("  ", Nodes("a").Cordon().For(context).String(), 20)
			require.Equal(t, context+"\nalive\n", paste(fake+strings.Join(wrapped, "\n")))
		}
		line := Nodes("a").Cordon().For(cmdline.UnknownContext).String()
		require.Equal(t, "alive\n", paste(fake+line+"\nexport SIM_CONTEXT=\n"+line+" | cat"))
		require.Equal(t, "a b\nalive\n", paste(fake+"export SIM_CONTEXT='a b'\n"+line))
	})
}
