package standin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"
)

type execRequest struct {
	Namespace, Pod, Container string
	Command                   []string
}

// kubectl is the real one, except for exec, which has no kubelet to go through.
func kubectl(args []string) int {
	flags := pflag.NewFlagSet("kubectl", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	namespace, container := flags.StringP("namespace", "n", "default", ""), flags.StringP("container", "c", "", "")
	stdin := flags.BoolP("stdin", "i", false, "")
	var cmd *exec.Cmd
	if flags.Parse(args) != nil || flags.Arg(0) != "exec" || flags.ArgsLenAtDash() != 2 || flags.NArg() < 3 {
		if slices.Contains(args, "-f") && !slices.Contains(args, "--") { // the API here has no schemas
			args = append(args, "--validate=false")
		}
		cmd = exec.Command(os.Getenv("SIM_KUBECTL"), append([]string{"--server", "http://" + apiAt}, args...)...)
		cmd.Stdin = os.Stdin
	} else {
		e, err := askExec(execRequest{*namespace, strings.TrimPrefix(flags.Arg(1), "pod/"), *container, flags.Args()[2:]})
		if err != nil {
			return exitCode(err)
		}
		cmd = exec.Command(e.Args[0], e.Args[1:]...)
		if cmd.Env = e.Env; *stdin {
			cmd.Stdin = os.Stdin
		}
	}
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return exitCode(cmd.Run())
}

func askExec(request execRequest) (e entry, _ error) {
	body, _ := json.Marshal(request)
	answer, err := http.Post("http://"+apiAt+"/exec", "application/json", bytes.NewReader(body))
	if err != nil {
		return e, err
	}
	defer answer.Body.Close()
	if body, _ = io.ReadAll(answer.Body); answer.StatusCode != http.StatusOK {
		return e, errors.New(string(body))
	}
	err = json.Unmarshal(body, &e)
	return e, err
}

func (c *Cluster) serveExec(w http.ResponseWriter, r *http.Request) {
	var asked execRequest
	json.NewDecoder(r.Body).Decode(&asked)
	// A server can answer on its port before its pod has noticed that the container runs.
	Within(time.Minute, func() bool { return !c.starting(asked.Pod) })
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.pods[asked.Pod]
	if p == nil || asked.Namespace != c.Namespace {
		http.Error(w, fmt.Sprintf("pods %q not found", asked.Pod), http.StatusNotFound)
		return
	}
	name := cmp.Or(asked.Container, p.containers[0].Name)
	switch at := slices.IndexFunc(p.containers, func(k *container) bool { return k.Name == name }); {
	case at < 0 || p.containers[at].pid == 0:
		http.Error(w, fmt.Sprintf("unable to upgrade connection: container not found (%q)", name), http.StatusBadRequest)
	case slices.Contains(p.containers[at].image.Lacks, filepath.Base(asked.Command[0])):
		http.Error(w, fmt.Sprintf("%q: executable file not found in $PATH", asked.Command[0]), http.StatusBadRequest)
	default:
		json.NewEncoder(w).Encode(p.enter(p.containers[at], asked.Command))
	}
}

// Sh runs a script in the reader's shell, which has kubectl, and returns all that it prints. Any command that fails ends it.
func (c *Cluster) Sh(script string) (string, error) { return c.sh(script, c.Input) }

func (c *Cluster) sh(script, input string) (string, error) {
	self, _ := os.Executable()
	home := filepath.Join(c.dir, "home")
	os.Mkdir(home, 0o755)
	os.Symlink(self, home+"/kubectl")
	ctx, cancel := context.WithTimeout(c.ctx, 15*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-e", "-o", "pipefail", "-c", script)
	cmd.Dir, cmd.WaitDelay, cmd.Stdin = home, time.Second, strings.NewReader(input)
	cmd.Env = []string{"PATH=" + home + ":/usr/bin", "HOME=" + home, "SIM_KUBECTL=" + Installed("kubectl") + "/bin/kubectl"}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// Must is Sh for a script that has to succeed.
func (c *Cluster) Must(script string) string {
	c.T.Helper()
	out, err := c.Sh(script)
	require.NoError(c.T, err, "%s\n%s", script, out)
	return out
}

// Kubectl is Must for one command in the cluster's namespace.
func (c *Cluster) Kubectl(args string) string {
	c.T.Helper()
	return c.Must("kubectl -n " + c.Namespace + " " + args)
}
