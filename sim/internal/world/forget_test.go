package world

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

// remembering runs a scenario with a small retention, so that details are dropped.
func remembering(t *testing.T, name string, m recorder.Retention) (rec *record.Recording, trace string) {
	t.Helper()
	var out bytes.Buffer
	s := load(t, name)
	s.For = 10 * time.Minute
	rec, err := runWith(context.Background(), s, Options{Seed: 1, Trace: &out}, func(w *watched) { w.world.recorder.Retention = m })
	require.NoError(t, err)
	return rec, out.String()
}

// A run with dropped details gives the same results as a complete one, and its trace and hash include every event.
func TestForgetting(t *testing.T) {
	whole, full := remembering(t, "primary-crash", recorder.UsualRetention)
	rec, written := remembering(t, "primary-crash", recorder.Retention{Room: 2000, Views: 2000, Fresh: 100})
	require.Zero(t, whole.Whole)
	require.NotZero(t, rec.Whole)
	require.Equal(t, full, written)
	sum := sha256.Sum256([]byte(written))
	require.Equal(t, hex.EncodeToString(sum[:]), rec.Hash)
	require.Equal(t, whole.Hash, rec.Hash)
	require.Equal(t, whole.Expectations, rec.Expectations)
	require.Equal(t, whole.Failovers, rec.Failovers)
	require.Equal(t, whole.Total(), rec.Total())
	require.Less(t, len(rec.Events), len(whole.Events)/2)
	require.Less(t, len(rec.Frames), len(whole.Frames)/2)

	kept := 0
	for i := range whole.Events {
		was := &whole.Events[i]
		is := rec.Event(was.Seq)
		if is == nil {
			require.Equal(t, trace.Detail, was.Level, "%+v", was)
			require.Less(t, was.At, rec.Whole, "%+v", was)
			continue
		}
		require.Equal(t, was, is)
		require.Equal(t, kept, rec.Place(was.Seq))
		kept++
		require.True(t, is.Cause == 0 || rec.Event(is.Cause) != nil, "the cause of %+v is missing", is)
	}
	require.Equal(t, len(rec.Events), kept)
	for _, f := range rec.Failovers {
		for _, p := range f.Phases {
			require.NotNil(t, rec.Event(p.Seq))
		}
	}
}

// A large cluster keeps no frame for each pod that starts, but the one of each step.
func TestForgettingACrowd(t *testing.T) {
	heavy.Test(t)
	s, err := scenarios.Parse("crowd.yaml", []byte(`for: 4m
cluster: {zones: [a], nodesPerZone: 20}
manifests:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 2000, podManagementPolicy: Parallel, selector: {matchLabels: {app: web}},
   template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: "web:1"}]}}}}
steps: [{at: 80.5s, name: hit, kill: web-0}]`), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	hit := rec.Events[slices.IndexFunc(rec.Events, func(e trace.Event) bool { return e.Name == "hit" })]
	rec.Forget(100)
	crowded := slices.DeleteFunc(slices.Clone(rec.Frames), func(f record.Frame) bool { return f.At >= rec.Whole || f.Store.Len(store.Pod) <= 1000 })
	require.Less(t, len(crowded), 200)
	require.True(t, slices.ContainsFunc(crowded, func(f record.Frame) bool { return f.At == hit.At }))
}

// A session has no end, so its frames must not pile up while nothing happens.
func TestOldFramesOfASessionDoNotPileUp(t *testing.T) {
	kept := func(hours time.Duration) (all, recent int) {
		rec, view := &record.Recording{}, store.New().View()
		for at := time.Duration(0); at <= hours*time.Hour; at += 10 * time.Second {
			rec.Events = append(rec.Events, trace.Event{Seq: rec.Total() + 1, At: at, Kind: "Node", Level: trace.Normal})
			rec.Frames = append(rec.Frames, record.Frame{Seq: rec.Total(), At: at, Store: view})
		}
		rec.Thin(1, time.Hour)
		return len(rec.Frames), len(record.Only(rec.Frames, func(f record.Frame) bool { return f.At >= (hours-1)*time.Hour }))
	}
	short, _ := kept(6)
	long, recent := kept(24)
	require.InDelta(t, short, long, 100)
	require.Equal(t, 361, recent, "the last hour has every change")
}
