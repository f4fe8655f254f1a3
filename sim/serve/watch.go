package serve

import (
	"cmp"
	"net/http"
	"time"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

const (
	// bookmarkEvery is from k8s.io/apiserver pkg/storage/cacher/cacher.go:defaultBookmarkFrequency.
	bookmarkEvery = time.Minute
	// usualTimeout ends a watch that names no timeout. A real server draws one between this and twice as much (--min-request-timeout).
	usualTimeout = 30 * time.Minute
	// flushAfter is how many bytes a watch gathers at most before it sends them.
	flushAfter = 32 << 10
)

// watcher is one open watch. It reads the changes from the store's history by itself, so a slow one holds up nobody. It ends when it falls out of
// that history, or when its client does not read.
type watcher struct {
	*cluster
	*api.Watch
	call   *call
	from   source
	target api.Target

	message func(frame []byte) bool // sends one event over a WebSocket; nil for a chunked response

	taken  int64     // the last resource version that it has looked at
	sent   int64     // … and the last one up to which the client has everything
	held   []delayed // between those two, while the API server is slow
	out    []byte
	failed bool
}

// delayed are changes that a slow API server sends later.
type delayed struct {
	due     time.Time
	changes []store.Change
}

func (c *cluster) watch(call *call, t api.Target, req api.Request) error {
	from, state := c.reading(call, t)
	frames, err := api.NewWatch(state, t, req)
	if err != nil {
		return err
	}
	call.warn(t.Warnings())
	w := &watcher{cluster: c, Watch: frames, call: call, from: from, target: t, taken: frames.From, sent: frames.From}
	if call.wantsSocket() {
		return call.overSocket(&c.watches, frames.ContentType(), func(send func([]byte) bool) {
			w.message = send
			w.begin()
		})
	}
	if err := call.stream(&c.watches, frames.ContentType()); err != nil {
		return err
	}
	w.begin()
	return nil
}

// begin sends the objects that exist, and then follows the changes.
func (w *watcher) begin() {
	for frame := range w.Initial() {
		if w.add(frame); w.failed {
			return
		}
	}
	w.flush()
	w.run()
}

func (w *watcher) run() {
	news := make(chan struct{}, 1)
	defer w.live.Notify(news)() // of faults too
	if w.from != source(w.cluster) {
		defer w.from.notify(news)()
	}
	timeout, bookmarks := time.NewTimer(cmp.Or(w.Timeout, usualTimeout)), time.NewTicker(bookmarkEvery)
	defer timeout.Stop()
	defer bookmarks.Stop()
	for w.advance() {
		var due <-chan time.Time
		if len(w.held) > 0 {
			due = time.After(time.Until(w.held[0].due))
		}
		select {
		case <-news:
		case <-due:
		case <-bookmarks.C:
			w.bookmark()
		case <-timeout.C:
			w.bookmark() // so that the next watch begins at a version that is still kept
			return
		case <-w.call.r.Context().Done():
			return
		case <-w.live.Done():
			return
		}
	}
	if w.failed {
		panic(http.ErrAbortHandler)
	}
}

// advance sends the changes that are due, and reports whether the watch goes on.
func (w *watcher) advance() bool {
	wasKept := w.passTap(w.call, w.target)
	served := w.up(w.call)
	changes, oldest := w.from.changes(w.taken)
	if wasKept {
		oldest = served.Revision
	}
	if oldest > w.taken {
		w.add(w.Expired(w.taken, oldest))
		w.flush()
		return false
	}
	if len(changes) > 0 {
		w.taken = changes[len(changes)-1].Revision
		if delay := w.live.OnClock(served.Slow); delay > 0 || len(w.held) > 0 {
			w.held = append(w.held, delayed{time.Now().Add(delay), changes})
		} else {
			w.tell(changes)
		}
	}
	for len(w.held) > 0 && time.Until(w.held[0].due) <= 0 {
		w.tell(w.held[0].changes)
		w.held = w.held[1:]
	}
	if len(w.out) > 0 {
		w.flush()
	}
	return !w.failed
}

func (w *watcher) tell(changes []store.Change) {
	for _, change := range changes {
		if w.sent = change.Revision; !w.failed && w.Wants(change) {
			w.live.Touch()
			w.add(w.Event(change, w.live.Time()))
		}
	}
}

func (w *watcher) bookmark() {
	if frame := w.Bookmark(w.sent); frame != nil {
		w.add(frame)
		w.flush()
	}
}

func (w *watcher) add(frame []byte) {
	if w.message != nil {
		w.failed = w.failed || !w.message(frame)
	} else if w.out = append(w.out, frame...); len(w.out) >= flushAfter {
		w.flush()
	}
}

func (w *watcher) flush() {
	w.failed = w.failed || w.message == nil && !w.call.flush(w.out)
	w.out = nil
}
