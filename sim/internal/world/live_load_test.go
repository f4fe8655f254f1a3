package world_test

import (
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/api"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/internal/world/live"
	"statefulsim/sim/simtest/heavy"
)

var (
	sessions     = flag.Int("sessions", 20, "how many sessions under load must replay")
	sessionLasts = flag.Duration("session-lasts", 0, "the virtual length of the session whose memory is measured")
)

// front is the least that makes real connections share the processor with the world.
func front(l *live.Live) http.Handler {
	var n atomic.Int64
	mux := http.NewServeMux()
	mux.HandleFunc("/write/{name}", func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(l.Request("", patchMap(r.PathValue("name"), int(n.Add(1)))).Code)
	})
	mux.HandleFunc("/read", func(w http.ResponseWriter, _ *http.Request) {
		l.Touch()
		fmt.Fprintln(w, l.Served("").Revision, l.Time())
	})
	mux.HandleFunc("/watch", func(w http.ResponseWriter, _ *http.Request) {
		news := make(chan struct{}, 1)
		defer l.Notify(news)()
		for seen := l.Served("").Revision; ; {
			select {
			case <-l.Done():
				return
			case <-news:
			}
			changes, _ := l.Changes("", seen)
			for _, c := range changes {
				seen = c.Revision
				fmt.Fprintln(w, c.Key())
			}
			w.(http.Flusher).Flush()
		}
	})
	return mux
}

// burden sends five clients that never pause and two watches to a world, until it ends.
func burden(t *testing.T, l *live.Live) (wait func()) {
	server := httptest.NewServer(front(l))
	client := server.Client()
	client.Transport.(*http.Transport).MaxIdleConnsPerHost = 8
	var all sync.WaitGroup
	for _, path := range []string{"/write/a", "/write/a", "/write/missing", "/read", "/read", "/watch", "/watch"} {
		all.Go(func() {
			for {
				answer, err := client.Get(server.URL + path)
				if !assert.NoError(t, err) {
					return
				}
				_, _ = io.Copy(io.Discard, answer.Body)
				answer.Body.Close()
				select {
				case <-l.Done():
					return
				default:
				}
			}
		})
	}
	return func() {
		all.Wait()
		server.Close()
	}
}

func TestLiveSessionsUnderLoadReplay(t *testing.T) {
	s := servedWorld(t, world.Head("Parallel", 3))
	faults := []string{"kill: the primary of db", "for: 3s, crash: the node of db-1", "for: 2s, partition: {from: pod db-0, to: everything else}",
		"kubectl: delete pod db-2", "for: 2s, stale: kube-apiserver", "for: 2s, stop: kube-apiserver"}
	n := *sessions
	if !heavy.All() {
		n = min(n, 2)
	}
	for seed := range n {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			l := started(t, s, live.Options{Seed: uint64(seed), Past: 10 * time.Second, Speed: 200, Patience: live.NoPatience})
			require.NoError(t, l.Request("", newMap("a")).Err())
			wait := burden(t, l)
			for i := range 3 {
				fault := stepOf(t, s, "{at: 1s, "+faults[(seed+i*(1+seed/6))%len(faults)]+"}")
				_, _ = l.Do(fault) // there may be no primary to kill
				for until := l.Now() + 4*time.Second; l.Now() < until; {
					time.Sleep(2 * time.Millisecond)
				}
			}
			rec, err := l.End()
			wait()
			require.NoError(t, err)
			t.Log(len(rec.Scenario.Steps), "steps,", rec.Total(), "events,", rec.Virtual)
			world.RequireSameTrace(t, rec, world.MustRun(t, rec.Scenario, rec.Seed))
		})
	}
}

// The memory of a session with three raft peers and a lease levels off. This takes minutes for each virtual day.
func TestLiveMemory(t *testing.T) {
	if *sessionLasts == 0 {
		t.Skip("-session-lasts 24h has it done")
	}
	const leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
	lease := func(method, path string) api.Request {
		return api.Request{Method: method, Path: path, Agent: "operator", Body: fmt.Appendf(nil, `{"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
			"metadata":{"name":"lock"},"spec":{"holderIdentity":"operator","renewTime":%q}}`, time.Now().Format("2006-01-02T15:04:05.000000Z"))}
	}
	idle, _, _ := strings.Cut(world.Head("Parallel", 3), "clients:")
	for name, world := range map[string]string{"idle": idle, "written": world.Head("Parallel", 3)} {
		t.Run(name, func(t *testing.T) {
			var peaks [4]uint64
			held(t, servedWorld(t, world), live.Options{}, func(l *live.Live) {
				assert.NoError(t, l.Request("", lease(http.MethodPost, leases)).Err())
				for i := range 48 {
					for l.Now() < *sessionLasts/48*time.Duration(i+1) {
						time.Sleep(2 * time.Second)
						l.Request("", api.Request{Method: http.MethodPatch, Path: leases + "/lock", Type: "application/merge-patch+json", Body: lease("", "").Body})
					}
					var m runtime.MemStats
					runtime.GC()
					runtime.ReadMemStats(&m)
					peaks[i/12] = max(peaks[i/12], m.HeapAlloc>>20)
					t.Log(l.Now().Round(time.Minute), m.HeapAlloc>>20, "MB")
				}
			})
			t.Log("MB in use, at most, in each quarter:", peaks)
			assert.Less(t, peaks[3], peaks[1]*3/2)
		})
	}
}

// BenchmarkLiveWrite measures what the hold adds to a write: the API server refuses this one at once.
func BenchmarkLiveWrite(b *testing.B) {
	l := started(b, servedWorld(b, ""), live.Options{Paused: true})
	for b.Loop() {
		l.Request("", api.Request{Method: http.MethodDelete, Path: "/nowhere"})
	}
}
