package check

import (
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
)

// mended is how often advice is looked at again that has taken in what other rules ask of it: a new volume needs a directory, and a directory an owner.
const mended = 3

// judged is what the rules say of the manifests. No piece of advice has anything against it that another rule says: it takes in what they would say against the manifests
// that follow it, or names that.
func (b *baseScenario) judged() []rules.Tip {
	tips := b.Judge()
	was := slices.Clone(tips)
	for i := range tips {
		for range mended {
			if !b.meets(&tips[i], was) {
				break
			}
		}
	}
	return tips
}

// meets lets advice meet what it brings about, and reports whether it has changed by that.
func (b *baseScenario) meets(t *rules.Tip, tips []rules.Tip) (changed bool) {
	for _, next := range b.brought(t, tips) {
		changed = t.Meet(next) || changed
	}
	return changed
}

// brought is what the rules say of the set of a piece of advice once that is followed, and did not say before.
func (b *baseScenario) brought(t *rules.Tip, tips []rules.Tip) []rules.Tip {
	at := slices.IndexFunc(b.Sets, func(s rules.Set) bool { return s.StatefulSet == t.Set.StatefulSet })
	if !t.Writes() || at < 0 {
		return nil
	}
	changed, err := b.following(t)
	if err != nil {
		return nil // it is only an example
	}
	return slices.DeleteFunc(changed.JudgeSet(at), func(next rules.Tip) bool {
		return next.Minor() || slices.ContainsFunc(tips, func(is rules.Tip) bool { return is.Rule == next.Rule && is.Set.StatefulSet == t.Set.StatefulSet })
	})
}

// withoutAssumed leaves out what only the cluster is taken to have, unless a patch writes it: the rules do not look at that.
func (b *baseScenario) withoutAssumed(objects []scenarios.Manifest, patch string) []scenarios.Manifest {
	return slices.DeleteFunc(objects, func(m scenarios.Manifest) bool {
		kind, name := m.Object.GetObjectKind().GroupVersionKind().Kind, m.Object.GetName()
		return b.taken[kind+" "+m.Object.GetNamespace()+"/"+name] && !(strings.Contains(patch, "kind: "+kind) && strings.Contains(patch, name))
	})
}
