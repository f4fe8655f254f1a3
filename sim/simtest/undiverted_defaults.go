package simtest

import (
	"context"
	"net"
	"net/http"
	"os"
	"sync"

	"statefulsim/sim/simtest/internal/patch"
)

// This file guards http.DefaultTransport and net.DefaultResolver, which programs use without their context.

// These fields have no locks, so setting and restoring them for each cluster would race with parallel tests. The guards
// stay instead, and pass on every dial that does not come from a cluster without patches.
func init() {
	if transport, is := http.DefaultTransport.(*http.Transport); is && transport.DialContext != nil {
		transport.DialContext = guarded(transport.DialContext, "")
	}
	guardResolver(net.DefaultResolver)
}

func guardResolver(r *net.Resolver) {
	if r.Dial == nil {
		r.Dial = new(net.Dialer).DialContext
	}
	r.Dial = guarded(r.Dial, "the DNS server ")
	// The system's resolver ignores Dial. Go's can give other answers to the whole process, so it is not always chosen.
	if patch.Mode(os.Getenv(PatchesVariable)) == patch.Off {
		r.PreferGo = true
	}
}

type dialFunc = func(ctx context.Context, network, address string) (net.Conn, error)

// guarded returns a dial that fails the test where it would lead a program to the real network. The failure has the
// label before the address.
func guarded(dial dialFunc, label string) dialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if w := around(); w != nil && w.patches.Undiverted != nil {
			return nil, w.refuseDial(label + address)
		}
		return dial(ctx, network, address)
	}
}

// prepareLookups makes a lookup that sends nothing. Package net makes global channels in its first lookup. If a program
// made that one, they would belong to its bubble, and the next lookup from elsewhere would end the process.
var prepareLookups = sync.OnceFunc(func() {
	refuse := func(context.Context, string, string) (net.Conn, error) { return nil, errRefused }
	offline := net.Resolver{PreferGo: true, Dial: refuse}
	_, _ = offline.LookupHost(context.Background(), "localhost")
})
