package invariants

import (
	"fmt"
)

// The state of a raft cluster is dropped once none of its peers is running: it may have lost all its disks, and a new cluster of the same
// name begins with term 1 again.

// clusters has a state for each set with a running peer.
type clusters[T any] struct {
	of    map[string]*memory[T]
	steps int // the number of steps with a list of peers
}

type memory[T any] struct {
	seen int // the step in which the set last had a running peer
	of   T
}

// visit calls judge for each peer with the state of its set, and then drops the sets without peers.
func (c *clusters[T]) visit(peers []Peer, judge func(*T, *Peer)) {
	if peers == nil {
		return
	}
	if c.of == nil {
		c.of = map[string]*memory[T]{}
	}
	c.steps++
	for i := range peers {
		m := c.of[peers[i].Set]
		if m == nil {
			m = &memory[T]{}
			c.of[peers[i].Set] = m
		}
		m.seen = c.steps
		judge(&m.of, &peers[i])
	}
	for set, m := range c.of {
		if m.seen != c.steps {
			delete(c.of, set)
		}
	}
}

var oneLeaderPerTerm = Invariant{
	Name: "one-leader-per-term",
	Why: "Consensus rests on at most one leader being elected in a term: two leaders of one term can acknowledge " +
		"different entries at the same index.",
	New: func() Judge {
		var sets clusters[map[uint64]string]
		return func(step *Step) (breaches []string) {
			sets.visit(step.Peers, func(leaders *map[uint64]string, p *Peer) {
				if p.State != "Leader" {
					return
				}
				if *leaders == nil {
					*leaders = map[uint64]string{}
				}
				first, ok := (*leaders)[p.Term]
				if !ok {
					(*leaders)[p.Term] = p.Pod
				} else if first != p.Pod && first != toldOff {
					breaches = append(breaches, fmt.Sprintf("%s and %s were both leaders in term %d", first, p.Pod, p.Term))
					(*leaders)[p.Term] = toldOff
				}
			})
			return breaches
		}
	},
}

// toldOff replaces the leader of a term whose violation was already reported.
const toldOff = ""

var commitNeverFalls = Invariant{
	Name: "commit-never-falls",
	Why: "An entry that a peer knows to be committed stays committed: if the commit index of a running peer falls, acknowledged " +
		"entries can be replaced.",
	New: func() Judge {
		var sets clusters[map[life]uint64]
		return func(step *Step) (breaches []string) {
			sets.visit(step.Peers, func(commits *map[life]uint64, p *Peer) {
				if *commits == nil {
					*commits = map[life]uint64{}
				}
				now := p.life()
				if before := (*commits)[now]; p.Commit < before {
					breaches = append(breaches, fmt.Sprintf("the commit index of %s fell from %d to %d", p.Pod, before, p.Commit))
				}
				(*commits)[now] = p.Commit
			})
			return breaches
		}
	},
}

var stateMachinesAgree = Invariant{
	Name: "state-machines-agree",
	Why: "Every peer applies the same committed entries in the same order: if two peers have applied the same number of entries but " +
		"have different data, what a client sees depends on which of them leads.",
	New: func() Judge {
		var sets clusters[applied]
		return func(step *Step) (breaches []string) {
			sets.visit(step.Peers, func(states *applied, p *Peer) {
				if p.Digest == 0 {
					return
				}
				state := &states[p.Applied%uint64(len(states))]
				switch {
				case state.index < p.Applied:
					*state = appliedState{index: p.Applied, digest: p.Digest, pod: p.Pod}
				case state.index == p.Applied && state.digest != p.Digest && !state.told:
					state.told = true
					breaches = append(breaches, fmt.Sprintf("after entry %d, %s and %s have different data", p.Applied, state.pod, p.Pod))
				}
			})
			return breaches
		}
	},
}

// applied has the state of a set's state machines after each of the latest entries, at the entry's index modulo the array's length. A peer
// that lags further behind is not compared until it has caught up.
type applied [1024]appliedState

type appliedState struct {
	index, digest uint64
	pod           string
	told          bool
}
