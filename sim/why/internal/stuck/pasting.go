package stuck

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
)

// This file makes the commands of fixes safe to paste: they name their cluster and namespace, and keep the data of what they delete.

// Context returns the context that commands name, or "".
func (s *Snapshot) Context() string { return cmp.Or(s.Here(), s.Rec.Scenario.CommandContext()) }

// NamesDefault reports whether commands name the namespace default, because the input does: the reader's current one may be another.
// Objects without a namespace are in the current one, and their commands need nothing.
func (s *Snapshot) NamesDefault() bool {
	inDefault := func(m lang.Manifest) bool { return m.ExplicitNamespace() == corev1.NamespaceDefault }
	return s.Rec.Scenario.CommandContext() != "" || slices.ContainsFunc(s.Rec.Scenario.Objects, inDefault)
}

// Command returns a line as text, for a sentence that names it.
func (s *Snapshot) Command(line kubecmd.Line) string {
	if s.NamesDefault() {
		line = line.InDefault()
	}
	return line.In(s.Context()).String()
}

// Address makes the commands of a fix name their namespace, and the context of a real cluster. f has the files that they apply.
func Address(s *Snapshot, f *Finding, c *Cure) {
	if c.Typed() && s.NamesDefault() {
		c.Retype(c.Shell().Into(f.namespaceOfFile).InDefault().In(s.Rec.Scenario.CommandContext()))
	}
}

// namespaceOfFile returns the namespace of the objects in a file of a finding. For a file that the reader writes, it is the finding's namespace.
func (f *Finding) namespaceOfFile(file string) (namespace string) {
	if len(f.Files[file]) == 0 {
		_, name, _ := strings.Cut(f.Object, " ")
		namespace, _ = trace.SplitName(name)
	}
	for _, m := range f.Files[file] {
		namespace = cmp.Or(namespace, m.Object.GetNamespace())
	}
	return namespace
}

// keepData makes a fix begin by retaining the volumes that it would destroy, except those that have nothing left to lose.
func keepData(s *Snapshot, f *Finding, c *Cure) {
	var first kubecmd.Line
	for _, volume := range c.Shell().Destroys(s.View) {
		claim := trace.Name(volume.Spec.ClaimRef.Namespace, volume.Spec.ClaimRef.Name)
		if !DiskGone(s.View, volume) && !slices.Contains(f.Vacant, claim) {
			first = first.Then(kubecmd.Retain(volume))
		}
	}
	if len(first) == 0 || !c.Typed() {
		return
	}
	c.Fix = fix.Typed(first).Then(c.Fix)
	*c = c.WithRemarks(Remark{Text: "Retain saves the old data: delete the released PV and its disk when you no longer need them"})
}

// Both returns the fix that does two, one after the other. f has the files that they apply.
func Both(s *Snapshot, f *Finding, first, second Cure) Cure {
	for _, c := range []*Cure{&first, &second} {
		keepData(s, f, c)
		Address(s, f, c)
		c.Retype(c.Shell().In(cmp.Or(c.In, s.Here())))
	}
	return first.With(second)
}
