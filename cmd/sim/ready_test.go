//go:build linux

package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"statefulsim/sim/simtest/heavy"
)

// The ready parts of docs/ci run here as their hosts would run them: in a shallow clone, with sim from an archive.

// awkward is the directory of the manifests. A shell that read its name would leave a file behind.
const awkward = "k8s $(touch read) *"

const twoServers = `apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.27"}]
`

const blockingBudget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
`

// job is a machine of a CI system, with the clone of a change that blocks drains.
type job struct {
	*testing.T
	dir        string
	base, head string // commits
	dist       string // the directory of the packages
	packages   string // their URL
}

func newJob(t *testing.T) *job {
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar"} {
		if _, err := exec.LookPath(tool); err != nil && !heavy.All() {
			t.Skip(err)
		}
	}
	j := &job{T: t, dir: t.TempDir(), dist: t.TempDir()}
	sim, err := exec.LookPath("sim")
	require.NoError(t, err)
	out, code := j.shell(`
		git init -q origin && cd origin && mkdir "$DIR"
		commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm "$1" && git rev-parse HEAD; }
		echo "$SERVERS" >"$DIR/web.yaml" && commit base
		echo "$BUDGET" >"$DIR/budget.yaml" && commit change
		git clone -q --depth=1 "file://$PWD" ../clone
		cd "$DIST" && mkdir -p p/bin && ln -s "$SIM" p/bin/sim && tar -czf "$ARCHIVE" p
		echo other >"kubectl-$ARCHIVE" && sha256sum ./*.gz | sed 's|\./||' >SHA256SUMS`,
		"DIR="+awkward, "SERVERS="+twoServers, "BUDGET="+blockingBudget, "DIST="+j.dist, "SIM="+sim, "ARCHIVE="+archiveName)
	require.Zero(t, code, out)
	j.base, j.head, _ = strings.Cut(strings.TrimSpace(out), "\n")
	j.dir = filepath.Join(j.dir, "clone")
	server := httptest.NewServer(http.FileServer(http.Dir(j.dist)))
	t.Cleanup(server.Close)
	j.packages = server.URL
	return j
}

const archiveName = "sim_1.2.0_linux_" + runtime.GOARCH + ".tar.gz"

// shell runs a script without sim on the path, and returns what it printed and its exit code.
func (j *job) shell(script string, env ...string) (string, int) {
	cmd := exec.Command("bash", "-eo", "pipefail", "-c", script)
	cmd.Dir, cmd.Env = j.dir, append([]string{"PATH=" + withoutSim(), "TMPDIR=" + j.TempDir()}, env...)
	out, err := cmd.CombinedOutput()
	if ended := new(exec.ExitError); !errors.As(err, &ended) {
		require.NoError(j, err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

func withoutSim() string {
	var dirs []string
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		if _, err := os.Stat(filepath.Join(dir, "sim")); err != nil {
			dirs = append(dirs, dir)
		}
	}
	return strings.Join(dirs, ":")
}

func (j *job) read(name string) string {
	if !filepath.IsAbs(name) {
		name = filepath.Join(j.dir, name)
	}
	data, err := os.ReadFile(name)
	require.NoError(j, err)
	return string(data)
}

// spoil changes the archive behind its checksum.
func (j *job) spoil() {
	require.NoError(j, os.WriteFile(filepath.Join(j.dist, archiveName), []byte("other"), 0o644))
}

func (j *job) checksum() string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(j.read(filepath.Join(j.dist, "SHA256SUMS")))))
}

func readYAML(t testing.TB, name string, into any) {
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(data, into))
}

func TestGitLabJob(t *testing.T) {
	var file map[string]struct {
		Variables map[string]string
		Script    []string
	}
	readYAML(t, "../../docs/ci/gitlab.yml", &file)
	j := newJob(t)
	run := func(env ...string) (string, int) {
		var all []string
		for name, value := range file[".sim-check"].Variables {
			all = append(all, name+"="+value)
		}
		all = append(all, "SIM_MANIFESTS="+awkward, "SIM_ARGUMENTS=--drills=drain\n", "SIM_PACKAGES="+j.packages+"/")
		return j.shell(strings.Join(file[".sim-check"].Script, "\n"), append(all, env...)...)
	}

	out, code := run("CI_MERGE_REQUEST_DIFF_BASE_SHA=" + j.base)
	assert.Equal(t, 1, code, out)
	assert.Contains(t, out, "budget-blocks")
	assert.Contains(t, j.read("sim-check.xml"), "<failure")
	assert.NoFileExists(t, filepath.Join(j.dir, "read"))

	out, code = run("CI_MERGE_REQUEST_DIFF_BASE_SHA="+j.base, "CI_MERGE_REQUEST_TARGET_BRANCH_SHA="+j.head)
	assert.Zero(t, code, "the target has the budget already: %s", out)

	j.spoil()
	out, code = run()
	assert.Equal(t, 2, code, out)
	assert.Contains(t, out, archiveName+": FAILED")
}

func TestPreCommitHook(t *testing.T) {
	var hooks []struct {
		Entry         string
		PassFilenames *bool `json:"pass_filenames"`
	}
	readYAML(t, "../../.pre-commit-hooks.yaml", &hooks)
	require.Len(t, hooks, 1)
	assert.Equal(t, new(false), hooks[0].PassFilenames, "the files of a commit are only a part of the manifests")
	j := newJob(t)
	out, code := j.shell(`PATH=$BIN:$PATH; git rm -q "$DIR/budget.yaml"; `+hooks[0].Entry+` "$DIR" --against HEAD --drills drain`, "DIR="+awkward, "BIN="+j.dist+"/p/bin")
	assert.Zero(t, code, out)
	assert.Contains(t, out, "drain")
}
