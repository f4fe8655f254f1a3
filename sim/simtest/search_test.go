package simtest

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
)

const secrets = "/api/v1/namespaces/default/secrets"

// halfDone creates a Secret with a random password, and completes it only if it has just created it.
func halfDone(ctx context.Context, cfg *rest.Config) error {
	secret := `{"metadata":{"name":"db"},"stringData":{"password":"` + uuid.NewString() + `"%s}}`
	if _, err := send(ctx, cfg, http.MethodPost, secrets, fmt.Sprintf(secret, "")); err == nil {
		_, _ = send(ctx, cfg, http.MethodPut, secrets+"/db", fmt.Sprintf(secret, `,"key":"hunter2"`))
	}
	<-ctx.Done()
	return nil
}

func searchOf(run func(context.Context, *rest.Config) error, o SearchOptions, steps ...string) func(testing.TB) {
	return func(t testing.TB) {
		c := Start(t)
		c.Go("operator", run)
		c.SearchWith(o, steps...)
	}
}

func TestSearchTellsOneStoryForACause(t *testing.T) {
	said := failure(t, searchOf(halfDone, SearchOptions{}))
	require.Contains(t, said, "Killed after it created the Secret db, data.key of the Secret db is not set (undisturbed: a secret value).")
	require.NotContains(t, said, "password", "it differs by chance")
	require.Equal(t, 1, strings.Count(said, FindingVariable), "an error has the same effect")
	require.Equal(t, said, failure(t, searchOf(halfDone, SearchOptions{})))

	id := regexp.MustCompile(`crash-\w+`).FindString(said)
	t.Run("accepted", func(t *testing.T) { searchOf(halfDone, SearchOptions{Accept: []string{id}})(t) })
	t.Run("ignored", func(t *testing.T) { searchOf(halfDone, SearchOptions{Ignore: []string{"Secret:data.key"}})(t) })
	t.Run("alone", func(t *testing.T) {
		t.Setenv(DirVariable, t.TempDir())
		t.Setenv(FindingVariable, id)
		said := failure(t, searchOf(halfDone, SearchOptions{}))
		require.Regexp(t, `sim run \S+ --seed 1$`, said, "the scenario replays")
		t.Setenv(FindingVariable, "crash-000000")
		require.Contains(t, failure(t, searchOf(halfDone, SearchOptions{})), "has no finding")
	})
}

// restless is halfDone with a counter that never stops.
func restless(ctx context.Context, cfg *rest.Config) error {
	go halfDone(ctx, cfg)
	_, _ = send(ctx, cfg, http.MethodPost, configMaps, `{"metadata":{"name":"count"},"data":{"n":"0"}}`)
	for n := 1; ctx.Err() == nil; n++ {
		time.Sleep(3 * time.Second)
		_, _ = send(ctx, cfg, http.MethodPut, configMaps+"/count", fmt.Sprintf(`{"metadata":{"name":"count"},"data":{"n":"%d"}}`, n))
	}
	return nil
}

func TestSearchGoesOnWithAnOperatorThatNeverRests(t *testing.T) {
	said := failure(t, searchOf(restless, SearchOptions{}))
	require.Contains(t, said, "Even undisturbed, data.n of the ConfigMap count never stops changing.")
	require.Contains(t, said, "Killed after it created the Secret db")
}

func TestSearchRefusesWhatItCannotRun(t *testing.T) {
	t.Setenv(DirVariable, t.TempDir())
	idle := func(ctx context.Context, _ *rest.Config) error { <-ctx.Done(); return nil }
	for want, test := range map[string]func(testing.TB){
		"Search needs an operator":      func(t testing.TB) { Start(t).Search() },
		"the operator wrote nothing":    searchOf(idle, SearchOptions{}),
		"step 1: open missing.yaml":     searchOf(halfDone, SearchOptions{}, "missing.yaml"),
		"step 2: an object lacks":       searchOf(halfDone, SearchOptions{}, web, "kind: Secret\n"),
		"the cluster has no kind Thing": searchOf(halfDone, SearchOptions{}, "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\n"),
		"in step 1 (delete pod nobody)": searchOf(halfDone, SearchOptions{}, "delete pod nobody"),
	} {
		require.Contains(t, failure(t, test), want)
	}
}

