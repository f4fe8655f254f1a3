package api

import (
	"encoding/binary"
	"fmt"
	"iter"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/store"
)

// Watch turns changes into the bytes of one watch. Send Initial first, then an Event for each change after the resource version From. Each result
// is a whole frame of the stream. Only Wants may be called from several goroutines.
type Watch struct {
	From    int64
	Timeout time.Duration // after which the client wants the watch to end; 0 if it did not say

	selection *Selection
	format    Format
	start     State
	begun     bool // an event was sent, so that Tables have no column definitions any more
}

// NewWatch checks the request for a watch. The error is an ordinary answer. If the changes after From are not kept any more, the stream
// consists of Expired.
func NewWatch(state State, t Target, req Request) (*Watch, error) {
	f, err := Negotiate(t, req)
	if err == nil && f.media == runtime.ContentTypeYAML {
		err = notAcceptable("only the following media types are accepted: " + runtime.ContentTypeJSON + ";stream=watch, " + runtime.ContentTypeProtobuf + ";stream=watch")
	}
	if err == nil && f.as.Kind == tableKind {
		_, err = f.includeObject()
	}
	if err != nil {
		return nil, err
	}
	s, err := t.Selection()
	if err != nil {
		return nil, err
	}
	from, malformed := parseRevision(s.ResourceVersion)
	switch {
	case malformed != nil:
		return nil, invalidRevision(Target{Resource: t.Resource}, malformed)
	case from > state.Revision:
		return nil, futureRevision(from, state.Revision)
	case from == 0 || ptr.Deref(s.SendInitialEvents, false):
		from = state.Revision
	}
	const aYear = 365 * 24 * 3600 // more would overflow
	return &Watch{From: from, Timeout: time.Duration(min(max(ptr.Deref(s.TimeoutSeconds, 0), 0), aYear)) * time.Second, selection: s, format: f, start: state}, nil
}

// ContentType returns the header of that name.
func (w *Watch) ContentType() string {
	if w.format.binary() {
		return runtime.ContentTypeProtobuf + ";stream=watch"
	}
	return runtime.ContentTypeJSON
}

// Initial yields the events for the objects that exist, if the client wants those, and the bookmark that marks their end. Call it once.
func (w *Watch) Initial() iter.Seq[[]byte] {
	state := w.start
	w.start = State{} // a long watch must not keep an old view alive
	return func(yield func([]byte) bool) {
		if !ptr.Deref(w.selection.SendInitialEvents, false) {
			return
		}
		for obj := range w.selection.Objects(state.View) {
			if !yield(w.frame(watch.Added, obj, state.Now)) {
				return
			}
		}
		if w.selection.AllowWatchBookmarks {
			yield(w.bookmark(state.Revision, map[string]string{metav1.InitialEventsAnnotationKey: "true"}))
		}
	}
}

// Wants reports whether a change causes an event.
func (w *Watch) Wants(c store.Change) bool {
	return c.Kind == w.selection.target.Kind && c.Revision > w.From && (w.selection.Matches(c.New) || w.selection.Matches(c.Old))
}

// Event returns the event for a change, or nil if there is none. An object that enters the selection is ADDED. One that leaves it is DELETED, in
// its last selected state but with the resource version of the change.
// Source: k8s.io/apiserver pkg/storage/cacher/cache_watcher.go:convertToWatchEvent.
func (w *Watch) Event(c store.Change, now time.Time) []byte {
	switch {
	case !w.Wants(c):
		return nil
	case !w.selection.Matches(c.Old):
		return w.frame(watch.Added, c.New, now)
	case w.selection.Matches(c.New):
		return w.frame(watch.Modified, c.New, now)
	}
	last := managed.Copy(c.Old)
	last.SetResourceVersion(strconv.FormatInt(c.Revision, 10))
	return w.frame(watch.Deleted, last, now)
}

// Bookmark returns the event that says that all changes up to a resource version were sent, or nil if the client allows no bookmarks.
func (w *Watch) Bookmark(revision int64) []byte {
	if !w.selection.AllowWatchBookmarks {
		return nil
	}
	return w.bookmark(revision, nil)
}

func (w *Watch) bookmark(revision int64, annotations map[string]string) []byte {
	r := w.format.target.Resource
	empty, typed := r.New().(store.Object)
	if !typed || r.Custom {
		empty = &unstructured.Unstructured{}
	}
	empty.GetObjectKind().SetGroupVersionKind(r.GVK)
	empty.SetResourceVersion(strconv.FormatInt(revision, 10))
	empty.SetAnnotations(annotations)
	if w.format.as.Kind != tableKind {
		return w.frame(watch.Bookmark, empty, time.Time{})
	}
	table := &metav1.Table{ListMeta: metav1.ListMeta{ResourceVersion: empty.GetResourceVersion()}, Rows: []metav1.TableRow{}}
	table.SetGroupVersionKind(w.format.as)
	if annotations != nil {
		table.Rows = append(table.Rows, metav1.TableRow{Cells: []any{}, Object: runtime.RawExtension{Object: w.format.partial(empty)}})
	}
	return w.frame(watch.Bookmark, table, time.Time{})
}

// Error returns the event with which a watch ends after an error.
func (w *Watch) Error(err error) []byte {
	return w.frame(watch.Error, Failure(err).Object, time.Time{})
}

// Expired returns the event that tells the client to list again, since the changes after a resource version are not kept any more.
func (w *Watch) Expired(revision, oldest int64) []byte {
	return w.Error(apierrors.NewResourceExpired(fmt.Sprintf("too old resource version: %d (%d)", revision, oldest)))
}

// frame encodes an event: a line of JSON, or protobuf after its length.
func (w *Watch) frame(kind watch.EventType, obj runtime.Object, now time.Time) []byte {
	raw, err := w.format.encode(obj, now, !w.begun)
	if err != nil {
		return w.Error(err)
	}
	w.begun = w.begun || kind != watch.Bookmark
	if !w.format.binary() {
		out := append(make([]byte, 0, len(raw)+32), `{"type":"`+kind+`","object":`...)
		return append(append(out, raw...), "}\n"...)
	}
	event := metav1.WatchEvent{Type: string(kind), Object: runtime.RawExtension{Raw: raw}}
	out := binary.BigEndian.AppendUint32(make([]byte, 0, 4+event.Size()), uint32(event.Size()))
	_, _ = event.MarshalTo(out[4:cap(out)]) // it has the room that it asked for
	return out[:cap(out)]
}
