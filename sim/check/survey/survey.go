// Package survey tells the verdicts of all workloads of a repository, one line for each. Package repo finds and renders them.
package survey

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
)

// Workload is what gets one card.
type Workload struct {
	*repo.Workload
	ID string // for --workload
}

// Divide gives each database a workload of its own, and each workload a name that no other has.
func Divide(found []*repo.Workload, o check.Options) (all []Workload) {
	for _, w := range found {
		groups := groupsOf(w, o)
		if len(groups) == 1 {
			all = append(all, Workload{w, w.Name()})
			continue
		}
		for _, group := range groups {
			part := w.Only(group)
			all = append(all, Workload{part, part.Name()})
		}
	}
	return distinct(all)
}

// Named names the workloads that a change touches.
func Named(pairs []repo.Pair) (all []Workload) {
	for _, p := range pairs {
		w := cmp.Or(p.After, p.Before)
		all = append(all, Workload{w, w.Name()})
	}
	return distinct(all)
}

// distinct adds to equal names where their workloads come from, or else a number.
func distinct(all []Workload) []Workload {
	rename := func(suffix func(w Workload, nth int) string) {
		count, nth := map[string]int{}, map[string]int{}
		for _, w := range all {
			count[w.ID]++
		}
		for i, w := range all {
			if nth[w.ID]++; count[w.ID] > 1 {
				all[i].ID += suffix(w, nth[w.ID])
			}
		}
	}
	rename(func(w Workload, _ int) string { return "@" + w.Entry() })
	rename(func(_ Workload, nth int) string { return "@" + strconv.Itoa(nth) })
	return all
}

// groupsOf divides the stateful objects by what has to run together. If the manifests cannot be read, each stands alone, so that one
// mistake leaves the others their cards.
func groupsOf(w *repo.Workload, o check.Options) (groups [][]*source.Node) {
	for _, n := range w.Stateful {
		groups = append(groups, []*source.Node{n})
	}
	if len(groups) == 1 {
		return groups
	}
	var reading *check.Reading
	var together [][]string
	err := defect.Guard("reading "+w.Name(), func() (err error) {
		if reading, err = check.Read(w.Files, o); err == nil {
			together = reading.Groups()
		}
		return err
	})
	if err != nil { // the check of the object that has caused it meets it again, and reports it
		return groups
	}
	sources := map[string]source.Pos{}
	simulated, _ := reading.Objects()
	for _, m := range simulated {
		if set, is := m.Object.(*appsv1.StatefulSet); is && m.Source() != nil {
			sources[trace.Name(set.Namespace, set.Name)] = m.Source().Pos()
		}
	}
	for _, sets := range together {
		among := func(n *source.Node) bool {
			return slices.ContainsFunc(sets, func(set string) bool { return sources[set] == n.Pos() })
		}
		first := slices.IndexFunc(groups, func(g []*source.Node) bool { return slices.ContainsFunc(g, among) })
		for i := len(groups) - 1; first >= 0 && i > first; i-- {
			if slices.ContainsFunc(groups[i], among) {
				groups[first] = append(groups[first], groups[i]...)
				groups = slices.Delete(groups, i, i+1)
			}
		}
	}
	return groups
}

// Choose returns the workload that --workload names.
func Choose(all []Workload, name string) (*repo.Workload, error) {
	var ids, like []string
	for _, w := range all {
		if w.ID == name {
			return w.Workload, nil
		}
		if ids = append(ids, w.ID); w.Name() == name || strings.HasSuffix(w.Name(), "/"+name) {
			like = append(like, w.ID)
		}
	}
	switch {
	case len(like) == 1:
		return Choose(all, like[0])
	case like != nil:
		return nil, fmt.Errorf("--workload %s fits several: choose %s", name, words.OneOf(like))
	case ids == nil:
		return nil, errors.New("--workload " + name + ": no workload could be rendered; without the flag, sim check says why")
	}
	return nil, fmt.Errorf("--workload: there is no %s: %s", words.Quoted(name), words.DidYouMean(name, ids))
}

// Usable returns an error if a placeholder would be judged as if the user had written it.
func Usable(w *repo.Workload, o check.Options) error {
	names := w.Placeholders()
	if names == nil {
		return nil
	}
	if reading, err := check.Read(w.Files, o); err == nil {
		if refused, _ := reading.Refused(); refused == nil {
			return nil
		}
	}
	return &repo.Skip{What: w.Title(), Why: "it is not valid without values that are encrypted, or not in the repository",
		Detail: words.And(names), Fix: "give a variable a default, as in ${NAME:=1}, or check what kubectl get -o yaml prints"}
}

// Qualify tells a card what its manifests were rendered without.
func Qualify(card *check.Card, w *repo.Workload) {
	if unknown := w.Unknown(); unknown != nil {
		card.Inventory.Add(inventory.Entry{
			Reason: inventory.UnreadSource, Name: "what sim could not render", Because: strings.Join(unknown, "; "),
		})
		card.Ask(check.Question{Name: "rendering", Set: w.Name(), Asks: "Does what sim could not render change " + w.Name() + "?",
			Why: strings.Join(unknown, "; ")})
	}
}

// LeftOut returns the inventory of what gets no card in a repository.
func LeftOut(skipped []repo.Skip, unsimulated []*repo.Workload) (l inventory.List) {
	for _, s := range skipped {
		l = append(l, s.Entry())
	}
	for _, w := range unsimulated {
		l = append(l, w.NotUnderstood()...)
	}
	return l
}

// Unusable returns the entry for a workload whose manifests sim check refuses. command shows all its problems.
func Unusable(w *repo.Workload, err error, command string) repo.Skip {
	if s, is := errors.AsType[*repo.Skip](err); is {
		return *s
	}
	s := repo.Skip{What: w.Name() + " (" + w.Title() + ")", Why: "its manifests cannot be used", Detail: err.Error(), Fix: "see " + command}
	if problems, is := errors.AsType[source.Problems](err); is {
		s.Detail = cmp.Or(problems[0].What, s.Detail)
	}
	return s
}
