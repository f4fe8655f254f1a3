package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// setOf is the set that something is, or the one that has a pod; nil if it is neither.
func (b *baseScenario) setOf(object string) *rules.Set {
	name, is := strings.CutPrefix(object, "StatefulSet ")
	if !is {
		name, _ = identity.OfName(strings.TrimPrefix(object, "Pod "))
	}
	at := slices.IndexFunc(b.Sets, func(s rules.Set) bool { return name == trace.Name(s.Namespace, s.Name) })
	if at < 0 {
		return nil
	}
	return &b.Sets[at]
}

// emptied reports whether a pod that is recreated may have none of the data, which no other pod has.
func (b *baseScenario) emptied(s *rules.Set) bool {
	return s.Replicas == 1 && !b.KeepsNothing(s) && (b.Left(s) != "" || !b.Outlives(s))
}

// onlyPod reports whether a pod is all that a set has: what keeps it away says why there is no leader.
func (b *baseScenario) onlyPod(set, pod string) bool {
	s := b.setOf(pod)
	return s != nil && s.Replicas == 1 && set == "StatefulSet "+trace.Name(s.Namespace, s.Name)
}

// onlyCopy reports whether no other pod has the data of a pod.
func (b *baseScenario) onlyCopy(object string) bool {
	s := b.setOf(object)
	if s == nil {
		return false
	}
	_, kind := b.Recognised(s)
	return s.Replicas == 1 && len(b.Ensemble(s)) == 1 || kind == software.Alone
}

// readsPeers reports whether the members of a set can be given a new list of them in peers.json, as those that are built with hashicorp/raft can. What is not
// recognised may.
func (b *baseScenario) readsPeers(object string) bool {
	for i := range b.Sets {
		s := &b.Sets[i]
		if program, _ := b.Recognised(s); object == "StatefulSet "+trace.Name(s.Namespace, s.Name) && program != nil && !s.Said {
			return program.PeersFile
		}
	}
	return true
}

// unled says of the first set that has replicas and nobody who makes one of them the primary what that takes; "" if there is none, or that is not known.
func (b *baseScenario) unled() string {
	for i := range b.Sets {
		s := &b.Sets[i]
		if _, kind := b.Recognised(s); kind != software.Unrelieved || s.Replicas < 2 || s.Said || b.fact(s, fact.FailoverNeeds) == "" {
			continue
		}
		says := fmt.Sprintf("when the node of %s is lost, no other pod becomes the primary: failover needs %s", trace.Name(s.Namespace, s.Pod(0)), b.fact(s, fact.FailoverNeeds))
		if host, asks := b.AsksNobody(s); asks {
			says += fmt.Sprintf(", which the pods query (%s) but these files do not contain: if you run it, add its manifests", cmp.Or(host, "at their start"))
		}
		return says
	}
	return ""
}
