package search

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// What is a kind of symptom. The graver ones come first.
type What int

// The kinds of symptoms.
const (
	Failed   What = iota // the operator panicked, an invariant was violated, or a step was refused
	Deleted              // an object that the undisturbed run keeps
	Restless             // a field keeps changing
	Missing
	Extra
	Kept // a claim that the undisturbed run replaces, although its pod was deleted here too
	Differs
)

// Symptom is one thing that is wrong at the end of a step.
type Symptom struct {
	What      What
	Step      int
	Object    store.Key
	Path      string
	Got, Want string // "" if the field is not set
	Fresh     bool   // Want is that of a fresh resource with the same spec
	Indirect  bool   // it is not the operator that has Deleted it
}

// state is a cluster at rest.
type state struct {
	view   *store.View
	shapes shapes
}

// field is a path in all objects of a kind. The empty path is whether they exist.
type field struct {
	kind store.Kind
	path string
}

func (s *searcher) ignores(kind store.Kind, path string) bool {
	return s.noise[field{kind, path}] || slices.ContainsFunc(s.Ignore, func(pattern string) bool {
		name, prefix, _ := strings.Cut(pattern, ":")
		return (name == "*" || strings.EqualFold(name, kind.String())) && strings.HasPrefix(path, prefix)
	})
}

// differ compares two shapes of an object.
func (s *searcher) differ(key store.Key, want, got shape) (found []Symptom) {
	if (want == nil) != (got == nil) {
		if s.ignores(key.Kind, "") {
			return nil
		} else if got == nil {
			return []Symptom{{What: Missing, Object: key}}
		}
		return []Symptom{{What: Extra, Object: key}}
	}
	note := func(path string) {
		if want[path] != got[path] && !s.ignores(key.Kind, path) {
			found = append(found, Symptom{What: Differs, Object: key, Path: path, Got: got[path], Want: want[path]})
		}
	}
	for path := range want {
		note(path)
	}
	for path := range got {
		if _, both := want[path]; !both {
			note(path)
		}
	}
	slices.SortFunc(found, func(a, b Symptom) int { return cmp.Compare(a.Path, b.Path) })
	return found
}

// differences compares two clusters.
func (s *searcher) differences(want, got state) (found []Symptom) {
	for _, kind := range s.kinds {
		pairs, counts := map[store.Key][2]shape{}, map[store.Key][2]int{}
		for side, of := range []state{want, got} {
			for obj := range of.view.Objects(kind) {
				key := keyOf(obj)
				pair, count := pairs[key], counts[key]
				pair[side], count[side] = of.shapes.of(obj), count[side]+1
				pairs[key], counts[key] = pair, count
			}
		}
		for _, key := range slices.SortedFunc(maps.Keys(pairs), byName) {
			if n := counts[key]; n[0] > 0 && n[1] > 0 { // several have one generated name
				found = append(found, s.differ(key, shape{"the number": strconv.Itoa(n[0])}, shape{"the number": strconv.Itoa(n[1])})...)
			}
			found = append(found, s.differ(key, pairs[key][0], pairs[key][1])...)
		}
	}
	return found
}

func byName(a, b store.Key) int {
	return cmp.Or(cmp.Compare(a.Kind.String(), b.Kind.String()), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// judge compares the cluster with how it should be, and ends the run if it is not. amend adds and removes symptoms.
func (r *run) judge(want state, amend func([]Symptom) []Symptom) error {
	for waited := time.Duration(0); ; waited += r.Quiet {
		found := amend(r.differences(want, r.state()))
		if len(found) == 0 {
			clear(r.gone)
			return nil
		}
		all := slices.Clone(found)
		found = slices.DeleteFunc(found, func(s Symptom) bool {
			return s.What != Deleted && slices.Contains(all, Symptom{What: Deleted, Object: s.Object})
		})
		if sortSymptoms(found); waited >= r.Patience || found[0].What == Deleted || r.knows(found[0]) {
			for i, s := range found {
				found[i].Step, found[i].Indirect = r.step, s.What == Deleted && !r.hasDeleted(s.Object)
			}
			r.symptoms = found
			return errOver
		}
		if err := r.rest(); err != nil {
			return err
		}
	}
}

// knows reports whether a symptom has already outlasted the patience after an old cache or a change like the latest.
func (r *run) knows(lead Symptom) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	last := r.fired[len(r.fired)-1]
	return (last.Kind == Stale || last.Kind == Change) && r.causes[r.cause(last, lead)]
}

// rank is lowest for the gravest symptom. Pods and a status only show what follows from the other objects.
func (s Symptom) rank() int {
	if s.Object.Kind == store.Pod || strings.HasPrefix(s.Path, "status.") {
		return int(Differs) + 1 + int(s.What)
	}
	return int(s.What)
}

func sortSymptoms(found []Symptom) {
	slices.SortStableFunc(found, func(a, b Symptom) int { return a.rank() - b.rank() })
}

// hasDeleted reports whether the operator has ever deleted an object of this name, alone or with others of its kind.
func (r *run) hasDeleted(key store.Key) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Contains(r.deletes, key) || slices.Contains(r.deletes, store.Key{Kind: key.Kind, Namespace: key.Namespace})
}

// deletions returns the symptoms for the precious objects that are gone, and are missed.
func (r *run) deletions(missed func(types.UID, store.Key) bool) (found []Symptom) {
	for uid, key := range r.gone {
		if slices.Contains(precious, key.Kind) && !r.ignores(key.Kind, "") && missed(uid, key) {
			found = append(found, Symptom{What: Deleted, Object: key})
		}
	}
	slices.SortFunc(found, func(a, b Symptom) int { return byName(a.Object, b.Object) })
	return slices.Compact(found)
}

// judgeStep compares the end of a step with that of the undisturbed run.
func (r *run) judgeStep(step int) error {
	r.mu.Lock()
	fired := slices.Clone(r.fired)
	r.mu.Unlock()
	if len(fired) == 0 {
		clear(r.gone)
		return nil
	}
	usual, last := r.usual.steps[step], fired[len(fired)-1]
	deleted := maps.Clone(usual.deleted)
	if last.Kind == Unseen && last.Step < step {
		maps.Copy(deleted, r.usual.steps[last.Step].deleted)
	}
	return r.judge(usual.state, func(found []Symptom) []Symptom {
		if last.Kind == Unseen { // the claims of pods that it never had to make
			found = slices.DeleteFunc(found, func(s Symptom) bool { return s.What == Missing && s.Object.Kind == store.PersistentVolumeClaim })
			found = append(found, r.keptClaims(deleted)...)
		}
		return append(r.deletions(func(_ types.UID, key store.Key) bool { return !deleted[key] }), found...)
	})
}

// keptClaims returns the symptoms for pods that have come back to old data, where the undisturbed run gives them an empty volume.
func (r *run) keptClaims(deleted map[store.Key]bool) (found []Symptom) {
	gone := slices.Collect(maps.Values(r.gone))
	for _, claim := range slices.SortedFunc(maps.Keys(deleted), byName) {
		_, exists := r.view().Object(claim)
		if claim.Kind == store.PersistentVolumeClaim && exists && !slices.Contains(gone, claim) && slices.ContainsFunc(gone, func(pod store.Key) bool {
			return pod.Kind == store.Pod && strings.HasSuffix(claim.Name, "-"+pod.Name)
		}) {
			found = append(found, Symptom{What: Kept, Object: claim})
		}
	}
	return found
}
