package command

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
)

// readOnly parses a kubectl command that changes nothing. Other lines, also invalid ones, are left to Parse.
func (t *parser) readOnly(all []string, saidKubectl bool) (r Request, is bool, err error) {
	all, dry, err := cmdline.CutDryRun(all)
	if err != nil {
		return r, true, worded(err)
	}
	if len(all) == 0 {
		return r, false, nil
	}
	if !saidKubectl && isResource(all, t.scenario.Kinds()) {
		output, _ := cmdline.CutFlag(all, "output")
		r.Word, r.Narrow = "get", output == ""
		r.Kubectl, err = t.kubectlCommand(t.table(all))
		return r, true, err
	}
	if v, _ := verbOf(all); dry != nil && v != nil && !cmdline.Known(all[0]) {
		return r, true, mistake(v.Word+" has no --dry-run", "only kubectl commands have that flag")
	}
	if dry == nil {
		t.files = nil // Parse reads them
	}
	line, _, err := cutLength(strings.Join(all, " "))
	if r.Word = all[0]; err == nil {
		r.Kubectl, err = t.kubectlCommand(line)
	}
	if dry != nil && !cmdline.ReadOnly(r.Kubectl.Do) {
		dry.Of = r.Kubectl.Do
		r.Kubectl.Do, r.Kubectl.Line = *dry, r.Kubectl.Line+" --dry-run"
	}
	if !cmdline.ReadOnly(r.Kubectl.Do) {
		return Request{}, false, nil
	}
	return r, true, err
}

// subject returns the object that a question names, or else the selected one.
func (t *parser) subject(all []string, selected inspect.Thing) (inspect.Thing, error) {
	about, err := t.thing(withoutFlags(all[1:]), namespaceFlag(all), selected)
	if err == nil && !describe.Known(about.Kind) {
		err = mistake(all[0]+" needs a name", words.OneOf(prefixed(all[0]+" ", t.subjects(all[0]))))
	}
	return about, err
}

// isAboutAll reports whether a question says all, or has neither a name nor a selection.
func isAboutAll(all []string, selected inspect.Thing) bool {
	named := withoutFlags(all[1:])
	return slices.Equal(named, []string{"all"}) || len(named) == 0 && selected.Kind == ""
}

func (t *parser) why(all []string, selected inspect.Thing) (r Request, err error) {
	if !isAboutAll(all, selected) {
		r.About, err = t.subject(all, selected)
	}
	return r, err
}

func (t *parser) describe(all []string, selected inspect.Thing) (r Request, err error) {
	about, err := t.subject(all, selected)
	if err == nil {
		return Request{About: about, Kubectl: describe.Describing(about)}, nil
	}
	named := withoutFlags(all[1:])
	if errors.As(err, new(*Ambiguous)) || len(named) == 0 {
		return r, err
	}
	command, wrong := t.kubectlCommand(strings.Join(all, " "))
	if wrong != nil && !isResource(named[:1], t.scenario.Kinds()) {
		return r, err // most likely a misspelled name
	}
	if get, is := command.Do.(cmdline.Get); is {
		wrong = t.exist(get.Objects)
	}
	return Request{Kubectl: command}, wrong
}

