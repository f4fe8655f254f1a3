package network

import (
	"fmt"
	"hash/fnv"
	"slices"
	"time"
)

type ruleKind uint8

const (
	cut ruleKind = iota
	hold
	degrade
)

// Rule is a fault of the links between two sides. It is made by Cut, Hold and Degrade.
type Rule struct {
	Name string
	A, B Side

	// Except are places of a side that the rule does not affect, such as a bridge that still reaches both sides.
	Except Side

	kind    ruleKind
	oneWay  bool // cut: only from A to B
	quality Quality
	free    [2]time.Time // when the lines from A to B and back have sent everything queued for them
	salt    uint64       // separates its draws from those of other rules
}

// Cut loses every message between the two sides, or only those from a to b if oneWay is set. It does not affect the places of
// except.
func (n *Network) Cut(name string, a, b, except Side, oneWay bool) {
	n.add(Rule{Name: name, A: a, B: b, Except: except, kind: cut, oneWay: oneWay})
}

// Hold holds back every message between the two sides until the rule is healed. A cut wins over a hold.
func (n *Network) Hold(name string, a, b Side) {
	n.add(Rule{Name: name, A: a, B: b, kind: hold})
}

// Degrade makes the links between the two sides worse, in both directions. Several such rules add up, but a message is
// duplicated at most once.
func (n *Network) Degrade(name string, a, b Side, q Quality) {
	n.add(Rule{Name: name, A: a, B: b, kind: degrade, quality: q})
}

func (n *Network) add(rule Rule) {
	text := fnv.New64a()
	text.Write([]byte(rule.String()))
	rule.salt = text.Sum64()
	n.rules = append(n.rules, rule)
}

// Heal removes all rules with that name, and reports whether there were any.
func (n *Network) Heal(name string) bool {
	before := len(n.rules)
	n.rules = slices.DeleteFunc(n.rules, func(r Rule) bool { return r.Name == name })
	if len(n.rules) == before {
		return false
	}
	n.healed++
	return true
}

// Cuts reports whether all messages from one place to the other are lost, and returns the first rule that loses them.
func (n *Network) Cuts(from, to Place) (rule string, isCut bool) {
	if r := n.first(cut, from, to); r != nil {
		return r.Name, true
	}
	return "", false
}

// Parts reports whether the rules of that name lose or hold back all messages between two places, in at least one direction.
func (n *Network) Parts(name string, a, b Place) bool {
	for i := range n.rules {
		if rule := &n.rules[i]; rule.Name == name && rule.kind != degrade && (rule.touches(a, b) || rule.touches(b, a)) {
			return true
		}
	}
	return false
}

// Degrades reports whether the rules of that name make the link between two places worse.
func (n *Network) Degrades(name string, a, b Place) bool {
	return slices.ContainsFunc(n.rules, func(rule Rule) bool { return rule.Name == name && rule.kind == degrade && rule.touches(a, b) })
}

func (n *Network) first(kind ruleKind, from, to Place) *Rule {
	for i := range n.rules {
		if rule := &n.rules[i]; rule.kind == kind && rule.touches(from, to) {
			return rule
		}
	}
	return nil
}

// touches reports whether the rule affects messages in that direction. No rule affects what a place sends itself, which never
// leaves it.
func (r *Rule) touches(from, to Place) bool {
	if from == to {
		return false
	}
	if !r.forth(from, to) && (r.oneWay || !r.forth(to, from)) {
		return false
	}
	return !r.Except.Has(from) && !r.Except.Has(to)
}

// forth reports whether the way goes from side A to side B.
func (r *Rule) forth(from, to Place) bool { return r.A.Has(from) && r.B.Has(to) }

// String describes the rule: "split: cut between zone a and everything but zone a".
// Its hash seeds the rule's draws, so other words would change every trace with a degraded link.
func (r Rule) String() string {
	switch {
	case r.kind == hold:
		return fmt.Sprintf("%s: hold between %s and %s", r.Name, r.A, r.B)
	case r.kind == cut && r.oneWay:
		return fmt.Sprintf("%s: cut from %s to %s%s, one way", r.Name, r.A, r.B, r.exception())
	case r.kind == cut:
		return fmt.Sprintf("%s: cut between %s and %s%s", r.Name, r.A, r.B, r.exception())
	}
	return fmt.Sprintf("%s: degrade between %s and %s: %s", r.Name, r.A, r.B, r.quality)
}

func (r Rule) exception() string {
	if r.Except.empty() {
		return ""
	}
	return " except " + r.Except.String()
}
