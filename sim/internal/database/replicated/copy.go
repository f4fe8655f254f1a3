package replicated

import (
	"maps"
	"slices"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Copy implements workload.Copier. A replica answers too, with what it has: that can be older than what the primary has.
func (i *Instance) Copy(answer workload.Reply) {
	switch {
	case i.stopping:
		answer(nil, errStopping)
		return
	case i.halted != nil:
		answer(nil, i.halted)
		return
	}
	last := i.log.last()
	answer(workload.Copy{Cancels: !i.primary, Rows: i.log.values(), NoTables: i.log.table("any other table") == deleted,
		Position: workload.Position{Term: last.Timeline, Index: uint64(len(i.log.logged())), Until: last.At}}, nil)
}

// Load implements workload.Copier. For each table of the copy it deletes the present one and fills a new one, as the output of mysqldump and of
// pg_dump --clean does. Tables that the copy does not have stay. With Keeps, tables stay too that have rows: the rows of the copy have the same
// keys. In a new database that applies only to rows that are older than the copy: the simulated clients write before a restore has created the
// tables, and real ones cannot.
func (i *Instance) Load(c workload.Copy, answer workload.Reply) {
	var load []entry
	var done workload.Loaded
	for _, key := range slices.Sorted(maps.Keys(c.Rows)) {
		values := c.Rows[key]
		switch state := i.log.table(key); {
		case c.NoCreate && (state == unused || state == deleted):
			done.Missing++
			continue
		case state == unused || state == deleted:
			done.Created++
		case state == filled && c.Merges:
			values = merged(values, i.log.values()[key])
			done.Kept++
		case state == filled && c.Keeps && !i.log.isYoung(key, c.Position.Until):
			done.Kept++
			continue
		default:
			done.Replaced++
		}
		load = append(load, entry{Key: key, Drops: true, From: &origin{c.Of, c.Position.Index}})
		if last := len(values) - 1; last >= 0 {
			load = append(load, entry{Key: key, Value: values[last], Past: values[:last], At: c.Position.Until})
		}
	}
	if c.Last && !c.NoTables {
		load = append(load, entry{Creates: true, At: c.Position.Until})
	}
	if len(load) == 0 {
		answer(done, nil)
		return
	}
	i.append(load, func(_ any, err error) { answer(done, err) })
}

// merged returns the values of a register after the missing ones of a copy have been inserted. The present value stays.
func merged(copied, present []string) []string {
	all := slices.DeleteFunc(slices.Clone(copied), func(v string) bool { return slices.Contains(present, v) })
	return append(all, present...)
}

// Log implements workload.Logger.
func (i *Instance) Log(from uint64, answer workload.Reply) {
	answer(i.part(from, len(i.log.logged())), nil)
}

// Apply implements workload.Logger. After a copy of the same database, the log begins at the position of the copy, which the dump notes.
func (i *Instance) Apply(l workload.Log, answer workload.Reply) {
	var again []entry
	holds := i.log.holds(l.Of)
	for at, change := range l.Changes {
		if l.First+uint64(at) >= holds && (change.Key != "" || change.Drops || change.Creates) { // otherwise a timeline began
			again = append(again, entry{Key: change.Key, Value: change.Value, Drops: change.Drops, Creates: change.Creates})
		}
	}
	if len(again) == 0 {
		answer(nil, nil)
		return
	}
	i.append(again, answer)
}

// Drop implements workload.Dropper.
func (i *Instance) Drop(table string, answer workload.Reply) {
	i.append([]entry{{Key: table, Drops: true}}, func(done any, err error) {
		if err == nil {
			i.tell(trace.Event{Verb: trace.VerbDrop, Reason: trace.ReasonDropped, Data: trace.Dropped{Table: table}, Level: trace.Headline})
		}
		answer(done, err)
	})
}
