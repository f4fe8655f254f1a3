package rules

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"statefulsim/scenarios/source"
)

// DefaultInterval is how often a group without an interval is evaluated: the Prometheus Operator's evaluationInterval.
const DefaultInterval = 30 * time.Second

// Set is a set of groups. A nil Set is empty.
type Set struct {
	Groups   []*Group        // in an order that does not depend on the order of files
	Warnings source.Problems // what was odd in the files
}

// Group is a list of rules that are evaluated together, in their order.
type Group struct {
	Name        string
	Object      string // "namespace/name" of its PrometheusRule, or "name", or ""
	Interval    time.Duration
	QueryOffset time.Duration
	Limit       int // of the results of one rule; 0 is none
	Rules       []*Rule
}

// Rule is an alerting rule or a recording rule.
type Rule struct {
	Alert, Record      string // one is set
	Expr               string
	For, KeepFiringFor time.Duration
	Labels             map[string]string // with those of its group
	Annotations        map[string]string
	Pos                source.Pos

	query  *query
	asking []string              // its templates that call query
	places map[string]source.Pos // of its templates
}

// Name returns the name of the alert, or of the recorded metric.
func (r *Rule) Name() string { return r.Alert + r.Record }

// Merge returns the groups of all sets. A group that comes twice with the same rules counts once, as when it is both in the manifests
// and in a dump of the cluster.
func Merge(sets ...*Set) *Set {
	merged, byContent := &Set{}, map[string]*Group{}
	for _, s := range sets {
		for _, g := range s.groups() {
			key := g.content()
			if other := byContent[key]; other == nil || cmp.Or(cmp.Compare(g.Object, other.Object), cmp.Compare(g.file(), other.file())) < 0 {
				byContent[key] = g
			}
		}
		if s != nil {
			merged.Warnings = append(merged.Warnings, s.Warnings...)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byContent)) {
		merged.Groups = append(merged.Groups, byContent[key])
	}
	return merged
}

func (g *Group) content() string {
	text := fmt.Appendln(nil, g.Name, g.Interval, g.QueryOffset, g.Limit)
	for _, r := range g.Rules {
		text = fmt.Appendf(text, "%q %q %q %d %d %q %q\n", r.Alert, r.Record, r.Expr, r.For, r.KeepFiringFor, r.Labels, r.Annotations)
	}
	return string(text)
}

func (g *Group) file() string {
	if len(g.Rules) == 0 {
		return ""
	}
	return g.Rules[0].Pos.File
}

func (s *Set) groups() []*Group {
	if s == nil {
		return nil
	}
	return s.Groups
}

// all yields each rule with its group.
func (s *Set) all(yield func(*Group, *Rule) bool) {
	for _, g := range s.groups() {
		for _, r := range g.Rules {
			if !yield(g, r) {
				return
			}
		}
	}
}

// Alerts returns the alerting rules.
func (s *Set) Alerts() []*Rule {
	var alerts []*Rule
	for _, r := range s.all {
		if r.Alert != "" {
			alerts = append(alerts, r)
		}
	}
	return alerts
}

// Map returns a set with what change returns for a copy of each rule; it leaves a rule out if change returns false. change may set
// For and KeepFiringFor.
func (s *Set) Map(change func(*Rule) bool) *Set {
	return s.with(func(r *Rule) *Rule {
		if changed := *r; change(&changed) {
			return &changed
		}
		return nil
	})
}

// with replaces each rule by another one, or by nothing.
func (s *Set) with(replace func(*Rule) *Rule) *Set {
	changed := &Set{}
	for _, g := range s.groups() {
		group := *g
		group.Rules = nil
		for _, r := range g.Rules {
			if r = replace(r); r != nil {
				group.Rules = append(group.Rules, r)
			}
		}
		if len(group.Rules) > 0 {
			changed.Groups = append(changed.Groups, &group)
		}
	}
	return changed
}
