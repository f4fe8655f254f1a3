package check

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
)

// difference is what a change does to a drill; more is better.
type difference int

const (
	worsened   difference = iota - 2
	lengthened            // the outage
	same
	traded    // the failure is gone, but data is lost instead: the change shows a cause, and is no plain fix
	shortened // the outage
	lessened  // the loss: the newest writes, and no longer all data
	spared    // the clients are served, although it is not survived
	freed     // nobody has to help any more
	rescued   // it is survived
)

// pair are the worst runs of a drill without a change and with it.
type pair struct{ before, after *Result }

// chance is how many seconds an outage may last longer without meaning anything.
const chance = 10

// differ names the effect of a change. An outage is worth advice only if it doubles or halves, or if only the end of
// the fault had ended it. One that is not that of the program in the pods tells nothing.
func (p pair) differ() difference {
	before, after := p.before.outcome(), p.after.outcome()
	if p.doubtful() {
		before.Downtime, after.Downtime = 0, 0
	}
	was, is := before.Downtime.Seconds(), after.Downtime.Seconds()
	switch e := measure.Judge(before, after); {
	case e.Worse() && e.Adds == measure.NeedsPerson && p.before.Drill == "node-lost":
		return same // a pod that waits for a silent node is the safe way
	case e.Adds == measure.LosesData && e.Relieves >= measure.Fails:
		return traded
	case e.Worse() && e.Adds > measure.Interrupts:
		return worsened
	case e.Relieves == measure.LosesData && e.Adds >= measure.Fails:
		return worsened // the run has ended before anybody could read what is left
	case e.Worse() && is > 2*was && is > was+chance:
		return lengthened
	case !e.Better():
		return same
	case p.after.Survived() && !p.before.Survived():
		return rescued
	case e.Relieves == measure.LosesData && p.after.Verdict == Lost:
		return lessened
	case p.after.Verdict != p.before.Verdict:
		return freed
	case e.Relieves == measure.StaysDown:
		return spared
	case e.Relieves == measure.Interrupts && was > is+chance && (was > 2*is || p.endsItself()):
		return shortened
	}
	return same
}

// doubtful reports whether nobody knows how long the outages would be.
func (p pair) doubtful() bool { return p.before.doubts(outageFigure) || p.after.doubts(outageFigure) }

// endsItself reports whether only the end of the fault had ended the outage, and something else does so now.
func (p pair) endsItself() bool {
	return p.before.Verdict == Yes && p.before.Reason != "" && p.after.Reason == ""
}

// worst compares the worst runs of all seeds: without a change, and with it.
func worst(pairs []pair) pair {
	is := pairs[0]
	for _, p := range pairs[1:] {
		if worse(p.before, is.before) {
			is.before = p.before
		}
		if worse(p.after, is.after) {
			is.after = p.after
		}
	}
	return is
}

// comparison gathers in what drills differ.
type comparison struct {
	tried, survived, alone, worse []string
	lucky                         []string // those of survived that pass with the card's own seed already
	longer                        []string // down for longer, and no worse
	served                        []string // nobody is left without service, and they are not survived all the same
	kept                          []string // only writes are lost, and no longer all data
	losing                        []string // they lose data instead of failing
	losses                        []string // what, as parts of a sentence
	sooner                        []string // down for less long
	shorter                       []string // by how much, as parts of a sentence
	unclear                       []string // tried, and nobody knows whether they are longer
	of                            string   // the set whose runs they are, if there are several
}

