//go:build unix

package serve

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// BenchmarkRequests sends requests from 8 clients over 127.0.0.1. The clients share the process and its one processor with the server, so their
// work counts too: "/cpu-s" is a lower bound for the server alone.
func BenchmarkRequests(b *testing.B) {
	const clients = 8
	patch := func(path, body string) string {
		return fmt.Sprintf("PATCH %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/merge-patch+json\r\nContent-Length: %d\r\n\r\n%s", path, len(body), body)
	}
	for _, c := range []struct {
		name    string
		request func(n int64) string
	}{
		{"list-pods", func(int64) string { return "GET " + pods + " HTTP/1.1\r\nHost: localhost\r\n\r\n" }},
		{"patch-configmap", func(n int64) string { return patch(configMaps+"/a", fmt.Sprintf(`{"data":{"n":"%d"}}`, n)) }},
		{"patch-statefulset", func(n int64) string {
			return patch("/apis/apps/v1/namespaces/default/statefulsets/db", fmt.Sprintf(`{"metadata":{"annotations":{"n":"%d"}}}`, n))
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			u := onSocket(b, database, time.Minute, Options{Limits: Limits{WriteRate: 1 << 30}})
			u.create("a")
			require.NoError(b, u.server.live.SetSpeed(1))
			var sent atomic.Int64
			var all sync.WaitGroup
			before := cpuTime(b)
			b.ResetTimer()
			for range clients {
				all.Go(func() { assert.NoError(b, hammer(u.URL, &sent, int64(b.N), c.request)) })
			}
			all.Wait()
			b.StopTimer()
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "requests/s")
			b.ReportMetric(float64(b.N)/(cpuTime(b)-before).Seconds(), "requests/cpu-s")
		})
	}
}

// hammer sends requests over one connection, until all clients together have sent so many.
func hammer(server string, sent *atomic.Int64, total int64, request func(n int64) string) error {
	conn, err := net.Dial("tcp", strings.TrimPrefix(server, "http://"))
	if err != nil {
		return err
	}
	defer conn.Close()
	answers := bufio.NewReader(conn)
	for n := sent.Add(1); n <= total; n = sent.Add(1) {
		if _, err := io.WriteString(conn, request(n)); err != nil {
			return err
		}
		resp, err := http.ReadResponse(answers, nil)
		if err != nil {
			return err
		}
		if _, err := io.Copy(io.Discard, resp.Body); err != nil || resp.StatusCode != http.StatusOK {
			return fmt.Errorf("%s: %v", resp.Status, err)
		}
	}
	return nil
}

func cpuTime(b *testing.B) time.Duration {
	var used syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &used))
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
