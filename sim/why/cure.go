package why

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
)

// Cure is a way out of what is stuck.
type Cure struct {
	Do     []lang.Action // what it does, one after the other; nil if that cannot be simulated
	Note   string        // what to know before; Comment has all that is said
	Tried  bool          // it was tried, and helps
	First  bool          // it keeps data from being lost meanwhile, and so comes before all others
	Loses  bool          // its database warns that it can lose acknowledged writes
	Danger bool          // its comment warns of harm that it may do
	Stays  bool          // it is listed even if other cures were tried and help: the reader may be unable to apply them

	Remarks []Remark // follow the note
	Proof   Proof    // what came of it, if it was tried and helps
	Untried bool     // there was no time to try it

	In string // the cluster in which it is done, unless a command names another; "" in a run with only one

	Fallback bool `json:"-"` // it gives up what somebody wanted, such as a node that is kept for others: it is for the case that no other helps without harm

	line  string   // the commands to type; "" if there are none
	hand  string   // a manual action, if there is no command
	uses  []string // the commands that the manual action names
	heals bool     // that ends the faults which led to what is stuck

	awaits string      // the object whose finding says what to do; "" if this cure does
	root   bool        // that has to be cured before this, whatever else is done
	file   appliedFile // the first file that it applies, of those that its note describes

	parts []string // the two cures that With made it of
}

// typed is a cure of commands for kubectl, with && between them. Several notes follow each other; an empty one is none.
func typed(line string, notes ...string) Cure {
	c := Cure{line: line, Note: clauses(notes...)}
	for command := range strings.SplitSeq(line, and) {
		do, err := cmdline.Parse(command)
		if _, reads := do.(cmdline.Get); err != nil || reads {
			c.Do = nil
			return c
		}
		c.Do = append(c.Do, lang.Kubectl{Line: strings.TrimPrefix(command, "kubectl "), Do: do})
	}
	return c
}

// appliedFile is a file that a cure applies.
type appliedFile struct {
	name string
	is   string // what is in it: "the Job as it was"
}

func (a appliedFile) String() string { return a.name + " is " + a.is }

// applying is typed for commands that apply a file. Its first note says what that is.
func applying(line, file, is string, notes ...string) Cure {
	applied := appliedFile{file, is}
	c := typed(line, append([]string{applied.String()}, notes...)...)
	c.file = applied
	return c
}

// warned is the cure with a warning after its notes.
func (c Cure) warned(of string) Cure {
	if c.Note != "" {
		c.Note += "; "
	}
	c.Note, c.Danger = c.Note+danger+of, true
	return c
}

// danger begins a warning.
const danger = "DANGER: "

// hand is a cure without a command to type.
func hand(what string, notes ...string) Cure {
	return Cure{hand: what, Note: strings.Join(notes, "; ")}
}

// repair is such a cure that ends the faults which led to what is stuck.
func repair(what string) Cure { return Cure{hand: what, heals: true} }

// fixOf is the cure that refers to the finding about another object. rest ends its sentence.
func fixOf(object, rest string) Cure { return Cure{hand: "fix " + object + rest, awaits: object} }

// fixFirst is such a cure where nothing helps before that object is cured.
func fixFirst(object, rest string) Cure {
	c := fixOf(object, " first"+rest)
	c.root = true
	return c
}

// Awaits reports whether the cure is to cure something else, which a finding about that explains.
func (c *Cure) Awaits(f *Finding) bool { return c.awaits != "" && c.awaits == f.Object }

// Wait is the cure of what ends by itself.
func Wait() Cure { return hand("wait") }

// and stands between the commands of a cure: each is run only if the one before it succeeded.
const and = " && "

