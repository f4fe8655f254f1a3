package serve

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"statefulsim/sim"
)

// dialTimeout is how long client-go waits for a host that does not answer. Source: k8s.io/client-go transport/cache.go.
const dialTimeout = 30 * time.Second

// reach lets a request feel the faults of the API server, and returns the server's state when the request gets there.
func (c *cluster) reach(call *call) sim.Served {
	served := c.up(call)
	if served.Slow == 0 {
		return served
	}
	if !c.sleep(call.r.Context(), c.live.OnClock(served.Slow)) {
		panic(http.ErrAbortHandler)
	}
	return c.up(call)
}

// up returns the state of an API server that runs. Otherwise it breaks the connection: at once if the server is stopped, and after a silence if its
// machine has no power. The port stays open, since /sim/ must answer.
func (c *cluster) up(call *call) sim.Served {
	served := c.live.Served(c.name)
	if served.Powerless {
		c.await(call.r.Context(), dialTimeout, c.notify, func() bool { return !c.live.Served(c.name).Powerless })
	}
	if served.Powerless || served.Down != nil {
		panic(http.ErrAbortHandler)
	}
	return served
}

// health answers /healthz, /livez and /readyz, and reports whether the path is one of them. A server that answers at all is healthy.
// Source of the format: k8s.io/apiserver pkg/server/healthz/healthz.go.
func health(call *call, path string) bool {
	name, check, _ := strings.Cut(strings.Trim(path, "/"), "/")
	if name != "healthz" && name != "livez" && name != "readyz" || check != "" && check != "ping" && check != "etcd" {
		return false
	}
	text := "ok"
	if check == "" && call.r.URL.Query().Has("verbose") {
		text = fmt.Sprintf("[+]ping ok\n[+]etcd ok\n%s check passed\n", name)
	}
	call.send(http.StatusOK, textType, []byte(text))
	return true
}
