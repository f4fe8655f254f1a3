package kafka

import (
	"errors"
	"slices"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
)

var (
	errNoTopic      = errors.New("UNKNOWN_TOPIC_OR_PARTITION")
	errNoLeader     = errors.New("LEADER_NOT_AVAILABLE")
	errTooFew       = errors.New("NOT_ENOUGH_REPLICAS")
	errTooFewAfter  = workload.Doubt("NOT_ENOUGH_REPLICAS_AFTER_APPEND")
	errLeadsNoMore  = workload.Doubt("NOT_LEADER_OR_FOLLOWER")
	errNoBrokerRole = errors.New("a controller serves no producers or consumers")
)

func (s *Server) partition(r *replica) *partition { return &s.metadata.Partitions[r.number] }

func (s *Server) serving() bool { return s.session.stage == running || s.session.stage == leaving }

// Handle answers a producer or a consumer. The client learns of the leader as it would from a metadata request.
func (s *Server) Handle(request any, answer workload.Reply) {
	write, writes := request.(workload.Write)
	read, _ := request.(workload.Read)
	switch r, err := s.led(write.Key + read.Key); {
	case err != nil:
		answer(nil, err)
	case writes:
		s.produce(r, write, answer)
	default:
		answer(r.consume(read.Key), nil)
	}
}

// led returns the replica for a key, if it leads that.
func (s *Server) led(key string) (*replica, error) {
	switch {
	case !s.isBroker:
		return nil, errNoBrokerRole
	case !s.serving():
		return nil, workload.ErrRefused
	case len(s.metadata.Partitions) == 0:
		return nil, errNoTopic
	}
	r := s.replicas[layout.PartOf(key, len(s.metadata.Partitions))]
	switch leader := s.partition(r).Leader; leader {
	case s.ID:
		return r, nil
	case "":
		return nil, errNoLeader
	default:
		return nil, workload.Elsewhere{IP: s.metadata.Brokers[leader].IP}
	}
}

// consume returns the last record of a key below the high watermark.
func (r *replica) consume(key string) workload.Value {
	for _, m := range slices.Backward(r.log[:r.watermark]) {
		if m.Key == key {
			return workload.Value{Value: m.Value, Found: true}
		}
	}
	return workload.Value{}
}

// needed returns how many replicas of a partition must be in sync.
func (s *Server) needed(p *partition) int {
	if s.strictMinimum {
		return s.metadata.minimum(p)
	}
	return s.metadata.MinInSync
}

func (s *Server) produce(r *replica, w workload.Write, answer workload.Reply) {
	p, all := s.partition(r), w.Level == "acks=all" || w.Level == "" && s.acks == "acks=all"
	if all && len(p.ISR) < s.needed(p) {
		answer(nil, errTooFew)
		return
	}
	s.store(r, len(r.log), message{p.Epoch, w.Key, w.Value})
	if all {
		r.leading.producers = append(r.leading.producers, producer{len(r.log), answer})
	}
	for _, name := range p.Replicas {
		if f := r.leading.followers[name]; f != nil && f.parked {
			s.Send(name, fetched{[]batch{s.batchFor(r, f)}})
		}
	}
	s.flushed(func() {
		if s.advance(r); !all {
			answer(nil, nil)
		}
	})
}
