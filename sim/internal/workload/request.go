package workload

import (
	"errors"
	"strings"

	"statefulsim/sim/record"
)

// The requests of clients to a member of a database. Level is the client's consistency level; "" is the default.
type (
	Write struct {
		Key, Value, Level string
		Direct            bool // the client asks nobody where the primary is
	}
	Read struct {
		Key, Level string
		Stale      bool // a follower may answer from its own state
		Direct     bool
	}
	// Watch asks for the registers that have changed after a revision, or with 0 for all. The answer is a raftnode.Changes.
	Watch struct{ After uint64 }
	// Value is the answer to a Read.
	Value struct {
		Value string
		Found bool
	}
)

// Deletion begins the value of a write that deletes its row. The rest tells it from other deletions. A database with one log may keep it
// like any other value.
const Deletion = "deleted by "

// Deletes reports whether a written value is a deletion.
func Deletes(value string) bool { return strings.HasPrefix(value, Deletion) }

// The errors that a caller can get instead of an answer. They go into the recording as they are.
var (
	ErrTimeout    = record.ErrTimeout
	ErrRefused    = record.ErrRefused
	ErrReset      = record.ErrReset
	ErrNoSuchHost = record.ErrNoSuchHost
	ErrNoRoute    = record.ErrNoRoute
	ErrNoBackend  = record.ErrNoBackend
	ErrNotPrimary = record.ErrNotPrimary
	ErrReadOnly   = record.ErrReadOnly
	ErrNoData     = record.ErrNoData
	ErrNoTable    = record.ErrNoTable
	ErrMaybe      = record.ErrMaybe
	ErrNoCopies   = record.ErrNoCopies
	ErrNoWatches  = record.ErrNoWatches
	ErrForeign    = record.ErrForeign
)

// Elsewhere is the answer of a member that does not serve a request, but knows the address of one that does.
type Elsewhere struct{ IP string }

func (Elsewhere) Error() string { return ErrNotPrimary.Error() }
func (Elsewhere) Unwrap() error { return ErrNotPrimary }

// Doubt is an error in the words of a database, after which a write may have taken effect all the same.
type Doubt string

func (d Doubt) Error() string { return string(d) }

// Uncertain reports whether a write that ended with this error may have taken effect.
func Uncertain(err error) bool {
	var doubt Doubt
	return errors.Is(err, ErrTimeout) || errors.Is(err, ErrReset) || errors.Is(err, ErrMaybe) || errors.As(err, &doubt)
}
