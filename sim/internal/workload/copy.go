package workload

import "time"

// Copier is a member of a database that can copy what it holds while it runs, and take in such a copy. Programs in other pods ask for both
// over the network, with the requests TakeCopy, ReadCopy and LoadCopy. The host of the member passes them on and answers ReadCopy itself.
type Copier interface {
	Member
	// Copy answers with a Copy of what the member holds now. It sets Position and Rows.
	Copy(answer Reply)
	// Load replaces data by the content of a copy, and answers with Loaded when that is as safe as an acknowledged write.
	Load(c Copy, answer Reply)
}

// Dropper is a member of a database that can delete tables.
type Dropper interface {
	// Drop deletes a table, or with "" all.
	Drop(table string, answer Reply)
}

// The requests of programs that copy a database.
type (
	// TakeCopy asks for a Copy. The answer comes at once, as a database keeps the state at the start of a dump until the dump ends. Its bytes
	// are then read with ReadCopy. With Locks, no writes are accepted until the last bytes have been read. Database is as in LoadCopy.
	TakeCopy struct {
		Locks    bool
		Database string
	}
	// ReadCopy reads this many bytes of a copy from the disk of the member. It fails if the member's process is no longer the one that made
	// the copy.
	ReadCopy struct {
		Copy  Copy
		Bytes int64
		Last  bool
	}
	// LoadCopy asks a member to take in a copy. Database is where the caller wants it; "" is the database of the simulated clients.
	LoadCopy struct {
		Copy     Copy
		Database string
	}
	// AlterDatabase creates a database, or deletes it.
	AlterDatabase struct {
		Name  string
		Drops bool
		Force bool // even if clients are connected to it
		Fine  bool // IF EXISTS, or IF NOT EXISTS: it is no error if there is nothing to do
	}
	// ReadLog asks a member for its log from an index on. The answer is a Log.
	ReadLog struct{ From uint64 }
	// ApplyLog repeats the changes of a log.
	ApplyLog struct {
		Log      Log
		Database string
	}
)

// Log is a part of a database's log.
type Log struct {
	Of      string // the set, prefixed by its namespace unless that is "default"
	Term    uint64 // the timeline in which the log is read
	First   uint64 // the index of the first change
	Changes []Change
}

// Change is an entry of a log.
type Change struct {
	At         time.Duration
	Key, Value string
	Drops      bool // it deletes the table, or with the key "" all tables
	Creates    bool `json:",omitempty"` // it creates all tables that were deleted
}

// Logger is a member of a database whose log can be read and repeated elsewhere, for a recovery to any point in time.
type Logger interface {
	Member
	// Log answers with the Log from an index on.
	Log(from uint64, answer Reply)
	// Apply writes the changes of a log.
	Apply(l Log, answer Reply)
}

// Copy is what a database held at an instant.
type Copy struct {
	Of       string              // the set, prefixed by its namespace unless that is "default"
	Pod      string              // the member that was asked
	Process  int                 `json:"-"`          // the event that started its process
	Image    string              `json:"-"`          // … and its image
	Standby  bool                `json:"-"`          // the member answered for itself, since it does not lead its cluster
	Cancels  bool                `json:"-"`          // … and it is a standby that may end long queries, since it has to keep up with the primary
	Database string              `json:"-"`          // the database that the image creates, if its container says so
	Alone    bool                `json:"-"`          // no script of the container creates another one
	GTIDs    string              `json:"-"`          // stands for the transactions of a MySQL server that numbers them for all servers; "" if it does not
	Grouped  bool                `json:"-"`          // … and group replication is set up
	NoOplog  bool                `json:"-"`          // a MongoDB server that belongs to no replica set
	Founded  time.Duration       `json:",omitempty"` // when its cluster began, if the database records that
	At       time.Duration       // when it was made
	Position Position            // how far the log was applied to it, from where the log continues it
	Bytes    int64               // its size
	Named    string              `json:",omitempty"` // the database that its tool was told to copy
	Keeps    bool                // loading it leaves tables as they are that exist already
	NoCreate bool                `json:",omitempty"` // it has the rows of tables, and not their definitions
	NoTables bool                `json:",omitempty"` // all tables had been deleted
	Last     bool                `json:",omitempty"` // of a part of a copy that is loaded: it is the last, so that all tables of the database exist afterwards
	Raised   uint64              `json:",omitempty"` // how far earlier restores have raised the revision that watches use
	Merges   bool                // loading it inserts what is missing in tables that exist already
	Rows     map[string][]string // the values of each register, oldest first. A client can read the last; the others show which writes it contains
}

// Loaded says what has become of the tables of a copy.
type Loaded struct {
	Created  int // they did not exist
	Replaced int // they did exist, and have the rows of the copy alone
	Kept     int // they did exist, and have kept their rows
	Missing  int // they do not exist, and the copy does not create them

	Elsewhere bool // they are in a database that the simulated clients do not use
}

// StandbyDelay is how long a standby of PostgreSQL lets a query hold up what the primary has changed: max_standby_streaming_delay
// (postgresql.org/docs/current/hot-standby.html, "Handling Query Conflicts").
const StandbyDelay = 30 * time.Second

// Position is a position in the log of a database.
type Position struct {
	Term  uint64        // the timeline or the term of the newest entry
	Index uint64        // the number of entries up to there
	Until time.Duration // when the newest entry was written, if the database records that
}
