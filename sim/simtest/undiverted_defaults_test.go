package simtest

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestTheGuardsStopDialsWithoutTheProgramsContext(t *testing.T) {
	t.Setenv(PatchesVariable, "off")
	machine := untouchedListener(t)
	clone := &http.Client{Transport: http.DefaultTransport.(*http.Transport).Clone()}
	// Even if its guard is broken, this resolver asks only the listener.
	resolver := &net.Resolver{Dial: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("tcp", machine)
	}}
	guardResolver(resolver)
	require.True(t, resolver.PreferGo)
	byName := net.Dialer{Resolver: resolver}
	for _, test := range []struct {
		name, target string
		dial         func()
	}{
		{"http.Get", machine, func() { _, _ = http.Get("http://" + machine) }},
		{"a clone", machine, func() { _, _ = clone.Get("https://" + machine) }},
		{"the default resolver", "the DNS server " + machine, func() {
			_, _ = net.DefaultResolver.Dial(context.Background(), "tcp", machine)
		}},
		{"a name", "the DNS server", func() { _, _ = byName.Dial("tcp", "db.invalid:80") }},
		{"a lookup in the next cluster", "the DNS server", func() {
			_, _ = resolver.LookupHost(context.Background(), "db.invalid")
		}},
	} {
		assert.Contains(t, failure(t, func(t testing.TB) {
			c := injected.Start(t)
			c.Go("operator", func(ctx context.Context, _ *rest.Config) error {
				test.dial()
				<-ctx.Done()
				return nil
			})
			c.Run(time.Second)
		}), "tried to reach "+test.target, test.name)
	}
}

func TestTheGuardsLetOtherGoroutinesPass(t *testing.T) {
	t.Setenv(PatchesVariable, "off")
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	server.Config.SetKeepAlivesEnabled(false) // so that each request dials
	reach := func() {
		if resp, err := http.Get(server.URL); assert.NoError(t, err) {
			resp.Body.Close()
		}
		conn, err := net.DefaultResolver.Dial(t.Context(), "tcp", server.Listener.Addr().String())
		if assert.NoError(t, err) {
			conn.Close()
		}
	}
	var parallel sync.WaitGroup
	defer parallel.Wait()
	parallel.Go(reach)
	c := injected.Start(t)
	reach()
	c.End()
	reach()
}
