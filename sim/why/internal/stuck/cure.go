package stuck

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
)

// Cure is a way out of what is stuck.
type Cure struct {
	fix.Fix // what it does; all other fields are about how it is told

	Note   string // what to know before; Comment has all that is said
	Tried  bool   // it was tried, and helps
	First  bool   // it keeps data from being lost meanwhile, and so comes before all others
	Loses  bool   // its database warns that it can lose acknowledged writes
	Danger bool   // its comment warns of harm that it may do
	Stays  bool   // it is listed even if other cures were tried and help: the reader may be unable to apply them

	Remarks []Remark // follow the note
	Proof   Proof    // what came of it, if it was tried and helps
	Untried bool     // there was no time to try it

	In string // the cluster in which it is done, unless a command names another; "" in a run with only one

	Fallback bool `json:"-"` // it gives up what somebody wanted, such as a node that is kept for others: it is for the case that no other helps without harm

	Manual  string        // the whole fix in words; "" if its commands can be pasted
	Runbook *Runbook      // the steps of the manual action, if it is a remedy of a database
	waits   bool          // it is to do nothing
	Probe   *StartupPatch // what its first command does, if that gives a container a startupProbe
	Heals   bool          // that ends the faults which led to what is stuck

	Prerequisite string      // the object whose finding says what to do; "" if this cure does
	Root         bool        // that has to be cured before this, whatever else is done
	Applied      AppliedFile // the first file that it applies, of those that its note describes

	parts    []string // the cures that With made it of
	sequence string   // these in words
}

// Typed is a cure of commands for kubectl. Several notes follow each other; an empty one is none.
func Typed(line kubecmd.Line, notes ...string) Cure {
	return Cure{Fix: fix.Typed(line), Note: Clauses(notes...)}
}

// Untriable is a cure of commands whose worth no trial would show.
func Untriable(line kubecmd.Line, notes ...string) Cure {
	c := Typed(line, notes...)
	c.SkipTrial()
	return c
}

// Naming is a cure in words that name some commands, which the reader has to complete or to choose.
func Naming(line kubecmd.Line, what string) Cure {
	c := Untriable(line)
	c.Manual = what
	return c
}

// Urgent is an Untriable cure that keeps data from being lost while the others are applied.
func Urgent(line kubecmd.Line, note string) Cure {
	c := Untriable(line, note)
	c.First = true
	return c
}

// SkipTrial keeps the cure from being tried.
func (c *Cure) SkipTrial() { c.Fix = c.Map(func(step *fix.Step) { step.Untriable = true }) }

// Simulate adds what the simulator does for the words of the cure.
func (c *Cure) Simulate(do ...lang.Action) {
	if len(do) > 0 {
		c.Fix = c.Then(fix.ByHand("", do...))
	}
}

// Interrupt makes the cure begin by ending a step of the scenario, as Ctrl-C does.
func (c *Cure) Interrupt(step string) { c.Fix = fix.ByHand("", lang.Heal{Step: step}).Then(c.Fix) }

// Retype gives the cure other commands, one for each that it has.
func (c *Cure) Retype(line kubecmd.Line) {
	c.Fix = c.Map(func(step *fix.Step) { step.Line, line = line[:len(step.Line)], line[len(step.Line):] })
}

// AppliedFile is a file that a cure applies.
type AppliedFile struct {
	Name string
	Is   string // what is in it: "the Job as it was"
}

func (a AppliedFile) String() string { return a.Name + " is " + a.Is }

// Applying is typed for commands that apply a file. Its first note says what that is.
func Applying(line kubecmd.Line, file, is string, notes ...string) Cure {
	applied := AppliedFile{Name: file, Is: is}
	c := Typed(line.Needing(file), append([]string{applied.String()}, notes...)...)
	c.Applied = applied
	return c
}

// Warned is the cure with a warning after its notes.
func (c Cure) Warned(of string) Cure {
	if c.Note != "" {
		c.Note += "; "
	}
	c.Note, c.Danger = c.Note+Danger+of, true
	return c
}

// Danger begins a warning.
const Danger = "DANGER: "

// Manual is a cure without a command to type.
func Manual(what string, notes ...string) Cure {
	return Cure{Manual: what, Note: strings.Join(notes, "; ")}
}

