package tui

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
)

// Editor returns the command that opens a file in the user's editor, or nil if there is none.
func Editor(file string) *exec.Cmd { return editorOf(file, "VISUAL", "EDITOR") }

// editorOf takes the editor from the first of the environment variables that is set.
func editorOf(file string, variables ...string) *exec.Cmd {
	var words []string
	for _, name := range variables {
		if len(words) == 0 {
			words = strings.Fields(os.Getenv(name)) // it can have options, as in "code --wait"
		}
	}
	usual := []string{"nano", "vim", "vi"}
	if runtime.GOOS == "windows" {
		usual = []string{"notepad"}
	}
	for _, name := range usual {
		if _, err := exec.LookPath(name); err == nil && len(words) == 0 {
			words = []string{name}
		}
	}
	if len(words) == 0 {
		return nil
	}
	cmd := exec.Command(words[0], append(words[1:], file)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stdout
	return cmd
}
