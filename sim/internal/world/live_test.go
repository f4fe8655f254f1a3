package world_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand"
	"net/http"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/internal/world/live"
	"statefulsim/sim/record"
)

const configMaps = "/api/v1/namespaces/default/configmaps"

func servedWorld(t testing.TB, rest string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("live.yaml", []byte("for: 1m\nserved: true\n"+rest), fstest.MapFS{})
	require.NoError(t, err)
	return s
}

func started(t testing.TB, s *scenarios.Scenario, o live.Options) *live.Live {
	t.Helper()
	l, err := live.Start(context.Background(), s, o)
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = l.End() })
	return l
}

func newMap(name string) api.Request {
	return api.Request{Method: http.MethodPost, Path: configMaps, Agent: "test", Body: fmt.Appendf(nil, `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":%q}}`, name)}
}

func patchMap(name string, n int) api.Request {
	return api.Request{Method: http.MethodPatch, Path: configMaps + "/" + name, Agent: "test", Type: "application/merge-patch+json", Body: fmt.Appendf(nil, `{"data":{"n":"%d"}}`, n)}
}

func stepOf(t testing.TB, s *scenarios.Scenario, text string) scenarios.Step {
	t.Helper()
	steps, err := scenarios.ParseStep(s, text)
	require.NoError(t, err)
	steps[0].Name = ""
	return steps[0]
}

// requireReplays saves the scenario of a session, reads it again and runs it.
func requireReplays(t *testing.T, rec *record.Recording) {
	t.Helper()
	var file bytes.Buffer
	require.NoError(t, scenarios.Write(&file, rec.Scenario))
	s, err := scenarios.Parse("live.yaml", file.Bytes(), fstest.MapFS{})
	require.NoError(t, err)
	again := world.MustRun(t, s, rec.Seed)
	world.RequireSameTrace(t, rec, again)
	require.Equal(t, rec.Steps, again.Steps)
}

func endAndReplay(t *testing.T, l *live.Live) *record.Recording {
	t.Helper()
	rec, err := l.End()
	require.NoError(t, err)
	requireReplays(t, rec)
	return rec
}

func TestLivePausedWorldWithoutObjects(t *testing.T) {
	l := started(t, servedWorld(t, ""), live.Options{Paused: true})
	before := l.Served("")
	require.NoError(t, l.Request("", newMap("a")).Err())
	require.Equal(t, http.StatusConflict, l.Request("", newMap("a")).Code)
	assert.Equal(t, 2*time.Nanosecond, l.Now(), "each write takes a nanosecond")

	_, there := store.Get[*corev1.ConfigMap](l.Served("").View, "default", "a")
	assert.True(t, there)
	changes, kept := l.Changes("", before.Revision)
	require.True(t, kept)
	require.Len(t, changes, 1)
	assert.Equal(t, before.View.Len(store.ConfigMap), l.ViewAt("", before.Revision).Len(store.ConfigMap))

	require.NoError(t, l.Step(time.Minute))
	assert.Equal(t, time.Minute+2, l.Now())
	assert.Len(t, endAndReplay(t, l).Scenario.Steps, 2)
	assert.Equal(t, http.StatusServiceUnavailable, l.Request("", newMap("b")).Code)
	assert.ErrorIs(t, l.Step(time.Second), live.ErrEnded)
}

func TestLiveRefusesWrongOrders(t *testing.T) {
	s := servedWorld(t, "")
	l := started(t, s, live.Options{Paused: true})
	assert.Equal(t, http.StatusMethodNotAllowed, l.Request("", api.Request{Method: http.MethodGet, Path: configMaps}).Code)
	assert.Equal(t, http.StatusNotFound, l.Request("west", newMap("a")).Code)
	assert.Error(t, l.SetSpeed(-1))
	assert.Error(t, l.Step(-1))
	_, err := l.Do(scenarios.Step{})
	assert.ErrorContains(t, err, "no action")
	kill := stepOf(t, s, "{at: 1s, name: x, kill: pod nobody-0}")
	kill.Name = "x"
	_, err = l.Do(kill)
	assert.ErrorContains(t, err, "nobody-0")
	_, err = l.Do(kill)
	assert.ErrorContains(t, err, "taken")
	assert.True(t, endAndReplay(t, l).Passed())
}

func TestLiveCatchesUpWithItsPast(t *testing.T) {
	l := started(t, servedWorld(t, world.Head("Parallel", 3)), live.Options{Past: 2 * time.Minute, Paused: true})
	assert.Equal(t, 2*time.Minute, l.Now())
	set, _ := store.Get[*appsv1.StatefulSet](l.Served("").View, "default", "db")
	assert.EqualValues(t, 3, set.Status.ReadyReplicas)
	assert.True(t, set.CreationTimestamp.Time.Equal(l.Begins()) && l.Begins().After(engine.Epoch))
	so, err := l.Snapshot()
	require.NoError(t, err)
	assert.Len(t, so.Pods, 3)
	assert.Len(t, endAndReplay(t, l).Pods, 3, "a snapshot leaves the recording alone")
}

func TestLiveEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	l, err := live.Start(ctx, servedWorld(t, ""), live.Options{Speed: live.FullSpeed})
	require.NoError(t, err)
	cancel()
	<-l.Done()
	endAndReplay(t, l)
}

// held calls f in the bubble. It may use assert, which any goroutine may.
func held(t testing.TB, s *scenarios.Scenario, o live.Options, f func(*live.Live)) *record.Recording {
	t.Helper()
	rec, err := live.Hold(context.Background(), s, o, f)
	require.NoError(t, err)
	return rec
}

