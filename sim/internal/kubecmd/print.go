package kubecmd

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
)

// String returns the line for a shell.
func (l Line) String() string { return strings.Join(l.Strings(), " && ") }

// Strings returns each command for a shell.
func (l Line) Strings() (all []string) {
	for _, c := range l {
		all = append(all, c.String())
	}
	return all
}

// String returns the command for a shell.
func (c Command) String() string {
	kubectl := cmdline.Program(c.Context) + " "
	if cmdline.Context(c.written) != "" {
		kubectl = "kubectl "
	}
	if c.looksUp {
		return c.withLookup(kubectl)
	}
	if c.other != nil {
		return c.other.print(kubectl, c.defaultFlag())
	}
	return kubectl + c.arguments()
}

// Prefix returns how commands for a context and a namespace begin, for a runbook to complete. Either may be "".
func Prefix(context, namespace string) string {
	return cmdline.Program(context) + flag(namespace != "", "-n "+quote(namespace))
}

// quote returns a text as one word for a shell. A dump can have names that no API server would accept.
func quote(word string) string { return cmdline.Line([]string{word}) }

// defaultFlag is the flag that InDefault has added, or "".
func (c Command) defaultFlag() string { return flag(c.inDefault, "-n "+metav1.NamespaceDefault) }

// arguments is a simulated command as a step of a scenario has it.
func (c Command) arguments() string {
	if c.written != "" {
		return strings.TrimPrefix(c.written, "kubectl ") + c.defaultFlag()
	}
	if c.keeps != nil { // only its lookup has a namespace
		return printed(c.Do)
	}
	return printed(c.Do) + c.defaultFlag()
}

// printed has the flags that the constructors of this package set.
func printed(command cmdline.Command) string {
	switch do := command.(type) {
	case cmdline.Apply:
		return do.Verb + " -f " + quote(do.Files[0]) + namespaceFlag(do.Namespace)
	case cmdline.CreateJob:
		return "create job " + quote(do.Name) + " --from=cronjob/" + quote(do.From) + namespaceFlag(do.Namespace)
	case cmdline.Delete:
		return "delete " + objects(do.Objects, " ") + flag(do.Cascade != "background", "--cascade="+do.Cascade) + flag(!do.Wait, "--wait=false") +
			flag(do.Force, "--grace-period=0 --force") + flag(do.IgnoreNotFound, "--ignore-not-found")
	case cmdline.Patch:
		return "patch " + objects(do.Objects, " ") + flag(do.Type != "strategic", "--type="+do.Type) + flag(do.Resize, "--subresource=resize") +
			" -p '" + string(do.Document) + "'"
	case cmdline.Scale:
		return fmt.Sprintf("scale %s --replicas=%d", objects(do.Objects, " "), do.Replicas)
	case cmdline.Rollout:
		return "rollout " + do.Verb + " " + objects(do.Objects, "/") + flag(do.Revision > 0, fmt.Sprintf("--to-revision=%d", do.Revision))
	case cmdline.Label:
		return label(do)
	case cmdline.Taint:
		return taint(do)
	case cmdline.Cordon:
		if do.Off {
			return "uncordon " + names(do.Objects)
		}
		return "cordon " + names(do.Objects)
	case cmdline.Wait:
		return wait(do)
	}
	panic(fmt.Sprintf("no constructor makes a %T", command))
}

func label(do cmdline.Label) string {
	text := "label "
	if do.Annotate {
		text = "annotate "
	}
	text += objects(do.Objects, " ")
	for _, pair := range do.Set {
		text += " " + quote(pair.Key+"="+pair.Value)
	}
	for _, key := range do.Remove {
		text += " " + quote(key+"-")
	}
	return text + flag(do.Overwrite, "--overwrite")
}

func taint(do cmdline.Taint) string {
	text := "taint nodes " + names(do.Objects)
	for _, t := range do.Add {
		text += " " + t.Key + "=" + t.Value + ":" + t.Effect
	}
	for _, t := range do.Remove {
		text += " " + quote(t.Key+":"+t.Effect+"-")
	}
	return text
}

func wait(do cmdline.Wait) string {
	text := "wait " + objects(do.Objects, " ")
	for _, c := range do.For {
		switch text += " --for=" + c.Kind; {
		case c.Path != nil:
			text += "=" + jsonPath(c.Path) + "=" + quote(c.Value)
		case c.Name != "":
			text += "=" + c.Name
		}
	}
	timeout := do.Timeout.String()
	if do.Timeout%time.Minute == 0 {
		timeout = fmt.Sprintf("%dm", do.Timeout/time.Minute)
	}
	return text + flag(do.Timeout != Briefly, "--timeout="+timeout)
}

func jsonPath(steps []string) (path string) {
	for _, step := range steps {
		path += "." + strings.ReplaceAll(step, ".", `\.`)
	}
	if strings.Contains(path, `\`) { // which the shell would take away
		return "'{" + path + "}'"
	}
	return "{" + path + "}"
}

func (o *other) print(kubectl, inDefault string) string {
	return kubectl + o.verb + " " + quote(o.name) + namespaceFlag(o.namespace) + o.rest + inDefault +
		flag(o.inside != "", "-- "+o.inside) + flag(o.into != "", "> "+quote(o.into))
}

// objects names objects of one kind, with a separator after the kind.
func objects(o cmdline.Objects, separator string) string {
	return kindWord(o.Names[0].Kind) + separator + names(o) + namespaceFlag(o.Namespace)
}

func names(o cmdline.Objects) string {
	var all []string
	for _, n := range o.Names {
		all = append(all, quote(n.Name))
	}
	return strings.Join(all, " ")
}

// kindWord is what people type for a kind.
func kindWord(kind string) string {
	switch kind {
	case "PersistentVolumeClaim":
		return "pvc"
	case "PersistentVolume":
		return "pv"
	case "PodDisruptionBudget":
		return "pdb"
	}
	return strings.ToLower(kind)
}

func namespaceFlag(namespace string) string { return flag(named(namespace), "-n "+quote(namespace)) }

func flag(set bool, text string) string {
	if set {
		return " " + text
	}
	return ""
}
