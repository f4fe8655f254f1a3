package ring

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/workload"
)

// write identifies a write of a client.
type write struct{ Key, Value string }

// cell is a write with its timestamp. That of a deletion is a tombstone.
type cell struct {
	write
	At time.Duration
	// Past marks a cell that is overwritten or compacted away. No read finds it: it only tells the judges that its write was not lost.
	Past bool `json:",omitempty"`
}

func older(a, b cell) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Value, b.Value)) }

// row returns the cell of a key. Compaction is assumed to drop a tombstone, with all that it covers, as soon as gc_grace_seconds have passed
// (apache/cassandra: doc/modules/cassandra/pages/managing/operating/compaction/tombstones.adoc).
func (r *Ring) row(key string) (c cell, found bool) {
	c, found = r.rows[key]
	return c, found && (!workload.Deletes(c.Value) || !r.expired(c))
}

func (r *Ring) expired(c cell) bool { return r.Host.Now()-c.At > r.gcGrace }

// cellsOf returns the cell of a key, if there is one, or for "" all cells.
func (r *Ring) cellsOf(key string) []cell {
	if c, found := r.row(key); found {
		return []cell{c}
	}
	if key != "" {
		return nil
	}
	all := r.cells()
	for i, c := range all {
		now, found := r.row(c.Key)
		all[i].Past = !found || now.write != c.write
	}
	return all
}

func (r *Ring) replay() {
	for _, c := range r.log.Entries {
		r.known[c.write] = true
		if _, has := r.rows[c.Key]; !c.Past && (!has || r.Bug != bugNoReplay) {
			r.rows[c.Key] = c
		}
	}
}

// apply stores cells, and calls done when it may acknowledge them. Streamed cells go into files that are synced at once.
func (r *Ring) apply(cells []cell, streamed bool, done func()) {
	var news []cell
	for _, c := range cells {
		if old, found := r.row(c.Key); found && older(c, old) <= 0 {
			c.Past = true
		}
		if !c.Past {
			r.rows[c.Key] = c
		}
		if !c.Past || !r.known[c.write] {
			news, r.known[c.write] = append(news, c), true
		}
	}
	if r.unmarked = append(r.unmarked, news...); r.batch || streamed {
		r.mark()
		r.log.Sync(done)
		return
	}
	switch {
	case r.listed || r.queues:
		r.mark()
	case len(news) > 0 && len(news) == len(r.unmarked):
		r.After(markEvery-(r.Host.Now()-r.Began)%markEvery, r.mark)
	}
	r.syncLater()
	done()
}

// markEvery is how often Cassandra marks the end of its commit log. A process that is killed loses what it has acknowledged since
// (apache/cassandra: db/commitlog/AbstractCommitLogService.java, DEFAULT_MARKER_INTERVAL_MILLIS).
const markEvery = 100 * time.Millisecond

func (r *Ring) mark() {
	news := r.unmarked
	r.unmarked = nil
	r.log.Append(news...)
}

// cells returns all that the member has or, after its end, all that a replay would find.
func (r *Ring) cells() []cell {
	if r.Host.Ended() {
		return slices.Clone(r.log.Entries)
	}
	return slices.Concat(r.log.Entries, r.unmarked)
}

// syncLater syncs the commit log and the hints at the end of the present period.
func (r *Ring) syncLater() {
	if r.dirty {
		return
	}
	r.dirty = true
	r.After(r.syncPeriod-(r.Host.Now()-r.Began)%r.syncPeriod, func() {
		r.dirty = false
		r.mark()
		r.log.Sync(nil)
		r.hints.Sync(nil)
	})
}

// History returns the values of each key by their timestamps.
func (r *Ring) History() map[string][]string {
	history := map[string][]string{}
	if r.log == nil {
		return history
	}
	for _, c := range slices.CompactFunc(slices.SortedFunc(slices.Values(r.cells()), older), func(a, b cell) bool { return a.write == b.write }) {
		history[c.Key] = append(history[c.Key], c.Value)
	}
	return history
}

// ListLogs implements workload.Lister.
func (r *Ring) ListLogs(inv *workload.Inventory) {
	if r.log != nil {
		workload.List(inv, r.log.Entries, (*cell).effect)
	}
	if !r.Host.Ended() {
		workload.List(inv, r.unmarked, (*cell).effect)
	}
}

func (c *cell) effect() workload.Entry { return workload.Entry{Key: c.Key, Value: c.Value} }
