package capture

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
)

func recorded(t *testing.T) *lang.Dump {
	d, err := dumpfile.ReadFS(os.DirFS("../testdata/clusters/5-drain-data-b1"), "before.yaml.gz", "before")
	require.NoError(t, err)
	return d
}

func parsed(t *testing.T, text string) *lang.Dump {
	d, err := dumpfile.Parse("dump", []byte(text))
	require.NoError(t, err)
	require.Empty(t, d.Skipped)
	return d
}

// server lists objects in pages of seven.
type server struct {
	objects  []kinds.Object
	requests []*http.Request
	status   func(*http.Request) int                       // 0 for the usual answer
	instead  func(http.ResponseWriter, *http.Request) bool // reports whether it has answered; may be nil
	mu       sync.Mutex
}

var serverDate = time.Date(2030, 1, 2, 3, 4, 5, 0, time.UTC)

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = append(s.requests, r)
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Date", serverDate.Format(http.TimeFormat))
	if s.instead != nil && s.instead(w, r) {
		return
	}
	if s.status != nil {
		if code := s.status(r); code != 0 {
			w.WriteHeader(code)
			return
		}
	}
	switch r.URL.Path {
	case "/version":
		fmt.Fprint(w, `{"gitVersion": "v1.35.1"}`)
		return
	case "/apis/example.com/v1":
		fmt.Fprint(w, `{"resources": [{"name": "geese/status", "kind": "Goose"}, {"name": "geese", "kind": "Goose"}]}`)
		return
	}
	resource := path.Base(r.URL.Path)
	all := slices.DeleteFunc(slices.Clone(s.objects), func(obj kinds.Object) bool {
		return kinds.Of(obj).GroupResource().Resource != resource && (resource != "geese" || kinds.Of(obj).String() != "Goose")
	})
	from, _ := strconv.Atoi(r.URL.Query().Get("continue"))
	list := tree{"kind": "List", "apiVersion": "v1", "items": all[from:min(from+7, len(all))]}
	if from+7 < len(all) {
		list["metadata"] = tree{"continue": strconv.Itoa(from + 7)}
	}
	_ = json.NewEncoder(w).Encode(list) // the client may have gone
}

// start returns the options that lead to the server. user is the kubeconfig's.
func (s *server) start(t *testing.T, user string) Options {
	running := httptest.NewTLSServer(s)
	t.Cleanup(running.Close)
	return withKubeconfig(t, `{current-context: mock, contexts: [{name: mock, context: {cluster: c, user: u}}], users: [{name: u, user: `+user+`}],
  clusters: [{name: c, cluster: {insecure-skip-tls-verify: true, server: "`+running.URL+`"}}]}`)
}

func withKubeconfig(t *testing.T, text string) Options {
	file := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(file, []byte("# YAML\n"+text), 0o600))
	return Options{Kubeconfig: file, after: func(time.Duration) <-chan time.Time { return time.After(0) }}
}

func TestTakeOnlyListsWhatTheRoleAllows(t *testing.T) {
	want := recorded(t)
	s := &server{objects: want.Objects}
	d, err := Take(t.Context(), s.start(t, "{token: t}"))
	require.NoError(t, err)
	assert.Equal(t, want.Objects, d.Objects)
	assert.Equal(t, []any{"mock", serverDate, "1.35"}, []any{d.Name, d.Taken, d.Version})

	var role rbacv1.ClusterRole
	require.NoError(t, yaml.UnmarshalStrict([]byte(Role()), &role))
	allowed, asked := map[string]bool{}, map[string]bool{}
	for _, rule := range role.Rules {
		assert.Equal(t, []string{"list"}, rule.Verbs)
		for _, resource := range rule.Resources {
			allowed[resource] = true
		}
	}
	for _, r := range s.requests {
		assert.Equal(t, http.MethodGet, r.Method)
		if r.URL.Path != "/version" {
			asked[path.Base(r.URL.Path)] = true
			assert.Equal(t, pageSize, r.URL.Query().Get("limit"))
			assert.False(t, r.URL.Query().Has("watch"))
		}
	}
	assert.Equal(t, allowed, asked)
	assert.NotContains(t, asked, "secrets")
}

func TestTakeNamesGapsAndFollowsOwners(t *testing.T) {
	expired := false
	s := &server{objects: append(recorded(t).Objects, parsed(t, `apiVersion: v1
kind: Pod
metadata:
  name: a
  ownerReferences:
  - {apiVersion: example.com/v1, kind: Goose, name: g}
  - {apiVersion: v1, kind: Secret, name: s}
  - {apiVersion: ../v1, kind: Other, name: s}
---
{apiVersion: example.com/v1, kind: Goose, metadata: {name: g}}`).Objects...), status: func(r *http.Request) int {
		switch {
		case path.Base(r.URL.Path) == "poddisruptionbudgets":
			return http.StatusForbidden
		case r.URL.Query().Get("continue") != "" && !expired:
			expired = true
			return http.StatusGone
		}
		return 0
	}}
	d, err := Take(t.Context(), s.start(t, "{token: t}"))
	require.NoError(t, err)
	assert.Contains(t, d.Gaps, lang.Gap{Kind: kinds.PodDisruptionBudget, Refused: true, Message: "403 Forbidden"})
	assert.ErrorContains(t, dumpfile.Warnings(d), "did not allow listing poddisruptionbudgets.policy")
	assert.ElementsMatch(t, slices.DeleteFunc(s.objects, func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.PodDisruptionBudget }), d.Objects)
	for _, r := range s.requests {
		assert.Equal(t, http.MethodGet, r.Method)
		assert.NotRegexp(t, `secrets|^/v1|\.\.`, r.URL.Path)
	}
}

func TestTakeUsesThePluginOfTheKubeconfig(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the plugin is echo")
	}
	s := &server{objects: recorded(t).Objects}
	_, err := Take(t.Context(), s.start(t, `{exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: echo,
  args: ['{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "from-plugin"}}']}}`))
	require.NoError(t, err)
	assert.Equal(t, "Bearer from-plugin", s.requests[0].Header.Get("Authorization"))
}

func TestTakeSaysWhatIsWrong(t *testing.T) {
	for code, want := range map[int]string{http.StatusUnauthorized: "log in again", http.StatusForbidden: "sim snapshot --role"} {
		s := &server{status: func(*http.Request) int { return code }}
		_, err := Take(t.Context(), s.start(t, "{token: t}"))
		assert.ErrorContains(t, err, want)
	}
	ctx, stop := context.WithCancel(t.Context())
	s := &server{status: func(*http.Request) int { stop(); return 0 }}
	_, err := Take(ctx, s.start(t, "{token: t}"))
	assert.ErrorIs(t, err, context.Canceled)

	for config, want := range map[string]string{
		"{}":                                   "no kubeconfig with a context",
		"{contexts: [{name: a, context: {}}]}": "no current context",
		"{current-context: prdo, contexts: [{name: prod, context: {}}]}": `did you mean "prod"`,
		"{current-context: a, contexts: [{name: a, context: {}}]}":       "names no server",
	} {
		_, _, err := withKubeconfig(t, config).config()
		assert.ErrorContains(t, err, want)
	}
}
