package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

const (
	configMaps = "/api/v1/namespaces/default/configmaps"
	pods       = "/api/v1/namespaces/default/pods"
	events     = "/api/v1/namespaces/default/events"

	twoClusters = "clusters: {east: {region: us-east}, west: {region: us-west}}\n"
	database    = `
runs: {db: raft}
manifests:
- |
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - {name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}
        - {name: side, image: "side:1"}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
)

func world(t testing.TB, text string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("served.yaml", []byte("for: 1m\nserved: true\n"+text), fstest.MapFS{})
	require.NoError(t, err)
	return s
}

// user is a client of a server.
type user struct {
	testing.TB
	Client
	server *Server
}

// inBubble calls f in a world's bubble, so all its times are virtual.
func inBubble(t *testing.T, text string, o Options, f func(user)) *sim.Recording {
	t.Helper()
	rec, err := sim.Hold(context.Background(), world(t, text), sim.LiveOptions{Seed: 1}, func(live *sim.Live) {
		server := New(live, o)
		f(user{bubbled{t}, Client{URL: InProcess, HTTP: &http.Client{Transport: Transport(server)}}, server})
	})
	require.NoError(t, err)
	return rec
}

// bubbled is a test as a goroutine other than its own may use it.
type bubbled struct{ testing.TB }

func (bubbled) FailNow() { panic("the test has failed") }

// request sends a request. headers has names and values in turn.
func (u user) request(method, path, body string, headers ...string) (*http.Response, error) {
	req, err := http.NewRequest(method, u.URL+path, strings.NewReader(body))
	require.NoError(u, err)
	req.Header.Set("Content-Type", map[bool]string{false: jsonType, true: "application/merge-patch+json"}[method == http.MethodPatch])
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	req.Host = req.Header.Get("Host")
	return u.HTTP.Do(req)
}

// want sends a request that must get a code, and returns the body and the headers of the response.
func (u user) want(code int, method, path, body string, headers ...string) (string, http.Header) {
	u.Helper()
	resp, err := u.request(method, path, body, headers...)
	require.NoError(u, err)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	require.NoError(u, err)
	require.Equal(u, code, resp.StatusCode, "%s %s: %s", method, path, text)
	return string(text), resp.Header
}

func (u user) get(path string) string {
	u.Helper()
	text, _ := u.want(http.StatusOK, http.MethodGet, path, "")
	return text
}

func decoded[T any](t testing.TB, text string) (v T) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(text), &v), text)
	return v
}

func configMap(name string) string {
	return `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"` + name + `"}}`
}

// create creates a ConfigMap, and returns its resource version.
func (u user) create(name string) string {
	u.Helper()
	text, _ := u.want(http.StatusCreated, http.MethodPost, configMaps, configMap(name))
	return decoded[metav1.PartialObjectMetadata](u, text).ResourceVersion
}

func (u user) do(line string) Reply {
	u.Helper()
	reply, err := u.Do(context.Background(), Line{Text: line})
	require.NoError(u, err, line)
	return reply
}

// stream is a response that goes on.
type stream struct {
	testing.TB
	*bufio.Reader
	io.Closer
}

func (u user) open(path string, headers ...string) stream {
	u.Helper()
	resp, err := u.request(http.MethodGet, path, "", headers...)
	require.NoError(u, err)
	require.Equal(u, http.StatusOK, resp.StatusCode)
	return stream{u, bufio.NewReader(resp.Body), resp.Body}
}

type watchEvent struct {
	Type   string
	Object struct {
		Metadata metav1.ObjectMeta
		Code     int
	}
}

// next requires the next event of a watch to have a type and a name.
func (s stream) next(kind, name string) watchEvent {
	s.Helper()
	line, err := s.ReadString('\n')
	require.NoError(s, err)
	e := decoded[watchEvent](s, line)
	require.Equal(s, kind+" "+name, e.Type+" "+e.Object.Metadata.Name, line)
	return e
}

// ends requires that a stream has nothing more, and ends with an error.
func (s stream) ends(with error) {
	s.Helper()
	rest, err := s.ReadString('\n')
	require.Empty(s, rest)
	require.ErrorIs(s, err, with)
}

// took returns how long f takes.
func took(f func()) time.Duration {
	began := time.Now()
	f()
	return time.Since(began).Round(time.Second)
}
