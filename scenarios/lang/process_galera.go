package lang

import "time"

// Who begins a cluster of Galera, or a group of MySQL's group replication, when none exists.
const (
	BeginsPerson     = "person"      // a person begins the first one, and nobody begins another
	BeginsFirst      = "first"       // the first ordinal, at every start
	BeginsFirstAlone = "first-alone" // the first ordinal, if no other member answers
	BeginsAlone      = "alone"       // any member that finds no other one in DNS
	BeginsLast       = "last"        // the member whose grastate.dat says that it stopped last
	BeginsOperator   = "operator"    // an operator, with the most advanced member
)

// When a member of Galera writes its log to the disk.
const (
	FlushCommit = "commit"
	FlushSecond = "second"
)

// GaleraSettings are the settings of Galera. What is zero comes from the manifest.
type GaleraSettings struct {
	Begins         string
	ForceBootstrap bool
	FlushLog       string
	SuspectTimeout time.Duration
}

var galeraKind = ProcessKind{
	Name: "galera", Family: Quorum, Software: "Galera", Stores: true, Turn: "view", Promises: galeraPromises,
	Source: "codership/galera: gcomm/src/pc_proto.cpp",
	Options: append(own(
		optional("begins", "who begins a cluster: a person, only once (person); the first ordinal at every start (first), or if no other member serves "+
			"(first-alone); a member that finds no other in DNS (alone); the one with safe_to_bootstrap: 1 (last); or an operator. By default what the "+
			"manifest does, or else person.", oneWord(BeginsPerson, BeginsFirst, BeginsFirstAlone, BeginsAlone, BeginsLast, BeginsOperator),
			func(s *GaleraSettings) *string { return &s.Begins }),
		optional("forceBootstrap", "whether the start script sets safe_to_bootstrap to 1 before it begins a cluster; by default only if the manifest does so.",
			trueOrFalse, func(s *GaleraSettings) *bool { return &s.ForceBootstrap }),
		optional("flushLog", "whether InnoDB syncs its log at each commit or once a second; by default as innodb_flush_log_at_trx_commit says.",
			oneWord(FlushCommit, FlushSecond), func(s *GaleraSettings) *string { return &s.FlushLog }),
		optional("suspectTimeout", "how long a member may be silent; by default evs.suspect_timeout, or else 5s.", positiveTime,
			func(s *GaleraSettings) *time.Duration { return &s.SuspectTimeout }),
	), readyOption),
}

// galeraPromises needs both options spelled out, since a manifest can weaken either. A start script can begin a second cluster, or an empty
// one. Reads are local, and so they may be old.
func galeraPromises(p *Process, _, _ string) Promise {
	s := Settings[GaleraSettings](p)
	return Promise{Durable: s.FlushLog == FlushCommit && (s.Begins == BeginsPerson || s.Begins == BeginsOperator)}
}
