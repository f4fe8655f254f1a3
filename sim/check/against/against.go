// Package against compares two versions of manifests, and reports only what the change does: what becomes worse, what becomes better, what is
// new, and which changed field is the cause.
//
// New finds the edits, and the groups of sets that they can touch. Run puts both versions of each such group through the drills of package
// suite, on one cluster and with the same clients and seeds. It repeats each drill that differs with further seeds, and then undoes edits until
// the difference is gone.
package against

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/internal/reach"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/inventory"
)

// Comparison is a change to manifests, ready to be tried.
type Comparison struct {
	// Progress is told what is going on, and may be nil.
	Progress func(text string)

	before, after *version
	options       check.Options
	accepted      map[string]string // reasons by the ids of findings that only a comparison has
	edits         []*edit
	groups        []*group
	ground        check.Ground
	warnings      []scenarios.Problem
	uncompared    inventory.List // each entry has its sentence as Detail
	report        Report
}

// group is some sets that run together in either version, and that the change can touch.
type group struct {
	sets        []string
	edits       []*edit  // that can touch them
	absent      []string // the objects with pods that cannot
	gone, added []string // the keys of advice that only one version has
	trusting    bool     // the old version starts as the database that it seems to be
	sides       [2]side  // before and after
	costs       [seeds][2][]check.Cost

	bugs      defect.List // beside those of the suites
	unstarted bool        // a bug has ended the start, so nothing can be compared
}

// side is a group in one version; it has no suite if its sets have no pods there.
type side struct {
	*check.Suite
	results []check.Result
}

func (g *group) String() string { return words.And(g.sets) }

// BeforeError is a fault of the old manifests.
type BeforeError struct{ error }

func (e BeforeError) Unwrap() error { return e.error }

// New reads both versions, and finds what the change can touch. before may have no files. The error is a BeforeError, or one of check.New.
func New(before, after *scenarios.Given, o check.Options) (*Comparison, error) {
	c := &Comparison{options: o, report: Report{Seed: o.Seed}}
	objects.ShareSecrets(after, before)
	err := c.takeAcceptances()
	if err == nil {
		c.after, err = read(after, c.options)
	}
	if err != nil {
		return nil, err
	}
	if c.before, err = read(before, c.options); err != nil {
		return nil, BeforeError{err}
	}
	c.warnings = c.after.Warnings()
	c.findRefused() // before the running objects take their places
	if c.after, err = c.after.withRunning(c.before, c.options); err != nil {
		return nil, err
	}
	if err := c.known(); err != nil {
		return nil, err
	}
	c.edits = edits(c.before, c.after)
	c.divide()
	return c, nil
}

// Warnings are those about the new manifests.
func (c *Comparison) Warnings() []scenarios.Problem { return c.warnings }

// takeAcceptances takes out of the options what a suite does not know.
func (c *Comparison) takeAcceptances() error {
	all := c.options.Accept
	c.accepted, c.options.Accept = map[string]string{}, nil
	for _, text := range all {
		id, reason, _ := strings.Cut(text, "=")
		switch _, own := ownRules[id]; {
		case !own:
			c.options.Accept = append(c.options.Accept, text)
		case strings.TrimSpace(reason) == "":
			return fmt.Errorf("--accept %s: say why it is accepted: --accept %s=\"planned for Sunday\"", text, id)
		}
		c.accepted[id] = reason
	}
	return nil
}

// known checks that there is something to compare, and that --runs names sets.
func (c *Comparison) known() error {
	var names []string
	for _, o := range slices.Concat(c.after.objects, c.before.objects) {
		if o.kind == statefulSet && o.simulated && !slices.Contains(names, o.Object.GetName()) {
			names = append(names, o.Object.GetName())
		}
	}
	if names == nil && !c.before.inventory.IsOpen() && !c.after.inventory.IsOpen() {
		return errors.New("neither version of the manifests has a StatefulSet: name the file that has it, too")
	}
	for _, text := range c.options.Runs {
		if name, _, _ := strings.Cut(text, "="); !slices.Contains(names, name) && !c.options.Partial {
			return fmt.Errorf("--runs %s: there is no StatefulSet %q: %s", text, name, words.DidYouMean(name, names))
		}
	}
	return nil
}

