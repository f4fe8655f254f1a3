package check

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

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
	Commands []commandLine `json:",omitempty"` // each is run if the one before it succeeded; with Manual, those that it names
	Manual   string        `json:",omitempty"` // what to do, if there is nothing to paste
	Volumes  string        `json:",omitempty"` // the file of new PersistentVolumes that a command applies
}

func cureOf(from *why.Cure) Cure {
	c := Cure{Comment: from.Comment()}
	for _, line := range from.Commands() {
		c.Commands = append(c.Commands, commandLine(line))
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
	return a.Manual == other.Manual && slices.Equal(a.Commands, other.Commands)
}

// runs reports whether one of the commands passes a test.
func (a *Action) runs(test func(commandLine) bool) bool { return slices.ContainsFunc(a.Commands, test) }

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
		lines = append(lines, string(line))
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
	return line
}

// commandLine is a command for a shell.
type commandLine string

func (c commandLine) program() string {
	name, _, _ := strings.Cut(string(c), " ")
	return name
}

// kubectl returns the verb and the arguments of the last kubectl in a pipeline; "" and nil if there is none.
func (c commandLine) kubectl() (verb string, args []string) {
	words := strings.Fields(string(c))
	for i, word := range slices.Backward(words) {
		if word == "kubectl" && i+1 < len(words) {
			return words[i+1], words[i+2:]
		}
	}
	return "", nil
}

// is reports whether it runs kubectl with one of the verbs.
func (c commandLine) is(verbs ...string) bool {
	verb, _ := c.kubectl()
	return slices.Contains(verbs, verb)
}

// has reports whether it runs kubectl with the verb, followed by one of the kinds or subcommands.
func (c commandLine) has(verb string, next ...string) bool {
	_, args := c.kubectl()
	if !c.is(verb) || len(args) == 0 {
		return false
	}
	first, _, _ := strings.Cut(args[0], "/")
	return slices.Contains(next, first)
}

// names reports whether one of the names is an argument, alone or as a part of KIND/NAME.
func (c commandLine) names(names ...string) bool {
	words := strings.Fields(strings.ReplaceAll(string(c), "/", " "))
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(words, name) })
}

// managedKinds are kubectl's names for the kinds that an operator keeps as it wants them.
var managedKinds = []string{"statefulset", "statefulsets", "sts", "pdb", "poddisruptionbudget", "poddisruptionbudgets"}

func (c commandLine) deletesPod() bool   { return c.has("delete", "pod") }
func (c commandLine) deletesClaim() bool { return c.has("delete", "pvc") }

// fences reports whether it taints a node as out of service.
func (c commandLine) fences() bool {
	verb, args := c.kubectl()
	return verb == "taint" && slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(arg, corev1.TaintNodeOutOfService+"=") })
}

// replacesPod reports whether a pod may be recreated after it.
func (c commandLine) replacesPod() bool {
	return c.is("delete", "patch", "apply", "replace", "scale", "drain", "rollout") || c.fences()
}

// edits reports whether it changes an object, other than by deleting a pod or a claim or by touching a node.
func (c commandLine) edits() bool {
	return c.is("patch", "edit", "scale", "set", "apply", "replace", "rollout", "annotate", "label", "debug", "exec") || c.names(managedKinds...)
}

// rewrites reports whether it changes the fields of an object, or deletes a set or a budget.
func (c commandLine) rewrites() bool {
	return c.is("patch", "edit", "scale", "set", "replace") || c.has("rollout", "undo") || c.has("delete", managedKinds...)
}
