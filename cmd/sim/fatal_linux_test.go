//go:build amd64 || arm64

package main

import (
	"bufio"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

// plantedDeath is the environment variable that makes the command die when it starts: "main" or "worker", a space, and one of deaths.
const plantedDeath = "SIM_TEST_DEATH"

var deaths = map[string]func(){
	"panic":     func() { panic("planted") },
	"goroutine": func() { go panic("planted"); time.Sleep(time.Hour) },
	"fatal":     func() { new(sync.Mutex).Unlock() },
	"memory":    func() { os.Stdout.Write(make([]byte, 1<<47)[:0]) },
	"stack":     func() { debug.SetMaxStack(1 << 20); os.Exit(deeper(0)) },
	"killed":    func() { _ = syscall.Kill(os.Getpid(), syscall.SIGKILL); time.Sleep(time.Hour) },
}

func deeper(n int) int {
	if n < 0 {
		return 0
	}
	return deeper(n+1) + 1
}

func init() {
	if who, how, _ := strings.Cut(os.Getenv(plantedDeath), " "); how != "" && (who == "worker") == slices.Contains(os.Args, asWorker) {
		cobra.OnInitialize(deaths[how])
	}
}

// dies runs the command with a planted death, and requires the report of a bug.
func dies(t *testing.T, death, says string, args ...string) {
	t.Helper()
	cmd := exec.Command("sim", args...)
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), plantedDeath+"="+death)
	out, _ := cmd.CombinedOutput()
	require.Equal(t, ownFault, cmd.ProcessState.ExitCode(), "%s: %s", death, out)
	require.Regexp(t, says, string(out))
	require.Equal(t, 1, strings.Count(string(out), "This is a bug in sim"), "%s", out)
	require.Contains(t, string(out), "command: sim "+args[0])
}

func TestEveryDeathIsOurFault(t *testing.T) {
	manifest, err := filepath.Abs("testdata/files/web-manifest.yaml")
	require.NoError(t, err)
	for how, says := range map[string]string{
		"panic": "planted", "goroutine": "planted", "fatal": "unlocked mutex", "stack": "stack overflow", "killed": "killed",
		"memory": "out of memory|address space collisions for -race mode",
	} {
		if how != "killed" { // the shell reports that
			dies(t, "main "+how, says, "version")
		}
		dies(t, "worker "+how, says, "check", manifest, "--drills", "drain")
	}
	for _, args := range [][]string{
		{"explore", "primary-crash", "--seeds", "9", "--workers", "1"}, {"sweep", "primary-crash"}, {"learn", "--site", "site"},
	} {
		dies(t, "worker killed", "killed", args...)
	}
}

// The signal that the runtime ends with still shows the stacks if it comes from outside.
func TestAbortedServer(t *testing.T) {
	var said bytes.Buffer
	cmd := exec.Command("sim", "serve", "--no-save", "--kubeconfig", "kc")
	cmd.Dir, cmd.Stderr = t.TempDir(), &said
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	_, err = bufio.NewReader(out).ReadString('\n')
	require.NoError(t, err)
	require.NoError(t, cmd.Process.Signal(syscall.SIGABRT))
	require.EqualError(t, cmd.Wait(), "exit status "+strconv.Itoa(ownFault))
	require.Contains(t, said.String(), "goroutine 1 ")
	require.Contains(t, said.String(), "command: sim serve")
}
