package elastic

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// A repository is the bucket of its name. A snapshot has a file for each shard, as large as what the repository lacked of it, and one that lists them.

// saved is an index in a snapshot.
type saved struct {
	Name    string
	Copies  int
	Bytes   int64
	Files   []string
	Release release // of the oldest node
}

type snapshotShard struct {
	ID           errandID
	Shard        ref
	Term         uint64
	Bucket, File string
}

func listing(snapshot string) string { return "snap-" + snapshot + ".dat" }

// put writes a value to a repository.
func (s *Server) put(f volume.Object, value any, done func(error)) {
	content, err := json.Marshal(value)
	if err != nil {
		done(err)
		return
	}
	f.Size = max(f.Size, int64(len(content)))
	s.Host.ObjectStore().Put(f, content, func(err error) { s.Later(func() { done(err) })() })
}

func (s *Server) get(bucket, key string, into any, done func(error)) {
	s.Host.ObjectStore().Get(bucket, key, func(_ volume.Object, content []byte, err error) {
		if err == nil {
			err = json.Unmarshal(content, into)
		}
		s.Later(func() { done(err) })()
	})
}

func (s *Server) list(bucket, prefix string, done func([]volume.Object, error)) {
	s.Host.ObjectStore().List(bucket, prefix, func(files []volume.Object, err error) { s.Later(func() { done(files, err) })() })
}

// snapshot ends when the snapshot is complete. The node that was asked coordinates it; in reality the master does.
func (s *Server) snapshot(c call, done func(error)) {
	bucket, name := c.names[0], c.names[1]
	s.list(bucket, listing(name), func(files []volume.Object, err error) {
		switch {
		case err != nil:
			done(err)
		case len(files) > 0:
			done(fmt.Errorf("invalid snapshot name [%s], snapshot with the same name already exists", name))
		case s.master == "":
			done(errNoMaster)
		case s.health == red:
			done(errors.New("snapshot_exception: indices don't have primary shards"))
		default:
			s.saveShards(bucket, name, done)
		}
	})
}

func (s *Server) saveShards(bucket, name string, done func(error)) {
	var indices []saved
	var failed error
	open := 1
	finish := func(err error) {
		if failed, open = cmp.Or(failed, err), open-1; open == 0 && failed != nil {
			done(failed)
		} else if open == 0 {
			s.put(volume.Object{Bucket: bucket, Key: listing(name)}, indices, done)
		}
	}
	s.applied.eachShard(func(r ref, ix *index, sh *shard) {
		if open++; r.Number == 0 {
			indices = append(indices, saved{Name: ix.Name, Copies: ix.Copies, Bytes: ix.size(s.Host.Now()), Release: oldest(s.applied)})
		}
		file, last := "indices/"+r.Index+"/"+strconv.Itoa(r.Number)+"/"+name, &indices[len(indices)-1]
		last.Files = append(last.Files, file)
		s.run(func(id errandID) error {
			if _, now := s.applied.shard(r); now == nil || now.Term != sh.Term {
				return fmt.Errorf("the snapshot is PARTIAL: %s has lost its primary", ix.part(r.Number))
			}
			s.post(nameOf(sh.Primary), snapshotShard{id, r, sh.Term, bucket, file})
			return nil
		}, finish)
	})
	finish(nil)
}

func (m snapshotShard) reach(s *Server, from string) {
	l, _ := s.primary(m.Shard, m.Term)
	if l == nil {
		return
	}
	s.once(s.uploaded, m.ID, from, func(done func(error)) {
		ix, _ := s.applied.shard(m.Shard)
		ops, bytes := slices.Clip(l.ops), ix.size(s.Host.Now())
		s.list(m.Bucket, m.File[:strings.LastIndexByte(m.File, '/')+1], func(files []volume.Object, err error) {
			if err != nil {
				done(err)
				return
			}
			for _, f := range files {
				bytes = max(0, bytes-f.Size)
			}
			s.uploads.Fetch(bytes, func() { s.put(volume.Object{Bucket: m.Bucket, Key: m.File, Size: bytes}, ops, done) })
		})
	})
}

// restore ends when the primaries have started.
func (s *Server) restore(c call, done func(error)) {
	var indices []saved
	bucket, name := c.names[0], c.names[1]
	s.get(bucket, listing(name), &indices, func(err error) {
		if err != nil {
			done(fmt.Errorf("snapshot_restore_exception: [%s:%s]: %w", bucket, name, err))
			return
		}
		if only := c.body["indices"]; only != "" {
			indices = slices.DeleteFunc(indices, func(ix saved) bool { return !slices.Contains(strings.Split(only, ","), ix.Name) })
		}
		s.order(func(master *Server, st *state) error { return master.recreate(st, bucket, indices) }, func(err error) {
			if err != nil {
				done(err)
				return
			}
			s.Host.Replaced()
			s.await(func() bool { return !slices.ContainsFunc(indices, s.restoring) }, func() { done(nil) })
		})
	})
}

func (s *Server) restoring(from saved) bool {
	ix := s.applied.index(from.Name)
	return ix != nil && slices.ContainsFunc(ix.Shards, func(sh shard) bool { return sh.Fresh })
}

// recreate is RestoreService.java.
func (s *Server) recreate(st *state, bucket string, indices []saved) error {
	if len(indices) == 0 {
		return errors.New(noIndex + ": the snapshot has no such index")
	}
	for _, from := range indices {
		if st.index(from.Name) != nil {
			return fmt.Errorf("cannot restore index [%s] because an open index with same name already exists in the cluster", from.Name)
		}
		if s.release != 0 && from.Release > s.release {
			return fmt.Errorf("the snapshot was created with version [%s] which is higher than the version of this node [%s]", from.Release, s.release)
		}
	}
	for _, from := range indices {
		ix := s.create(st, from.Name, len(from.Files), from.Copies)
		ix.Base, st.Filled = from.Bytes, st.Filled || from.Name == clientIndex
		for n, file := range from.Files {
			ix.Shards[n].Source = bucket + "/" + file
		}
	}
	return nil
}

// download ends the restore of a primary. After an error the next tick tries again.
func (s *Server) download(l *local, source string) {
	var ops []op
	bucket, key, _ := strings.Cut(source, "/")
	id := l.role.ID
	l.fetched = false
	s.get(bucket, key, &ops, func(err error) {
		if l.role.ID != id {
			return
		}
		if err != nil {
			s.Tell(trace.Detail, trace.VerbLog, "", "cannot restore "+key+": "+err.Error())
			l.fetched = true
			s.unsettle(l)
			return
		}
		s.fillCopy(l, ops)
	})
}

// fillCopy gives a new primary its first operations.
func (s *Server) fillCopy(l *local, ops []op) {
	id := l.role.ID
	s.rewrite(l, 0, ops...)
	s.store.translog.Sync(func() {
		if l.role.ID == id {
			l.fetched, l.ready = true, true
			s.unsettle(l)
			s.pursue(l)
		}
	})
}
