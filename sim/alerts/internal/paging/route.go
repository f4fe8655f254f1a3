package paging

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
)

// route is a node of the routing tree, with all that it inherits filled in.
type route struct {
	matchers matchers
	goesOn   bool // continue
	children []*route

	receiver               *receiver
	groupBy                []string
	groupByAll             bool
	wait, interval, repeat time.Duration
	muted, active          []*period // not inherited
}

type receiver struct {
	name         string
	integrations []Integration
}

func defaultRoute() *route {
	return &route{wait: 30 * time.Second, interval: 5 * time.Minute, repeat: 4 * time.Hour}
}

// child returns a route that has only what it inherits.
func (r *route) child() *route {
	return &route{receiver: r.receiver, groupBy: r.groupBy, groupByAll: r.groupByAll, wait: r.wait, interval: r.interval, repeat: r.repeat}
}

// match returns the routes that take an alert. A route takes it only if none of its children does.
func (r *route) match(labels map[string]string) (found []*route) {
	if !r.matchers.match(labels) {
		return nil
	}
	for _, child := range r.children {
		below := child.match(labels)
		found = append(found, below...)
		if below != nil && !child.goesOn {
			break
		}
	}
	if found == nil {
		return []*route{r}
	}
	return found
}

// groupOf returns a text that is the same for the alerts of one group.
func (r *route) groupOf(labels map[string]string) string {
	if r.groupByAll {
		return identity(labels)
	}
	return valuesOf(labels, r.groupBy)
}

// mutedAt says why the route sends nothing at a time, or returns "".
func (r *route) mutedAt(t time.Time) string {
	holds := func(p *period) bool { return p.contains(t) }
	if len(r.active) > 0 && !slices.ContainsFunc(r.active, holds) {
		return "its route is only active in the time interval " + words.Quoted(r.active[0].name)
	}
	if i := slices.IndexFunc(r.muted, holds); i >= 0 {
		return "its route is muted in the time interval " + words.Quoted(r.muted[i].name)
	}
	return ""
}

func (r *route) hasPeriods() bool { return len(r.muted)+len(r.active) > 0 }

// inhibition is an entry of inhibit_rules.
type inhibition struct {
	source, target matchers
	equal          []string
}

// inhibits reports whether one alert silences another while it fires. A label that both lack is equal. Two alerts that each match both
// sides do not silence each other, and so no alert silences itself.
func (i inhibition) inhibits(source, target map[string]string) bool {
	differs := func(name string) bool { return source[name] != target[name] }
	return !slices.ContainsFunc(i.equal, differs) && i.source.match(source) && i.target.match(target) &&
		!(i.source.match(target) && i.target.match(source))
}

// identity returns a text that is the same for equal sets of labels.
func identity(labels map[string]string) string {
	return valuesOf(labels, slices.Sorted(maps.Keys(labels)))
}

func valuesOf(labels map[string]string, names []string) string {
	var b strings.Builder
	for _, name := range names {
		b.WriteString(strconv.Quote(name) + strconv.Quote(labels[name]))
	}
	return b.String()
}
