package shell

import (
	"regexp"
	"regexp/syntax"

	"mvdan.cc/sh/v3/pattern"
)

// Excess says which limit a script goes beyond, as a clause. "sim explain limit script" states the limits.
type Excess string

func (e Excess) Error() string { return string(e) }

// The limits of every script, whether it runs or is only read.
const (
	mostScript  = 1 << 20 // bytes of its text: all that a ConfigMap holds
	mostNesting = 1000    // levels of its syntax tree
	mostBraces  = 256     // in one word

	// MostText is how many bytes the words of a command may have, or a value. Linux passes 2 MiB to a program (execve(2)).
	MostText = 4 << 20
)

// What a script is told that goes beyond them.
const (
	TooLong     Excess = "its text is longer than 1 MiB"
	TooNested   Excess = "its syntax is nested more than 1,000 levels deep"
	TooManyWays Excess = "braces make more than 16,384 words of one, or a word has more than 256 of them"
	TooMuchText Excess = "a value, or the words of a command, can exceed 4 MiB"
	TooMuchWork Excess = "it takes more than 500,000 steps, besides 200 for each second that it sleeps"
	Unevaluable Excess = "one of its words cannot be evaluated"
)

// Work is counted in bytes that are handled, and never in time, so that a script ends at the same place on every computer.
const (
	Step    = 1 << 10 // what a command costs besides its data
	Element = 16      // what a word or an element of an array costs besides its text
)

// Budget is the work that a script may still cause. Once it has an Excess, all that it is asked for fails.
type Budget struct {
	Left   int64
	Excess Excess
	Unread bool // a script was too long or too deep for Commands
	Output int  // the length of the longest output of a $(…) in the words at hand
}

// Reading returns the budget for reading a container's command without running it, with all the scripts that it calls.
func Reading() *Budget { return &Budget{Left: 8 << 20} }

// Spend takes work from the budget, and reports whether the script may go on.
func (b *Budget) Spend(work int) bool { return b.SpendEach(work, 1) }

// SpendEach is Spend for work that is done several times.
func (b *Budget) SpendEach(work, times int) bool {
	b.Left -= int64(work) * int64(times)
	return b.Holds(b.Left >= 0, TooMuchWork)
}

// Holds notes an excess unless a limit is kept, and reports whether the script may go on.
func (b *Budget) Holds(kept bool, otherwise Excess) bool {
	if !kept && b.Excess == "" {
		b.Excess = otherwise
	}
	return b.Excess == ""
}

// Compile returns a regular expression, and spends what it can cost on a text of some length: each of its
// instructions may look at each byte.
func (b *Budget) Compile(expression string, length int) (*regexp.Regexp, error) {
	if !b.SpendEach(len(expression), 64) {
		return nil, b.Excess
	}
	tree, err := syntax.Parse(expression, syntax.Perl)
	if err != nil {
		return nil, err
	}
	if !b.SpendEach(min(instructions(tree), 1<<30), length+64) {
		return nil, b.Excess
	}
	return regexp.Compile(expression)
}

func instructions(r *syntax.Regexp) int {
	n := 1 + len(r.Rune)/8 // a literal, or a class, is mostly decided by its first byte
	for _, sub := range r.Sub {
		n += instructions(sub)
	}
	return n * max(r.Min, r.Max, 1)
}

// Matches reports whether a text matches a pattern of the shell. A malformed pattern stands for itself.
func (b *Budget) Matches(glob, text string) bool {
	if !b.SpendEach(len(glob), 64+len(glob)/64) {
		return false
	}
	expression, err := pattern.Regexp(glob, pattern.EntireString)
	if err != nil {
		return glob == text
	}
	compiled, err := b.Compile(expression, len(text))
	return err == nil && compiled.MatchString(text)
}
