//go:build unix

package launch

import (
	"os/exec"
	"syscall"
)

// asGroup prepares a command, and returns how to kill it with its children, such as the program that "go run" or a script starts.
func asGroup(cmd *exec.Cmd) (kill func()) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) } // it may have ended
}
