package shards

import (
	"cmp"
	"slices"
	"strconv"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var (
	noSession = &trace.Trouble{Says: "it waits for a session with the store"}
	noLease   = &trace.Trouble{Says: "its lease has run out", Rule: "A server serves only while the store renews its lease, since its shards may go to another after that."}
	otherMap  = &trace.Trouble{
		Says: "the store has a new map, which does not know its data", Rule: "A member keeps to the map that it first saw. A new one would make it delete its shards.",
		Remedies: []trace.Remedy{{Note: "Restore the volumes of the store from a backup."}},
	}
)

// shown is what Status has last worked out, and from what.
type shown struct {
	atlas         *atlas
	leased, stale bool
	parts         []workload.PartState
	orphans       *trace.Trouble
}

func (m *Member) Status() workload.MemberState {
	if s := &m.shown; s.stale || s.atlas != m.atlas || s.leased != m.leased() {
		*s = shown{atlas: m.atlas, leased: m.leased(), parts: m.parts(), orphans: m.orphans()}
	}
	state := workload.MemberState{Role: m.role(), Parts: m.shown.parts, Trouble: m.shown.orphans}
	if m.server != nil {
		state.LastIndex = uint64(m.server.rows.log.Len())
	} else if m.store != nil {
		state.LastIndex = uint64(m.store.group.Last())
	}
	switch {
	case m.foreign:
		state.Trouble = otherMap
	case !m.joined():
		state.Trouble = noSession
	case !m.leased() && m.own.State != down:
		state.Trouble = noLease
	}
	return state
}

func (m *Member) role() string {
	switch manages := m.atlas.manager() == m.ID; {
	case m.server != nil && manages:
		return "server and manager"
	case m.server != nil:
		return "server"
	case manages:
		return "manager"
	case m.manager != nil:
		return "standby manager"
	}
	return "store"
}

func (m *Member) parts() (all []workload.PartState) {
	for _, s := range m.atlas.Shards {
		p := workload.PartState{Name: m.name(&s), Leader: s.Owner.Pod, Epoch: s.Epoch, Needs: 1, Wants: m.options.Copies, Replaces: s.Parents}
		for _, h := range s.copies() {
			if now := m.atlas.session(h.Pod); now.Pod != "" && now.Disk != h.Disk {
				continue // the copy has gone with its disk
			}
			if p.Copies = append(p.Copies, h.Pod); !m.atlas.alive(h) {
				p.Missing = append(p.Missing, h.Pod)
			}
		}
		switch t := m.serving(s.From); {
		case t == nil && (p.Leader == m.ID || !m.atlas.alive(s.Owner)):
			p.Leader = ""
		case t == nil:
		case t.sealed():
			p.Blocked = "it is moving to " + t.Move.To.Pod
		case t.late != "":
			p.Blocked = "its replica on " + t.late + " does not answer"
		}
		all = append(all, p)
	}
	return all
}

// serving returns the tenure under which it takes requests for a key, or nil.
func (m *Member) serving(key int) *tenure {
	if m.server == nil || !m.leased() {
		return nil
	}
	return m.server.tenureOf(key)
}

// orphans returns the trouble of a server that owns nothing because the only copy of its shards was on its former disk.
func (m *Member) orphans() *trace.Trouble {
	var steps []trace.Order
	for _, s := range m.atlas.Shards {
		if m.is(s.Owner) {
			return nil
		}
		if s.Owner.Pod == m.ID && len(s.Replicas) == 0 && m.atlas.manager() != "" {
			steps = append(steps, trace.Order{Pod: m.atlas.manager(), Command: "assign " + strconv.Itoa(s.From) + " " + m.Pod.Name})
		}
	}
	if steps == nil {
		return nil
	}
	return &trace.Trouble{
		Says: "the only copy of its shards was on its former volume", Rule: "The manager never lets a shard begin empty by itself.",
		Remedies: []trace.Remedy{{Action: trace.Action{Roles: trace.Roles{trace.Subject: {m.ID}}}, Steps: steps, Loses: true,
			Note: "Look for the old volume first. If it is gone, have the manager assign the shards to " + m.Pod.Name + " again; they start empty."}},
	}
}

// Ranges implements workload.RangeOwner.
func (m *Member) Ranges() (keys int, mapped, served [][2]int) {
	for _, s := range m.atlas.Shards {
		mapped = append(mapped, [2]int{s.From, s.To})
		if t := m.serving(s.From); t != nil && !t.sealed() {
			served = append(served, [2]int{s.From, s.To})
		}
	}
	return m.options.Shards.Keys, mapped, served
}

func (m *Member) History() map[string][]string {
	all := map[string][]string{}
	if m.server == nil {
		return all
	}
	for key, rows := range index(m.server.rows.log.Entries) {
		for _, r := range rows {
			all[key] = append(all[key], r.Value)
		}
	}
	return all
}

// ListLogs implements workload.Lister.
func (m *Member) ListLogs(inv *workload.Inventory) {
	if m.server != nil {
		workload.List(inv, m.server.rows.log.Entries, (*row).effect)
	}
}

func (r *row) effect() workload.Entry {
	return workload.Entry{Key: r.Key, Value: r.Value, Drops: r.Dropped}
}

// Survivors returns, for each shard of the newest map, what its owner has or else the first replica whose disk is left.
func (m *Member) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	newest := &atlas{}
	for _, other := range members {
		if o, is := other.(*Member); is && len(o.atlas.Shards) > 0 && (newest.ID == 0 || cmp.Or(cmp.Compare(newest.ID, o.atlas.ID), o.atlas.Version-newest.Version) > 0) {
			newest = o.atlas
		}
	}
	var disks []*Member
	for _, other := range slices.Backward(members) {
		if o, is := other.(*Member); is && !slices.ContainsFunc(disks, func(d *Member) bool { return d.is(holder{Pod: o.ID, Disk: o.own.Disk}) }) {
			disks = append(disks, o)
		}
	}
	all := map[string][]string{}
	for _, d := range disks {
		for key, values := range d.History() {
			if s := d.shardOf(newest, key); s == nil || keeper(s, disks) == d {
				all[key] = values
			}
		}
	}
	return all
}

func keeper(s *shard, disks []*Member) *Member {
	for _, h := range s.copies() {
		if at := slices.IndexFunc(disks, func(d *Member) bool { return d.is(h) }); at >= 0 {
			return disks[at]
		}
	}
	return nil
}
