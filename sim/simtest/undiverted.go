package simtest

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptrace"
	"runtime"

	"statefulsim/sim/simtest/internal/patch"
)

// This file keeps programs from the real network while package net is not patched.

// requireSimulatedNetwork ends the test before it starts code that could dial the real network.
func (c *Cluster) requireSimulatedNetwork() {
	c.t.Helper()
	why := c.world.patches.Undiverted
	if why == nil || c.injectedDialer {
		return
	}
	otherwise := "run the test on Linux with amd64 and Go 1.26"
	if errors.Is(why, patch.ErrOff) {
		otherwise = "set " + PatchesVariable + "=net"
	}
	c.t.Fatalf("simtest: a program could reach the real network, because %v.\n"+
		"If your programs dial nothing, or only with the Dial of their rest.Config, set Options.InjectedDialer.\n"+
		"Otherwise %s.", why, otherwise)
}

// programContext returns the root of the contexts of programs and plays. If package net is not patched, a dial with
// such a context fails the test. Package net calls these hooks before it makes a socket, for any protocol.
func (w *world) programContext() context.Context {
	if w.patches.Undiverted == nil {
		return context.Background()
	}
	stop := func(address string) {
		_ = w.refuseDial(address)
		runtime.Goexit() // a hook has no other way to stop the dial
	}
	return httptrace.WithClientTrace(context.Background(), &httptrace.ClientTrace{
		DNSStart:     func(lookup httptrace.DNSStartInfo) { stop(lookup.Host) },
		ConnectStart: func(_, address string) { stop(address) },
	})
}

// refuseDial fails the test, since a program may ignore the error that it returns.
func (w *world) refuseDial(target string) error {
	err := fmt.Errorf("a program tried to reach %s on the real network: use the Dial of its rest.Config", target)
	w.fail("%v", err)
	return err
}

// checkExec refuses exec if package net is not patched, since client-go ignores the Dial of its configuration for that.
func (w *world) checkExec() error {
	if w.patches.Undiverted == nil {
		return nil
	}
	err := fmt.Errorf("exec needs simtest's patches of package net, but %w", w.patches.Undiverted)
	if inBubble() { // an operator would only try again
		w.fail("%v", err)
	}
	return err
}
