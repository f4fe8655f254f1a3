package lang

import "time"

var paxosKind = ProcessKind{
	Name: "paxos", Family: Quorum, Software: "Multi-Paxos", Stores: true, Leads: true, Turn: "ballot", Promises: Consensus,
	Source: `Lamport, "Paxos Made Simple"`,
	Options: []Option[Process]{
		timeout("electionTimeout", "how long a member waits for a leader before it tries to lead, plus up to as much by chance; 1s by default.", 5*time.Millisecond,
			func(p *Process) *time.Duration { return &p.ElectionTimeout }),
		readyOption, membersOption, joinsOption,
	},
}
