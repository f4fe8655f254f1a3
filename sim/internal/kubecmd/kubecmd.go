// Package kubecmd has the kubectl commands of fixes as values. A command is made as what the simulator does, and its line for a shell is
// printed from that. So what is shown is what was tried, and nobody has to parse a line to know what it does.
package kubecmd

import (
	"path"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// Line is commands of which each is run if the one before it succeeded. The empty one does nothing.
type Line []Command

// Command is one call of kubectl.
type Command struct {
	Do      cmdline.Command // nil if it is not simulated
	Context string          // the cluster that it names; "" leaves that to the reader

	written   string     // the line of a scenario that it comes from, which is shown as its author wrote it
	other     *other     // what it does if Do is nil
	inDefault bool       // it names the namespace default, where it could have left that to the reader
	placed    bool       // its files name their namespaces, and kubectl refuses -n for any other
	keeps     *store.Key // the PVC whose volume it retains; see Retain
	looksUp   bool       // it asks that PVC for the name of the volume
}

// other is a command that is only shown.
type other struct {
	verb, name, namespace string
	rest                  string // further arguments
	into                  string // the file that gets its output
	local                 bool   // it is about a file, and changes nothing in the cluster
	inside                string // the command that it runs in a container
}

// Shown returns the verb of a command that is not simulated, and the name of its object.
func (c Command) Shown() (verb, name string) {
	if c.other == nil {
		return "", ""
	}
	return c.other.verb, path.Base(c.other.name)
}

// Of returns the line that does one thing.
func Of(do cmdline.Command) Line { return Line{{Do: do}} }

// Written returns a command of a scenario.
func Written(k lang.Kubectl) Line {
	c := Command{Do: k.Do, Context: k.Context(), written: k.Line}
	for _, manifests := range k.Files {
		c.placed = c.placed || slices.ContainsFunc(manifests, func(m lang.Manifest) bool { return named(m.ExplicitNamespace()) })
	}
	return Line{c}
}

// Unbudgeted returns the line of a drain that deletes pods instead of evicting them.
func (l Line) Unbudgeted() Line {
	c := l[0]
	drain := c.Do.(cmdline.Drain)
	drain.DisableEviction = true
	c.Do, c.written = drain, c.written+" --disable-eviction"
	return Line{c}
}

// Then returns the line with others after it.
func (l Line) Then(next ...Line) Line { return slices.Concat(l, slices.Concat(next...)) }

// Actions returns the line as steps of a scenario do it, or nil if one of its commands is not simulated.
func (l Line) Actions() (all []lang.Action) {
	for _, c := range l {
		if c.other != nil && (c.other.into != "" || c.other.local) { // a trial is given the file
			continue
		}
		if c.Do == nil {
			return nil
		}
		all = append(all, lang.Kubectl{Line: c.arguments(), Do: c.Do})
	}
	return all
}

// Order returns a line of one command as a step of a member's remedy.
func (l Line) Order() trace.Order { return trace.Order{Command: l.String(), Kubectl: l[0].Do} }

// In returns the line for a cluster. A command that names one keeps it.
func (l Line) In(cluster string) Line {
	l = slices.Clone(l)
	for i := range l {
		if l[i].Context == "" {
			l[i].Context = cluster
		}
	}
	return l
}

// For returns the line for a real cluster: each command names the context and its namespace, so that the reader's current ones do not
// matter. The context "" is that of no real cluster, and changes nothing.
func (l Line) For(context string) Line {
	if context == "" {
		return l
	}
	return l.In(context).InDefault()
}

// About returns the line for the cluster of a manifest. It names the namespace default if the manifest does.
func (l Line) About(m lang.Manifest) Line {
	if m.ExplicitNamespace() == metav1.NamespaceDefault {
		l = l.InDefault()
	}
	return l.For(m.CommandContext())
}

// Like returns the line for the same cluster and namespace as a command.
func (l Line) Like(c Command) Line {
	if c.inDefault {
		l = l.InDefault()
	}
	return l.In(c.Context)
}

// Into returns the line with the namespace of each file that it applies, unless that is default: kubectl refuses a file for another one.
func (l Line) Into(namespaceOf func(file string) string) Line {
	l = slices.Clone(l)
	for i := range l {
		if do, applies := l[i].Do.(cmdline.Apply); applies && l[i].written == "" && named(namespaceOf(do.Files[0])) {
			do.Namespace = namespaceOf(do.Files[0])
			l[i].Do = do
		}
	}
	return l
}

// InDefault returns the line with -n default for each command that would act in the reader's current namespace.
func (l Line) InDefault() Line {
	l = slices.Clone(l)
	for i := range l {
		if c := &l[i]; c.keeps != nil {
			c.inDefault = !named(c.keeps.Namespace)
		} else if c.other != nil {
			c.inDefault = !named(c.other.namespace) && !c.other.local
		} else if do, changed := inDefault(c.Do); changed && !c.placed {
			c.Do, c.inDefault = do, true
		}
	}
	return l
}

func inDefault(command cmdline.Command) (_ cmdline.Command, changed bool) {
	name := func(namespace *string, kinds ...string) {
		if changed = *namespace == "" && (len(kinds) == 0 || slices.ContainsFunc(kinds, cmdline.Namespaced)); changed {
			*namespace = metav1.NamespaceDefault
		}
	}
	switch do := command.(type) {
	case cmdline.Apply:
		name(&do.Namespace)
		command = do
	case cmdline.CreateJob:
		name(&do.Namespace)
		command = do
	case cmdline.Delete:
		name(&do.Namespace, do.Named()...)
		command = do
	case cmdline.Get:
		if !do.AllNamespaces {
			name(&do.Namespace, do.Named()...)
		}
		command = do
	case cmdline.SetImage:
		name(&do.Namespace)
		command = do
	case cmdline.Label:
		name(&do.Namespace, do.Named()...)
		command = do
	case cmdline.Patch:
		name(&do.Namespace, do.Named()...)
		command = do
	case cmdline.Rollout:
		name(&do.Namespace)
		command = do
	case cmdline.Scale:
		name(&do.Namespace)
		command = do
	case cmdline.Wait:
		name(&do.Namespace, do.Named()...)
		command = do
	}
	return command, changed
}

// Deletes reports whether a command of the line names an object to delete.
func (l Line) Deletes(kind store.Kind, name string) bool {
	return slices.ContainsFunc(l, func(c Command) bool {
		do, _ := c.Do.(cmdline.Delete)
		return slices.Contains(do.Names, cmdline.Name{Kind: kind.FullName(), Name: name})
	})
}

// Needing returns a line that uses a file. If it deletes something and does not write that file itself, it first checks the reader's: what is
// deleted could not be created again without it.
func (l Line) Needing(file string) Line {
	deletes := func(c Command) bool { _, is := c.Do.(cmdline.Delete); return is }
	writes := func(c Command) bool { return c.other != nil && c.other.into == file }
	if !slices.ContainsFunc(l, deletes) || slices.ContainsFunc(l, writes) {
		return l
	}
	return Check(file).Then(l)
}

// named reports whether a command has to name a namespace.
func named(namespace string) bool { return namespace != "" && namespace != metav1.NamespaceDefault }