func TestLiveShowsFaultsOfTheAPIServer(t *testing.T) {
	s := servedWorld(t, "")
	stale, stop := stepOf(t, s, "{at: 1s, for: 5s, stale: kube-apiserver}"), stepOf(t, s, "{at: 1s, for: 5s, stop: kube-apiserver}")
	requireReplays(t, held(t, s, live.Options{}, func(l *live.Live) {
		_, err := l.Do(stale)
		assert.NoError(t, err)
		assert.NoError(t, l.Request("", newMap("a")).Err())
		is := l.Served("")
		assert.Equal(t, is.Stored.Len(store.ConfigMap)-1, is.View.Len(store.ConfigMap))
		time.Sleep(6 * time.Second)
		assert.Same(t, l.Served("").Stored, l.Served("").View)

		name, err := l.Do(stop)
		assert.NoError(t, err)
		assert.Error(t, l.Served("").Down)
		time.Sleep(6 * time.Second)
		assert.NoError(t, l.Served("").Down)
		result, err := l.Result(name)
		assert.True(t, err == nil && result.Over)
	}))
}

// operate is an operator with several workers that write at the same instants, and that draw from math/rand in between.
func operate(t *testing.T, l *live.Live, workers []int) {
	var all sync.WaitGroup
	for _, worker := range workers {
		all.Go(func() {
			name := fmt.Sprint("worker-", worker)
			assert.NoError(t, l.Request("", newMap(name)).Err())
			for n := range 20 {
				time.Sleep(time.Until(time.Now().Add(2 * time.Second).Truncate(2 * time.Second)))
				rand.Float64()
				assert.NoError(t, l.Request("", patchMap(name, n)).Err())
			}
		})
	}
	all.Wait()
}

func TestLiveOperatorBesideRaft(t *testing.T) {
	s := servedWorld(t, world.Head("Parallel", 3))
	kill := stepOf(t, s, "{at: 1s, kill: the primary of db}")
	session := func(workers ...int) *record.Recording {
		return held(t, s, live.Options{Seed: 3}, func(l *live.Live) {
			operate(t, l, workers)
			_, err := l.Do(kill)
			assert.NoError(t, err)
			time.Sleep(20 * time.Second)
			assert.True(t, l.Time().Equal(time.Now()))
		})
	}
	rec := session(1, 2, 3)
	assert.Len(t, rec.Failovers, 1)
	world.RequireSameTrace(t, rec, session(3, 1, 2))
	requireReplays(t, rec)
}

func TestLiveSetThatComesLater(t *testing.T) {
	for _, kind := range []string{"raft", "replicated", "etcd"} {
		set := `{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"db","annotations":{"statefulsim/runs":"` + kind + `"}},"spec":{"replicas":3,
			"serviceName":"db","podManagementPolicy":"Parallel","selector":{"matchLabels":{"app":"db"}},"template":{"metadata":{"labels":{"app":"db"}},
			"spec":{"containers":[{"name":"db","image":"db:1"}]}}}}`
		service := `{"apiVersion":"v1","kind":"Service","metadata":{"name":"db"},"spec":{"clusterIP":"None","publishNotReadyAddresses":true,"selector":{"app":"db"}}}`
		rec := held(t, servedWorld(t, ""), live.Options{}, func(l *live.Live) {
			time.Sleep(time.Second)
			assert.NoError(t, l.Request("", api.Request{Method: http.MethodPost, Path: "/api/v1/namespaces/default/services", Body: []byte(service)}).Err())
			assert.NoError(t, l.Request("", api.Request{Method: http.MethodPost, Path: "/apis/apps/v1/namespaces/default/statefulsets", Body: []byte(set)}).Err())
			time.Sleep(time.Minute)
		})
		assert.NotEmpty(t, rec.Primaries, kind)
		requireReplays(t, rec)
	}
}

func TestLiveShowsAViolationAtOnce(t *testing.T) {
	s := servedWorld(t, world.Head("OrderedReady", 3))
	rec := held(t, s, live.Options{Bug: "set-takes-running-for-ready", Longest: time.Minute}, func(l *live.Live) {
		news := make(chan struct{}, 1)
		defer l.Notify(news)()
		for len(l.Violations()) == 0 && l.Now() < time.Minute {
			<-news
		}
		if assert.NotEmpty(t, l.Violations()) {
			assert.Equal(t, l.Now(), l.Violations()[0].At)
		}
	})
	assert.False(t, rec.Passed())
}

func TestLiveHolderThatGoesWrong(t *testing.T) {
	s := servedWorld(t, "")
	rec, err := live.Hold(context.Background(), s, live.Options{}, func(*live.Live) { panic("mine") })
	assert.ErrorContains(t, err, "mine")
	assert.NotNil(t, rec)

	rec = held(t, s, live.Options{Longest: time.Minute}, func(l *live.Live) {
		go func() { <-make(chan int) }()
		assert.ErrorIs(t, l.Step(time.Hour), live.ErrEnded)
	})
	assert.Equal(t, time.Minute, rec.Virtual)
}

func TestLiveForgetsOldChangesButNoStep(t *testing.T) {
	const writes = 2*live.KeptChanges + 10
	rec := held(t, servedWorld(t, ""), live.Options{}, func(l *live.Live) {
		first := l.Served("").Revision
		l.Request("", newMap("a"))
		for n := range writes {
			l.Request("", patchMap("a", n))
		}
		_, kept := l.Changes("", first)
		assert.False(t, kept)
		assert.Nil(t, l.ViewAt("", first))
		changes, kept := l.Changes("", l.Served("").Revision-live.KeptChanges)
		assert.True(t, kept && len(changes) == live.KeptChanges)
	})
	require.Len(t, rec.Scenario.Steps, 1+writes)
	assert.Equal(t, string(patchMap("a", 300).Body), rec.Scenario.Steps[301].Do.(scenarios.Request).Body)
}
