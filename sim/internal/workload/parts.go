package workload

import (
	"slices"
	"strconv"
	"strings"
)

// Divider is a member of a database that cuts its data into parts.
type Divider interface {
	// PartOf names the part that has a key, as its PartState does. It returns "" if the member does not know yet. It may be called after the
	// process has ended.
	PartOf(key string) string
}

// RangeOwner is a Divider whose parts are ranges of the keys from 1 to keys.
type RangeOwner interface {
	// Ranges returns the first and last key of each part in its map, and of each for which it would take a request at this instant.
	Ranges() (keys int, mapped, served [][2]int)
}

// Needer is a Host that can ask the set which the option needs names. A kind that divides its data decides by itself what needs that set.
type Needer interface {
	// Needed calls done with nil if that set has a quorum and can be reached, or if there is none.
	Needed(done func(error))
}

// KeyNumber returns the number in a client's key: 17 for "k17". Any other key counts as 0.
func KeyNumber(key string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(key, "k"))
	return max(n, 0)
}

// Health says how much a part of the data can do.
type Health int

// The states of a part, from the best to the worst.
const (
	Intact     Health = iota // all its copies are in sync
	Degraded                 // it takes writes, but lacks a copy
	Unwritable               // it has a leader, which cannot have a write acknowledged
	Offline                  // it has no leader that runs
)

func (h Health) String() string {
	return [...]string{"intact", "degraded", "not writable", "offline"}[h]
}

// PartHealth is a part of the data as somebody sees it who knows which processes run.
type PartHealth struct {
	PartState          // the newest report
	InSync    []string // the copies that are in sync and run
	Health    Health
}

// Survey returns the parts of one database, in the order in which its members report them. Members that have ended count only for which parts
// there are, and where.
func Survey(running, ended []MemberState) []PartHealth {
	var all []PartHealth
	at, runs := map[string]int{}, map[string]bool{}
	for i := range running {
		runs[running[i].Pod] = true
	}
	if slices.ContainsFunc(running, func(m MemberState) bool { return len(m.Parts) > 0 }) {
		ended = nil // they may remember parts that were deleted since
	}
	for n, m := range append(slices.Clip(running), ended...) {
		for i := range m.Parts {
			part := &m.Parts[i]
			own, known := n < len(running) && part.Leader == m.Pod, i < len(all) && all[i].Name == part.Name
			if !known { // members usually agree on the order
				i, known = at[part.Name]
			}
			switch {
			case !known:
				at[part.Name], all = len(all), append(all, PartHealth{PartState: *part})
			case part.Epoch > all[i].Epoch && n < len(running), part.Epoch == all[i].Epoch && own:
				all[i].PartState = *part
			}
		}
	}
	all = withoutSplit(all)
	for i := range all {
		p := &all[i]
		for _, pod := range p.Copies {
			if runs[pod] && !slices.Contains(p.Missing, pod) {
				p.InSync = append(p.InSync, pod)
			}
		}
		switch {
		case !claims(running, p.Leader, p.Name, i):
			p.Health = Offline
		case p.Blocked != "" || len(p.InSync) < p.Needs:
			p.Health = Unwritable
		case len(p.InSync) < max(len(p.Copies), p.Wants):
			p.Health = Degraded
		}
	}
	return all
}

// claims reports whether a member runs that considers itself the leader of a part, which it usually reports at an index.
func claims(running []MemberState, pod, name string, at int) bool {
	leads := func(p PartState) bool { return p.Name == name && p.Leader == pod }
	for i := range running {
		if m := &running[i]; m.Pod == pod && (at < len(m.Parts) && leads(m.Parts[at]) || slices.ContainsFunc(m.Parts, leads)) {
			return true
		}
	}
	return false
}

// withoutSplit leaves out the parts that only members with an old map still report.
func withoutSplit(all []PartHealth) []PartHealth {
	var split []string
	for i := range all {
		split = append(split, all[i].Replaces...)
	}
	return slices.DeleteFunc(all, func(p PartHealth) bool { return slices.Contains(split, p.Name) })
}
