package repo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
)

// patience is how long a tool may take. A template can loop for ever.
const patience = 3 * time.Minute

const maxToolMemory = 1536 << 20

// outOfMemory matches how the Go runtime ends helm or kustomize at that limit.
var outOfMemory = lazy.Regexp(`(?m)^fatal error: .*(?:out of|allocate) memory|^runtime/cgo: pthread_create failed`)

// offline is a second barrier: the files that a tool gets have no remote references in the first place. git may use no
// protocol, and HTTP must use a proxy whose port is invalid, so no connection is opened. Go exempts loopback from proxies.
var offline = []string{"GIT_ALLOW_PROTOCOL=none", "NO_PROXY=", "no_proxy=",
	"HTTP_PROXY=http://127.0.0.1:99999", "HTTPS_PROXY=http://127.0.0.1:99999"}

// tool runs one of the user's programs, and returns its output. The error is a Skip with what the program says.
func (r *Repository) tool(ctx context.Context, program string, args ...string) ([]byte, error) {
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env, cmd.WaitDelay = append(os.Environ(), "GIT_TERMINAL_PROMPT=0", "GOGC=100"), time.Second
	if !r.Download {
		cmd.Env = append(cmd.Env, offline...)
	}
	out, says := boundedBuffer{limit: source.MaxManifestBytes}, boundedBuffer{limit: source.MaxBytes}
	cmd.Stdout, cmd.Stderr = &out, &says
	err := cmd.Start()
	if err == nil {
		limitMemory(cmd.Process.Pid)
		err = cmd.Wait()
	}
	const smaller = "look for a loop or a value that makes the output so large"
	switch {
	case out.full:
		return nil, &Skip{Why: errTooMuchOutput.Error(), Fix: smaller}
	case err == nil:
		return out.data.Bytes(), nil
	case outOfMemory.Match(says.data.Bytes()):
		return nil, &Skip{Why: fmt.Sprintf("%s needs more than %d MiB of memory", program, maxToolMemory>>20), Fix: smaller}
	case errors.Is(err, exec.ErrNotFound):
		return nil, &Skip{Why: program + " is not installed", Fix: "install " + program + ", or add it to PATH"}
	case ctx.Err() != nil:
		return nil, &Skip{Why: program + " did not end within " + words.Length(patience)}
	}
	detail := cmp.Or(r.complaint(says.data.String()), err.Error())
	return nil, &Skip{Why: program + " " + args[0] + " fails", Detail: detail, rejected: true}
}

var errTooMuchOutput = fmt.Errorf("the rendered manifests are larger than %d MiB", source.MaxManifestBytes>>20)

// boundedBuffer refuses to grow past a limit. A tool that writes to it then ends with a broken pipe.
type boundedBuffer struct {
	data  bytes.Buffer
	limit int
	full  bool
}

func (b *boundedBuffer) Write(data []byte) (int, error) {
	if b.full = b.full || b.data.Len()+len(data) > b.limit; b.full {
		return 0, errTooMuchOutput
	}
	return b.data.Write(data)
}

// complaint returns a tool's error in one line, with the user's names of files and without secrets.
func (r *Repository) complaint(text string) string {
	if _, after, found := strings.Cut("\n"+text, "\nError: "); found { // warnings come before it
		text = after
	}
	text, _, _ = strings.Cut(text, "\nUse --debug")
	if r.scratch != "" {
		stages, _ := filepath.Glob(filepath.Join(r.scratch, "*"))
		for _, stage := range stages {
			text = strings.ReplaceAll(text, staged(stage, r.root), r.root)
			text = strings.ReplaceAll(text, stage+string(filepath.Separator)+"values-", "values-")
		}
	}
	text = strings.ReplaceAll(text, r.root, r.shown(r.root))
	letters := []rune(strings.Join(strings.Fields(maskMessage(text)), " "))
	const half = 150 // kustomize names the cause last
	if len(letters) > 2*half {
		return words.Printable(string(letters[:half]) + " … " + string(letters[len(letters)-half:]))
	}
	return words.Printable(string(letters))
}

// joinedURL matches the start of a URL that was taken for a path, and has lost a slash.
var joinedURL = lazy.Regexp(`(?i)\b(https?|ssh|oci):[/\\]([^/])`)

// maskMessage hides the credentials of URLs, and what maskFields hides.
func maskMessage(text string) string {
	return maskFields(secret.MaskURLs(joinedURL.ReplaceAllString(text, "$1://$2")))
}

// maskFields hides the values of secret fields. It keeps the query of a URL, which an edit to paste may need.
func maskFields(text string) string {
	lines := strings.Split(text, "\n")
	safe := make([]string, len(lines))
	for i, line := range lines {
		safe[i], _ = secret.Masked(line, secret.InLine(lines, i), 0)
	}
	return strings.Join(safe, "\n")
}

// kustomizer returns the command that builds a kustomization; nil if there is none.
func kustomizer() []string {
	for _, command := range [][]string{{"kustomize", "build"}, {"kubectl", "kustomize"}} {
		if _, err := exec.LookPath(command[0]); err == nil {
			return command
		}
	}
	return nil
}

// put writes a temporary file, and the directories above it.
func put(name string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	return os.WriteFile(name, data, 0o600)
}
