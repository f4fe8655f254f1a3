package kafka

import (
	"slices"
	"time"
)

// partition is what the map says about one. The rules are those of PartitionChangeBuilder.java.
type partition struct {
	Replicas   []string // the first is the preferred leader
	ISR, ELR   []string // the in-sync replicas, and those that left the list while it was too short for the high watermark to move (KIP-966)
	Target     []string // the replicas after a reassignment that is under way
	Leader     string
	LastLeader string // while it has none
	Epoch      int    // grows with each change of the leader
	Version    int    // grows with each change

	Left map[string]time.Duration // since when each replica that was in sync is not
}

func (m *metadata) minimum(p *partition) int { return min(m.MinInSync, len(p.Replicas)) }

// setISR changes the in-sync list. Without eligible leader replicas its last member stays in it.
func (m *metadata) setISR(p *partition, isr []string) {
	switch {
	case !m.Eligible && len(isr) == 0:
		return
	case !m.Eligible || len(isr) >= m.minimum(p):
		p.ELR = nil
	default:
		p.ELR = without(union(p.ELR, p.ISR...), isr...)
	}
	p.ISR = isr
}

// heirs returns the replicas that can become the leader without an unclean election.
func (p *partition) heirs() []string {
	switch {
	case len(p.ISR) > 0:
		return p.ISR
	case len(p.ELR) > 0:
		return p.ELR
	}
	return []string{p.LastLeader}
}

// elect keeps a leader that is in order, unless the record asks for the preferred one.
func (m *metadata) elect(p *partition, r record) {
	valid := func(name string) bool { return m.active(name) && (slices.Contains(p.heirs(), name) || r.Blind) }
	if slices.Contains(p.ISR, p.Leader) && m.active(p.Leader) && (r.Does != doPrefer || !valid(p.Replicas[0])) {
		return
	}
	if p.Leader != "" {
		p.Leader, p.LastLeader = "", p.Leader
	}
	if at := slices.IndexFunc(p.Replicas, valid); at >= 0 {
		p.Leader = p.Replicas[at]
		m.setISR(p, union(p.ISR, p.Leader))
	} else if at := slices.IndexFunc(p.Replicas, m.active); at >= 0 && r.Unclean {
		p.Leader, p.ISR, p.ELR = p.Replicas[at], []string{p.Replicas[at]}, nil
	}
}

// finishReassignment drops the old replicas once all new ones are in sync.
func (m *metadata) finishReassignment(p *partition) {
	if p.Target != nil && p.Leader != "" && len(without(p.Target, p.ISR...)) == 0 {
		p.Replicas, p.ISR, p.ELR, p.Target = p.Target, p.Target, nil, nil
	}
}

// stamp counts the changes since an earlier state.
func (p *partition) stamp(was *partition, at time.Duration) {
	if p.Leader != was.Leader {
		p.Epoch++
	} else if slices.Equal(p.ISR, was.ISR) && slices.Equal(p.ELR, was.ELR) && slices.Equal(p.Replicas, was.Replicas) {
		return
	}
	p.Version, p.Left = was.Version+1, map[string]time.Duration{}
	for _, name := range without(p.Replicas, p.ISR...) {
		if slices.Contains(was.ISR, name) {
			p.Left[name] = at
		} else if since, left := was.Left[name]; left {
			p.Left[name] = since
		}
	}
}
