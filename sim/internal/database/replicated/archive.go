package replicated

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"

	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
	"statefulsim/volume/files"
)

// segmentSize is the size of a log segment of PostgreSQL. One that archive_timeout ends early is as large as a full one.
const segmentSize = 16 << 20

// archive is the continuous copy of a primary's log to the object store.
type archive struct {
	copied  int   // how many entries are there
	closed  []int // the ends of the segments that are not there yet
	sending bool
	failure string // why the latest attempt failed
	stopped bool   // the volume is full of segments
}

// archiveFile has what the instance knows of the archive, as PostgreSQL has it in pg_wal/archive_status.
const archiveFile = "replicated.archive"

type archived struct {
	Copied int
	Closed []int
}

// keepArchive writes to the volume which segments still have to be copied.
func (i *Instance) keepArchive() {
	text, err := json.Marshal(archived{i.archive.copied, i.archive.closed})
	if err == nil {
		err = files.WriteFile(filepath.Join(i.log.dir, archiveFile), text, 0o644)
	}
	if err != nil {
		i.die(err)
	}
}

// readArchive reads what keepArchive has written. Without such a file nothing is archived.
func (i *Instance) readArchive() {
	var was archived
	if text, err := files.ReadFile(filepath.Join(i.log.dir, archiveFile)); err == nil && json.Unmarshal(text, &was) == nil {
		i.archive.copied, i.archive.closed = was.Copied, was.Closed
	}
}

// panics reports whether the server ends when it cannot add to its log. PostgreSQL does, and does not start before it can
// (postgresql.org/docs/current/disk-full.html, continuous-archiving.html; src/backend/access/transam/xlog.c:XLogWrite). MySQL waits
// (dev.mysql.com/doc/refman/8.4/en/full-disk.html).
func (i *Instance) panics() bool { return release.Of(i.Image()).Name == "postgres" }

// parted returns the bucket and the prefix of a place such as backups/mysql.
func parted(place string) (bucket, prefix string) {
	bucket, prefix, _ = strings.Cut(place, "/")
	return bucket, strings.TrimSuffix(prefix+"/", "//")
}

// segmentName returns the key of a segment. As with PostgreSQL it begins with the timeline, so that a failover overwrites nothing.
func segmentName(prefix string, timeline uint64, first int) string {
	return fmt.Sprintf("%slog/%08d-%010d", strings.TrimPrefix(prefix, "/"), timeline, first)
}

// archives ends a segment after each archive_timeout in which something was written, as long as the instance is the primary.
func (i *Instance) archives(life int) {
	if i.options.Archive == "" || i.over(life) || i.stopping {
		return
	}
	last := i.archive.copied
	if n := len(i.archive.closed); n > 0 {
		last = i.archive.closed[n-1]
	}
	if now := len(i.log.logged()); last < now {
		i.archive.closed = append(i.archive.closed, now)
		i.keepArchive()
	}
	i.sendSegment(life)
	i.host.After(i.options.ArchiveTimeout, func() { i.archives(life) })
}

// sendSegment sends the oldest segment to the store. After an error the next attempt follows with the next segment.
func (i *Instance) sendSegment(life int) {
	a := &i.archive
	if a.sending || len(a.closed) == 0 || i.over(life) {
		return
	}
	a.sending = true
	end := a.closed[0]
	l := i.part(uint64(a.copied), end)
	text, err := json.Marshal(struct{ Log workload.Log }{l})
	if err != nil {
		panic(err) // texts and numbers can always be marshalled
	}
	bucket, prefix := parted(i.options.Archive)
	f := volume.Object{Bucket: bucket, Key: segmentName(prefix, i.told.timeline, a.copied), Size: segmentSize}
	i.host.ObjectStore().Put(f, append(text, '\n'), func(err error) {
		a.sending = false
		if i.over(life) {
			return
		}
		if err != nil {
			i.failedToArchive(err)
			return
		}
		a.copied, a.closed, a.failure = end, a.closed[1:], ""
		a.stopped = false
		i.keepArchive()
		i.sendSegment(life)
	})
}

// failedToArchive reports an error once.
func (i *Instance) failedToArchive(err error) {
	if i.archive.failure != err.Error() {
		i.archive.failure = err.Error()
		i.tell(trace.Event{Verb: trace.VerbFail, Reason: trace.ReasonArchiveFailed, Data: trace.ArchiveFailed{Err: err}, Level: trace.Headline})
	}
}

// full returns volume.ErrFull if segments that wait for the archive have filled the volume.
func (i *Instance) full() error {
	if !i.piledUp() {
		return nil
	}
	if !i.archive.stopped {
		i.archive.stopped = true
		i.tell(trace.Event{Verb: trace.VerbClose, Reason: trace.ReasonDiskFailed, Detail: "the segments that wait for the archive have filled its volume", Level: trace.Headline})
	}
	return volume.ErrFull
}

// piledUp reports whether the segments that wait leave no room on the volume.
func (i *Instance) piledUp() bool {
	waiting, size := int64(len(i.archive.closed)), i.host.Disk().Capacity()
	return waiting > 0 && size > 0 && i.Options.DataSize()+waiting*segmentSize >= size
}

// part returns the log from one index to another.
func (i *Instance) part(from uint64, to int) workload.Log {
	l := workload.Log{Of: trace.Name(i.Set.Namespace, i.Set.Name), Term: i.log.last().Timeline, First: min(from, uint64(to))}
	for _, e := range i.log.logged()[l.First:to] {
		l.Changes = append(l.Changes, workload.Change{At: e.At, Key: e.Key, Value: e.Value, Drops: e.Drops, Creates: e.Creates})
	}
	return l
}
