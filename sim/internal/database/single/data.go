package single

import (
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Entry is a change of the data.
type Entry struct {
	Key, Value string
	Drops      bool `json:",omitempty"` // it deletes the register, or with the key "" all
}

// Data is what a server has in its memory, and the part of that which is on its disk.
type Data struct {
	// Entries must not be changed. A part of it can be sent to another server, since it is never overwritten.
	Entries []Entry
	// Label is saved with each snapshot. It is "" if the data were not loaded from one.
	Label string
	// Retries, if not nil, reports whether a snapshot that finds the disk full is tried again. Otherwise the process ends.
	Retries func() bool
	// Unsaved is set while it is tried again.
	Unsaved bool

	node   *member.Node
	how    Persistence
	values map[string]string
	file   *member.Log[Entry] // a snapshot adds what the last one lacks
	saved  time.Duration      // when the last snapshot was made
	next   *engine.Event      // the next sync or snapshot
	due    time.Duration      // when that is
}

// labelFile has the label of the snapshot.
const labelFile = "snapshot.json"

// saveRetry is Redis's CONFIG_BGSAVE_RETRY_DELAY.
const saveRetry = 5 * time.Second

// Open loads the data from the disk.
func Open(n *member.Node, how Persistence) *Data {
	d := &Data{node: n, how: how, values: map[string]string{}, file: member.OpenLog[Entry](n, "data.log"), saved: n.Host.Now()}
	if !how.logs() {
		n.Read(labelFile, &d.Label)
	}
	d.apply(d.file.Entries)
	return d
}

func (d *Data) apply(entries []Entry) {
	d.Entries = append(d.Entries, entries...)
	for _, e := range entries {
		switch {
		case !e.Drops:
			d.values[e.Key] = e.Value
		case e.Key == "":
			clear(d.values)
		default:
			delete(d.values, e.Key)
		}
	}
}

// Get returns the value of a register.
func (d *Data) Get(key string) workload.Value {
	value, found := d.values[key]
	return workload.Value{Value: value, Found: found}
}

// Add applies changes, and calls then when the server may acknowledge them.
func (d *Data) Add(entries []Entry, then func()) {
	d.apply(entries)
	if d.how.logs() {
		d.file.Append(entries...)
	}
	switch d.how.Mode {
	case lang.SyncAlways:
		d.file.Sync(then)
		return
	case lang.SyncEverySecond, lang.SyncLazily:
		d.flushIn(syncsAfter[d.how.Mode])
	case lang.SnapshotsOnly:
		for _, point := range d.how.points {
			if len(d.Entries)-d.file.Len() >= point.changes {
				d.flushIn(max(d.saved+point.after-d.node.Host.Now(), 1))
			}
		}
	}
	then()
}

// flushIn schedules a sync or a snapshot, unless one comes sooner.
func (d *Data) flushIn(delay time.Duration) {
	if d.next != nil && d.due <= d.node.Host.Now()+delay {
		return
	}
	if d.next != nil {
		d.next.Cancel()
	}
	d.due = d.node.Host.Now() + delay
	d.next = d.node.After(delay, func() {
		d.next = nil
		d.Flush(nil)
	})
}

// Flush syncs the log or writes a snapshot, as before an orderly stop. then may be nil.
func (d *Data) Flush(then func()) {
	if d.how.Mode == lang.SnapshotsOnly {
		if d.Unsaved = d.Retries != nil && d.Retries() && d.node.Full(); d.Unsaved {
			d.node.After(saveRetry, func() { d.Flush(then) })
			return
		}
		d.snapshot()
	}
	d.file.Sync(then)
}

func (d *Data) snapshot() {
	d.saved = d.node.Host.Now()
	d.file.Append(d.Entries[d.file.Len():]...)
	d.node.Save(labelFile, d.Label)
	d.node.Tell(trace.Normal, trace.VerbLog, "", "DB saved on disk: "+trace.Entries(len(d.Entries)).String())
}

// Replace takes the data of another server instead. They arrive as a file, so they are on the disk whatever the persistence
// (redis/redis: redis.conf, "repl-diskless-load disabled").
func (d *Data) Replace(entries []Entry, label string) {
	same := 0
	for same < min(len(entries), d.file.Len()) && entries[same] == d.file.Entries[same] {
		same++
	}
	d.file.Cut(same)
	d.Entries, d.Label = nil, label
	clear(d.values)
	d.apply(entries)
	d.snapshot()
	d.file.Sync(nil)
}

// Kept returns the changes that still exist: once the process has ended, those on the disk.
func (d *Data) Kept() []Entry {
	if d.node.Host.Ended() {
		return d.file.Entries
	}
	return d.Entries
}

// History returns all values of each register, oldest first.
func (d *Data) History() map[string][]string { return workload.History(d.Kept(), (*Entry).effect) }

// ListLogs implements workload.Lister.
func (d *Data) ListLogs(inv *workload.Inventory) { workload.List(inv, d.Kept(), (*Entry).effect) }

func (e *Entry) effect() workload.Entry {
	return workload.Entry{Key: e.Key, Value: e.Value, Drops: e.Drops}
}
