package shards

import (
	"slices"
	"sort"
	"strconv"
	"time"

	"statefulsim/sim/internal/workload"
)

// atlas is the map of shards, with the sessions of all members. It never changes once it has been sent.
type atlas struct {
	ID       time.Duration // when the store began; it tells the map from that of a store that has lost its disks
	Version  int
	Shards   []shard   // by their first key
	Sessions []session // by pod
	Drained  []string  `json:",omitempty"` // the pods that are to keep nothing
}

type shard struct {
	From, To int
	Epoch    uint64
	Home     string // the pod that should own it
	Owner    holder
	Replicas []holder `json:",omitempty"`
	Move     move     `json:",omitzero"`
	Parents  []string `json:",omitempty"` // the names of the shards from which it was split
}

// holder is a copy of a shard. A pod with another disk does not have it.
type holder struct {
	Pod   string
	Disk  time.Duration
	Since int // the version of the map that gave it the copy
}

// move brings a shard to a target, which then is its owner or one more replica.
type move struct {
	ID   int // the version of the map that began it; 0: there is none
	To   holder
	Owns bool
}

type state int

const (
	up state = iota
	leaving
	down
)

// session is a process as the store knows it.
type session struct {
	Pod, IP         string
	Disk, Birth     time.Duration // when its disk was first used, and when the process began
	Turn            int           // grows with each change that the process asks for
	State           state
	Serves, Manages bool
}

// next returns a copy that may be changed, except for the slices in its shards.
func (a *atlas) next() *atlas {
	return &atlas{a.ID, a.Version + 1, slices.Clone(a.Shards), slices.Clone(a.Sessions), slices.Clone(a.Drained)}
}

func (a *atlas) session(pod string) session {
	if i := slices.IndexFunc(a.Sessions, func(s session) bool { return s.Pod == pod }); i >= 0 {
		return a.Sessions[i]
	}
	return session{State: down}
}

func (a *atlas) alive(h holder) bool {
	s := a.session(h.Pod)
	return s.State != down && s.Disk == h.Disk
}

// usable reports whether a pod may be given shards.
func (a *atlas) usable(pod string) bool {
	s := a.session(pod)
	return s.State == up && s.Serves && !slices.Contains(a.Drained, pod)
}

// holder returns a new copy on a pod.
func (a *atlas) holder(pod string) holder { return holder{pod, a.session(pod).Disk, a.Version} }

// manager returns the manager that acts: the first with a session.
func (a *atlas) manager() string {
	for _, s := range a.Sessions {
		if s.Manages && s.State != down {
			return s.Pod
		}
	}
	return ""
}

// find returns the shard with a key, or nil.
func (a *atlas) find(key int) *shard {
	i := sort.Search(len(a.Shards), func(i int) bool { return a.Shards[i].To >= key })
	if i == len(a.Shards) || a.Shards[i].From > key {
		return nil
	}
	return &a.Shards[i]
}

// copies returns the owner and then the replicas.
func (s *shard) copies() []holder { return append([]holder{s.Owner}, s.Replicas...) }

// on returns its copy on a pod.
func (s *shard) on(pod string) (holder, bool) {
	for _, h := range s.copies() {
		if h.Pod == pod {
			return h, true
		}
	}
	return holder{}, false
}

// followers returns those to whom the owner sends its writes.
func (s *shard) followers() []holder {
	if s.Move.ID == 0 || slices.Contains(s.Replicas, s.Move.To) {
		return s.Replicas
	}
	return append(slices.Clip(s.Replicas), s.Move.To)
}

func (m *Member) name(s *shard) string {
	return m.options.Shards.Of + " " + strconv.Itoa(s.From) + "-" + strconv.Itoa(s.To)
}

// shardOf returns the shard of a client's key. Keys outside the range belong to the first or the last shard.
func (m *Member) shardOf(a *atlas, key string) *shard { return a.find(m.number(key)) }

func (m *Member) number(key string) int {
	return min(max(workload.KeyNumber(key), 1), m.options.Shards.Keys)
}

// PartOf implements workload.Divider.
func (m *Member) PartOf(key string) string {
	if s := m.shardOf(m.atlas, key); s != nil {
		return m.name(s)
	}
	return ""
}
