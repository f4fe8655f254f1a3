package invariants

import (
	"cmp"
	"slices"
	"sort"
)

// OldRead is a read that returned an older value than it could have known of.
type OldRead struct {
	Operation
	Missed Operation // the newest write that was acknowledged before the read began
}

// Old returns the reads that missed a write, in the order of ops: one that began after the write of their value had ended, and that was
// acknowledged before they began. A value whose write got no answer is never old, since that write may have taken effect at any later time.
// A deletion is a write, so a row that is back after one is old.
func Old(ops []Operation) (old []OldRead) {
	if !slices.ContainsFunc(ops, func(op Operation) bool { return !op.Write }) {
		return nil
	}
	type write struct{ key, value string }
	acknowledged, byValue := map[string][]*Operation{}, make(map[write]*Operation, len(ops)/2)
	deletions := map[string][]*Operation{}
	for i := range ops {
		if op := &ops[i]; op.Deletes && op.Outcome != Failed {
			deletions[op.Key] = append(deletions[op.Key], op)
		}
		if op := &ops[i]; op.Write && op.Outcome == Acknowledged {
			acknowledged[op.Key], byValue[write{op.Key, op.Value}] = append(acknowledged[op.Key], op), op
		}
	}
	newest := map[string][]*Operation{} // for each of the acknowledged: the last to begin of those up to it
	for key, writes := range acknowledged {
		slices.SortStableFunc(writes, func(a, b *Operation) int { return cmp.Compare(a.Return, b.Return) })
		last := writes[0]
		for _, w := range writes {
			if w.Call > last.Call {
				last = w
			}
			newest[key] = append(newest[key], last)
		}
	}
	for _, read := range ops {
		writes := acknowledged[read.Key]
		before := sort.Search(len(writes), func(i int) bool { return writes[i].Return >= read.Call })
		if read.Write || read.Outcome != Acknowledged || before == 0 {
			continue
		}
		missed, own := newest[read.Key][before-1], byValue[write{read.Key, read.Value}]
		if read.Value == "" && !explains(deletions[read.Key], &read, missed) || own != nil && own.Return < missed.Call {
			old = append(old, OldRead{read, *missed})
		}
	}
	return old
}

// explains reports whether a deletion explains that a read found nothing: one that may have taken effect between the newest write and the read.
func explains(deletions []*Operation, read, newest *Operation) bool {
	return slices.ContainsFunc(deletions, func(d *Operation) bool {
		return d.Call <= read.Return && (d.Outcome == Unknown || d.Return >= newest.Call)
	})
}
