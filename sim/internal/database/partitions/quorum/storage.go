package quorum

import (
	"slices"

	"statefulsim/sim/internal/database/member"
)

// Hard is what a member keeps on its disk beside the log. Commit may be older there than in memory.
type Hard struct {
	Term   uint64
	Vote   string `json:",omitempty"`
	Commit int    `json:",omitempty"`
}

// Storage keeps one group.
type Storage[T any] interface {
	Load() (Hard, []Entry[T])
	// Save keeps the first entries of the log, and adds others after them.
	Save(hard Hard, keep int, entries []Entry[T])
	// Sync calls then when all that was saved is safe.
	Sync(then func())
}

// write replaces the log after an index.
func (g *Group[T]) write(keep int, entries []Entry[T]) {
	g.entries = splice(g.entries, keep, entries)
	if keep < g.membersAt || slices.ContainsFunc(entries, func(e Entry[T]) bool { return e.Members != nil }) {
		g.findMembers()
	}
	g.save(keep)
}

// splice never overwrites an entry, since messages share the log.
func splice[T any](log []Entry[T], keep int, entries []Entry[T]) []Entry[T] {
	if keep < len(log) {
		log = log[:keep:keep]
	}
	return append(log, entries...)
}

func (g *Group[T]) save(keep int) {
	g.saves++
	g.c.Storage.Save(g.hard, keep, g.entries[keep:])
}

// commitTo saves only the first commit, which fixes the cluster's id. Later ones go to the disk with the next entry.
func (g *Group[T]) commitTo(index int) {
	first := g.hard.Commit == 0 && index > 0
	if g.hard.Commit = max(g.hard.Commit, index); first && g.Cluster() != "" {
		g.save(len(g.entries))
	}
}

func (g *Group[T]) whenSafe(then func()) {
	saves := g.saves
	if g.synced == saves || g.c.Bug == AnswersBeforeSync {
		then()
		return
	}
	g.c.Storage.Sync(func() {
		g.synced = max(g.synced, saves)
		then()
		g.settle()
	})
}

// File keeps all groups of a member in one file. Writes that wait together share one sync.
type File[T any] struct {
	// Lazy leaves entries in the page cache until Flush, so a power failure loses them. Terms and votes are synced all the same.
	Lazy bool

	log     *member.Log[record[T]]
	groups  map[int]*shelf[T]
	syncing bool
	waiting []func()
}

// record is one Save.
type record[T any] struct {
	Group int `json:",omitempty"`
	Hard
	Keep    int
	Entries []Entry[T] `json:",omitempty"`
}

// shelf is the Storage of one group in a File.
type shelf[T any] struct {
	file    *File[T]
	group   int
	hard    Hard
	entries []Entry[T]
	voted   int // the length of the file after its last new term or vote
}

// OpenFile reads a file, which need not exist.
func OpenFile[T any](n *member.Node, name string) *File[T] {
	f := &File[T]{log: member.OpenLog[record[T]](n, name), groups: map[int]*shelf[T]{}}
	for _, r := range f.log.Entries {
		s := f.shelf(r.Group)
		s.hard, s.entries = r.Hard, splice(s.entries, r.Keep, r.Entries)
	}
	return f
}

// Group returns the storage of the group with a number.
func (f *File[T]) Group(number int) Storage[T] { return f.shelf(number) }

func (f *File[T]) shelf(number int) *shelf[T] {
	if f.groups[number] == nil {
		f.groups[number] = &shelf[T]{file: f, group: number}
	}
	return f.groups[number]
}

// Log returns what a group has saved.
func (f *File[T]) Log(group int) []Entry[T] {
	if s := f.groups[group]; s != nil {
		return s.entries
	}
	return nil
}

// Logs returns the log of each group as the file has it. After a power failure that is less than the groups had in memory.
func (f *File[T]) Logs() map[int][]Entry[T] {
	logs := map[int][]Entry[T]{}
	for _, r := range f.log.Entries {
		logs[r.Group] = splice(logs[r.Group], r.Keep, r.Entries)
	}
	return logs
}

// Dirty reports whether a power failure would lose something.
func (f *File[T]) Dirty() bool { return f.log.Durable() < f.log.Len() }

// Flush syncs the file, and then calls then, which may be nil.
func (f *File[T]) Flush(then func()) {
	if then != nil {
		f.waiting = append(f.waiting, then)
	}
	if f.syncing {
		return
	}
	waiting := f.waiting
	f.syncing, f.waiting = true, nil
	f.log.Sync(func() {
		for _, then := range waiting {
			then()
		}
		if f.syncing = false; len(f.waiting) > 0 {
			f.Flush(nil)
		}
	})
}

func (s *shelf[T]) Load() (Hard, []Entry[T]) { return s.hard, slices.Clip(s.entries) }

func (s *shelf[T]) Save(hard Hard, keep int, entries []Entry[T]) {
	s.file.log.Append(record[T]{s.group, hard, keep, entries})
	if hard.Term != s.hard.Term || hard.Vote != s.hard.Vote {
		s.voted = s.file.log.Len()
	}
	s.hard, s.entries = hard, splice(s.entries, keep, entries)
}

func (s *shelf[T]) Sync(then func()) {
	if s.file.Lazy && s.voted <= s.file.log.Durable() {
		then()
		return
	}
	s.file.Flush(then)
}
