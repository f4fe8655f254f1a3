// Package clients runs real clients against sim serve: kubectl, an operator, Helm and k9s.
package clients

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"statefulsim/conformance/served"
)

const (
	mysql    = "../../scenarios/manifests/mysql.yaml"
	operator = "../../docs/operator"
	timeout  = "--timeout=90s"
)

// session is a server, and what the commands pass on to each other.
type session struct {
	*testing.T // of the command that runs
	whole      *testing.T
	server     *served.Server
	programs   map[string]string
	watch      *served.Process
	read       int // how much of the watch's output has been checked
}

// commands depend on each other, so they run in this order.
var commands = []struct {
	name string
	run  func(*session)
}{
	{"version", (*session).version},
	{"apply", (*session).apply},
	{"rollout status", (*session).rolloutStatus},
	{"get -w", (*session).startWatch},
	{"get all", (*session).getAll},
	{"describe", (*session).describe},
	{"explain", (*session).explain},
	{"scale", (*session).scale},
	{"set image", (*session).setImage},
	{"rollout undo", (*session).undo},
	{"delete pod", (*session).deletePod},
	{"drain", (*session).drain},
	{"logs", (*session).logs},
	{"patch", (*session).jsonPatch},
	{"patch a subresource", (*session).patchScale},
	{"edit", (*session).edit},
	{"apply --server-side", (*session).applyServerSide},
	{"apply --dry-run", (*session).dryRun},
	{"unknown field", (*session).unknownField},
	{"get in pages", (*session).pages},
	{"definition", (*session).define},
	{"operator", (*session).operate},
	{"delete an owner", (*session).deleteOwner},
	{"helm", (*session).helm},
	{"k9s", (*session).k9s},
}

// The commands work, and another process replays what they did to the same hash.
func TestClients(t *testing.T) {
	sim := served.Sim(t)
	s := &session{whole: t, programs: map[string]string{"kubectl": served.Kubectl(t), "operator": served.Build(t, operator, "")}}
	s.server = served.Start(t, sim, "testdata/world.yaml", "--speed", "50x")
	for _, c := range commands {
		if !t.Run(c.name, func(t *testing.T) { s.T = t; c.run(s) }) {
			t.Fatalf("sim serve:\n%s", s.server.Output())
		}
	}
	t.Run("replay", func(t *testing.T) {
		s.T = t
		hash := s.server.Stop(t)
		s.has(s.must(s.server.Command(sim, "run", s.server.Session, "--format", "json")), hash)
	})
}

// command returns a client's command, whose arguments are the words of a line, and then more.
func (s *session) command(program, line string, more ...string) *exec.Cmd {
	return s.server.Command(s.programs[program], append(strings.Fields(line), more...)...)
}

// must runs a command that has to succeed without a complaint, and returns its output.
func (s *session) must(cmd *exec.Cmd) string {
	s.Helper()
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		s.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	if complaint.MatchString(stderr.String()) {
		s.Errorf("%s complains:\n%s", cmd, &stderr)
	}
	return string(out)
}

// complaint matches the warnings and errors that client-go logs and then carries on.
var complaint = regexp.MustCompile(`(?m)^[WE]\d{4} `)

func (s *session) kubectl(line string, more ...string) string {
	s.Helper()
	return s.must(s.command("kubectl", line, more...))
}

// refused runs a command of kubectl that has to fail, and returns what it says.
func (s *session) refused(line string, more ...string) string {
	s.Helper()
	out, err := s.command("kubectl", line, more...).CombinedOutput()
	if err == nil {
		s.Fatalf("kubectl %s succeeds:\n%s", line, out)
	}
	return string(out)
}

// field returns what a JSONPath finds in an object.
func (s *session) field(object, path string) string {
	s.Helper()
	return s.kubectl("get "+object, "-o=jsonpath={"+path+"}")
}

// has checks that a text matches each pattern. ^ and $ stand for the ends of lines.
func (s *session) has(text string, patterns ...string) {
	s.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).MatchString(text) {
			s.Fatalf("%q is not in:\n%s", pattern, text)
		}
	}
}

func (s *session) equal(got, want string) {
	s.Helper()
	if got != want {
		s.Fatalf("got %q, want %q", got, want)
	}
}

// changed writes a copy of the manifests of MySQL with another text in place of "replicas: 3".
func (s *session) changed(replicas string) (file string) {
	s.Helper()
	text, err := os.ReadFile(mysql)
	if err != nil {
		s.Fatal(err)
	}
	s.has(string(text), "^  replicas: 3$")
	return s.write("changed.yaml", strings.Replace(string(text), "replicas: 3", replicas, 1))
}

// write writes a file below the clients' home directory.
func (s *session) write(name, text string) (file string) {
	s.Helper()
	file = filepath.Join(s.server.Home, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		s.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		s.Fatal(err)
	}
	return file
}

// optional finds a program by a variable or on the PATH, or else skips the command.
func (s *session) optional(program, variable string) {
	s.Helper()
	path := served.Named(s.T, variable)
	if path == "" {
		path, _ = exec.LookPath(program)
	}
	if path == "" {
		s.Skipf("%s is not on the PATH, and %s does not name it", program, variable)
	}
	s.programs[program] = path
}
