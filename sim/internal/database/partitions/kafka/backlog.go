package kafka

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/trace"
)

// This file has the data that no client of the scenario writes: the options data and ingest. They are only counted. A replica in the in-sync list
// has all of them. Any other must fetch what it lacks before it gets records.

// copies is a file that says how much of these data a broker has.
type copies struct {
	Born  time.Duration // of the map to which they belong
	Bytes []int64       // by partition; -1: it has no copy
	Size  int64         // of a partition at first
}

// catchUp is the fetching of these data.
type catchUp struct {
	fetcher  layout.Fetcher
	fetching bool
	began    time.Duration
	bytes    int64 // since it began
}

// chunk is how much it fetches before it looks again at what it lacks.
const chunk = 64 << 20

// noteCopies records which partitions it has a whole copy of. The partitions of another map belong to a topic that no longer exists.
func (s *Server) noteCopies() {
	m := s.metadata
	if len(m.Partitions) == 0 {
		return
	}
	before := slices.Clone(s.copies.Bytes)
	if s.copies.Born != m.Born || len(before) != len(m.Partitions) {
		s.copies = copies{Born: m.Born, Bytes: slices.Repeat([]int64{-1}, len(m.Partitions))}
		s.copies.Size = s.data * int64(len(s.brokers)) / int64(len(m.Partitions)*max(1, min(s.topic.Replicas, len(s.brokers))))
		s.file.Cut(0)
		s.replicas, before = grown(nil, len(m.Partitions)), nil
	}
	for i, p := range m.Partitions {
		switch has := &s.copies.Bytes[i]; {
		case !slices.Contains(p.Replicas, s.ID):
			*has = -1
		case slices.Contains(p.ISR, s.ID):
			*has = max(*has, s.copies.Size)
		}
	}
	if !slices.Equal(before, s.copies.Bytes) {
		s.Save(copiesFile, s.copies)
	}
}

// size returns how many bytes a partition has taken until an instant.
func (s *Server) size(at time.Duration) int64 {
	return s.copies.Size + int64(float64(s.ingest)*max(0, at-s.metadata.Born).Seconds())/int64(len(s.metadata.Partitions))
}

// has returns how many bytes a replica has that is not in sync.
func (s *Server) has(r *replica) int64 {
	has := s.copies.Bytes[r.number]
	if left, was := s.partition(r).Left[s.ID]; was && has >= s.copies.Size {
		return max(has, s.size(left))
	}
	return max(has, 0)
}

// owed returns how many bytes a follower still lacks.
func (s *Server) owed(r *replica) int64 {
	if r.level || !s.follows(r) || slices.Contains(s.partition(r).ISR, s.ID) {
		return 0
	}
	return s.size(s.Host.Now()) - s.has(r)
}

// fetchBacklog fetches a chunk, in equal shares for all replicas whose leaders answer. They grow meanwhile.
func (s *Server) fetchBacklog() {
	c := &s.catchUp
	if c.fetching || !s.lagging {
		return
	}
	behind := slices.DeleteFunc(slices.Clone(s.replicas[:len(s.metadata.Partitions)]), func(r *replica) bool { return r.silent > stallTicks || s.owed(r) <= 0 })
	if len(behind) == 0 {
		return
	}
	var total int64
	shares := make([]int64, len(behind))
	for i, r := range behind {
		shares[i] = min(s.owed(r), chunk/int64(len(behind)))
		total += shares[i]
	}
	if c.fetching = true; c.bytes == 0 {
		c.began = s.Host.Now()
	}
	c.fetcher.Fetch(total, func() {
		c.fetching, c.bytes = false, c.bytes+total
		s.fetchedBacklog(behind, shares)
	})
}

// fetchedBacklog counts a replica as level when it lacks no more than a regular fetch brings.
func (s *Server) fetchedBacklog(behind []*replica, shares []int64) {
	now := s.Host.Now()
	for i, r := range behind {
		if s.owed(r) > 0 {
			s.copies.Bytes[r.number] = s.has(r) + shares[i]
			r.level = s.has(r) >= s.size(now-tick)
		}
	}
	s.Save(copiesFile, s.copies)
	if c := &s.catchUp; s.backlog() == 0 {
		s.Tell(trace.Headline, trace.VerbCatchUp, "", fmt.Sprintf("%d MiB in %s", c.bytes>>20, trace.Seconds(now-c.began)))
		c.bytes = 0
	}
	s.fetchBacklog()
}

// backlog returns how many bytes all its replicas lack.
func (s *Server) backlog() (bytes int64) {
	for _, r := range s.replicas[:len(s.metadata.Partitions)] {
		bytes += max(0, s.owed(r))
	}
	return bytes
}
