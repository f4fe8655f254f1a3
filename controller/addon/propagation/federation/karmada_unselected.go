package federation

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
)

// IdleSelectors returns the selectors of PropagationPolicies that match nothing, while the hub has objects of their kind that no policy selects.
// Karmada accepts those, since the object may come later.
func (h Hub) IdleSelectors() (all []Error) {
	policies := h.policies()
	for _, p := range policies {
		if p.propagation == nil {
			continue
		}
		for i, s := range p.propagation.ResourceSelectors {
			left := h.unselected(s.Kind, policies)
			if left == nil || slices.ContainsFunc(h.Objects, func(o *Object) bool { return s.match(o) != notAtAll && p.match(o) != notAtAll }) {
				continue
			}
			cure := "check its apiVersion and labels, and the namespaces"
			if s.Name != "" && !slices.Contains(left, s.Name) {
				cure = words.DidYouMean(s.Name, left)
			}
			all = append(all, Error{p.Object, fmt.Sprintf("spec.resourceSelectors[%d]", i),
				words.Printable("this selector matches nothing, and no policy sends the " + s.Kind + " " + words.And(left) + " to a cluster"), cure})
		}
	}
	return all
}

// unselected names the objects of a kind that no PropagationPolicy selects.
func (h Hub) unselected(kind string, policies []policy) (names []string) {
	for _, o := range h.Objects {
		if o.GetKind() == kind && claimant(o, nil, policies).Object == nil {
			names = append(names, o.GetName())
		}
	}
	return names
}

// tooFew is the error of a placement without enough clusters. It points to a name that no cluster has, if there is one.
func tooFew(policy *Object, among []Cluster, has, needs int) *Error {
	e := &Error{policy, "spec.placement", fmt.Sprintf("%d/%d clusters are available, and the placement needs %d", has, len(among), needs), "name clusters of the scenario"}
	var names []string
	for _, c := range among {
		names = append(names, c.Name)
	}
	for _, m := range Mentions(policy) {
		if !slices.Contains(names, m.Cluster) {
			return &Error{policy, m.Path, e.What + ": no joined cluster is named " + words.Quoted(m.Cluster), words.DidYouMean(m.Cluster, names)}
		}
	}
	return e
}