// Repair is such a cure that ends the faults which led to what is stuck.
func Repair(what string) Cure { return Cure{Manual: what, Heals: true} }

// FixOf is the cure that refers to the finding about another object. rest ends its sentence.
func FixOf(object, rest string) Cure {
	return Cure{Manual: "fix " + object + rest, Prerequisite: object}
}

// FixFirst is such a cure where nothing helps before that object is cured.
func FixFirst(object, rest string) Cure {
	c := FixOf(object, " first"+rest)
	c.Root = true
	return c
}

// Awaits reports whether the cure is to cure something else, which a finding about that explains.
func (c *Cure) Awaits(f *Finding) bool { return c.Prerequisite != "" && c.Prerequisite == f.Object }

// Wait is the cure of what ends by itself.
func Wait() Cure { return Cure{Manual: "wait", waits: true} }

// Waits reports whether the cure is that of Wait.
func (c *Cure) Waits() bool { return c.waits }

// After is the cure with another one before it.
func (c Cure) After(first ...Cure) Cure {
	all := append(slices.Clone(first), c)
	joined := Cure{Stays: c.Stays}
	for i := range all {
		joined.Fix = joined.Then(all[i].Fix)
		joined.follow(&all[i])
	}
	joined.Loses = slices.ContainsFunc(all, func(one Cure) bool { return one.Loses })
	joined.Danger = slices.ContainsFunc(all, func(one Cure) bool { return one.Danger })
	for _, one := range all {
		joined.Applied = cmp.Or(joined.Applied, one.Applied)
	}
	joined.Fallback = slices.ContainsFunc(all, func(one Cure) bool { return one.Fallback })
	return joined
}

// With is the cure followed by another one. It may put their commands into words, so rules call Both instead.
func (c Cure) With(other Cure) Cure {
	both := other.After(c)
	both.In, both.Runbook = c.In, c.Runbook.then(other.Runbook)
	both.parts = slices.Concat(c.allParts(), other.allParts())
	pause := ""
	if n := len(c.Steps); n > 0 && c.Steps[n-1].Settle > 0 {
		pause = "; wait " + words.Length(c.Steps[n-1].Settle)
	}
	both.sequence = cmp.Or(c.sequence, c.What()) + pause + "; then: " + cmp.Or(other.sequence, other.What())
	if c.Typed() && other.Typed() && pause == "" {
		return both
	}
	both.Manual = "both are needed: " + both.sequence
	if len(both.parts) > 2 {
		both.Manual = "all of these are needed: " + both.sequence
	}
	if (c.Triable() || c.Heals) && (other.Triable() || other.Heals) {
		both.Heals = c.Heals || other.Heals
	} else {
		both.SkipTrial()
	}
	return both
}

func (c *Cure) allParts() []string {
	if c.parts == nil {
		return []string{c.String()}
	}
	return c.parts
}

// Includes reports whether the cure is a sequence with another one in it.
func (c *Cure) Includes(part *Cure) bool { return slices.Contains(c.parts, part.String()) }

// Needs adds files that the cures of a finding apply.
func (f *Finding) Needs(more map[string][]lang.Manifest) {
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
		if !Among(cures, c) {
			cures = append(cures, c)
		}
	}
	return cures
}

// Among reports whether one of the cures does the same. The later steps of a runbook have its words, but are tried by themselves.
func Among(cures []Cure, c Cure) bool {
	partial := c.Fallback && c.Runbook != nil
	return slices.ContainsFunc(cures, func(other Cure) bool {
		return other.String() == c.String() && (!partial || len(other.Actions()) == len(c.Actions()))
	})
}

// Scaling returns what the cure does if that is only to give a set another number of pods.
func (c *Cure) Scaling() (scale cmdline.Scale, only bool) {
	if actions := c.Actions(); len(actions) == 1 {
		command, _ := actions[0].(lang.Kubectl)
		scale, only = command.Do.(cmdline.Scale)
	}
	return scale, only
}

// File returns the name of the file that the cure applies, "" if it applies none.
func (c *Cure) File() string {
	if !c.Typed() {
		return ""
	}
	return c.Applied.Name
}

