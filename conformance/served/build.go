// Package served starts sim serve as a process, and runs real clients against it. A client sees nothing of the user's: no kubeconfig, no home
// directory, and no variables except PATH.
package served

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Build builds the program in a directory, which may belong to another module, and returns its path.
func Build(t *testing.T, dir, ldflags string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), filepath.Base(dir))
	build := exec.Command("go", "build", "-ldflags=-s -w "+ldflags, "-o", program, ".")
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", dir, err, out)
	}
	return program
}

// Sim returns the program that SIM_PROGRAM names, or else builds sim. Like Kubectl, it is for the tests of a package directly below conformance.
func Sim(t *testing.T) string {
	t.Helper()
	if program := Named(t, "SIM_PROGRAM"); program != "" {
		return program
	}
	return Build(t, "../../cmd/sim", "")
}

// Kubectl returns the program that SIM_KUBECTL names, or else builds kubectl.
func Kubectl(t *testing.T) string {
	t.Helper()
	if program := Named(t, "SIM_KUBECTL"); program != "" {
		return program
	}
	return Build(t, "../clients/kubectl", "-X k8s.io/component-base/version.gitVersion=v1.37.2") // "kubectl version" fails without one
}

// Named returns the absolute path of the program that a variable names, or "" if it is not set.
func Named(t *testing.T, variable string) string {
	t.Helper()
	name := os.Getenv(variable)
	if name == "" {
		return ""
	}
	program, err := exec.LookPath(name)
	if err == nil {
		program, err = filepath.Abs(program)
	}
	if err != nil {
		t.Fatalf("%s: %v", variable, err)
	}
	return program
}