// events parses the question about one thing's Events, or else turns kubectl events into a get.
func (t *parser) events(all []string, selected inspect.Thing) (r Request, err error) {
	about, all := cmdline.CutFlag(all, "for")
	types, all := cmdline.CutFlag(all, "types")
	output, all := cmdline.CutFlag(all, "output")
	everywhere := slices.Contains(all, "-A") || slices.Contains(all, "--all-namespaces")
	if about != "" {
		all = append(all, about)
	}
	hasOptions := types != "" || output != ""
	if len(all) > 1 || hasOptions || !describe.Known(selected.Kind) {
		selected = inspect.Thing{}
	}
	var fields []string
	namespace := namespaceFlag(all)
	if isAboutAll(all, selected) {
		everywhere = everywhere || namespace == "" && slices.Contains(all, "all") && t.hasNamespaces()
	} else if thing, err := t.subject(all, selected); err == nil && !hasOptions {
		return Request{About: thing}, nil
	} else {
		named := withoutFlags(all[1:])
		if namespace != "" {
			named = append(named, "-n", namespace)
		}
		ref, wrong := t.object(named)
		if wrong != nil {
			return r, cmp.Or(err, wrong)
		}
		namespace = ref.Namespace
		fields = []string{"involvedObject.kind=" + ref.Kind.String(), "involvedObject.name=" + ref.Name}
	}
	switch strings.ToLower(types) {
	case "warning":
		fields = append(fields, "type="+corev1.EventTypeWarning)
	case "normal":
		fields = append(fields, "type="+corev1.EventTypeNormal)
	case "", "normal,warning", "warning,normal":
	default:
		return r, mistake(words.Quoted(types)+" is not a type of Event", "use Normal or Warning")
	}
	get := []string{"get", "events", byTime}
	for _, flag := range [][2]string{{"--field-selector", strings.Join(fields, ",")}, {"-n", namespace}, {"-o", output}} {
		if flag[1] != "" {
			get = append(get, flag[:]...)
		}
	}
	if everywhere {
		get = append(get, "-A")
	}
	r.Kubectl, err = t.kubectlCommand(strings.Join(get, " "))
	return r, err
}

// object returns the one object, of any kind, that words name as they would after get.
func (t *parser) object(named []string) (ref describe.Ref, err error) {
	command, err := t.kubectlCommand("get " + strings.Join(named, " "))
	if err != nil {
		return ref, err
	}
	get := command.Do.(cmdline.Get)
	if len(get.Names) != 1 {
		return ref, mistake("this command needs exactly one object", "name it as KIND NAME")
	}
	ref.Kind, _ = kinds.Named(get.Names[0].Kind)
	if ref.Name = get.Names[0].Name; ref.Kind.Namespaced() {
		ref.Namespace = cmp.Or(get.Namespace, corev1.NamespaceDefault)
	}
	return ref, t.exist(get.Objects)
}

func (t *parser) logs(all []string, selected inspect.Thing) (r Request, err error) {
	if r.Logs, err = logOptions(all); err != nil || r.Logs.Selector != nil {
		return r, err
	}
	if r.About, err = t.subject(all, selected); err != nil || r.About.Kind == "pod" {
		return r, err
	}
	for _, pod := range podsOf(t.scene) { // for a StatefulSet, kubectl picks one of its pods
		if r.About == (inspect.Thing{Kind: "statefulset", Name: trace.Name(pod.Namespace, pod.Set)}) {
			r.About = inspect.Thing{Kind: "pod", Name: trace.Name(pod.Namespace, pod.Name)}
			return r, nil
		}
	}
	return r, mistake("only pods have logs", words.OneOf(prefixed("logs ", t.pods())))
}

func logOptions(all []string) (o describe.LogOptions, err error) {
	o.Previous = slices.Contains(all, "-p") || slices.Contains(all, "--previous")
	if tail, _ := cmdline.CutFlag(all, "tail"); tail != "" && tail != "-1" {
		lines, err := strconv.Atoi(tail)
		if err != nil || lines < 0 {
			return o, mistake(words.Quoted(tail)+" is not a number of lines", "write it like --tail=20")
		}
		o.Tail = &lines
	}
	if since, _ := cmdline.CutFlag(all, "since"); since != "" {
		if o.Since, err = time.ParseDuration(since); err != nil || o.Since < 0 {
			return o, mistake(words.Quoted(since)+" is not a duration", "write it like --since=5m")
		}
	}
	if selector, _ := cmdline.CutFlag(all, "selector"); selector != "" {
		o.Namespace = cmp.Or(namespaceFlag(all), corev1.NamespaceDefault)
		if o.Selector, err = labels.Parse(strings.Trim(selector, `"'`)); err != nil {
			return o, mistake(words.Quoted(selector)+" is not a selector", "write it like -l app=mysql")
		}
	}
	return o, nil
}