// add takes a drill, with the pairs of all seeds.
func (c *comparison) add(drill string, pairs ...pair) {
	c.tried = append(c.tried, drill)
	is := worst(pairs)
	switch is.differ() {
	case worsened:
		c.worse = append(c.worse, drill)
	case traded:
		if is.after.emptied() && is.before.unserved() { // the pod was waiting for its data
			c.worse = append(c.worse, drill)
		} else {
			c.losing = append(c.losing, drill)
			c.losses = append(c.losses, "the database "+is.after.loss()+" in "+drill+" instead")
		}
	case lengthened:
		c.longer = append(c.longer, drill)
	case rescued:
		c.survived = append(c.survived, drill)
		if pairs[0].before.Survived() {
			c.lucky = append(c.lucky, drill)
		}
	case freed:
		c.alone = append(c.alone, drill)
	case lessened:
		c.kept = append(c.kept, drill)
	case spared:
		c.served = append(c.served, drill)
	case shortened:
		was, _ := is.before.down()
		now, _ := is.after.down()
		lasts := "for " + inWords(now)
		if now == 0 {
			lasts = "at no time"
		}
		c.sooner = append(c.sooner, drill)
		c.shorter = append(c.shorter, fmt.Sprintf("%s is down %s instead of %s", drill, lasts, inWords(was)))
	case same:
		if is.doubtful() {
			c.unclear = append(c.unclear, drill)
		}
	}
}

// gain orders drills, those first that are better.
func (c *comparison) gain(drill string) int {
	if slices.Contains(slices.Concat(c.survived, c.alone, c.served, c.kept, c.losing, c.sooner), drill) {
		return 0
	}
	return 1
}

func (c *comparison) proof() proof {
	var better []string
	more := slices.DeleteFunc(slices.Clone(c.survived), func(drill string) bool { return slices.Contains(c.lucky, drill) })
	if n := len(more); n > 0 {
		which := words.Plural(n, "drill", "drills")
		if c.of != "" {
			which += " of " + c.of
		}
		better = append(better, fmt.Sprintf("%d more %s %s (%s)", n, which, words.Plural(n, "passes", "pass"), strings.Join(more, ", ")))
	}
	if n := len(c.lucky); n > 0 {
		better = append(better, words.And(c.lucky)+words.Plural(n, " passes", " pass")+" with every seed that sim tried (now only with some)")
	}
	if n := len(c.alone); n > 0 {
		better = append(better, fmt.Sprintf("%s %s no manual intervention", words.And(c.alone), words.Plural(n, "needs", "need")))
	}
	if c.served != nil {
		better = append(better, "all clients are served again after "+words.And(c.served))
	}
	if n := len(c.kept); n > 0 {
		better = append(better, words.And(c.kept)+words.Plural(n, " loses", " lose")+" some writes instead of all data")
	}
	better = append(better, c.losses...)
	ends := better != nil // in another way, and not only sooner
	better = append(better, c.shorter...)
	switch {
	case len(c.worse) > 0:
		return proof{harms: true}
	case c.longer != nil && !ends:
		longer := words.And(c.longer) + words.Plural(len(c.longer), " takes", " take") + " longer"
		return proof{slows: true, kind: onlySlower, detail: longer}
	case better != nil:
		return proof{helps: true, survived: c.survived, kind: someBetter, detail: strings.Join(better, ", ") + c.rest()}
	}
	is := proof{kind: noDrill}
	if clear := slices.DeleteFunc(slices.Clone(c.tried), func(drill string) bool { return slices.Contains(c.unclear, drill) }); len(clear) > 0 {
		is.kind, is.detail = noDifference, "the "+words.Plural(len(clear), "drill ", "drills ")+strings.Join(clear, ", ")
	}
	return is
}

// rest ends the sentence about a change that helps. It speaks only of the drills that were compared: the change may cost something in any other.
func (c *comparison) rest() (text string) {
	if n := len(c.longer); n > 0 {
		text = ", but " + words.And(c.longer) + words.Plural(n, " takes", " take") + " longer"
	}
	alike := slices.DeleteFunc(slices.Clone(c.tried), func(drill string) bool { return c.gain(drill) == 0 || slices.Contains(c.longer, drill) })
	if n := len(alike); n > 0 {
		text += "; " + words.And(alike) + words.Plural(n, " ends", " end") + " no worse"
	}
	return text
}
