package lang

import (
	"cmp"
	"time"
)

// Mongo has the settings of a MongoDB replica set, besides Process.ElectionTimeout.
type Mongo struct {
	Arbiters     int    // how many of the set's listed members, from the last one down, have no data
	WriteConcern string // the default one; "": what the server chooses
	Adds         string // MongoByScript or MongoByHand; "": the manifest decides
	Prefers      string // MongoFirst or MongoNone; "": the manifest decides
}

// The words of MongoDB's options and levels.
const (
	MongoOne      = "1"
	MongoMajority = "majority"
	MongoByScript = "script"
	MongoByHand   = "hand"
	MongoFirst    = "first"
	MongoNone     = "none"
)

var mongoKind = ProcessKind{
	Name: "mongo", Family: Quorum, Software: "MongoDB", Stores: true, Leads: true, Turn: "term",
	Source: "mongodb.com/docs/manual/core/replica-set-elections",
	Levels: []string{MongoOne, MongoMajority}, Promises: mongoPromises, Presets: []Preset{{Name: "mongodb", Software: "MongoDB"}},
	Options: append(own(
		optional("arbiters", "how many of the set's members, from the last one down, are arbiters; by default none, or all of a set that joins another and has arbiter in its name.",
			wholeNumber[int](0, maxPeers), func(m *Mongo) *int { return &m.Arbiters }),
		optional("writeConcern", "the default write concern; by default majority, or 1 if arbiters leave no member with data to spare. Say 1 for a server before 5.0.",
			oneWord(MongoOne, MongoMajority), func(m *Mongo) *string { return &m.WriteConcern }),
		optional("adds", "whether a new pod is added to the replica set by a script or by hand; by default by a script if the manifest has one.",
			oneWord(MongoByScript, MongoByHand), func(m *Mongo) *string { return &m.Adds }),
		optional("prefers", "whether the first member has a higher priority, and takes the lead back; by default none has, except in Bitnami's chart.",
			oneWord(MongoFirst, MongoNone), func(m *Mongo) *string { return &m.Prefers }),
	),
		timeout("electionTimeout", "how long a secondary waits for the primary, and the primary for a majority; by default what the manifest says, or 10s.",
			100*time.Millisecond, func(p *Process) *time.Duration { return &p.ElectionTimeout }),
		readyOption, membersOption, joinsOption),
}

// mongoPromises has what the write concern majority guarantees (MongoDB manual, "Rollbacks During Replica Set Failover"). With arbiters, which
// may be in a set that joins this one, that need not be the default. Reads can be old: a primary answers them until it learns that it was replaced.
func mongoPromises(p *Process, writes, _ string) Promise {
	own := Settings[Mongo](p)
	concern := cmp.Or(writes, own.WriteConcern)
	return Promise{Durable: concern == MongoMajority || concern == "" && own.Arbiters == 0 && !p.Joined && p.Joins == ""}
}
