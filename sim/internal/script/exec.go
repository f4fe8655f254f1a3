package script

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
)

// inside is the container in which a command runs that another one has started with "kubectl exec". Files stay those of the script.
type inside struct {
	ip, image string
	deaf      bool // it gets no input, since kubectl passes none on without -i
}

// changes are commands of kubectl that would change the cluster.
var changes = []string{"scale", "delete", "apply", "create", "patch", "replace", "rollout", "annotate", "label", "set"}

// kubectl runs a command in another pod, if that is what it is to do.
func kubectl(c *call) {
	words := append([]string{c.name}, c.args...)
	if e := executed(words); e != nil {
		c.exec(e)
		return
	}
	at := slices.IndexFunc(c.args, func(a string) bool { return a == "cp" || slices.Contains(changes, a) })
	switch {
	case at < 0:
		c.session.guess, c.session.out[1].unknown = true, true
	case c.args[at] == "cp":
		c.copyBetween(c.args[at+1:])
		return
	default:
		c.skipped("kubectl " + strings.Join(c.args, " ") + " has no effect: scripts in containers do not change the cluster here")
	}
	c.done(stream{}, 0)
}

// exec runs a command in a container of another pod.
func (c *call) exec(e *execution) {
	switch {
	case len(e.command) == 0:
		c.fail(1, "error: you must specify at least one command for the container")
		return
	case c.open && (e.target == "" || strings.HasSuffix(e.target, "/")) && c.p.uses(e.command, databaseTools):
		c.unseen(trace.VerbDump, "its script looks up the pod for kubectl exec, which is not simulated; write the pod's name")
		return
	}
	if e.namespace == "" {
		e.namespace = c.p.Self().Pod.Namespace
	}
	c.p.Call("kubectl exec", func(api *store.Client) func() {
		pod := podOf(api.View(), e.namespace, e.target)
		return func() {
			if pod == nil || pod.Status.PodIP == "" {
				c.fail(1, "Error from server (NotFound): pods \""+e.target+"\" not found")
				return
			}
			before, done := c.session.within, c.done
			c.session.within = &inside{pod.Status.PodIP, pod.Spec.Containers[0].Image, !e.reads}
			c.done = func(out stream, status int) {
				c.session.within = before
				done(out, status)
			}
			c.name, c.args, c.started = e.command[0], e.command[1:], true
			if !e.reads {
				c.in, c.from = stream{}, ""
			}
			c.p.spend(len(c.args), shell.Element)
			c.step(c.run)
		}
	})
}

// execution is what "kubectl exec" is told.
type execution struct {
	namespace, target string
	command           []string
	reads             bool // with -i the command reads what kubectl reads
}

// executed reads the words of "kubectl exec". It returns nil for other commands.
func executed(words []string) *execution {
	at := slices.Index(words, "exec")
	if path.Base(words[0]) != "kubectl" || at < 0 {
		return nil
	}
	e := &execution{}
	for i := 1; i < len(words); i++ {
		switch a := words[i]; {
		case i == at:
		case a == "--":
			e.command = words[i+1:]
			return e
		case a == "-n" || a == "--namespace":
			if i++; i < len(words) {
				e.namespace = words[i]
			}
		case strings.HasPrefix(a, "--namespace="):
			e.namespace = a[len("--namespace="):]
		case a == "-c" || a == "--container":
			i++
		case a == "--stdin" || len(a) > 1 && a[0] == '-' && a[1] != '-' && strings.Contains(a, "i"):
			e.reads = true
		case strings.HasPrefix(a, "-"):
		case e.target == "":
			e.target = a
		default: // the form without "--" is old
			e.command = words[i:]
			return e
		}
	}
	return e
}

// podOf returns the pod that "kubectl exec" means: POD, pod/POD, or the first one of sts/NAME and deploy/NAME.
func podOf(view *store.View, namespace, target string) *corev1.Pod {
	kind, name := path.Split(target)
	if kind == "" || strings.HasPrefix(kind, "po") {
		pod, _ := store.Get[*corev1.Pod](view, namespace, name)
		return pod
	}
	for pod := range store.In[*corev1.Pod](view, namespace) {
		if strings.HasPrefix(pod.Name, name+"-") && pod.Status.Phase == corev1.PodRunning {
			return pod
		}
	}
	return nil
}

// copyBetween is "kubectl cp". What a script writes in another pod is among its own files here.
func (c *call) copyBetween(args []string) {
	c.name, c.args = "cp", nil
	for _, a := range operands(args) {
		if pod, file, is := strings.Cut(a, ":"); is && !strings.HasPrefix(pod, "/") {
			a = file
		}
		c.args = append(c.args, a)
	}
	copyFile(c)
}