func TestSearchCountsObjectsWithGeneratedNames(t *testing.T) {
	twice := func(ctx context.Context, cfg *rest.Config) error {
		if _, err := send(ctx, cfg, http.MethodGet, secrets+"/done", ""); err != nil {
			_, _ = send(ctx, cfg, http.MethodPost, configMaps, `{"metadata":{"generateName":"child-"}}`)
			_, _ = send(ctx, cfg, http.MethodPost, secrets, `{"metadata":{"name":"done"}}`)
		}
		<-ctx.Done()
		return nil
	}
	require.Contains(t, failure(t, searchOf(twice, SearchOptions{})), "the number of the ConfigMap child-* is 2 (undisturbed: 1)")
}

func TestSearchTakesNoBurstForRestlessness(t *testing.T) {
	searchOf(func(ctx context.Context, cfg *rest.Config) error {
		for n := range 100 {
			_, _ = send(ctx, cfg, http.MethodPost, configMaps, `{"metadata":{"name":"count"}}`)
			_, _ = send(ctx, cfg, http.MethodPut, configMaps+"/count", fmt.Sprintf(`{"metadata":{"name":"count"},"data":{"n":"%d"}}`, n))
		}
		<-ctx.Done()
		return nil
	}, SearchOptions{})(t)
}

func TestSearchOutlastsABackOff(t *testing.T) {
	// It is late if it has made the first object itself, or else if it has found it.
	for _, lateIfNew := range []bool{true, false} {
		searchOf(func(ctx context.Context, cfg *rest.Config) error {
			if _, err := send(ctx, cfg, http.MethodPost, configMaps, `{"metadata":{"name":"first"}}`); lateIfNew == (err == nil) {
				select {
				case <-time.After(15 * time.Minute):
				case <-ctx.Done():
				}
			}
			_, _ = send(ctx, cfg, http.MethodPost, configMaps, `{"metadata":{"name":"second"}}`)
			<-ctx.Done()
			return nil
		}, SearchOptions{})(t)
	}
}

// hurried is a test with a deadline, which keeps what it logs.
type hurried struct {
	*trial
	left   time.Duration
	logged *[]string
}

func (h hurried) Deadline() (time.Time, bool) { return time.Now().Add(h.left), true }
func (h hurried) Log(args ...any)             { *h.logged = append(*h.logged, fmt.Sprint(args...)) }

func TestSearchStopsBeforeTheTimeout(t *testing.T) {
	late := func(tb testing.TB) {
		searchOf(halfDone, SearchOptions{})(hurried{tb.(*trial), time.Second, new([]string)})
	}
	require.Contains(t, failure(t, late), "raise go test's -timeout")
}

func TestSearchSaysThatTheOperatorIsStuck(t *testing.T) {
	var logged []string
	stuck := func(ctx context.Context, cfg *rest.Config) error {
		_, err := net.Dial("tcp", "db-0.db:9999")
		klog.FromContext(ctx).WithName("db").WithValues("name", "db").Error(err, "no primary")
		return halfDone(ctx, cfg)
	}
	failure(t, func(tb testing.TB) { searchOf(stuck, SearchOptions{})(hurried{tb.(*trial), time.Hour, &logged}) })
	require.Contains(t, logged[0], "The operator never reached a pod (1 dial, the last to db-0.db:9999).")
	require.Contains(t, logged[0], "Undisturbed, it logs 1 error. The last: no primary: ")
}

func TestSearchTriesTheChosenKinds(t *testing.T) {
	t.Setenv(DirVariable, t.TempDir())
	require.Contains(t, failure(t, searchOf(halfDone, SearchOptions{Kinds: []string{"error"}})), "Told of an error although it created")
	require.Contains(t, failure(t, searchOf(halfDone, SearchOptions{Kinds: []string{"crush"}})), `"crush" is no kind of disturbance`)
}

