package elastic

import (
	"slices"

	"statefulsim/sim/internal/database/member"
)

// op is a write to a document.
type op struct{ Key, Value string }

// record is an entry of the translog: the shard keeps its first operations, and then has this one, if there is one.
type record struct {
	Shard ref
	Keeps int
	Op    op `json:",omitzero"`
}

// store has the node's copies of shards.
type store struct {
	translog  *member.Log[record]
	copies    map[ref]*local
	all       []*local
	unsettled []*local // those that wait for another node
	unsynced  bool
	ticks     int
}

// local is a copy of a shard on this node.
type local struct {
	ref
	ops []op // only ever appended to, or replaced: others have parts of it

	role    placed // as the applied state has it
	term    uint64
	follows uint64 // the primary term in which it was last compared with the primary
	fetched bool   // its recovery has the files
	ready   bool   // … and all operations

	// Of a primary.
	durable int
	has     map[string]int    // how many operations each other copy has confirmed, by node ID
	tracked map[string]uint64 // the recovering copies that get its writes
	pending []pendingWrite
	waited  int // ticks
}

type pendingWrite struct {
	from   string
	id     errandID
	length int
}

func (s *Server) openStore() {
	s.store = store{translog: member.OpenLog[record](s.Node, "translog"), copies: map[ref]*local{}}
	for _, r := range s.store.translog.Entries {
		l := s.local(r.Shard)
		l.ops = r.onto(l.ops)
	}
}

func (r record) onto(ops []op) []op {
	if r.Keeps < len(ops) {
		ops = ops[:r.Keeps:r.Keeps]
	}
	if r.Op != (op{}) {
		ops = append(ops, r.Op)
	}
	return ops
}

func (s *Server) local(r ref) *local {
	l := s.store.copies[r]
	if l == nil {
		l = &local{ref: r}
		s.store.copies[r], s.store.all = l, append(s.store.all, l)
	}
	return l
}

// rewrite keeps the first operations of a copy, and adds others.
func (s *Server) rewrite(l *local, keep int, more ...op) {
	var records []record
	if keep < len(l.ops) {
		records = append(records, record{Shard: l.ref, Keeps: keep})
	}
	for i, o := range more {
		records = append(records, record{l.ref, keep + i, o})
	}
	for _, r := range records {
		l.ops = r.onto(l.ops)
	}
	s.store.translog.Append(records...)
}

// sync calls then when a write may be acknowledged.
func (s *Server) sync(then func()) {
	if s.async {
		s.store.unsynced = true
		then()
		return
	}
	s.store.translog.Sync(then)
}

// applyShards is IndicesClusterStateService.java. A node deletes a copy that the state no longer lists.
func (s *Server) applyShards() {
	s.applied.eachShard(func(r ref, _ *index, sh *shard) {
		if c := sh.on(s.self.Disk); c != nil {
			s.assume(s.local(r), sh, *c)
		}
	})
	s.store.all = slices.DeleteFunc(s.store.all, func(l *local) bool {
		if _, sh := s.applied.shard(l.ref); sh != nil && sh.on(s.self.Disk) != nil {
			return false
		}
		s.rewrite(l, 0)
		*l = local{ref: l.ref}
		delete(s.store.copies, l.ref)
		return true
	})
}

func (s *Server) assume(l *local, sh *shard, c placed) {
	promoted, assigned := l.term != sh.Term && sh.Primary == c.Disk, l.role.ID != c.ID
	if l.term != sh.Term {
		l.durable, l.has, l.tracked, l.pending = 0, map[string]int{}, map[string]uint64{}, nil
	}
	if l.role, l.term = c, sh.Term; assigned {
		l.fetched, l.ready = false, false
	}
	switch {
	case assigned && c.Stage == initializing:
		s.fetch(l, sh)
	case promoted && len(l.ops) > 0:
		s.replicate(l, sh)
	case len(l.pending) > 0:
		s.markMissing(l, sh)
		s.settle(l)
	}
}

// fetch is the long part of a recovery.
func (s *Server) fetch(l *local, sh *shard) {
	id := l.role.ID
	s.recoveries.Limit = byteSize(s.setting(s.applied, rateKey), usualRate)
	s.recoveries.Fetch(l.role.Bytes, func() {
		switch {
		case l.role.ID != id:
		case sh.Fresh && sh.Source == "":
			s.fillCopy(l, nil)
		default:
			l.fetched = true
			s.unsettle(l)
			s.pursue(l)
		}
	})
}

func (s *Server) unsettle(l *local) {
	if !slices.Contains(s.store.unsettled, l) {
		s.store.unsettled = append(s.store.unsettled, l)
	}
}

// stuck reports whether an unsettled copy needs ticks: a write is overdue, or a recovery has only its last steps left.
func (l *local) stuck() bool {
	return len(l.pending) > 0 && l.waited >= overdue || l.role.Stage == initializing
}

// pursue asks for what a copy waits for, and reports whether there is anything.
func (s *Server) pursue(l *local) bool {
	_, sh := s.applied.shard(l.ref)
	own := copyRef{l.ref, l.term, l.role.ID, s.self.Disk}
	switch {
	case len(l.pending) > 0:
		s.replicate(l, sh)
	case l.role.Stage != initializing || !l.fetched:
		return false
	case l.ready:
		s.post(s.master, shardStarted(own))
	case sh.Fresh:
		s.download(l, sh.Source)
	default:
		s.Send(nameOf(sh.Primary), finalizeRecovery(own))
	}
	return true
}

func (s *Server) tickShards() {
	for _, l := range slices.Clone(s.store.unsettled) {
		if l.waited++; l.waited > 1 && !s.pursue(l) {
			s.store.unsettled = slices.DeleteFunc(s.store.unsettled, func(other *local) bool { return other == l })
		}
	}
	if s.store.ticks++; s.store.unsynced && s.store.ticks%5 == 0 { // index.translog.sync_interval
		s.store.unsynced = false
		s.store.translog.Sync(nil)
	}
}
