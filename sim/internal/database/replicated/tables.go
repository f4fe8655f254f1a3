package replicated

import (
	"slices"
	"strings"
	"time"
)

// schemaless are databases that create a table, under whatever name, when somebody writes to it. Their images contain these words.
var schemaless = []string{"mongo", "redis", "valkey", "keydb", "dragonfly", "elasticsearch", "opensearch", "couchdb"}

// isSchemaless reports whether the instance creates missing tables itself.
func (i *Instance) isSchemaless() bool {
	image := i.Image()
	return slices.ContainsFunc(schemaless, func(name string) bool { return strings.Contains(image, name) })
}

// table is the state of a table. Each register is a table of its own.
type table int

// The states of tables. The simulated application creates its tables with the first row, but only in a new database.
const (
	unused  table = iota // nobody has written to it
	deleted              // it was deleted, and nobody has created it since
	empty                // it was created after it had been deleted
	filled               // it has rows
)

// table returns the state of a table.
func (j *journal) table(key string) table {
	created := false
	for i := len(j.entries) - 1; i >= 0; i-- {
		switch e := &j.entries[i]; {
		case e.Key == key && e.writes():
			return filled
		case e.Creates:
			created = true
		case e.Key == key && e.From != nil, e.Drops && (e.Key == "" || e.Key == key) && created:
			return empty
		case e.Drops && (e.Key == "" || e.Key == key):
			return deleted
		}
	}
	return unused
}

// isYoung reports whether a table has rows only since an instant, in a database that had no table of that name before.
func (j *journal) isYoung(key string, since time.Duration) bool {
	for i := range j.entries {
		if e := &j.entries[i]; e.Drops && (e.Key == "" || e.Key == key) || e.Key == key && e.At <= since {
			return false
		}
	}
	return true
}

// lacks reports whether clients get an error for a register, because its table was deleted.
func (i *Instance) lacks(key string) bool {
	return i.log.table(key) == deleted && !i.isSchemaless()
}
