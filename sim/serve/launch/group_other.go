//go:build !unix

package launch

import "os/exec"

// asGroup returns how to kill a command. Its children go on, but they lose their server.
func asGroup(cmd *exec.Cmd) (kill func()) {
	return func() { _ = cmd.Process.Kill() } // it may have ended
}
