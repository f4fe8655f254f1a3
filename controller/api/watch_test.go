package api_test

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

func (r *readable) watch(path, accept string) *api.Watch {
	target, err := api.Parse(r.View(), path)
	require.NoError(r, err)
	w, err := api.NewWatch(r.state(), target, api.Request{Accept: accept})
	require.NoError(r, err)
	return w
}

// frames returns the values at some JSONPaths for all events so far.
func (r *readable) frames(w *api.Watch, fields string) (values []string) {
	frames := slices.Collect(w.Initial())
	for _, c := range r.changes {
		frames = append(frames, w.Event(c, r.Now))
	}
	for _, frame := range append(frames, w.Bookmark(r.Revision())) {
		if frame != nil {
			values = append(values, r.valuesIn(frame, ".type "+fields))
		}
	}
	return values
}

func TestObjectsEnterAndLeaveAWatch(t *testing.T) {
	r := newReadable(t)
	w := r.watch(podsOfA+"?watch=1&labelSelector=role%3Dprimary&allowWatchBookmarks=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan", "")
	for _, step := range [][2]string{{"web-0", `"role":"replica"`}, {"web-0", `"a":"b"`}, {"web-1", `"role":"primary"`}, {"web-1", `"a":"b"`}} {
		_, err := r.Patch(store.Key{Kind: store.Pod, Namespace: "a", Name: step[0]}, types.MergePatchType, []byte(`{"metadata":{"labels":{`+step[1]+`}}}`))
		require.NoError(t, err)
	}
	require.Equal(t, []string{"ADDED web-0 1 primary", `BOOKMARK 7 {"k8s.io/initial-events-end":"true"}`, "DELETED web-0 8 primary", "ADDED web-1 10 primary",
		"MODIFIED web-1 11 primary", "BOOKMARK 11"},
		r.frames(w, ".object.metadata.name .object.metadata.resourceVersion .object.metadata.labels.role .object.metadata.annotations"))
	require.Equal(t, "1", r.changes[0].New.GetResourceVersion(), "views share their objects")
}

func TestWatchResumesAndSendsColumnsOnce(t *testing.T) {
	r := newReadable(t)
	require.Equal(t, []string{"ADDED Name web-1", "ADDED db-0"},
		r.frames(r.watch("/api/v1/watch/pods?resourceVersion=1", acceptTable), ".object.columnDefinitions[0].name .object.rows[0].cells[0]"))
	require.Equal(t, []string{"ADDED Shop red", "BOOKMARK Shop"},
		r.frames(r.watch(shopsOfA+"/red?watch=true&resourceVersion=1&allowWatchBookmarks=true", ""), ".object.kind .object.metadata.name"))
	require.Equal(t, "ERROR 410", r.valuesIn(r.watch(podsOfA+"?watch=1", "").Expired(1, 5), ".type .object.code"))
}

func TestWatchInProtobuf(t *testing.T) {
	frames := slices.Collect(newReadable(t).watch(podsOfA+"?watch=1", runtime.ContentTypeProtobuf).Initial())
	require.Len(t, frames, 2)
	require.EqualValues(t, len(frames[1])-4, binary.BigEndian.Uint32(frames[1]))
	var event metav1.WatchEvent
	require.NoError(t, event.Unmarshal(frames[1][4:]))
	require.Equal(t, "ADDED web-1", event.Type+" "+decodeProtobuf(t, event.Object.Raw).(*corev1.Pod).Name)
}
