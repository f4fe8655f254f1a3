package against

import (
	"context"
	"encoding/json"
	"slices"

	"statefulsim/sim/check"
)

// seeds is how many seeds may be needed to tell a difference from chance.
const seeds = 3

// The sides of a group.
const (
	old = iota
	now
)

// focus is that of the suite for one side of a group.
func (c *Comparison) focus(g *group, side int) check.Focus {
	if side == old {
		return check.Focus{Ground: c.ground, Sets: g.sets, Absent: g.absent, Hints: g.gone}
	}
	return check.Focus{Ground: c.ground, Sets: g.sets, Absent: g.absent, Hints: g.added, Trusting: g.trusting}
}

// drill puts both versions of all groups through the drills, and tries the advice that differs.
func (c *Comparison) drill(ctx context.Context, pool Pool) error {
	order, err := c.start(ctx)
	if err != nil {
		return err
	}
	round, done, made := 0, 0, 0
	next := func() (codes []uint64) {
		for ; codes == nil; round++ {
			for i, g := range c.groups {
				for _, t := range g.tasks(round) {
					t.group = i
					codes = append(codes, t.encode(len(c.groups)))
				}
			}
			if round >= seeds { // only the trials of advice go on
				break
			}
		}
		made += len(codes)
		return codes
	}
	first := next()
	if first == nil {
		return nil
	}
	return pool(ctx, order, func() []uint64 {
		if done == 0 {
			return first
		}
		return next()
	}, func(code uint64, data []byte) error {
		done++
		c.progress("%d of %d drills and trials", done, made)
		t := taskOf(code, len(c.groups))
		return c.groups[t.group].take(t, data)
	})
}

// start starts both versions of each group once, and returns the order for workers.
func (c *Comparison) start(ctx context.Context) (data []byte, err error) {
	o, versions := order{Options: c.options}, [2]*version{c.before, c.after}
	for _, g := range c.groups {
		if err := g.bugs.Isolate("the start", func() error { return c.startGroup(ctx, g) }); err != nil {
			return nil, err
		}
		if g.unstarted = len(g.bugs) > 0; g.unstarted {
			g.sides = [2]side{}
		}
		o.Groups = append(o.Groups, [2]check.Focus{c.focus(g, old), c.focus(g, now)})
	}
	for i, v := range versions {
		if o.Versions[i], err = v.files.Pack(); err != nil {
			return nil, err
		}
	}
	return encode(o), nil
}

func (c *Comparison) startGroup(ctx context.Context, g *group) error {
	for i, v := range [2]*version{c.before, c.after} {
		if !v.runs(g.sets) || !c.after.runs(g.sets) {
			continue
		}
		c.progress("starting %s", g)
		b, err := check.Focused(ctx, v.files, c.options, c.focus(g, i))
		if err != nil {
			return err
		}
		g.sides[i] = side{b, make([]check.Result, b.Len())}
		g.trusting = g.trusting || i == old && b.Doubted() == "" && b.Costs(nil)[0].Worst == 0
	}
	return nil
}

// tasks returns those of a round: first the drills, then what follows from them.
func (g *group) tasks(round int) (all []task) {
	for i, s := range g.sides {
		if s.Suite == nil {
			continue
		}
		numbers := s.Tasks()
		if round > 0 {
			numbers, g.costs[0][i] = s.Further(s.results), s.Costs(s.results)
		}
		for _, n := range numbers {
			all = append(all, task{side: i, number: n})
		}
	}
	if round == 0 || round >= seeds || !g.comparable() {
		return all
	}
	for n, d := range check.Drills() {
		if found := differences(g.costs[0], d.ID); found != nil && !g.confirms(found[0]) {
			all = append(all, task{side: old, seed: round, number: n}, task{side: now, seed: round, number: n})
		}
	}
	return all
}

// take remembers what came of a task.
func (g *group) take(t task, data []byte) error {
	var a answer
	if err := json.Unmarshal(data, &a); err != nil {
		return err
	}
	switch s := g.sides[t.side]; {
	case a.Bug != nil && t.seed == 0:
		s.Fail(s.results, t.number, *a.Bug)
	case a.Bug != nil:
		a.Bug.Item = "drill " + check.Drills()[t.number].ID + " with another seed"
		g.bugs.Add(*a.Bug)
	case t.seed == 0:
		s.Take(s.results, t.number, a.Results)
	}
	g.costs[t.seed][t.side] = append(g.costs[t.seed][t.side], a.Costs...)
	return nil
}

// comparable tells whether both versions of a group ran as the same kind of thing.
func (g *group) comparable() bool {
	was, is := g.sides[old], g.sides[now]
	return was.Suite != nil && is.Suite != nil && (was.Doubted() == "") == (is.Doubted() == "")
}

// confirms tells whether a difference is more than chance: a second seed shows it, too, and so do the worst runs of all seeds that were tried.
func (g *group) confirms(d difference) bool {
	worst, again := d, false
	for _, costs := range g.costs[1:] {
		other, found := d.among(costs[old], costs[now])
		if !found {
			continue
		}
		again = again || other.direction() == d.direction()
		worst.was.Worst, worst.is.Worst = max(worst.was.Worst, other.was.Worst), max(worst.is.Worst, other.is.Worst)
	}
	return again && worst.direction() == d.direction()
}

// settled returns the gravest difference in a drill that is more than chance. chance tells whether there were only others.
func (g *group) settled(drill string) (d difference, found, chance bool) {
	all := differences(g.costs[0], drill)
	if at := slices.IndexFunc(all, g.confirms); at >= 0 {
		return all[at], true, false
	}
	return d, false, all != nil
}
