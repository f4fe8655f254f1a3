package serve

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/sim"
)

const watchA = configMaps + "?watch=true&fieldSelector=metadata.name=a"

func (u user) change(n int) {
	u.want(http.StatusOK, http.MethodPatch, configMaps+"/a", fmt.Sprintf(`{"data":{"n":"%d"}}`, n))
}

func TestWatchOfAnInformer(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		u.create("a")
		w := u.open(watchA + "&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&timeoutSeconds=90")
		w.next("ADDED", "a")
		require.Equal(u, "true", w.next("BOOKMARK", "").Object.Metadata.Annotations[metav1.InitialEventsAnnotationKey])
		u.change(1)
		w.next("MODIFIED", "a")
		other := u.create("b")
		require.Equal(u, time.Minute, took(func() { w.next("BOOKMARK", "") }))
		var last string
		require.Equal(u, 30*time.Second, took(func() { last = w.next("BOOKMARK", "").Object.Metadata.ResourceVersion }))
		require.GreaterOrEqual(u, decoded[int](u, last), decoded[int](u, other))
		w.ends(io.EOF)

		u.want(http.StatusOK, http.MethodDelete, configMaps+"/a", "")
		w = u.open(watchA + "&resourceVersion=" + last)
		w.next("DELETED", "a")
		require.Equal(u, usualTimeout, took(func() { w.ends(io.EOF) }), "it allows no bookmarks")
	})
}

func TestWatchInProtobuf(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		u.create("a")
		w := u.open(watchA, "Accept", "application/vnd.kubernetes.protobuf")
		defer w.Close()
		var size uint32
		require.NoError(u, binary.Read(w, binary.BigEndian, &size))
		frame, event := make([]byte, size), metav1.WatchEvent{}
		_, err := io.ReadFull(w, frame)
		require.NoError(u, err)
		require.NoError(u, event.Unmarshal(frame))
		require.Equal(u, "ADDED", event.Type)
		require.Equal(u, "k8s\x00", string(event.Object.Raw[:4]))
	})
}

func TestVersionOfTheFuture(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		soon := strconv.Itoa(decoded[int](u, u.create("a")) + 1)
		time.AfterFunc(time.Second, func() { u.change(1) })
		u.get(configMaps + "?resourceVersion=" + soon)
		require.Equal(u, futureWait, took(func() {
			text, header := u.want(http.StatusGatewayTimeout, http.MethodGet, watchA+"&resourceVersion=99999999", "")
			require.Contains(u, text, "ResourceVersionTooLarge")
			require.Equal(u, "1", header.Get("Retry-After"))
		}))
	})
}

// A client that does not read holds up nobody. It is told to list again if it is too far behind, and dropped if it never reads.
func TestSlowWatchers(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		first := u.create("a")
		behind, deaf := u.open(watchA), u.open(watchA)
		for n := range 2*sim.KeptChanges + 1 {
			u.change(n)
		}
		behind.next("ADDED", "a")
		require.Equal(u, http.StatusGone, behind.next("ERROR", "").Object.Code)
		behind.ends(io.EOF)
		require.Equal(u, http.StatusGone, u.open(watchA+"&resourceVersion="+first).next("ERROR", "").Object.Code)

		time.Sleep(31 * time.Second)
		require.Zero(u, u.server.watches.taken.Load())
		deaf.ends(io.ErrUnexpectedEOF)
	})
}

func TestStoppedServer(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		w := u.open(watchA)
		u.do("stop kube-apiserver")
		w.ends(io.ErrUnexpectedEOF)
		for _, path := range []string{configMaps, "/readyz", "/version"} {
			_, err := u.request(http.MethodGet, path, "")
			require.ErrorIs(u, err, syscall.ECONNREFUSED)
		}
		require.Contains(u, u.do("status").Lines[1], "The API server is stopped.")
		u.do("heal all")
		require.Equal(u, "ok", u.get("/readyz"))
		require.Contains(u, u.get("/livez?verbose"), "livez check passed")
	})
}

func TestSlowServer(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		w := u.open(watchA)
		defer w.Close()
		u.do("slow kube-apiserver by=5s")
		require.Equal(u, 5*time.Second, took(func() { u.get(configMaps) }))
		require.Equal(u, 5*time.Second, took(func() { u.create("a") }))
		require.Equal(u, 5*time.Second, took(func() { w.next("ADDED", "a") }))
		require.Zero(u, took(func() { u.do("status") }))
	})
}

func TestStaleServer(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		w := u.open(watchA)
		defer w.Close()
		u.do("stale kube-apiserver for 20s")
		u.create("a")
		require.Contains(u, u.get(configMaps), `"name":"a"`)
		require.NotContains(u, u.get(configMaps+"?resourceVersion=0"), `"name":"a"`)
		require.Equal(u, 20*time.Second, took(func() { w.next("ADDED", "a") }))
	})
}

func TestBlackoutOfOneCluster(t *testing.T) {
	inBubble(t, twoClusters, Options{}, func(u user) {
		u.want(http.StatusCreated, http.MethodPost, "/clusters/west"+configMaps, configMap("a"))
		u.want(http.StatusNotFound, http.MethodGet, configMaps+"/a", "")
		text, _ := u.want(http.StatusNotFound, http.MethodGet, "/clusters/wets"+configMaps, "")
		require.Contains(u, text, "west")

		w := u.open("/clusters/west" + watchA)
		w.next("ADDED", "a")
		u.do("crash cluster west")
		u.get("/clusters/east" + configMaps)
		require.Equal(u, dialTimeout, took(func() {
			_, err := u.request(http.MethodGet, "/clusters/west/healthz", "")
			require.Error(u, err)
		}))
		w.ends(io.ErrUnexpectedEOF)
		status, err := u.Status(context.Background())
		require.NoError(u, err)
		require.Equal(u, []ClusterStatus{{Name: "east", APIServer: "running"}, {Name: "west", APIServer: "no power"}}, status.Clusters)
	})
}
