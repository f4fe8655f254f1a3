package workload

import (
	"maps"
	"slices"
)

// Entry is what an entry of a member's log does to the data. An entry without a key writes nothing.
type Entry struct {
	Key, Value string
	Past       []string // earlier values of the key that it brings along, as a row of a backup does
	Drops      bool     // it deletes the key, or all keys if it has none
}

// History returns the values that a log leaves for each key, oldest first.
func History[T any](log []T, read func(*T) Entry) map[string][]string {
	all := map[string][]string{}
	for i := range log {
		switch e := read(&log[i]); {
		case e.Drops && e.Key == "":
			clear(all)
		case e.Drops:
			delete(all, e.Key)
		case e.Key != "":
			all[e.Key] = append(append(all[e.Key], e.Past...), e.Value)
		}
	}
	return all
}

// Lister is a member whose writes can be followed without reading its whole History.
type Lister interface {
	// ListLogs calls List for each log that the member stores. It is also called after the process has ended.
	ListLogs(*Inventory)
}

// Inventory follows which values one data directory holds. Its zero value is empty.
type Inventory struct {
	logs   []listed
	next   int              // the place in logs of the next call of List
	copies map[string]int32 // how many entries have each value
	had    map[string]bool  // for each value whose count the present Update has changed: whether it was held before
}

// listed is a listing of any type of entry.
type listed interface{ countAll(*Inventory, int32) }

// listing is a log as it was last listed.
type listing[T any] struct {
	entries []T
	read    func(*T) Entry
	drops   bool // an entry has deleted something
}

// Update returns the values that the directory has gained and dropped since the last call, sorted. The member is nil
// if the directory is gone.
func (inv *Inventory) Update(m Member) (gained, dropped []string) {
	inv.next = 0
	if lister, is := m.(Lister); is {
		lister.ListLogs(inv)
	} else if m != nil {
		history := m.History()
		for _, key := range slices.Sorted(maps.Keys(history)) {
			List(inv, history[key], func(value *string) Entry { return Entry{Key: key, Value: *value} })
		}
	}
	inv.dropUnlisted()
	for value, had := range inv.had {
		switch has := inv.copies[value] > 0; {
		case has && !had:
			gained = append(gained, value)
		case had && !has:
			dropped = append(dropped, value)
		}
	}
	inv.had = nil
	slices.Sort(gained)
	slices.Sort(dropped)
	return gained, dropped
}

// Keep is for a Lister that has not read its files yet: the directory holds what it held before.
func (inv *Inventory) Keep() { inv.next = len(inv.logs) }

func (inv *Inventory) dropUnlisted() {
	for _, log := range inv.logs[inv.next:] {
		log.countAll(inv, -1)
	}
	inv.logs = slices.Delete(inv.logs, inv.next, len(inv.logs))
}

// List reports one log of a member. The member must never overwrite an entry in place: it clips a slice that it cuts.
// Two slices that begin at the same address then agree as far as both go, so that only the difference is read.
func List[T any](inv *Inventory, entries []T, read func(*T) Entry) {
	var log *listing[T]
	if inv.next < len(inv.logs) {
		log, _ = inv.logs[inv.next].(*listing[T])
	}
	if log == nil {
		inv.dropUnlisted()
		log = &listing[T]{read: read}
		inv.logs = append(inv.logs, log)
	}
	inv.next++
	log.update(inv, entries)
}

func (l *listing[T]) update(inv *Inventory, entries []T) {
	same := l.common(entries)
	revives := l.drops && same < len(l.entries)
	deletes := false
	for i := same; i < len(entries); i++ {
		deletes = deletes || l.read(&entries[i]).Drops
	}
	if revives || deletes {
		l.countAll(inv, -1)
		l.entries, l.drops = entries, true
		l.countAll(inv, 1)
		return
	}
	l.count(inv, l.entries[same:], -1)
	l.count(inv, entries[same:], 1)
	l.entries = entries
}

// common returns how many entries at the start are unchanged.
func (l *listing[T]) common(entries []T) int {
	both := min(len(l.entries), len(entries))
	if both == 0 || &l.entries[0] == &entries[0] {
		return both
	}
	for i := range both {
		a, b := l.read(&l.entries[i]), l.read(&entries[i])
		if a.Key != b.Key || a.Value != b.Value || a.Drops != b.Drops || !slices.Equal(a.Past, b.Past) {
			return i
		}
	}
	return both
}

func (l *listing[T]) count(inv *Inventory, entries []T, by int32) {
	for i := range entries {
		if e := l.read(&entries[i]); e.Key != "" {
			inv.count(by, e.Past...)
			inv.count(by, e.Value)
		}
	}
}

func (l *listing[T]) countAll(inv *Inventory, by int32) {
	for _, values := range History(l.entries, l.read) {
		inv.count(by, values...)
	}
}

func (inv *Inventory) count(by int32, values ...string) {
	if inv.copies == nil {
		inv.copies = map[string]int32{}
	}
	if inv.had == nil {
		inv.had = map[string]bool{}
	}
	for _, value := range values {
		if _, noted := inv.had[value]; !noted {
			inv.had[value] = inv.copies[value] > 0
		}
		inv.copies[value] += by
	}
}
