package failures

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/whatif/harm"
)

// broken is the first part of the id of what is already broken.
const broken = "broken"

// Acceptance is a cause that does not fail the table.
type Acceptance struct{ pattern, reason string }

// ParseAcceptances reads "no-room:data/orders=reason". The id may have stars, or be only a kind.
func ParseAcceptances(texts []string) (all []Acceptance, err error) {
	kinds := []string{broken}
	for _, kind := range harm.Kinds {
		kinds = append(kinds, string(kind))
	}
	for _, text := range texts {
		id, reason, _ := strings.Cut(text, "=")
		kind, of, named := strings.Cut(id, ":")
		_, wrong := path.Match(id, "")
		switch {
		case strings.TrimSpace(reason) == "":
			return nil, fmt.Errorf("%q gives no reason; write it as 'single-replica:shop/cache=it can be rebuilt'", text)
		case kind != "*" && !slices.Contains(kinds, kind):
			return nil, fmt.Errorf("%q is no kind of cause; use %s", kind, words.OneOf(kinds))
		case wrong != nil || named && !strings.Contains(of, "/"):
			return nil, fmt.Errorf("%q is no id; write KIND:NAMESPACE/NAME as the table shows it, with * for any", id)
		case !named:
			id += ":*/*"
		}
		all = append(all, Acceptance{id, reason})
	}
	return all, nil
}

func (a Acceptance) covers(id string) bool {
	is, _ := path.Match(a.pattern, id) // the pattern was checked
	return is
}

// reasonFor returns why a cause is accepted, or "".
func reasonFor(id string, accepted []Acceptance) string {
	if i := slices.IndexFunc(accepted, func(a Acceptance) bool { return a.covers(id) }); i >= 0 {
		return accepted[i].reason
	}
	return ""
}
