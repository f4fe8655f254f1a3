package shards

import (
	"time"

	"statefulsim/sim/internal/workload"
)

// identity is the file by which a member knows its disk, and the map to which its data belongs.
type identity struct{ Disk, Map time.Duration }

// tenancy is a member's side of its session.
type tenancy struct {
	identity identity
	own      session
	until    time.Duration // when its lease ends; 0 before the first
	foreign  bool          // the store has another map than the one that it knows
	granter  string        // the store's leader, if that has answered the last renewal
	ticks    int
	lingers  bool
	ended    func()
}

func (m *Member) openSession() {
	if !m.Read("identity", &m.identity) {
		m.identity.Disk = m.Host.Now()
		m.Save("identity", m.identity)
	}
	m.own = session{Pod: m.ID, IP: m.IP, Disk: m.identity.Disk, Birth: m.Host.Now()}
}

// is reports whether a copy is on this member's disk.
func (m *Member) is(h holder) bool { return h.Pod == m.ID && h.Disk == m.own.Disk }

// joined reports whether the store has ever accepted this process.
func (m *Member) joined() bool { return m.until > 0 }

// leased reports whether it may serve what its map gives it.
func (m *Member) leased() bool {
	return m.joined() && m.own.State != down && (m.options.Shards.NoLeases || m.Host.Now() < m.until)
}

// declare changes its session.
func (m *Member) declare(s state) {
	m.own.State = s
	m.own.Turn++
	m.granter = "" // this must not wait for the next renewal
	m.renew()
}

func (m *Member) renew() {
	m.own.Serves, m.own.Manages = m.server != nil && !m.foreign, m.manager != nil && !m.foreign
	if m.Bug == bugLease && m.joined() {
		m.until = m.Host.Now() + m.options.Shards.Lease
	}
	m.toStore(renewal{m.own, m.Host.Now()})
	m.granter = ""
}

// toStore sends a message to the store's leader, or to all its members if that is not known. With the option needs, that set must answer first.
func (m *Member) toStore(message any) {
	to := m.voters
	if m.granter != "" {
		to = []string{m.granter}
	}
	send := func() {
		for _, name := range to {
			m.post(name, message)
		}
	}
	needer, is := m.Host.(workload.Needer)
	if !is || m.Options.Needs == "" {
		send()
		return
	}
	needer.Needed(func(err error) {
		if err == nil {
			m.Later(send)()
		}
	})
}

// granted counts the lease from the instant at which it asked, which is before the store began to count.
func (m *Member) granted(g grant) {
	if g.Birth != m.own.Birth || g.State == down {
		return
	}
	if m.foreign = m.identity.Map != 0 && m.identity.Map != g.atlas.ID; m.foreign {
		return
	}
	if m.identity.Map == 0 {
		m.identity.Map = g.atlas.ID
		m.Save("identity", m.identity)
	}
	first := !m.joined()
	if first && m.server != nil {
		m.server.rows = openRows(m.Node) // its predecessor may have written since
	}
	m.until = max(m.until, g.sent+m.options.Shards.Lease)
	if m.adopt(g.atlas); first {
		m.react()
	}
}

// adopt takes a map that is newer than its own.
func (m *Member) adopt(a *atlas) {
	if a.ID != m.identity.Map || a.Version <= m.atlas.Version {
		return
	}
	for _, s := range a.Sessions {
		if s.State != down && s.Pod != m.ID && s.IP != m.atlas.session(s.Pod).IP {
			m.Introduce(s.Pod, s.IP)
		}
	}
	if m.atlas = a; m.joined() {
		m.react()
	}
}

func (m *Member) react() {
	if m.server != nil {
		m.server.arrange()
		m.leaveIfDrained()
	}
	if m.manager != nil {
		m.manager.act()
	}
}
