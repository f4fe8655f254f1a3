// Package standin runs the StatefulSets of a scenario with real servers, so that a test can type what sim prints.
//
// It stands in for Kubernetes: a small API for the real kubectl, the StatefulSet controller, a kubelet and DNS. Each container is a process
// with its own files, and each pod has its own network namespace with a loopback address. The test itself runs in a namespace that has no
// way out, so no server can call home or be reached, and all end with the test. Linux only.
package standin

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
)

const (
	gateway = "127.10.0.1" // the test's own address, with DNS
	apiAt   = "127.0.0.1:6443"
	inside  = "SIM_STANDIN" // the folder of a test process that is in its namespaces
)

// Main is the TestMain of a package that uses Start. Such a package runs one cluster at a time.
func Main(m *testing.M) {
	switch {
	case filepath.Base(os.Args[0]) == "kubectl":
		os.Exit(kubectl(os.Args[1:]))
	case os.Getenv(inside) == "":
		os.Exit(isolate())
	}
	if out, err := exec.Command("sh", "-ec", network).CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "setting up the network of the pods: %v\n%s", err, out)
		os.Exit(1)
	}
	code := m.Run()
	if err := untyped(); code == 0 && err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// lo keeps only 127.0.0.1, so that the other loopback addresses can belong to pods.
const narrowLoopback = `ip link set lo up; ip addr del 127.0.0.1/8 dev lo; ip addr add 127.0.0.1/32 dev lo
echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet; echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
`

const network = narrowLoopback + `ip link add pods type bridge; ip addr add ` + gateway + `/16 dev pods scope global; ip link set pods up
mount -t tmpfs none "$` + inside + `"; cd "$` + inside + `"; touch resolv.conf; mount --bind resolv.conf /etc/resolv.conf`

// isolate runs the tests again in namespaces of their own.
func isolate() int {
	self, _ := os.Executable()
	scratch, err := os.MkdirTemp("", "standin")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(scratch)
	program, err := simProgram(scratch + "-sim")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.Remove(scratch + "-sim")
	args := []string{"--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child"}
	if os.Geteuid() != 0 {
		args = append(args, "--map-root-user")
	}
	runtime.LockOSThread() // Pdeathsig goes by the thread
	// A shell is the first process, since it reaps orphans. One of a killed probe would otherwise keep its container from ending.
	cmd := exec.Command("unshare", append(append(args, "sh", "-c", `"$@"; exit $?`, "sh", self), os.Args[1:]...)...)
	cmd.Env = append(os.Environ(), inside+"="+scratch, "SIM_PROGRAM="+program, "PATH="+os.Getenv("PATH")+":/usr/sbin:/sbin")
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = os.Stdout, os.Stderr, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return exitCode(cmd.Run())
}

// simProgram returns the program that SIM_PROGRAM names, or else builds sim.
func simProgram(into string) (string, error) {
	if program := os.Getenv("SIM_PROGRAM"); program != "" {
		return filepath.Abs(program)
	}
	build := exec.Command("go", "build", "-o", into, "./cmd/sim")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building sim: %w\n%s", err, out)
	}
	return into, nil
}

// root is that of the project, from a package of tests.
const root = "../../.."

func exitCode(err error) int {
	var exit *exec.ExitError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &exit):
		return max(exit.ExitCode(), 1)
	}
	fmt.Fprintln(os.Stderr, err)
	return 1
}

// installed is the folder into which the script install puts each server.
func installed() string {
	cache, _ := os.UserCacheDir()
	return filepath.Join(cache, "sim-servers")
}
