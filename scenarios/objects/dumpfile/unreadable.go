package dumpfile

import (
	"slices"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// noteUnreadable records that some objects of a kind may have been skipped. Only simulated kinds decide answers.
func noteUnreadable(d *lang.Dump, kind kinds.Kind, count int) {
	if count <= 0 || !kind.Registered() {
		return
	}
	if d.Unreadable == nil {
		d.Unreadable = map[kinds.Kind]int{}
	}
	d.Unreadable[kind] += count
}

// noteDamaged records the kinds that may be in text which does not parse: those in the rest of the same file, and those
// that the dump should have and does not. A broken file of other data in a complete bundle changes no answer.
func (r *Reader) noteDamaged(d *lang.Dump, entries []*entry) {
	isStray := func(p source.Problem) bool { return slices.Contains(r.strayLines, p.Pos) }
	damaged := slices.DeleteFunc(slices.Clone(r.skipped), isStray)
	if len(damaged) == 0 {
		return
	}
	files, suspects := map[string]bool{}, map[kinds.Kind]bool{}
	for _, p := range damaged {
		files[p.Pos.File] = true
		if kind, is := registered(kindOfFile(p.Pos.File)); is {
			suspects[kind] = true
		}
	}
	for _, e := range entries {
		if files[e.pos.File] {
			suspects[e.kind] = true
		}
	}
	for _, g := range Missing(d) {
		suspects[g.Kind] = true
	}
	for kind := range suspects {
		noteUnreadable(d, kind, len(damaged))
	}
}
