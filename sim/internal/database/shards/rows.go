package shards

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
)

// row is a write. The one with the highest epoch, and then the latest, is the value of its key, so copies may get them in any order.
type row struct {
	Key, Value string
	Epoch      uint64
	At         time.Duration
	Dropped    bool `json:",omitempty"` // it is no write: the server has deleted the key
}

func (r row) compare(o row) int {
	return cmp.Or(cmp.Compare(r.Epoch, o.Epoch), cmp.Compare(r.At, o.At))
}

// rows is the data of all shards of a server.
type rows struct {
	log   *member.Log[row]
	byKey map[string][]row // oldest first
}

func openRows(n *member.Node) *rows {
	log := member.OpenLog[row](n, "rows")
	return &rows{log, index(log.Entries)}
}

func index(log []row) map[string][]row {
	byKey := map[string][]row{}
	for _, r := range log {
		insert(byKey, r)
	}
	return byKey
}

// insert reports whether the row is new.
func insert(byKey map[string][]row, r row) bool {
	if r.Dropped {
		delete(byKey, r.Key)
		return true
	}
	at, known := slices.BinarySearchFunc(byKey[r.Key], r, row.compare)
	if !known {
		byKey[r.Key] = slices.Insert(byKey[r.Key], at, r)
	}
	return !known
}

// add writes the rows that it lacks.
func (d *rows) add(all ...row) {
	var fresh []row
	for _, r := range all {
		if insert(d.byKey, r) {
			fresh = append(fresh, r)
		}
	}
	d.log.Append(fresh...)
}

// keys returns the keys for which something holds, sorted.
func (d *rows) keys(holds func(key string) bool) []string {
	keys := slices.DeleteFunc(slices.Collect(maps.Keys(d.byKey)), func(key string) bool { return !holds(key) })
	slices.Sort(keys)
	return keys
}