// after is the cure with another one before it.
func (c Cure) after(first ...Cure) Cure {
	all := append(slices.Clone(first), c)
	lines := make([]string, len(all))
	for i, one := range all {
		lines[i] = one.line
	}
	joined := typed(strings.Join(lines, and))
	for i := range all {
		joined.follow(&all[i])
	}
	joined.Loses = slices.ContainsFunc(all, func(one Cure) bool { return one.Loses })
	joined.Danger = slices.ContainsFunc(all, func(one Cure) bool { return one.Danger })
	for _, one := range all {
		joined.file = cmp.Or(joined.file, one.file)
	}
	joined.Fallback = slices.ContainsFunc(all, func(one Cure) bool { return one.Fallback })
	if joined.Stays = c.Stays; c.Do == nil {
		joined.Do = nil // nobody can try it
	} else if joined.Do == nil && !slices.ContainsFunc(all, func(one Cure) bool { return one.Do == nil }) { // a line does not parse into a command of a database
		for _, one := range all {
			joined.Do = append(joined.Do, one.Do...)
		}
	}
	return joined
}

// With is a cure that does what another one does, too.
func (c Cure) With(other Cure) Cure {
	both := hand("both are needed: " + c.What() + "; then: " + other.What())
	if c.Typed() && other.Typed() {
		both = other.after(c)
	} else if doable := func(c *Cure) bool { return len(c.Do) > 0 || c.heals }; doable(&c) && doable(&other) {
		both.Do, both.heals = slices.Concat(c.Do, other.Do), c.heals || other.heals
	}
	both.In, both.uses = c.In, slices.Concat(c.Commands(), other.Commands())
	both.parts = []string{c.String(), other.String()}
	return both
}

// Includes reports whether the cure is made of another one and a second.
func (c *Cure) Includes(part *Cure) bool { return slices.Contains(c.parts, part.String()) }

// needs adds files that the cures of a finding apply.
func (f *Finding) needs(more map[string][]lang.Manifest) {
	files := maps.Clone(more)
	if files == nil {
		return
	}
	maps.Copy(files, f.Files)
	f.Files = files
}

// distinct leaves out the cures that do what one before them does.
func distinct(all []Cure) (cures []Cure) {
	for _, c := range all {
		if !among(cures, c) {
			cures = append(cures, c)
		}
	}
	return cures
}

// among reports whether one of the cures does the same.
func among(cures []Cure, c Cure) bool {
	return slices.ContainsFunc(cures, func(other Cure) bool { return other.String() == c.String() })
}

// scales reports whether the cure only gives a set another number of pods.
func (c *Cure) scales() bool {
	if len(c.Do) != 1 {
		return false
	}
	command, is := c.Do[0].(lang.Kubectl)
	_, scales := command.Do.(cmdline.Scale)
	return is && scales
}

// File returns the name of the file that the cure applies, "" if it applies none.
func (c *Cure) File() string {
	if !c.Typed() {
		return ""
	}
	return c.file.name
}

// Applies says what is in that file, "" if there is none.
func (c *Cure) Applies() string {
	if c.File() == "" {
		return ""
	}
	return c.file.String()
}

// Repairs reports whether the cure only ends the faults that led to what is stuck.
func (c *Cure) Repairs() bool { return c.heals && !c.Typed() }

// Typed reports whether the cure is something to type.
func (c *Cure) Typed() bool { return c.line != "" }

// What is the cure without its note: the commands, or a sentence.
func (c *Cure) What() string {
	if c.Typed() {
		return c.line
	}
	return c.hand
}

// String is the cure without its note, as a line of a shell.
func (c Cure) String() string {
	if c.Typed() {
		return c.line
	}
	return "# " + c.hand
}

// Line is the cure with its note, as a line of a shell.
func (c *Cure) Line() string {
	if comment := c.Comment().String(); comment != "" {
		return c.String() + noteMark + comment
	}
	return c.String()
}

// noteMark stands between a cure and its note.
const noteMark = "   # "

// MarshalJSON writes the line.
func (c Cure) MarshalJSON() ([]byte, error) { return json.Marshal(c.Line()) }

// Lines are the cures as text.
func Lines(cures []Cure) []string {
	lines := make([]string, len(cures))
	for i := range cures {
		lines[i] = cures[i].Line()
	}
	return lines
}
