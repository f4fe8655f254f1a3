package script

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/sim/internal/workload"
)

// Scripts do the same in the small shell as in the shells of this computer: they print the same and exit with the same status. The drawn ones
// are the same each time.
func TestAsRealShells(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the programs of other systems print other texts")
	}
	idioms, err := os.ReadFile("testdata/idioms.sh")
	require.NoError(t, err)
	for _, name := range []string{"sh", "bash"} {
		t.Run(name, func(t *testing.T) {
			program, err := exec.LookPath(name)
			if err != nil && os.Getenv("SIM_MUST_TEST") == "" {
				t.Skip(err)
			}
			require.NoError(t, err)
			var texts []string
			for text := range strings.SplitSeq(string(idioms), "\n----\n") {
				if name == "bash" || !strings.HasPrefix(text, "#bash\n") {
					texts = append(texts, text)
				}
			}
			drawn := rapid.Custom(func(t *rapid.T) string { return drawScript(t, name == "bash") })
			for seed := range 50 {
				texts = append(texts, drawn.Example(seed))
			}
			for _, text := range texts {
				wantOut, wantStatus := real(t, program, text)
				out, status, guess := small(t, name, text)
				if wantOut != out || wantStatus != status || guess {
					t.Errorf("%s -c '%s'\n%s prints %q, status %d; the small shell prints %q, status %d, which is a guess: %v", name, text, name, wantOut, wantStatus, out, status, guess)
				}
			}
		})
	}
}

// real runs a script in a real shell, in an empty directory.
func real(t testing.TB, program, text string) (out string, status int) {
	dir, err := os.MkdirTemp("", "")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	c := exec.CommandContext(ctx, program, "-c", text)
	c.Dir, c.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C"}
	var printed bytes.Buffer
	c.Stdout = &printed
	var failed *exec.ExitError
	if err := c.Run(); err != nil && !errors.As(err, &failed) {
		t.Fatal(err)
	}
	return printed.String(), c.ProcessState.ExitCode()
}

// small runs it in the shell of this package.
func small(t testing.TB, name, text string) (out string, status int, guess bool) {
	dir, err := os.MkdirTemp("", "")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	if err := os.Mkdir(filepath.Join(dir, "tmp"), 0o755); err != nil {
		t.Fatal(err)
	}
	none := func(string) (string, bool) { return "", false }
	p := &Program{Plain: workload.Plain{Host: &host{dir: dir}}, env: Environment{Vars: none, File: none}, dir: "/tmp"}
	s := newSession(p)
	s.out[1] = &output{}
	ended := false
	c := &call{session: s, name: name, args: []string{"-c", text}}
	c.begin(func() { ended = true })
	if !ended {
		t.Fatalf("the small shell does not end: %s", text)
	}
	return string(s.out[1].data), s.status, s.guess
}

// scripts draws a script: what people write in start commands, probes and Jobs, with a fondness for set -e.
type scripts struct {
	t         *rapid.T
	bash      bool
	left      int // how many more commands it may have
	loops     int
	functions int // that can be called
	inside    bool
	counters  int
}

func drawScript(t *rapid.T, bash bool) string {
	s := &scripts{t: t, bash: bash, left: 14}
	var b strings.Builder
	if s.chance(2) {
		b.WriteString(s.pick("set -e", "set -eu", "set -ex", "set -u") + "\n")
	}
	if s.bash && s.chance(3) {
		b.WriteString("set -o pipefail\n")
	}
	if s.chance(8) && !strings.Contains(b.String(), "u") {
		b.WriteString("trap 'echo ends $?' EXIT\n")
	}
	for s.functions < 2 && s.chance(2) {
		s.inside = true
		body := s.list()
		s.inside = false
		fmt.Fprintf(&b, "f%d() {\n%s\n}\n", s.functions, body)
		s.functions++
	}
	b.WriteString(s.list() + "\n" + s.list())
	if s.chance(2) {
		b.WriteString("\necho end $?")
	}
	return "unset a b c\n" + b.String()
}

// chance is true once in n times.
func (s *scripts) chance(n int) bool { return rapid.IntRange(0, n-1).Draw(s.t, "chance") == n-1 }

func (s *scripts) pick(of ...string) string { return rapid.SampledFrom(of).Draw(s.t, "pick") }

// list draws commands.
func (s *scripts) list() string {
	all := []string{s.statement()}
	for s.left > 0 && s.chance(2) {
		all = append(all, s.statement())
	}
	return strings.Join(all, s.pick("\n", "; "))
}

// statement draws a command, or several that are joined.
func (s *scripts) statement() string {
	if s.left--; s.left < 0 {
		return s.simple()
	}
	switch rapid.IntRange(0, 16).Draw(s.t, "statement") {
	case 0, 1:
		return s.statement() + " && " + s.statement()
	case 2, 3:
		return s.statement() + " || " + s.statement()
	case 4:
		return "! " + s.command()
	case 5:
		return s.command() + " | " + s.pick("cat", "{ cat; "+s.simple()+"; }", "{ read a; cat; "+s.simple()+"; }")
	case 6:
		return "if " + s.list() + "; then " + s.list() + s.pick("", "; else "+s.list(), "; elif "+s.statement()+"; then "+s.list()) + "; fi"
	case 7:
		return s.command()
	default:
		return s.simple()
	}
}

