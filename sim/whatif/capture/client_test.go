package capture

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
)

func respond(code int, body string) func(http.ResponseWriter) {
	return func(w http.ResponseWriter) {
		w.WriteHeader(code)
		fmt.Fprint(w, body)
	}
}

// failing returns a server that fails some times for the pages of a resource after the first skipped ones.
func failing(d *lang.Dump, resource string, skipped, times int, fail func(http.ResponseWriter)) *server {
	asked := 0
	return &server{objects: d.Objects, instead: func(w http.ResponseWriter, r *http.Request) bool {
		if path.Base(r.URL.Path) != resource {
			return false
		}
		asked++
		fails := asked > skipped && asked <= skipped+times
		if fails {
			fail(w)
		}
		return fails
	}}
}

func TestTemporaryErrorsAreRetriedWithinBounds(t *testing.T) {
	want := recorded(t)
	for name, fail := range map[string]func(http.ResponseWriter){
		"429": respond(429, ""), "503": respond(503, "no upstream"), "expired": respond(410, ""),
		"resumed":   respond(410, `{"metadata": {"continue": "7"}}`),
		"truncated": respond(200, `{"items": [{"meta`),
		"short":     func(w http.ResponseWriter) { w.Header().Set("Content-Length", "99") },
		"reset":     func(http.ResponseWriter) { panic(http.ErrAbortHandler) },
	} {
		d, err := Take(t.Context(), failing(want, "pods", 1, 3, fail).start(t, "{token: t}"))
		require.NoError(t, err, name)
		assert.Len(t, d.Objects, len(want.Objects), name)
		assert.Empty(t, dumpfile.Doubts(d, nil), name)

		d, err = Take(t.Context(), failing(want, "pods", 1, 10, fail).start(t, "{token: t}"))
		require.NoError(t, err, name)
		assert.ErrorContains(t, dumpfile.Unanswerable(d), "the dump has no pods (", name)
	}
}

func TestAListThatStartsAgainForgetsDeletedObjects(t *testing.T) {
	all := recorded(t)
	first := slices.IndexFunc(all.Objects, func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.Pod })
	var s *server
	s = failing(all, "pods", 1, 1, func(w http.ResponseWriter) {
		s.objects = slices.Delete(s.objects, first, first+1)
		w.WriteHeader(http.StatusGone)
	})
	d, err := Take(t.Context(), s.start(t, "{token: t}"))
	require.NoError(t, err)
	assert.Len(t, d.Objects, len(all.Objects)-1)
}

func TestASnapshotRecordsAKindThatKeepsFailing(t *testing.T) {
	const status = `{"kind": "Status", "message": "the reason\nis at https://u:zqxj@a.example"}`
	all := recorded(t)
	for resource, doubts := range map[string]int{"events": 0, "poddisruptionbudgets": 1} {
		for _, code := range []int{403, 404, 500} {
			d, err := Take(t.Context(), failing(all, resource, 0, 99, respond(code, status)).start(t, "{token: t}"))
			require.NoError(t, err)
			assert.ErrorContains(t, dumpfile.Warnings(d), "the reason is at https://xxxxx@a.example")
			anonymous, _ := Anonymize(Scrub(parsed(t, written(t, d))))
			d = parsed(t, written(t, anonymous))
			assert.ErrorContains(t, dumpfile.Warnings(d), resource)
			assert.Len(t, dumpfile.Doubts(d, func(*corev1.Pod) bool { return true }), doubts, "%s %d", resource, code)
		}
	}
}

func TestAnOutageEndsTheRetries(t *testing.T) {
	s := &server{status: func(*http.Request) int { return http.StatusBadGateway }}
	_, err := Take(t.Context(), s.start(t, "{token: t}"))
	assert.ErrorContains(t, err, "502 Bad Gateway")
	assert.Less(t, len(s.requests), 2*len(builtIn()))
}

func TestAnInterruptEndsThePauseThatTheServerAskedFor(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	o := failing(&lang.Dump{}, "nodes", 0, 1, func(w http.ResponseWriter) {
		w.Header().Set("Retry-After", "7")
		w.WriteHeader(http.StatusTooManyRequests)
	}).start(t, "{token: t}")
	o.after = func(pause time.Duration) <-chan time.Time {
		assert.Equal(t, 7*time.Second, pause)
		interrupt()
		return nil
	}
	_, err := Take(ctx, o)
	assert.ErrorIs(t, err, context.Canceled)
}

func TestOIDCRenewsAndSavesItsToken(t *testing.T) {
	token := "e30." + base64.RawURLEncoding.EncodeToString([]byte(`{"exp": 9000000000}`)) + ".e30"
	issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"token_endpoint": "http://%s/token", "access_token": "a", "id_token": %q, "refresh_token": "second"}`, r.Host, token)
	}))
	defer issuer.Close()
	s := &server{objects: recorded(t).Objects}
	o := s.start(t, `{auth-provider: {name: oidc, config: {client-id: c, refresh-token: first, idp-issuer-url: "`+issuer.URL+`"}}}`)
	_, err := Take(t.Context(), o)
	require.NoError(t, err)
	assert.Equal(t, "Bearer "+token, s.requests[0].Header.Get("Authorization"))
	saved, err := os.ReadFile(o.Kubeconfig)
	require.NoError(t, err)
	assert.Contains(t, string(saved), "refresh-token: second")
}
