package check

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why"
)

// Cure is a way out of what is stuck, in a form that a worker can hand over. It becomes a line only in a card.
type Cure struct {
	Action
	why.Comment

	Borrowed bool `json:",omitempty"` // it is listed because of what was tried on something that is stuck in the same way

	renames []string // pairs of a simulated name and the real one
}

// Action is what a cure does.
type Action struct {
	Commands []Command `json:",omitempty"` // each is run if the one before it succeeded; with Manual, those that it names
	Manual   string    `json:",omitempty"` // what to do, if there is nothing to paste
	Volumes  string    `json:",omitempty"` // the file of new PersistentVolumes that a command applies
}

func cureOf(from *why.Cure) Cure {
	c := Cure{Comment: from.Comment()}
	for _, line := range from.Shell() {
		c.Commands = append(c.Commands, commandOf(line))
	}
	if !from.Typed() {
		c.Manual = from.What()
	}
	for _, r := range c.Remarks {
		if r.Topic == why.NeedsVolumes {
			c.Volumes = r.File
		}
	}
	return c
}

// manual is a cure without a command.
func manual(what string) Cure { return Cure{Action: Action{Manual: what}} }

func (a *Action) equal(other *Action) bool {
	return a.Manual == other.Manual && slices.EqualFunc(a.Commands, other.Commands, func(x, y Command) bool { return x.Line == y.Line })
}

// does reports whether one of the commands has an effect.
func (a *Action) does(e effect) bool {
	return slices.ContainsFunc(a.Commands, func(c Command) bool { return c.Does&e != 0 })
}

// names reports whether one of the commands is about an object.
func (a *Action) names(name string) bool {
	return slices.ContainsFunc(a.Commands, func(c Command) bool { return slices.Contains(c.Names, name) })
}

// clone returns a cure that can be changed without changing this one.
func (c Cure) clone() Cure {
	c.Commands, c.Remarks = slices.Clone(c.Commands), slices.Clone(c.Remarks)
	return c
}

// correct replaces the remarks on a topic by a text, which may be empty.
func (c *Cure) correct(topic why.Topic, text string) {
	for i := range c.Remarks {
		if c.Remarks[i].Topic == topic {
			c.Remarks[i] = why.Remark{Text: text}
		}
	}
}

// doubtLoss takes back that the cure loses nothing.
func (c *Cure) doubtLoss() {
	if c.Proof.Loss != why.SomeLost {
		c.Proof.Loss = why.LossUnstated
	}
}

// losesWrites reports whether acknowledged writes are lost through the cure, or while it is done.
func (c Cure) losesWrites() bool {
	return c.Has(why.WritesAtRisk) || slices.ContainsFunc(c.Proof.Costs, func(cost why.Cost) bool { return cost.Writes })
}

// unproven reports whether the cure is something to do by hand, or a command that was not tried.
func (c Cure) unproven() bool { return c.Manual != "" || c.Untried }

// what is the commands, or the manual action.
func (c *Cure) what() string {
	if c.Manual != "" {
		return c.renamed(c.Manual)
	}
	var lines []string
	for _, line := range c.Commands {
		lines = append(lines, line.Line)
	}
	return c.renamed(strings.Join(lines, " && "))
}

// comment is what is known of the cure.
func (c *Cure) comment() string { return c.renamed(c.Comment.String()) }

func (c *Cure) renamed(text string) string {
	for pair := range slices.Chunk(c.renames, 2) {
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return text
}

// String is the cure as a line of a shell.
func (c Cure) String() string {
	line := c.what()
	if c.Manual != "" {
		line = "# " + line
	}
	if comment := c.comment(); comment != "" || c.Borrowed {
		line += "   # " + comment
	}
	if c.Runbook != nil {
		line += "\n" + c.Runbook.Script()
	}
	return line
}

// Command is one of a cure, with what a card has to know of it.
type Command struct {
	Line  string // for a shell
	Does  effect
	Names []string `json:",omitempty"` // of the objects and files that it is about
}

// effect is a set of things that a command does.
type effect int

const (
	deletesPod effect = 1 << iota
	deletesClaim
	fences      // it taints a node as out of service
	replacesPod // a pod may be recreated after it
	edits       // it changes an object, other than by deleting a pod or a claim or by touching a node
	rewrites    // it changes the fields of an object, or deletes a set or a budget
)

func commandOf(from kubecmd.Command) Command {
	if from.Retains() {
		return Command{Line: from.ByClaim().String()}
	}
	c := Command{Line: from.String()}
	when := func(is bool, does effect) {
		if is {
			c.Does |= does
		}
	}
	var about cmdline.Objects
	is := func(kind store.Kind) bool { return slices.Contains(about.Named(), kind.FullName()) }
	managed := func() bool { return is(store.StatefulSet) || is(store.PodDisruptionBudget) } // an operator keeps these as it wants them
	switch do := from.Do.(type) {
	case cmdline.Delete:
		about, c.Does = do.Objects, replacesPod
		when(is(store.Pod), deletesPod)
		when(is(store.PersistentVolumeClaim), deletesClaim)
		when(managed(), rewrites)
	case cmdline.Patch:
		about, c.Does = do.Objects, replacesPod|edits|rewrites
	case cmdline.Scale:
		about, c.Does = do.Objects, replacesPod|edits|rewrites
	case cmdline.SetImage:
		about, c.Does = do.Objects, edits|rewrites
	case cmdline.Rollout:
		about, c.Does = do.Objects, replacesPod|edits
		when(do.Verb == "undo", rewrites)
	case cmdline.Apply:
		c.Names = slices.Clone(do.Files)
		when(do.Verb != "create", replacesPod|edits)
		when(do.Verb == "replace", rewrites)
	case cmdline.Label:
		about, c.Does = do.Objects, edits
	case cmdline.Drain:
		c.Does = replacesPod
	case cmdline.Taint:
		when(slices.ContainsFunc(do.Add, func(t cmdline.TaintSpec) bool { return t.Key == corev1.TaintNodeOutOfService }), fences|replacesPod)
	case cmdline.Wait:
		about = do.Objects
	case nil:
		verb, name := from.Shown()
		c.Names = []string{name}
		when(verb == "set image", edits|rewrites)
	}
	when(managed(), edits)
	for _, name := range about.Names {
		c.Names = append(c.Names, name.Name)
	}
	return c
}
