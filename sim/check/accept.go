package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// AcceptedBy begins the annotations by which an object accepts what is found of it: the rest is the id of a drill or of a rule, and the
// value says why.
const AcceptedBy = "accept.statefulsim/"

// acceptances are what the user accepts of all objects: reasons by the ids of drills and rules.
type acceptances map[string]string

// readAcceptances reads "node-lost=there is a spare site".
func readAcceptances(said []string, software *profile.Catalogue) (acceptances, error) {
	known := []string{starting.ID}
	for i := range drills {
		known = append(known, drills[i].ID)
	}
	for _, r := range rules.Of(software) {
		known = append(known, r.ID)
	}
	all := acceptances{}
	for _, text := range said {
		id, reason, _ := strings.Cut(text, "=")
		if words.Nearest(id, known) != id {
			return nil, fmt.Errorf("--accept %s: there is no drill or advice called %s: %s", text, words.Quoted(id), words.DidYouMean(id, known))
		}
		if strings.TrimSpace(reason) == "" {
			return nil, fmt.Errorf("--accept %s: give a reason: --accept %s=\"one replica is enough\"", text, id)
		}
		all[id] = reason
	}
	return all, nil
}

// accept marks what the user has accepted, and what is as it must be.
func (b *Suite) accept(c *Card) {
	for i := range c.Results {
		r := &c.Results[i]
		if r.Verdict == Yes {
			continue
		}
		if r.Accepted = cmp.Or(b.accepted[r.Drill], r.Accepted); r.Accepted == "" {
			r.Accepted = b.annotated(r.Set, r.Drill)
		}
		r.Accepted = cmp.Or(r.Accepted, b.byDesign(r))
	}
	for i := range c.Advice {
		a := &c.Advice[i]
		if a.Accepted = b.accepted[a.Rule]; a.Accepted == "" {
			a.Accepted = a.annotated
		}
	}
}

// byDesign says why a result is what the manifests ask for; "" if it is not.
func (b *Suite) byDesign(r *Result) string {
	switch node := b.tied(r); {
	case onlyPod[r.Drill] != "" && b.alone(r):
		return "by design: " + onlyPod[r.Drill]
	case node != "":
		return "by design: the manifests let the pod run on " + node + " alone"
	case b.forgets(r):
		return "by design: only cached data is lost"
	}
	return ""
}

// annotated is why the set accepts a drill. One that hits no set by itself has to be accepted by all.
func (b *Suite) annotated(set, id string) (reason string) {
	for i := range b.base.Sets {
		s := &b.base.Sets[i]
		if s.Replicas == 0 || set != "" && set != trace.Name(s.Namespace, s.Name) {
			continue
		}
		if reason = s.Annotations[AcceptedBy+id]; reason == "" {
			return ""
		}
	}
	return reason
}

// onlyPod says why the only pod of a set does not come back by itself after a drill.
var onlyPod = map[string]string{
	"node-lost":  "the only pod of a set waits until someone confirms that its node is gone for good",
	"bad-update": "an image that cannot be pulled stops the set's only pod; someone has to delete the pod after the rollback",
}

// tied is the node without which nothing can run that is down; "" if there is another reason. Whoever pins a
// single pod has chosen that. Replicas exist to outlast a node, so their owner has to say so.
func (b *Suite) tied(r *Result) (node string) {
	if r.Verdict != No {
		return ""
	}
	for _, is := range r.Stuck {
		s := b.base.setOf(is.Object)
		if s == nil || !b.pinnedByDesign(s) || strings.HasPrefix(is.Object, "Pod ") && !unplaced(is) {
			return ""
		}
		node = s.TiedTo()
	}
	return node
}

func (b *Suite) pinnedByDesign(s *rules.Set) bool {
	pods := b.base.PinnedTogether(s)
	isChosen := b.base.OneNode || b.accepted[rules.SameNode] != "" || s.Annotations[AcceptedBy+rules.SameNode] != ""
	return pods == 1 || pods > 1 && isChosen
}

// alone reports whether a drill took the only pod of a set, and all that is down waits for that.
func (b *Suite) alone(r *Result) bool {
	if r.Verdict != No || !slices.ContainsFunc(b.base.Sets, func(s rules.Set) bool { return s.Replicas == 1 }) {
		return false
	}
	down := map[string]bool{}
	for _, s := range r.Services {
		down[s.Name] = s.Down
	}
	for _, client := range b.base.clients {
		for i := range b.base.Sets {
			s := &b.base.Sets[i]
			serves := s.Serves(client.service) || s.Leads() && rules.Selects(client.service, s, rules.Replica)
			if serves && s.Replicas > 1 && b.base.meant(client.service) == nil && down[trace.Name(client.service.Namespace, client.service.Name)] {
				return false
			}
		}
	}
	for i := range b.base.Sets {
		if s := &b.base.Sets[i]; s.Replicas > 1 && trace.Name(s.Namespace, s.Name) == r.Deserted {
			return false
		}
	}
	return true
}

// forgets reports whether a run is bad for nothing but what caches have lost.
func (b *Suite) forgets(r *Result) bool {
	if r.Verdict != Lost {
		return false
	}
	if r.Lost == 0 { // nobody has counted it
		hit := func(s rules.Set) bool { return s.Stores() && (r.Set == "" || r.Set == trace.Name(s.Namespace, s.Name)) }
		return slices.ContainsFunc(b.base.Sets, hit) && !slices.ContainsFunc(b.base.Sets, func(s rules.Set) bool { return hit(s) && !b.base.Caches(&s) })
	}
	lost := map[string]bool{}
	for _, s := range r.Services {
		lost[s.Name] = s.Lost > 0
	}
	for _, client := range b.base.clients {
		for i := range b.base.Sets {
			s := &b.base.Sets[i]
			if lost[trace.Name(client.service.Namespace, client.service.Name)] && s.Serves(client.service) && !b.base.Caches(s) {
				return false
			}
		}
	}
	return true
}
