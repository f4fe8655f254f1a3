package served

import (
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"
)

// Limit is how long anything may take. Only a test that fails waits for it.
const Limit = 90 * time.Second

// Until waits until done reports true. After Limit it ends the test with the text that done returned last.
func Until(t *testing.T, what string, done func() (seen string, ok bool)) {
	t.Helper()
	for start := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		seen, ok := done()
		if ok {
			return
		}
		if time.Since(start) > Limit {
			t.Fatalf("waited in vain until %s:\n%s", what, seen)
		}
	}
}

// Process is a program that runs in the background.
type Process struct {
	cmd   *exec.Cmd
	ended chan struct{}
	err   error // set when ended is closed
	out   output
}

// Background starts a command. It is killed when the test ends.
func Background(t *testing.T, cmd *exec.Cmd) *Process {
	t.Helper()
	p := &Process{cmd: cmd, ended: make(chan struct{})}
	cmd.Stdout, cmd.Stderr = &p.out, &p.out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		p.err = cmd.Wait()
		close(p.ended)
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // it may have ended
		<-p.ended
	})
	return p
}

// Output returns what the process has written so far, to stdout and stderr.
func (p *Process) Output() string {
	p.out.Lock()
	defer p.out.Unlock()
	return p.out.text.String()
}

// Await waits until the process has written a text.
func (p *Process) Await(t *testing.T, text string) {
	t.Helper()
	Until(t, p.cmd.Path+" writes "+text, func() (string, bool) {
		select {
		case <-p.ended:
			if !strings.Contains(p.Output(), text) {
				t.Fatalf("%s has ended (%v) without writing %q:\n%s", p.cmd.Path, p.err, text, p.Output())
			}
		default:
		}
		return p.Output(), strings.Contains(p.Output(), text)
	})
}

// Interrupt does what Ctrl-C does, and returns how the process ended.
func (p *Process) Interrupt(t *testing.T) error {
	t.Helper()
	_ = p.cmd.Process.Signal(os.Interrupt) // it may have ended
	select {
	case <-p.ended:
	case <-time.After(Limit):
		t.Fatalf("%s does not end:\n%s", p.cmd.Path, p.Output())
	}
	return p.err
}

type output struct {
	sync.Mutex
	text strings.Builder
}

func (o *output) Write(p []byte) (int, error) {
	o.Lock()
	defer o.Unlock()
	return o.text.Write(p)
}
