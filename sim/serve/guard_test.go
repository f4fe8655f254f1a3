package serve

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
)

// onSocket serves a paused world on 127.0.0.1.
func onSocket(t testing.TB, text string, past time.Duration, o Options) user {
	live, err := sim.Start(context.Background(), world(t, text), sim.LiveOptions{Seed: 1, Paused: true, Past: past})
	require.NoError(t, err)
	socket, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := New(live, o)
	listening := server.HTTP()
	go func() { _ = listening.Serve(socket) }()
	t.Cleanup(func() {
		_ = listening.Close()
		_, _ = live.End()
	})
	return user{t, Client{URL: "http://" + socket.Addr().String(), HTTP: &http.Client{Transport: &http.Transport{}}}, server}
}

func TestPagesAreRefused(t *testing.T) {
	u := onSocket(t, "", 0, Options{Hosts: []string{"class.example"}})
	for _, host := range []string{"localhost:1", "127.0.0.1", "[::1]:1", "Class.example:1"} {
		u.want(http.StatusOK, http.MethodGet, "/healthz", "", "Host", host)
	}
	u.want(http.StatusOK, http.MethodGet, "/healthz", "", "Origin", u.URL, "Sec-Fetch-Site", "same-origin")
	for _, header := range [][]string{{"Host", "page.example"}, {"Host", "localhost.page.example"}, {"Host", "192.0.2.1"}, {"Host", inProcessHost},
		{"Origin", "http://page.example"}, {"Origin", "null"}, {"Origin", "http://127.0.0.1:1"}, {"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Site", "same-site"}} {
		u.want(http.StatusForbidden, http.MethodGet, configMaps, "", header...)
		u.want(http.StatusForbidden, http.MethodPost, "/sim/time", `{"speed":"1x"}`, header...)
	}
	for _, simple := range []string{"", "text/plain", "application/x-www-form-urlencoded", "multipart/form-data"} {
		u.want(http.StatusUnsupportedMediaType, http.MethodPost, "/sim/time", `{"speed":"1x"}`, "Content-Type", simple)
	}
	u.want(http.StatusMethodNotAllowed, http.MethodGet, "/sim/stop", "")
	require.Zero(t, u.server.live.Speed())
	u.want(http.StatusRequestHeaderFieldsTooLarge, http.MethodGet, "/healthz", "", "Large", strings.Repeat("x", 65<<10))
}

func TestTimeOverASocket(t *testing.T) {
	stopped := make(chan struct{})
	u := onSocket(t, "", 0, Options{Stop: func() { close(stopped) }})
	status, err := u.Time(t.Context(), Time{Step: "1h"})
	require.NoError(t, err)
	require.Equal(t, "paused", status.Speed)
	require.InDelta(t, 3600, status.Seconds, 0.001)
	require.Contains(t, u.do("speed 2.5x").Lines[0], "running at 2.5x")
	require.Contains(t, u.do("pause").Lines[0], "paused")
	require.Contains(t, u.do("resume").Lines[0], "running at 2.5x")
	for _, wrong := range []Time{{}, {Speed: "NaN"}, {Speed: "-1x"}, {Step: "soon"}, {Step: "-1s"}, {Step: "100000h"}} {
		_, err := u.Time(t.Context(), wrong)
		require.Equal(t, http.StatusBadRequest, err.(*Refusal).Code, wrong)
	}

	w := u.open(watchA)
	u.do("stop kube-apiserver")
	w.ends(io.ErrUnexpectedEOF)
	_, err = u.request(http.MethodGet, configMaps, "")
	require.Error(t, err)
	require.NoError(t, u.Stop(t.Context()))
	<-stopped
}

// busy requires a refusal that tells the client to come back.
func (u user) busy(method, path, body, says string) {
	u.Helper()
	text, header := u.want(http.StatusTooManyRequests, method, path, body)
	require.Contains(u, text, says)
	require.Equal(u, "1", header.Get("Retry-After"))
}

func TestLimitsOfRequests(t *testing.T) {
	inBubble(t, "", Options{Limits: Limits{Body: 100, Watches: 1, InFlight: 1, WriteRate: 2}}, func(u user) {
		text, _ := u.want(http.StatusRequestEntityTooLarge, http.MethodPost, configMaps, configMap(strings.Repeat("x", 100)))
		require.Contains(u, text, "limit is 100")
		unannounced, err := u.HTTP.Post(u.URL+configMaps, jsonType, io.MultiReader(strings.NewReader(strings.Repeat(" ", 101))))
		require.NoError(u, err)
		require.Equal(u, http.StatusRequestEntityTooLarge, unannounced.StatusCode)

		w := u.open(watchA)
		u.busy(http.MethodGet, watchA, "", "too many watches: the limit is 1")
		require.NoError(u, w.Close())

		u.create("a")
		u.create("b")
		u.busy(http.MethodPost, configMaps, configMap("c"), "too many writes: the limit is 2 a second")
		time.Sleep(time.Second)
		require.NoError(u, u.open(watchA).Close())

		u.do("slow kube-apiserver by=5s")
		var first sync.WaitGroup
		first.Go(func() { u.create("c") })
		time.Sleep(time.Second)
		u.busy(http.MethodGet, configMaps, "", "too many requests: the limit is 1")
		u.do("status")
		first.Wait()
	})
}

func TestLimitsOfStorage(t *testing.T) {
	inBubble(t, "", Options{Limits: Limits{Written: 1000}}, func(u user) {
		u.create("a")
		u.server.limits.Objects = u.server.live.Served("").Stored.Size()
		text, _ := u.want(http.StatusInsufficientStorage, http.MethodPost, configMaps, configMap("b"))
		require.Contains(u, text, "delete some first")
		u.change(1)
		text, _ = u.want(http.StatusInsufficientStorage, http.MethodPatch, configMaps+"/a", fmt.Sprintf(`{"data":{"n":"%1000d"}}`, 1))
		require.Contains(u, text, "limit of 1000 bytes")
		u.want(http.StatusOK, http.MethodDelete, configMaps+"/a", "")
		u.create("b")
	})
}

func TestLimitOfReplicas(t *testing.T) {
	inBubble(t, database, Options{}, func(u user) {
		for _, part := range []string{"", "/scale"} {
			text, _ := u.want(http.StatusForbidden, http.MethodPatch, "/apis/apps/v1/namespaces/default/statefulsets/db"+part, `{"spec":{"replicas":100001}}`)
			require.Contains(u, text, "use 0 to 100000")
		}
	})
}

func TestPanicIsOurBug(t *testing.T) {
	var reported error
	inBubble(t, "", Options{Stop: func() { panic("planted") }, Bug: func(err error) { reported = err }}, func(u user) {
		text, _ := u.want(http.StatusInternalServerError, http.MethodPost, "/sim/stop", "")
		require.Contains(u, text, "this is a bug in sim, not in your request: planted")
		u.get(configMaps)
	})
	require.ErrorContains(t, reported, "TestPanicIsOurBug")
}