func TestSearchTellsWhoDeletes(t *testing.T) {
	orphaning := func(ctx context.Context, cfg *rest.Config) error {
		if _, err := send(ctx, cfg, http.MethodPost, secrets, `{"metadata":{"name":"db"}}`); err != nil {
			_, _ = send(ctx, cfg, http.MethodPut, secrets+"/db",
				`{"metadata":{"name":"db","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"gone","uid":"1"}]}}`)
		}
		<-ctx.Done()
		return nil
	}
	require.Contains(t, failure(t, searchOf(orphaning, SearchOptions{})), "the Secret db is deleted, but not by the operator itself.")
}

const queues = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: queues.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Queue, plural: queues}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {depth: {type: integer}}}}}
`

// copyOnce copies the depth of a Queue into a ConfigMap, and never updates it. It has a Warning for some depths.
func copyOnce(query string, warnings map[int]string) func(context.Context, *rest.Config) error {
	return func(ctx context.Context, cfg *rest.Config) error {
		for seen := 0; ctx.Err() == nil; time.Sleep(10 * time.Second) {
			body, err := send(ctx, cfg, http.MethodGet, "/apis/example.com/v1/namespaces/default/queues/q"+query, "")
			var queue struct{ Spec struct{ Depth int } }
			if err != nil || json.NewDecoder(body).Decode(&queue) != nil || queue.Spec.Depth == seen {
				continue
			}
			seen = queue.Spec.Depth
			config := fmt.Sprintf(`{"metadata":{"name":"q"},"data":{"depth":"%d"}}`, seen)
			_, _ = send(ctx, cfg, http.MethodPost, configMaps, config)
			if message := warnings[seen]; message != "" {
				_, _ = send(ctx, cfg, http.MethodPost, "/api/v1/namespaces/default/events",
					`{"metadata":{"generateName":"q-"},"type":"Warning","reason":"Reconcile","message":"`+message+
						`","involvedObject":{"kind":"Queue","namespace":"default","name":"q"}}`)
			}
		}
		return nil
	}
}

func TestSearchReportsWhatItJudged(t *testing.T) {
	const cached, found = "?resourceVersion=0", `^1 finding .* 1 drawn change\.$`
	for name, c := range map[string]struct {
		query, summary string
		warnings       map[int]string
	}{
		"a read past the cache": {"", found, nil},
		"a routine Warning":     {cached, found, map[int]string{4: "0 of 4 are ready", 5: "0 of 5 are ready"}},
		"a refusal": {cached, `^0 findings .* 0 drawn changes\. Not judged, because .* Warning .*: spec\.depth\.$`,
			map[int]string{4: "0 of 4 are ready", 5: "the depth is immutable"}},
	} {
		t.Run(name, func(t *testing.T) {
			require.Regexp(t, c.summary, summaryOfChanges(t, copyOnce(c.query, c.warnings)))
		})
	}
}

func TestSearchReportsADeletedResource(t *testing.T) {
	const path = "/apis/example.com/v1/namespaces/default/queues/q"
	deleteIfChanged := func(ctx context.Context, cfg *rest.Config) error {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Second) {
			body, err := send(ctx, cfg, http.MethodGet, path, "")
			var queue struct{ Spec struct{ Depth int } }
			if err == nil && json.NewDecoder(body).Decode(&queue) == nil && queue.Spec.Depth > 4 {
				_, _ = send(ctx, cfg, http.MethodDelete, path, "")
			}
		}
		return nil
	}
	summary := summaryOfChanges(t, copyOnce("", nil), deleteIfChanged)
	require.Contains(t, summary, "Not judged, because the resource was deleted after the change: spec.depth.")
}

// summaryOfChanges searches the drawn changes of a Queue.
func summaryOfChanges(t *testing.T, operators ...func(context.Context, *rest.Config) error) string {
	var logged []string
	run := &trial{TB: t}
	run.whole(func() {
		cluster := Start(hurried{run, time.Hour, &logged}, queues)
		for i, operator := range operators {
			cluster.Go(fmt.Sprint("operator-", i), operator)
		}
		cluster.SearchWith(SearchOptions{Kinds: []string{"change"}},
			"apiVersion: example.com/v1\nkind: Queue\nmetadata: {name: q}\nspec: {depth: 4}\n")
	})
	require.Len(t, logged, 2, run.errors)
	return logged[1]
}
