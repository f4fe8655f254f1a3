package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine"
	"statefulsim/sim/serve/launch"
)

// request METHOD PATH [FILE] sends a request to the server of KUBECONFIG, and prints the status, the warnings and the body.
func request(ts *testscript.TestScript, _ bool, args []string) {
	client, _, err := launch.Find("", ts.Getenv("KUBECONFIG"))
	ts.Check(err)
	body := ""
	if len(args) > 2 {
		body = ts.ReadFile(args[2])
	}
	req, err := http.NewRequest(args[0], client.URL+args[1], strings.NewReader(body))
	ts.Check(err)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "kubectl/v1.37.0")
	resp, err := http.DefaultClient.Do(req)
	ts.Check(err)
	defer resp.Body.Close()
	fmt.Fprintln(ts.Stdout(), resp.Status, resp.Header.Get("Warning"))
	_, err = io.Copy(ts.Stdout(), resp.Body)
	ts.Check(err)
}

// private FILE requires that only the user can read a file.
func private(ts *testscript.TestScript, _ bool, args []string) {
	info, err := os.Stat(ts.MkAbs(args[0]))
	ts.Check(err)
	if info.Mode().Perm() != 0o600 {
		ts.Fatalf("%s has the mode %v", args[0], info.Mode())
	}
}

func TestAsLine(t *testing.T) {
	assert.Equal(t, "kill the primary of mysql", asLine([]string{"kill the primary of mysql"}))
	assert.Equal(t, `patch sts db -p '{"a": 1}' "it's" ''`, asLine([]string{"patch", "sts", "db", "-p", `{"a": 1}`, "it's", ""}))
}

func TestServeSavesASessionThatPanicked(t *testing.T) {
	s, err := scenarios.Parse("a.yaml", []byte("for: 1s\nserved: true\n"), fstest.MapFS{})
	require.NoError(t, err)
	f := serveFlags{journal: launch.Journal{Name: filepath.Join(t.TempDir(), "saved.yaml")}}
	err = f.rescue(&sim.Recording{Scenario: s, Seed: 7}, &engine.Panic{Value: "planted"})
	assert.ErrorContains(t, err, "panic: planted")
	assert.Equal(t, ownFault, exitCode(err))
	text, err := os.ReadFile(f.journal.Name)
	require.NoError(t, err)
	assert.Contains(t, string(text), "--seed 7\n# A bug in sim ended it.")
}
