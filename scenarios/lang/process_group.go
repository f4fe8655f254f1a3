package lang

import "time"

// GroupSettings are the settings of MySQL's group replication. What is zero comes from the manifest.
type GroupSettings struct {
	Begins        string
	SuperReadOnly bool
	ExpelTimeout  time.Duration
}

var groupKind = ProcessKind{
	Name: "group-replication", Family: Quorum, Software: "MySQL group replication", Stores: true, Leads: true, Turn: "view", Promises: groupPromises,
	Source: `MySQL manual, Group Replication, "Fault-tolerance"`,
	Options: append(own(
		optional("begins", "who begins a group: a person, only once (person); the first ordinal at every start (first), or if it finds no group "+
			"(first-alone); or an operator. By default what the manifest does, or else person.",
			oneWord(BeginsPerson, BeginsFirst, BeginsFirstAlone, BeginsOperator), func(s *GroupSettings) *string { return &s.Begins }),
		optional("superReadOnly", "whether a server outside the group refuses writes; by default only if the manifest sets super_read_only, or with an operator.",
			trueOrFalse, func(s *GroupSettings) *bool { return &s.SuperReadOnly }),
		optional("expelTimeout", "how long a suspected member stays in the group at least; by default group_replication_member_expel_timeout, or else 5s.",
			positiveTime, func(s *GroupSettings) *time.Duration { return &s.ExpelTimeout }),
	), readyOption),
}

// groupPromises holds only if no server takes writes outside the group, and no script begins a second group. A primary that was expelled
// without knowing it still answers reads, so they may be old.
func groupPromises(p *Process, _, _ string) Promise {
	s := Settings[GroupSettings](p)
	return Promise{Durable: s.Begins == BeginsOperator || s.Begins == BeginsPerson && s.SuperReadOnly}
}
