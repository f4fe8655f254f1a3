package replicated

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// recovery is the recovery of a new database from an archive: the newest full copy before the target, and the log from there.
type recovery struct {
	*Instance
	copies []workload.Copy
	base   workload.Copy // the one of them with which it begins
	dumped bool          // that is a dump, not a copy of files
	logs   []workload.Log
	done   func([]entry, error)
}

// recover reads the archive, and calls done with the entries of the new database.
func (i *Instance) recover(done func([]entry, error)) {
	bucket, prefix := parted(i.options.Recovers)
	r := &recovery{Instance: i, done: done}
	i.replaying = false
	i.host.ObjectStore().List(bucket, strings.TrimPrefix(prefix, "/"), func(found []volume.Object, err error) {
		if err != nil {
			done(nil, err)
			return
		}
		var full, segments []volume.Object
		for _, f := range found {
			if strings.HasPrefix(f.Key, strings.TrimPrefix(prefix, "/")+"log/") {
				segments = append(segments, f)
			} else {
				full = append(full, f)
			}
		}
		if len(segments) > 0 && i.refusesOwnArchive() {
			done(nil, trace.RecoveryError{Cause: trace.ArchiveNotEmpty, Archive: i.options.Archive})
			return
		}
		slices.SortStableFunc(full, func(a, b volume.Object) int { return cmp.Compare(b.Written, a.Written) })
		r.fetch(full, func() { r.repeat(segments) })
	})
}

// refusesOwnArchive reports whether the image is CloudNativePG's, and the database is to archive where it recovers from. That operator wants an empty archive,
// unless an annotation turns the check off (barman-cloud-check-wal-archive(1); cloudnative-pg.io/documentation/current/recovery).
func (i *Instance) refusesOwnArchive() bool {
	self := i.host.Self()
	return strings.Trim(i.options.Archive, "/") == strings.Trim(i.options.Recovers, "/") && strings.Contains(self.Image(), "cloudnative-pg/") &&
		self.Pod.Annotations["cnpg.io/skipEmptyWalArchiveCheck"] != "enabled"
}

// Recovery returns how far a new instance is that is to recover from an archive, or may be told to.
func (i *Instance) Recovery() workload.Recovery {
	switch {
	case i.options.Recovers == "" || i.log == nil || i.log.state.Member || i.halted != nil || i.told.timeline != 0 && i.told.holder != i.Pod.Name:
		return workload.Recovered
	case i.replaying:
		return workload.Replaying
	}
	return workload.Fetching
}

// repeat repeats the log after the full copy. PostgreSQL needs a base backup for that (postgresql.org/docs/current/continuous-archiving.html). If no Job of
// the scenario makes any, whatever archives the log is assumed to.
func (r *recovery) repeat(segments []volume.Object) {
	goOn := func() {
		r.replaying = true
		r.fetch(segments, func() { r.done(r.replay()) })
	}
	switch has := r.base.Of != ""; {
	case !r.panics() || has && !r.dumped || len(segments) == 0 && !r.BaseBackups:
		goOn()
	case !has && r.BaseBackups:
		r.done(nil, trace.RecoveryError{Cause: trace.NoBaseBackup, Archive: r.options.Recovers, Target: r.options.RecoversUntil > 0})
	case has:
		r.assumes("PostgreSQL cannot repeat its log on a dump. The dump in " + r.options.Recovers + " is assumed to stand for a base backup")
		goOn()
	default:
		r.assumes("PostgreSQL cannot recover from its log alone, and no Job makes a base backup. One from before the first write is assumed to be in " + r.options.Recovers)
		r.host.Disk().Transfer(r.Options.DataSize(), goOn)
	}
}

func (r *recovery) assumes(what string) {
	r.host.Tell(trace.Event{Verb: trace.VerbSkip, Kind: trace.KindContainer, Name: r.Container, Reason: trace.ReasonAssumed, Detail: what, Level: trace.Headline})
}

// fetch reads one file after the other. It leaves out older copies once it has one to begin with.
func (r *recovery) fetch(left []volume.Object, then func()) {
	if r.host.Ended() {
		return
	}
	for len(left) > 0 && !r.replaying && r.base.Of != "" && left[0].Size >= r.base.Bytes {
		left = left[1:]
	}
	if len(left) == 0 {
		then()
		return
	}
	r.host.ObjectStore().Get(left[0].Bucket, left[0].Key, func(_ volume.Object, content []byte, err error) {
		if err != nil {
			r.done(nil, err)
			return
		}
		r.read(content)
		r.fetch(left[1:], then)
	})
}

