package parser

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// foresee reads the files that the steps' commands name, and records the pods and sets that the commands will create, since other parts of
// the scenario may refer to them. Errors in a command are reported when its step is read.
func (r *reader) foresee(n *source.Node) {
	if n == nil || n.Kind != source.Sequence {
		return
	}
	for _, item := range n.Values {
		leave := r.enter(cmp.Or(cmdline.Context(item.TextAt("kubectl")), item.TextAt("in"), r.scenario.Here))
		r.foreseeStep(item)
		leave()
	}
}

func (r *reader) foreseeStep(item *source.Node) {
	r.foresee(item.Get("sequence"))
	r.foresee(item.Get("parallel"))
	r.known.joins(item)
	if v := item.Get("request"); v != nil {
		r.foreseeRequest(v)
	}
	v := item.Get("kubectl")
	if v == nil {
		return
	}
	do, err := cmdline.ParseIn(v.Text, slices.Concat(r.Custom.Derived, r.Custom.Defined))
	if err != nil {
		return
	}
	for _, file := range cmdline.Files(do) {
		if _, read := r.named[file]; !read {
			r.named[file] = r.ReadFile(v, file)
		}
		r.foreseeFile(v, do, file)
	}
	r.known.grow(do)
	r.foreseeHub(do)
	r.foreseeMade(v, do)
}

// joins records the nodes that a step adds.
func (k *names) joins(step *source.Node) {
	if v := step.Get("joinNode"); v != nil && v.Kind != source.Mapping {
		k.nodes = append(k.nodes, v.Text)
	} else if v != nil {
		k.nodes = append(k.nodes, v.TextAt("name"))
	}
	k.replaces = k.replaces || step.Get("replaceNodes") != nil || step.Get("autoscale") != nil
}

// successor matches a node that replaces another one, or that an autoscaler adds.
var successor = lazy.Regexp(`^(.+)-(?:v|auto-)[0-9]+$`)

// node checks the name of a node of the cluster, or of one that a step adds.
func (k *names) node(name string) (problem string, cure words.Cure) {
	if m := successor.FindStringSubmatch(name); m != nil && k.replaces && slices.Contains(k.nodes, m[1]) {
		return "", ""
	}
	return k.missing("node", name, k.nodes)
}

// foreseeFile records the objects of a file that a command names, in the command's namespace.
func (r *reader) foreseeFile(n *source.Node, do cmdline.Command, file string) {
	namespace := ""
	switch do := do.(type) {
	case cmdline.Apply:
		namespace = do.Namespace
	case cmdline.Delete:
		namespace = do.Namespace
	}
	for _, m := range r.named[file] {
		if said := m.ExplicitNamespace(); said != "" && namespace != "" && said != namespace {
			r.Wrong(n, fmt.Sprintf("the namespace from the provided object %q does not match the namespace %q. You must pass '--namespace=%s' to perform this operation.",
				said, namespace, said), "-n "+said)
			continue
		}
		home := cmp.Or(namespace, m.Object.GetNamespace())
		if set, is := m.Object.(*appsv1.StatefulSet); is {
			if problem, called := r.known.renamed(cmdline.Name{Kind: "StatefulSet", Name: set.Name}, home); problem != "" && r.known.hasNamesake(home, set.Name) {
				r.Wrong(n, problem, "call it "+called+" in this file, too")
				continue
			}
		}
		r.known.manifest(m, home)
	}
}

// grow records that a step scales up a set. It does not know the number of replicas in a patch.
func (k *names) grow(do cmdline.Command) {
	switch do := do.(type) {
	case cmdline.Scale:
		home := cmp.Or(do.Namespace, "default")
		for _, set := range k.setsOf(do.Objects) {
			k.reaches(home, set, objects.LastOrdinal(k.setNamed(home+"/"+set), &do.Replicas))
		}
	case cmdline.Patch:
		if !bytes.Contains(do.Document, []byte("replicas")) && !bytes.Contains(do.Document, []byte("ordinals")) {
			return
		}
		for _, set := range k.setsOf(do.Objects) {
			k.reaches(cmp.Or(do.Namespace, "default"), set, math.MaxInt)
		}
	}
}

// setsOf returns the sets that a command affects, or may affect.
func (k *names) setsOf(o cmdline.Objects) (sets []string) {
	for _, name := range o.Names {
		if name.Kind == "StatefulSet" && k.sets[name.Name] != nil {
			sets = append(sets, name.Name)
		}
	}
	if slices.Contains(o.Kinds, "StatefulSet") {
		sets = slices.Sorted(maps.Keys(k.sets))
	}
	return sets
}

// kubectl reads a command. One that is expected to fail may refer to objects that do not exist.
func (r *reader) kubectl(n *source.Node, fails bool) lang.Action {
	before := len(r.Problems)
	line := r.Verbatim(n)
	if len(r.Problems) > before {
		return lang.Kubectl{}
	}
	line = r.Secrets.Kubectl(line)
	do, err := cmdline.ParseIn(line, r.scenario.Kinds())
	var wrong *cmdline.Problem
	if errors.As(err, &wrong) {
		r.Wrong(n, wrong.What, wrong.Cure)
		return lang.Kubectl{}
	}
	k := lang.Kubectl{Line: line, Do: do}
	if problem, cure := r.known.kubectl(do); r.context(n, k) && problem != "" && !fails {
		r.Wrong(n, problem, cure)
	}
	for _, file := range cmdline.Files(do) {
		if k.Files == nil {
			k.Files = map[string][]lang.Manifest{}
		}
		k.Files[file] = r.named[file]
	}
	return k
}
