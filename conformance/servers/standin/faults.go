package standin

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"
)

// Signal sends one to the containers of pods: SIGSTOP and SIGCONT to all their processes, any other to the first, as the kubelet does.
func (c *Cluster) Signal(signal syscall.Signal, pods ...string) {
	for _, pid := range c.processes(pods) {
		syscall.Kill(pid, signal)
		if signal != syscall.SIGSTOP && signal != syscall.SIGCONT {
			continue
		}
		own, _ := os.Readlink(fmt.Sprintf("/proc/%d/ns/pid", pid))
		all, _ := os.ReadDir("/proc")
		for _, entry := range all {
			other, err := strconv.Atoi(entry.Name())
			if space, _ := os.Readlink("/proc/" + entry.Name() + "/ns/pid"); err == nil && own != "" && space == own {
				syscall.Kill(other, signal)
				if signal == syscall.SIGSTOP { // its threads run on until one of them has taken the signal
					Within(10*time.Second, func() bool { return standsStill(other) })
				}
			}
		}
	}
}

// standsStill reports whether no thread of a process is running or can be woken.
func standsStill(pid int) bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", pid))
	return !slices.ContainsFunc(threads, func(name string) bool {
		status, _ := os.ReadFile(name)
		return strings.Contains(string(status), "State:\tR") || strings.Contains(string(status), "State:\tS")
	})
}

func (c *Cluster) processes(pods []string) (pids []int) {
	c.locked(func() {
		for name, p := range c.pods {
			for _, k := range p.containers {
				if k.pid != 0 && slices.Contains(pods, name) {
					pids = append(pids, k.pid)
				}
			}
		}
	})
	return pids
}

// starting reports whether a container of a pod is being started, and has no known process yet.
func (c *Cluster) starting(name string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.pods[name]
	return p != nil && slices.ContainsFunc(p.containers, func(k *container) bool { return k.starting })
}

// Stop ends the containers of pods with a signal, and keeps them down until Resume. The pods keep their addresses.
func (c *Cluster) Stop(signal syscall.Signal, pods ...string) {
	c.T.Helper()
	c.hold(true, pods)
	c.Until("no container is about to start", func() bool { return !slices.ContainsFunc(pods, c.starting) })
	c.Signal(signal, pods...)
	c.Until("the containers have ended", func() bool { return c.processes(pods) == nil })
}

// Resume lets the containers of pods start again.
func (c *Cluster) Resume(pods ...string) { c.hold(false, pods) }

func (c *Cluster) hold(held bool, pods []string) {
	c.locked(func() {
		for _, name := range pods {
			c.held[name] = held
		}
	})
}

// Restarts counts how often the containers of a pod have ended.
func (c *Cluster) Restarts(pod string) (n int) {
	c.locked(func() {
		if p := c.pods[pod]; p != nil {
			for _, k := range p.containers {
				n += int(k.restarts)
			}
		}
	})
	return n
}

// Wipe removes the files of a claim.
func (c *Cluster) Wipe(claim string) {
	c.T.Helper()
	entries, err := os.ReadDir(c.Volume(claim))
	require.NoError(c.T, err)
	for _, entry := range entries {
		require.NoError(c.T, os.RemoveAll(filepath.Join(c.Volume(claim), entry.Name())))
	}
}

// Fill leaves no room on the volume of a claim, until that requests another size.
func (c *Cluster) Fill(claim string) {
	c.T.Helper()
	var is syscall.Statfs_t
	require.NoError(c.T, syscall.Statfs(c.Volume(claim), &is))
	require.NoError(c.T, syscall.Mount("none", c.Volume(claim), "tmpfs", syscall.MS_REMOUNT, fmt.Sprint("nr_blocks=", max(is.Blocks-is.Bfree, 1))))
}

// Isolate drops all that a pod sends or is sent, or ends that. kubectl exec still reaches it.
func (c *Cluster) Isolate(pod string, cut bool) {
	c.T.Helper()
	args := []string{"link", "set", "", "master", "pods"}
	if c.locked(func() { args[2] = c.pods[pod].link }); cut {
		args = append(args[:3], "nomaster")
	}
	require.NoError(c.T, exec.Command("ip", args...).Run())
}
