package velero

import (
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
)

// names includes and excludes names. An empty list includes all (pkg/util/collections/includes_excludes.go:IncludesExcludes).
type names struct{ in, out []string }

func (n names) include(match func(pattern string) bool) bool {
	return !slices.ContainsFunc(n.out, match) && (len(n.in) == 0 || slices.ContainsFunc(n.in, match))
}

// all reports whether nothing is excluded.
func (n names) all() bool {
	return len(n.out) == 0 && (len(n.in) == 0 || slices.Equal(n.in, []string{"*"}))
}

// problems returns what is wrong with the lists (includes_excludes.go:ValidateIncludesExcludes).
func (n names) problems() (all []string) {
	if len(n.in) > 1 && slices.Contains(n.in, "*") {
		all = append(all, "includes list must either contain '*' only, or a non-empty list of items")
	}
	if slices.Contains(n.out, "*") {
		all = append(all, "excludes list cannot contain '*'")
	}
	for _, name := range n.out {
		if slices.Contains(n.in, name) {
			all = append(all, fmt.Sprintf("excludes list cannot contain an item in the includes list: %v", name))
		}
	}
	return all
}

// named matches a name with wildcards.
func named(name string) func(pattern string) bool {
	return func(pattern string) bool {
		matches, err := path.Match(pattern, name)
		return err == nil && matches
	}
}

// called matches the names that kubectl accepts for a kind: pods, pod, po, statefulsets.apps.
func called(kind store.Kind) func(pattern string) bool {
	return func(pattern string) bool {
		pattern = strings.ToLower(pattern)
		name := kind.GroupResource()
		return pattern == "*" || pattern == name.Resource || pattern == name.String() || pattern == strings.ToLower(kind.String()) ||
			kind.Short() != "" && pattern == kind.Short()
	}
}

// labelled selects objects by their labels: by one selector, or by any of several.
type labelled []labels.Selector

func labelledBy(one *metav1.LabelSelector, any []*metav1.LabelSelector) (l labelled, err error) {
	if one != nil {
		any = []*metav1.LabelSelector{one}
	}
	for _, s := range any {
		selector, err := metav1.LabelSelectorAsSelector(s)
		if err != nil {
			return nil, err
		}
		l = append(l, selector)
	}
	return l, nil
}

func (l labelled) matches(obj store.Object) bool {
	return len(l) == 0 || slices.ContainsFunc(l, func(s labels.Selector) bool { return s.Matches(labels.Set(obj.GetLabels())) })
}
