package served

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// Server is a running sim serve.
type Server struct {
	*Process
	Home       string // the home directory of the server and its clients
	Kubeconfig string
	Session    string // the scenario that the server writes when it stops
}

// Start starts sim serve on a free port, and returns when it answers.
func Start(t *testing.T, sim string, args ...string) *Server {
	t.Helper()
	home := t.TempDir()
	s := &Server{Home: home, Kubeconfig: filepath.Join(home, "kubeconfig"), Session: filepath.Join(home, "session.yaml")}
	s.Process = Background(t, s.Command(sim, append([]string{"serve", "--kubeconfig", s.Kubeconfig, "--save", s.Session}, args...)...))
	s.Await(t, "KUBECONFIG=")
	return s
}

// Command returns a command that knows this server and no other cluster.
func (s *Server) Command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + s.Home, "TMPDIR=" + s.Home, "KUBECONFIG=" + s.Kubeconfig}
	return cmd
}

var (
	replayed = regexp.MustCompile(`The replay gave the same trace: ([0-9a-f]+)`)
	broken   = regexp.MustCompile(`BROKEN: invariant ([a-z-]+)`)
)

// Stop ends the session. The test fails unless the server then replays it to the same hash, which Stop returns. It also fails if an invariant
// other than mayBreak did not hold.
func (s *Server) Stop(t *testing.T, mayBreak ...string) (hash string) {
	t.Helper()
	err := s.Interrupt(t)
	breaches := broken.FindAllStringSubmatch(s.Output(), -1)
	excused := len(breaches) > 0 && s.cmd.ProcessState.ExitCode() == 1 &&
		!slices.ContainsFunc(breaches, func(b []string) bool { return !slices.Contains(mayBreak, b[1]) })
	found := replayed.FindStringSubmatch(s.Output())
	if err != nil && !excused || found == nil {
		t.Fatalf("sim serve did not end well (%v):\n%s", err, s.Output())
	}
	return found[1]
}
