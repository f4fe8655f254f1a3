package lang

import (
	"iter"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Dump is a real cluster at one time. Nobody modifies it or its objects, so any number of runs can begin from it. Package dumpfile reads it.
type Dump struct {
	Name    string    // the file as the user named it, or the context
	Taken   time.Time // when it was taken, in whole seconds: the latest time in it, unless it says
	Version string    // of Kubernetes, such as "1.34"; "" if it does not tell

	// Context is the kubeconfig context from which sim read the cluster. It is "" for a dump that kubectl made, and for an anonymized snapshot.
	Context string

	Objects []kinds.Object // with their UIDs and statuses; a *kinds.Other if the kind is not simulated
	Gaps    []Gap
	Skipped source.Problems // the objects and files that could not be read

	// Unreadable counts, for each simulated kind, the entries of Skipped that may hold objects of it.
	Unreadable map[kinds.Kind]int

	Secrets *redact.Table // the stand-ins of the objects, for manifests that are applied to them; may be nil
}

// Gap is a kind of which the cluster may have objects that the dump lacks.
type Gap struct {
	Kind    kinds.Kind
	Refused bool   // the API server did not allow listing it
	Failed  bool   // listing it failed for another reason
	Message string // the error, if Refused or Failed. A snapshot does not keep it, because it names users and hosts.
}

// Unlisted reports whether sim tried to list the kind and could not. Otherwise the cluster may simply have no such objects.
func (g Gap) Unlisted() bool { return g.Refused || g.Failed }

// Lacks reports whether the cluster may have objects of a kind that the dump does not have.
func (d *Dump) Lacks(kind kinds.Kind) bool {
	for _, g := range d.Gaps {
		if g.Kind == kind {
			return true
		}
	}
	return false
}

// Dumped iterates over the objects of type T in a dump.
func Dumped[T kinds.Object](d *Dump) iter.Seq[T] {
	return func(yield func(T) bool) {
		for _, obj := range d.Objects {
			if typed, is := obj.(T); is && !yield(typed) {
				return
			}
		}
	}
}