// divide keeps the groups that an edit can touch, or about which the rules or the models say something else now.
func (c *Comparison) divide() {
	if c.after.equals(c.before) {
		c.report.Untouched = c.after.sets()
		return
	}
	was, is := c.before.reach(), c.after.reach()
	for _, sets := range joined(slices.Concat(c.after.Groups(), c.before.Groups())) {
		g := &group{sets: sets}
		before, after := was.Ties(sets), is.Ties(sets)
		for _, e := range c.edits {
			if o := e.object(); o.simulated && (c.before.touches(e, before[o.String()]) || c.after.touches(e, after[o.String()])) || c.feeds(e, sets) {
				g.edits = append(g.edits, e)
			}
		}
		for _, name := range slices.Concat(was.Workloads(), is.Workloads()) {
			if before[name] == reach.Untied && after[name] == reach.Untied && !slices.Contains(g.absent, name) {
				g.absent = append(g.absent, name)
			}
		}
		had, has := c.before.Hints(sets), c.after.Hints(sets)
		g.gone, g.added = lacking(had, has, c.after), lacking(has, had, c.after)
		if len(c.after.Bugs()) > 0 {
			g.gone = nil // advice may be missing only because its rule has failed
		}
		if g.edits != nil || g.gone != nil || g.added != nil || c.before.Traits(sets) != c.after.Traits(sets) {
			c.groups = append(c.groups, g)
		} else {
			c.report.Untouched = append(c.report.Untouched, sets...)
		}
	}
}

// joined merges the groups that have a set in common.
func joined(groups [][]string) (all [][]string) {
	for _, sets := range groups {
		sets = slices.Clone(sets)
		all = slices.DeleteFunc(all, func(other []string) bool {
			common := overlap(sets, other)
			if common {
				sets = append(sets, other...)
			}
			return common
		})
		slices.Sort(sets)
		all = append(all, slices.Compact(sets))
	}
	slices.SortFunc(all, slices.Compare)
	return all
}

// lacking returns the keys of the hints that the others lack. Nobody needs to know of advice about a set that no longer runs.
func lacking(hints, others []check.Hint, after *version) (keys []string) {
	for _, h := range hints {
		if !slices.Contains(others, h) && after.runs([]string{h.Set}) {
			keys = append(keys, h.Key)
		}
	}
	return keys
}

// Run tries the change. If ctx ends while causes are searched, it returns the report with its error, and otherwise only the error. Other errors are those
// of the pool and of check.New.
func (c *Comparison) Run(ctx context.Context, pool Pool) (*Report, error) {
	var moved string
	c.ground, c.report.Assumed, moved = check.Common(c.before.Reading, c.after.Reading, c.options)
	if err := c.drill(ctx, pool); err != nil {
		return nil, err
	}
	c.findImmutable()
	c.findOperated()
	c.findSets()
	c.findLostVolumes()
	for _, g := range c.groups {
		if g.unstarted {
			continue
		}
		err := g.bugs.Isolate("the search for causes", func() error { return c.explain(ctx, g, c.find(g)) })
		if err != nil && ctx.Err() == nil {
			return nil, err
		}
	}
	settled := map[[2]string]bool{}
	for _, name := range c.staying() {
		if c.after.set(name).MadeFor == nil && c.before.set(name).MadeFor == nil && !slices.Contains(c.report.Untouched, name) {
			c.findSettings(name, settled)
		}
	}
	c.findUnread(settled)
	if moved != "" && c.groups != nil {
		c.add(&Finding{ID: "cluster", Says: "The pods need another cluster.", Detail: fmt.Sprintf("%s Both versions ran on one with %s, which fits both.", moved, words.Count(len(c.ground.Nodes), "node"))})
	}
	c.report.Interrupted = ctx.Err() != nil
	c.report.Bugs = c.bugs()
	c.conclude()
	return &c.report, ctx.Err()
}

// bugs gathers those of both versions and of all groups.
func (c *Comparison) bugs() (all defect.List) {
	versions := [2]string{old: "old version", now: "new version"}
	all.AddFrom(versions[old], c.before.Bugs())
	all.AddFrom(versions[now], c.after.Bugs())
	for _, g := range c.groups {
		all.AddFrom(g.String(), g.bugs)
		for i, s := range g.sides {
			if s.Suite != nil {
				all.AddFrom(versions[i]+" of "+g.String(), s.Bugs())
			}
		}
	}
	return all
}

// staying returns the sets that have pods in both versions.
func (c *Comparison) staying() []string {
	return slices.DeleteFunc(slices.Concat(c.after.Groups()...), func(name string) bool { return !c.before.runs([]string{name}) })
}

func (c *Comparison) progress(format string, args ...any) {
	if c.Progress != nil {
		c.Progress(words.Printable(fmt.Sprintf(format, args...)))
	}
}
