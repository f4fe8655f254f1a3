// Package mysqld has what Galera and group replication share: the data of a server, and how a manifest speaks of one.
package mysqld

import (
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// Row is a committed write.
type Row struct {
	Key, Value string
	Digest     uint64 // of all rows up to this one
}

// Position identifies a history by its length and its digest.
type Position struct {
	Count  int
	Digest uint64
}

// Next returns the row of a write at this position, and the position after it.
func (p Position) Next(key, value string) (Row, Position) {
	digest := member.Digest(p.Digest, key, value)
	return Row{key, value, digest}, Position{p.Count + 1, digest}
}

// Table is the committed writes of a server, in a file.
type Table struct {
	*member.Log[Row]
	node   *member.Node
	values map[string]string
}

// OpenTable reads the file.
func OpenTable(n *member.Node) *Table {
	t := &Table{Log: member.OpenLog[Row](n, "rows"), node: n, values: map[string]string{}}
	t.index(t.Entries)
	return t
}

func (t *Table) index(rows []Row) {
	for _, row := range rows {
		t.values[row.Key] = row.Value
	}
}

// Add commits rows. They are not synced yet.
func (t *Table) Add(rows ...Row) {
	t.Append(rows...)
	t.index(rows)
}

// Clear drops all rows.
func (t *Table) Clear() {
	t.Cut(0)
	clear(t.values)
}

// End returns the position after the last row.
func (t *Table) End() Position { return t.at(t.Len()) }

func (t *Table) at(count int) Position {
	if count == 0 {
		return Position{}
	}
	return Position{count, t.Entries[count-1].Digest}
}

// Has reports whether a history is the beginning of its own.
func (t *Table) Has(p Position) bool { return p.Count <= t.Len() && t.at(p.Count) == p }

// Get answers a read.
func (t *Table) Get(key string) workload.Value {
	value, found := t.values[key]
	return workload.Value{Value: value, Found: found}
}

// History returns all values of each register, oldest first.
func (t *Table) History() map[string][]string { return workload.History(t.Entries, (*Row).effect) }

// ListLogs implements workload.Lister.
func (t *Table) ListLogs(inv *workload.Inventory) { workload.List(inv, t.Entries, (*Row).effect) }

func (r *Row) effect() workload.Entry { return workload.Entry{Key: r.Key, Value: r.Value} }

// ReadAll calls done when all data has been read for a full copy. A database without a write counts as empty.
func (t *Table) ReadAll(done func()) {
	if t.Len() == 0 {
		done()
		return
	}
	t.node.Host.Disk().Transfer(t.node.Options.DataSize(), t.node.Later(done))
}
