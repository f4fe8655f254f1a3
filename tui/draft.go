package tui

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/session"
)

// draft is an object in a temporary file, while the user edits it.
type draft struct {
	*session.Edit
	file    string
	offered string // what the file had when the editor opened
	problem error  // what is wrong with that text; nil in the first round
}

// editedMsg reports that the editor has ended.
type editedMsg struct {
	draft *draft
	err   error
}

// draftNote begins the first line of a draft. It is always one line, so that the line numbers of errors stay right.
const draftNote = "# sim: "

func newDraft(edit *session.Edit) (*draft, error) {
	file, err := os.CreateTemp("", "sim-edit-*.yaml")
	if err != nil {
		return nil, fmt.Errorf("cannot create a file to edit: %w", err)
	}
	d := &draft{Edit: edit, file: file.Name()}
	const note = "Save and quit to apply your changes. An unchanged or empty file cancels."
	return d, errors.Join(file.Close(), d.offer(note, edit.Text))
}

// offer writes a text to the file, below a note that replaces the earlier one.
func (d *draft) offer(note, text string) error {
	if strings.HasPrefix(text, draftNote) {
		_, text, _ = strings.Cut(text, "\n")
	}
	d.offered = draftNote + strings.ReplaceAll(note, "\n", " ") + "\n" + text
	return os.WriteFile(d.file, []byte(d.offered), 0o600)
}

// open hands the terminal to the editor. An editedMsg follows.
func (d *draft) open() tea.Cmd {
	ended := func(err error) tea.Msg { return editedMsg{d, err} }
	cmd := editorOf(d.file, "KUBE_EDITOR", "EDITOR", "VISUAL")
	if cmd == nil {
		return func() tea.Msg { return ended(errors.New("none was found")) }
	}
	return Exec(cmd, ended)
}

// editorProcess is an editor that gets the terminal.
type editorProcess struct{ *exec.Cmd }

func (p editorProcess) SetStdin(r io.Reader)  { p.Stdin = r }
func (p editorProcess) SetStdout(w io.Writer) { p.Stdout = w }
func (p editorProcess) SetStderr(w io.Writer) { p.Stderr = w }

// Run first lets the goroutine of bubbletea's old renderer end. That goroutine stops a ticker which the next renderer
// uses too. If a fast editor has returned by then, the screen is never drawn again.
func (p editorProcess) Run() error {
	runtime.Gosched()
	return p.Cmd.Run()
}

// result returns the command for the user's changes, or "" if there are none. As in kubectl, an invalid text is to be
// opened again until the user leaves it as it is. Then the file stays, and the error names it.
func (msg editedMsg) result() (line string, again bool, err error) {
	d := msg.draft
	content, err := source.LoadFile(d.file, source.MaxManifestBytes)
	if err != nil {
		return "", false, fmt.Errorf("cannot read the edited file: %w", err)
	}
	switch untouched := string(content) == d.offered; {
	case untouched && d.problem != nil:
		return "", false, fmt.Errorf("nothing has changed; your text is in %s: %w", d.file, d.problem)
	case untouched && msg.err != nil:
		err = fmt.Errorf("the editor failed (%w): check KUBE_EDITOR or EDITOR", msg.err)
	case msg.err != nil:
		return "", false, fmt.Errorf("the editor failed (%w); your text is in %s", msg.err, d.file)
	case !untouched:
		if line, d.problem = d.Line(string(content)); d.problem != nil {
			err = d.offer("Error: "+d.problem.Error(), string(content))
			return "", err == nil, err
		}
	}
	_ = os.Remove(d.file) // it is in the directory for temporary files
	return line, false, err
}

// Exec is tea.ExecProcess for a program in which a simulation may be running.
func Exec(cmd *exec.Cmd, ended tea.ExecCallback) tea.Cmd { return tea.Exec(editorProcess{cmd}, ended) }
