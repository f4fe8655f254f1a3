package lang

import "time"

var raftPresets = []Preset{
	{Name: "consul", Software: "Consul", Set: fiveTimesSlower},
	{Name: "vault", Software: "Vault", Set: func(p *Process) {
		fiveTimesSlower(p)
		p.Sealed, p.Stays = true, true // only vault operator raft remove-peer removes a peer
	}},
}

// fiveTimesSlower sets the timers of hashicorp/raft as Consul's raft_multiplier and Vault's performance_multiplier do by default
// (hashicorp/consul: agent/consul/config.go; Vault, "Integrated storage (Raft) backend").
func fiveTimesSlower(p *Process) {
	p.HeartbeatTimeout, p.ElectionTimeout, p.LeaderLeaseTimeout = 5*time.Second, 5*time.Second, 2500*time.Millisecond
}