// read takes in a file, which may be compressed.
func (r *recovery) read(content []byte) {
	if z, err := gzip.NewReader(bytes.NewReader(content)); err == nil {
		content, _ = io.ReadAll(z)
	}
	for decoder := json.NewDecoder(bytes.NewReader(content)); ; {
		var d struct {
			Dump *struct {
				Tool     string
				Complete bool
				workload.Copy
			}
			Log *workload.Log
		}
		switch {
		case decoder.Decode(&d) != nil:
			return
		case d.Log != nil:
			r.logs = append(r.logs, *d.Log)
		case d.Dump != nil && d.Dump.Complete:
			r.copies = append(r.copies, d.Dump.Copy)
			if c, target := d.Dump.Copy, r.options.RecoversUntil; (target == 0 || c.Position.Until <= target) && c.Position.Index >= r.base.Position.Index {
				r.base, r.dumped = c, d.Dump.Tool != "pg_basebackup"
			}
		}
	}
}

// replay returns the entries up to the target. If a segment is missing, the database opens there, unless a target says that more was expected.
func (r *recovery) replay() (all []entry, err error) {
	target, base := r.options.RecoversUntil, r.base
	for _, key := range slices.Sorted(maps.Keys(base.Rows)) {
		if values := base.Rows[key]; len(values) > 0 {
			last := len(values) - 1
			all = append(all, entry{Key: key, Value: values[last], Past: values[:last], At: base.Position.Until})
		}
	}
	next, until := base.Position.Index, base.Position.Until
	for {
		l, found := r.segment(next)
		if !found {
			break
		}
		for _, change := range l.Changes[next-l.First:] {
			if target > 0 && change.At > target {
				return r.recovered(all, until), nil
			}
			next, until = next+1, change.At
			if change.Key != "" || change.Drops || change.Creates {
				all = append(all, entry{Key: change.Key, Value: change.Value, Drops: change.Drops, Creates: change.Creates, At: change.At})
			}
		}
	}
	if target > 0 {
		return nil, r.short(next, until)
	}
	return r.recovered(all, until), nil
}

// short returns the error of a log that ends before the target.
func (r *recovery) short(next uint64, until time.Duration) error {
	end := "the last archived write is of " + trace.Seconds(until)
	if len(r.copies)+len(r.logs) == 0 {
		end = "nothing is archived in " + r.options.Recovers
	} else if slices.ContainsFunc(r.logs, func(l workload.Log) bool { return l.First > next }) {
		end = "a segment of the log is missing after the write of " + trace.Seconds(until)
	}
	return trace.RecoveryError{Cause: trace.TargetNotReached, LogEnd: end}
}

// segment returns the segment with an entry. If several timelines have one, the latest counts.
func (r *recovery) segment(index uint64) (best workload.Log, found bool) {
	for _, l := range r.logs {
		if l.First <= index && index < l.First+uint64(len(l.Changes)) && (!found || l.Term >= best.Term) {
			best, found = l, true
		}
	}
	return best, found
}

// repeated returns the entry of the log that deletes tables which are gone at its end, or nil. Who recovers because of that needs a target before it.
func repeated(all []entry) *entry {
	later := map[string]bool{} // tables that have rows afterwards
	for i := len(all) - 1; i >= 0 && !all[i].Creates; i-- {
		if e := &all[i]; e.Drops && !later[e.Key] {
			return e
		}
		later[all[i].Key] = true
	}
	return nil
}

func (r *recovery) recovered(all []entry, until time.Duration) []entry {
	detail, drop := r.options.Recovers+", with writes up to "+trace.Seconds(until), repeated(all)
	if drop != nil {
		detail += "; the log deletes " + trace.Dropped{Table: drop.Key}.String() + " at " + trace.Seconds(drop.At) + ", so recover to a time before that"
	}
	r.tell(trace.Event{Verb: trace.VerbRecover, Reason: trace.ReasonRecovered, Level: trace.Headline,
		Detail: detail, Data: trace.Recovered{Until: until, DeletesAgain: drop != nil}})
	for i := range all {
		all[i].Recovered = true
	}
	return all
}