// command draws one command, which can be a compound.
func (s *scripts) command() string {
	if s.left--; s.left < 0 {
		return s.simple()
	}
	switch rapid.IntRange(0, 8).Draw(s.t, "command") {
	case 0:
		return "{ " + s.list() + "; }"
	case 1:
		return "( " + s.list() + " )"
	case 2:
		return "for a in " + s.words() + "; do " + s.loop() + "; done"
	case 3:
		s.counters++
		i := fmt.Sprint("i", s.counters)
		condition := s.pick("[ $"+i+" -le 3 ]", "[ $"+i+" -ne 3 ]")
		word := s.pick("while ", "until ! ")
		return "{ " + i + "=0; " + word + "{ " + i + "=$((" + i + "+1)); " + condition + "; }; do " + s.loop() + "; done; }"
	case 4:
		return "case " + s.word() + " in " + s.pick("x*", "*y", "'x y'", "?") + ") " + s.list() + ";; " + s.pick("[0-9]|ab", "$b", `"$a"`) + ") " + s.list() + ";; " + s.pick("", "*) "+s.simple()+";; ") + "esac"
	default:
		return s.simple()
	}
}

func (s *scripts) loop() string {
	s.loops++
	defer func() { s.loops-- }()
	return s.list()
}

// simple draws a command without others in it, except for those in $(…).
func (s *scripts) simple() string {
	all := []string{"true", "false", "echo " + s.words(), "echo " + s.words(), "echo $?", s.name() + "=" + s.word(), s.test(), s.test(), "(exit 3)", ":"}
	switch rapid.IntRange(0, 12).Draw(s.t, "more") {
	case 0:
		all = append(all, "exit "+s.pick("", "0", "4"))
	case 1:
		all = append(all, "set "+s.pick("-e", "+e", "-- "+s.words()), `printf '%s,' `+s.words(), "shift 2>/dev/null || true")
	case 2:
		all = append(all, "export "+s.name()+"="+s.quoted(), "unset "+s.name(), "eval "+s.pick("'false; echo e'", "'a=1 b=$a'", `"exit 5"`))
	case 3:
		all = append(all, "{ read "+s.name()+" b <<E\n"+s.pick("x y z", "${a-}", "")+"\nE\n}", "{ cat <<'E'\n$a `b`\nE\n}")
	case 4:
		all = append(all, "echo "+s.word()+" > f; cat f", "cat missing 2>/dev/null", "echo x >> f; wc -l < f")
	}
	if s.functions > 0 {
		all = append(all, "f0 "+s.words(), fmt.Sprintf("f%d", s.functions-1))
	}
	if s.loops > 0 {
		all = append(all, "break", "continue")
	}
	if s.inside {
		all = append(all, "return", "return 2", `echo "$@"`)
		if s.bash {
			all = append(all, "local a="+s.quoted())
		}
	}
	if s.bash {
		all = append(all, "[[ "+s.word()+s.pick(" == ", " != ", " =~ ")+s.pick("x*", "y", `"$a"`)+" ]]", "[[ "+s.quoted()+` =~ ^([a-z]+)-?([0-9]*)$ ]] && echo "${BASH_REMATCH[1]-}.${BASH_REMATCH[2]-}"`,
			"false | true; echo ${PIPESTATUS[*]}", "(( "+s.number()+" ))", "[[ -n $a && ${#b} -eq 0 ]]")
	}
	return s.pick(all...)
}

func (s *scripts) test() string {
	switch rapid.IntRange(0, 3).Draw(s.t, "test") {
	case 0:
		return "[ " + s.pick("-n", "-z", "!") + " " + s.quoted() + " ]"
	case 1:
		return "[ " + s.quoted() + s.pick(" = ", " != ") + s.quoted() + " ]"
	case 2:
		return "test " + s.number() + s.pick(" -eq ", " -lt ", " -ge ") + "1"
	default:
		return "[ -f f ]"
	}
}

func (s *scripts) name() string { return s.pick("a", "b", "c") }

func (s *scripts) number() string {
	return s.pick("0", "1", "$((2*3-5))", "$((1<2))", "$#", "$((7%4))")
}

func (s *scripts) words() string {
	all := s.word()
	for s.chance(2) {
		all += " " + s.word()
	}
	return all
}

// quoted draws a word that is exactly one argument.
func (s *scripts) quoted() string {
	return `"` + s.pick("x", "x y", "ab-12", "", "$a", "${b:-d}", "$(echo q)") + `"`
}

func (s *scripts) word() string {
	n := s.name()
	all := []string{"x", "'x y'", "ab-12", "$" + n, `"$` + n + `"`, "${" + n + ":-x-3}", "${" + n + "-}", "${" + n + "##*-}", "${" + n + "%-*}", "${#" + n + "}", "${" + n + ":+set}", "$((1+2))", `"$@"`, "$#",
		`"${` + n + `:-x  y}"`, "$(echo p; false)", "`echo r`", "$(echo 1 2)"}
	if s.bash {
		all = append(all, "${"+n+"/x/z}", "${"+n+"//-/_}", "${"+n+":0:1}", "${"+n+"^^}", "{1..3}")
	}
	return s.pick(all...)
}