// Applies says what is in that file, "" if there is none.
func (c *Cure) Applies() string {
	if c.File() == "" {
		return ""
	}
	return c.Applied.String()
}

// Repairs reports whether the cure only ends the faults that led to what is stuck.
func (c *Cure) Repairs() bool { return c.Heals && !c.Typed() }

// Typed reports whether the cure is something to type.
func (c *Cure) Typed() bool {
	return c.Manual == "" && slices.ContainsFunc(c.Steps, func(step fix.Step) bool { return len(step.Line) > 0 })
}

// What is the cure without its note: the commands, or a sentence.
func (c *Cure) What() string {
	if c.Typed() {
		return c.Shell().String()
	}
	return c.Manual
}

// String is the cure without its note, as a line of a shell.
func (c Cure) String() string { return c.entry("").String() }

// Line is the cure with its note, as a line of a shell.
func (c *Cure) Line() string { return c.Entry().String() }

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

// Entry is a line for a shell: something to copy or to do by hand, and what is known of that.
type Entry struct {
	Command, Manual, Known string

	flush bool // it ends a here-document
}

// Indented returns the command after an indent, if a shell allows one.
func (e Entry) Indented(indent string) string {
	if e.flush {
		return e.Command
	}
	return indent + e.Command
}

func (e Entry) String() string {
	line := cmp.Or(e.Command, "# "+e.Manual)
	if e.Known != "" {
		line += "   # " + e.Known
	}
	return line
}

// Entry is the cure as a line for a shell.
func (c *Cure) Entry() Entry { return c.entry(c.Comment().String()) }

func (c *Cure) entry(known string) Entry {
	if c.Typed() {
		return Entry{Command: c.Shell().String(), Known: known}
	}
	return Entry{Manual: c.Manual, Known: known}
}

// DeletesOnly reports whether the cure deletes a pod, and not another one.
func (c *Cure) DeletesOnly(pod, other string) bool {
	return c.Typed() && c.Shell().Deletes(store.Pod, pod) && !c.Shell().Deletes(store.Pod, other)
}

// StartupPatch gives a container of a set a startupProbe.
type StartupPatch struct {
	Set       *appsv1.StatefulSet
	Container string
	Replaces  bool // it has one, whose question would stand beside the new one
}

// With is the command that sets such a probe.
func (p *StartupPatch) With(probe *corev1.Probe) kubecmd.Line {
	patch := struct {
		Directive string `json:"$patch,omitempty"`
		*corev1.Probe
	}{Probe: probe}
	if p.Replaces {
		patch.Directive = "replace"
	}
	data, err := json.Marshal(patch)
	if err != nil {
		panic(err) // it was read from JSON
	}
	return Recontained(p.Set, p.Container, `"startupProbe":`+string(data))
}

// Starting is the cure with another startupProbe, if it gives a container one. Later advice about the same probe must not add a second handler: the API server refuses a probe with two.
func (c Cure) Starting(container string, probe *corev1.Probe) Cure {
	// A fix for the StatefulSet of an operator is told in words, and has no command to change.
	if c.Typed() && c.Probe != nil && c.Probe.Container == container {
		c.Retype(c.Probe.With(probe).Like(c.Shell()[0]).Then(c.Shell()[1:]))
	}
	return c
}

// AddFile gives an object a file that a cure applies, and returns its name.
func AddFile(f *Finding, name string, obj store.Object) string {
	file := name + ".yaml"
	for n := 2; f.Files[file] != nil; n++ {
		file = name + "-" + strconv.Itoa(n) + ".yaml"
	}
	if f.Files == nil {
		f.Files = map[string][]lang.Manifest{}
	}
	f.Files[file] = []lang.Manifest{{Object: obj}}
	return file
}

// RecreateCure is the cure for a pod that only has to be recreated, with the reason why that helps.
func RecreateCure(pod *corev1.Pod, because string) Cure {
	c := Typed(kubecmd.On(pod).Delete(), because)
	if len(snapshot.ClaimsOf(pod)) > 0 {
		return c.WithRemarks(Remark{Topic: KeepsVolume, Text: "its volume is kept"})
	}
	return c
}
