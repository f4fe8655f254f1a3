package dumpfile

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// ownKey is the key of the header in the List that Write writes.
const ownKey = "statefulsim"

// header is what the objects do not tell.
type header struct {
	Name    string    `json:"name"`
	Context string    `json:"context,omitempty"`
	Taken   time.Time `json:"taken"`
	Version string    `json:"version,omitempty"`
	Lacks   []gap     `json:"lacks,omitempty"`

	Skipped    bool           `json:"skipped,omitempty"` // parts of the original dump could not be read
	Unreadable map[string]int `json:"unreadable,omitempty"`

	// ListsSecrets tells a cluster without Secrets from an older snapshot, which dropped them without a note in Lacks.
	ListsSecrets bool `json:"listsSecrets,omitempty"`
}

type gap struct {
	Kind    string `json:"kind"`
	Refused bool   `json:"refused,omitempty"`
	Failed  bool   `json:"failed,omitempty"`
}

func headerOf(d *lang.Dump) header {
	h := header{Name: d.Name, Context: d.Context, Taken: d.Taken, Version: d.Version,
		Skipped: len(d.Skipped) > 0, Unreadable: map[string]int{}, ListsSecrets: !d.Lacks(kinds.Secret)}
	for _, g := range d.Gaps {
		h.Lacks = append(h.Lacks, gap{g.Kind.FullName(), g.Refused, g.Failed})
	}
	for kind, count := range d.Unreadable {
		h.Unreadable[kind.FullName()] = count
	}
	return h
}

// describe completes a dump that was read from the header's file alone.
func (h *header) describe(d *lang.Dump) {
	d.Context = h.Context
	if d.Taken, d.Version = h.Taken.UTC().Truncate(time.Second), h.Version; d.Name == "" {
		d.Name = h.Name
	}
	d.Gaps = h.gaps()
	h.addOmissions(d)
}

// addGaps completes a dump that was read from the header's file and others. What they did not add is still missing.
func (h *header) addGaps(d *lang.Dump, listed map[kinds.Kind]bool) {
	d.Gaps = slices.DeleteFunc(h.gaps(), func(g lang.Gap) bool { return listed[g.Kind] })
	h.addOmissions(d)
}

func (h *header) gaps() (all []lang.Gap) {
	for _, g := range h.Lacks[:min(len(h.Lacks), mostKinds)] {
		kind, is := kinds.Named(g.Kind)
		if of := schema.ParseGroupKind(g.Kind); !is {
			kind = kinds.InGroup(of.Group, of.Kind)
		}
		all = append(all, lang.Gap{Kind: kind, Refused: g.Refused, Failed: g.Failed})
	}
	return all
}

// addOmissions adds what is missing besides the kinds in Lacks.
func (h *header) addOmissions(d *lang.Dump) {
	hasSecrets := slices.ContainsFunc(d.Objects, func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.Secret })
	if !hasSecrets && !h.ListsSecrets && !d.Lacks(kinds.Secret) {
		d.Gaps = append(d.Gaps, lang.Gap{Kind: kinds.Secret})
	}
	if h.Skipped {
		d.Skipped = append(d.Skipped, source.Problem{Pos: source.Pos{File: d.Name},
			What: "objects or files that could not be read when this snapshot was made", Cure: "take a new snapshot"})
	}
	for _, kind := range kinds.All() {
		noteUnreadable(d, kind, h.Unreadable[kind.FullName()])
	}
}
