package simtest

import (
	"context"
	"fmt"
	"strings"

	"statefulsim/sim/serve"
)

// Do carries out a line of `sim do`, and returns what that prints. A line is a fault ("crash node-a for 5m", "cut zone zone-b", "stop
// kube-apiserver for 30s", "heal all"), a kubectl command ("delete pod shop-1") or a question ("why shop-0"). It returns when the fault or the
// command has begun. docs/terminal.md lists the lines.
//
// A command reads no files and passes no webhook. To apply a manifest or to test a webhook, write with a client from Config.
func (c *Cluster) Do(line string) string {
	c.t.Helper()
	var reply serve.Reply
	c.call(func() (err error) {
		before := c.disturbed.Swap(true) // a program may notice the fault before Do returns
		if reply, err = c.world.server.Do(context.Background(), serve.Line{Text: line}); err != nil {
			return fmt.Errorf("%s: %w", line, err)
		}
		c.disturbed.Store(before || reply.Step != "")
		return nil
	})
	return strings.Join(reply.Lines, "\n")
}

// Kill kills the process of a pod with SIGKILL. Its kubelet starts it again.
func (c *Cluster) Kill(pod string) {
	c.t.Helper()
	c.Do("kill " + pod)
}

// Crash cuts the power to a node until Heal is called. The target may also be "the node of shop-0" or "zone zone-a".
func (c *Cluster) Crash(target string) {
	c.t.Helper()
	c.Do("crash " + target)
}

// Cut cuts a pod, a node or a zone off the network until Heal is called.
func (c *Cluster) Cut(target string) {
	c.t.Helper()
	c.Do("cut " + target)
}

// Heal ends all faults.
func (c *Cluster) Heal() {
	c.t.Helper()
	c.Do("heal all")
}
