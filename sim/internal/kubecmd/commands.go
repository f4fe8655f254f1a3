package kubecmd

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// Objects is what a command is about. Its methods return the commands.
type Objects cmdline.Objects

// On names one object.
func On(obj store.Object) Objects { return Named(store.KindOf(obj), obj.GetNamespace(), obj.GetName()) }

// Named names objects of one kind, which need not exist.
func Named(kind store.Kind, namespace string, names ...string) (o Objects) {
	if named(namespace) {
		o.Namespace = namespace
	}
	for _, name := range names {
		o.Names = append(o.Names, cmdline.Name{Kind: kind.FullName(), Name: name})
	}
	return o
}

// Nodes names nodes.
func Nodes(names ...string) Objects { return Named(store.Node, "", names...) }

// DeleteFlag is a flag of kubectl delete.
type DeleteFlag func(*cmdline.Delete)

// Orphan keeps what the object owns.
func Orphan(d *cmdline.Delete) { d.Cascade = "orphan" }

// Foreground deletes what the object owns first.
func Foreground(d *cmdline.Delete) { d.Cascade = "foreground" }

// NoWait does not wait until the object is gone.
func NoWait(d *cmdline.Delete) { d.Wait = false }

// Force removes a pod without a word from its kubelet.
func Force(d *cmdline.Delete) { d.Force, d.GracePeriod = true, new(int64(0)) }

// IfThere succeeds if the object is gone already.
func IfThere(d *cmdline.Delete) { d.IgnoreNotFound = true }

// Delete is kubectl delete.
func (o Objects) Delete(flags ...DeleteFlag) Line {
	d := cmdline.Delete{Objects: cmdline.Objects(o), Cascade: "background", Wait: true}
	for _, flag := range flags {
		flag(&d)
	}
	return Of(d)
}

func (o Objects) patch(kind, document string) cmdline.Patch {
	document = strings.ReplaceAll(document, "'", `\u0027`) // which would end the shell's word
	return cmdline.Patch{Objects: cmdline.Objects(o), Type: kind, Document: []byte(document)}
}

// Patch is kubectl patch with a strategic merge patch in JSON.
func (o Objects) Patch(document string) Line { return Of(o.patch("strategic", document)) }

// Merge is kubectl patch with a JSON merge patch.
func (o Objects) Merge(document string) Line { return Of(o.patch("merge", document)) }

// Edit is kubectl patch with the operations of a JSON patch.
func (o Objects) Edit(operations ...string) Line {
	return Of(o.patch("json", "["+strings.Join(operations, ",")+"]"))
}

// Resize is Patch for the subresource resize of a pod.
func (o Objects) Resize(document string) Line {
	p := o.patch("strategic", document)
	p.Resize = true
	return Of(p)
}

// Scale is kubectl scale.
func (o Objects) Scale(replicas int) Line {
	return Of(cmdline.Scale{Objects: cmdline.Objects(o), Replicas: int32(replicas), Current: -1})
}

// Undo is kubectl rollout undo. The revision 0 is the previous one.
func (o Objects) Undo(revision int64) Line {
	return Of(cmdline.Rollout{Objects: cmdline.Objects(o), Verb: "undo", Revision: revision, Watch: true})
}

// Label sets labels, whether they exist or not.
func (o Objects) Label(pairs ...cmdline.Pair) Line {
	return Of(cmdline.Label{Objects: cmdline.Objects(o), Set: pairs, Overwrite: true})
}

// Annotate sets an annotation, whether it exists or not.
func (o Objects) Annotate(key, value string) Line {
	return Of(cmdline.Label{Objects: cmdline.Objects(o), Annotate: true, Set: []cmdline.Pair{{Key: key, Value: value}}, Overwrite: true})
}

// Unannotate removes an annotation.
func (o Objects) Unannotate(key string) Line {
	return Of(cmdline.Label{Objects: cmdline.Objects(o), Annotate: true, Remove: []string{key}})
}

// OutOfService gives nodes the taint that says that their machines are off.
func (o Objects) OutOfService() Line {
	taint := cmdline.TaintSpec{Key: corev1.TaintNodeOutOfService, Value: "nodeshutdown", Effect: string(corev1.TaintEffectNoExecute)}
	return Of(cmdline.Taint{Objects: cmdline.Objects(o), Add: []cmdline.TaintSpec{taint}})
}

// Untaint removes a taint from nodes.
func (o Objects) Untaint(t *corev1.Taint) Line {
	return Of(cmdline.Taint{Objects: cmdline.Objects(o), Remove: []cmdline.TaintSpec{{Key: t.Key, Effect: string(t.Effect)}}})
}

// Cordon is kubectl cordon.
func (o Objects) Cordon() Line { return Of(cmdline.Cordon{Objects: cmdline.Objects(o)}) }

// Uncordon is kubectl uncordon.
func (o Objects) Uncordon() Line { return Of(cmdline.Cordon{Objects: cmdline.Objects(o), Off: true}) }

// The timeouts of Wait: kubectl's own, and one for what may be slow.
const (
	Briefly   = 30 * time.Second
	Patiently = 10 * time.Minute
)

// What Wait waits for.
var (
	Created = cmdline.Condition{Kind: "create"}
	Deleted = cmdline.Condition{Kind: "delete"}
	Ready   = cmdline.Condition{Kind: "condition", Name: "Ready", Value: "true"}
)

// Has is the condition that a field has a value.
func Has(value string, path ...string) cmdline.Condition {
	return cmdline.Condition{Kind: "jsonpath", Path: path, Value: value}
}

// Wait is kubectl wait.
func (o Objects) Wait(timeout time.Duration, conditions ...cmdline.Condition) Line {
	return Of(cmdline.Wait{Objects: cmdline.Objects(o), For: conditions, Timeout: timeout})
}

// Apply is kubectl apply.
func Apply(file string) Line { return Of(cmdline.Apply{Verb: "apply", Files: []string{file}}) }

// Create is kubectl create with a file.
func Create(file string) Line { return Of(cmdline.Apply{Verb: "create", Files: []string{file}}) }

// Replace is kubectl replace.
func Replace(file string) Line { return Of(cmdline.Apply{Verb: "replace", Files: []string{file}}) }

// CreateJob creates a Job from a CronJob.
func (o Objects) CreateJob(name string) Line {
	return Of(cmdline.CreateJob{Namespace: o.Namespace, Name: name, From: o.Names[0].Name})
}

// Describe is kubectl describe, which changes nothing and so is never tried.
func (o Objects) Describe() Line {
	return Line{{other: &other{verb: "describe " + kindWord(o.Names[0].Kind), name: o.Names[0].Name, namespace: o.Namespace}}}
}

// Save writes an object to a file.
func (o Objects) Save(file string) Line {
	return Line{{other: &other{verb: "get " + kindWord(o.Names[0].Kind), name: o.Names[0].Name, namespace: o.Namespace, rest: " -o yaml", into: file}}}
}

// Check fails unless a file exists and has valid objects. It creates nothing.
func Check(file string) Line {
	return Line{{other: &other{verb: "create --dry-run=client -f", name: file, local: true}}}
}

// PatchFile writes the object of one file to another, changed by a strategic merge patch in JSON.
func PatchFile(from, document, to string) Line {
	rest := " -p '" + string(Objects{}.patch("strategic", document).Document) + "' -o yaml"
	return Line{{other: &other{verb: "patch --local -f", name: from, rest: rest, into: to, local: true}}}
}

// Logs is kubectl logs for a container of a pod; "" is its default one.
func (o Objects) Logs(container string) Line {
	return Line{{other: &other{verb: "logs", name: o.Names[0].Name, namespace: o.Namespace, rest: containerFlag(container)}}}
}

// SetImage is kubectl set image, with a gap for the reader to fill.
func (o Objects) SetImage(container string) Line {
	name := kindWord(o.Names[0].Kind) + "/" + o.Names[0].Name
	return Line{{other: &other{verb: "set image", name: name, namespace: o.Namespace, rest: " " + quote(container+"=IMAGE")}}}
}

// Exec runs a script in a container of a pod, and writes its output to a file.
func (o Objects) Exec(container, script, file string) Line {
	return Line{{other: &other{verb: "exec", name: o.Names[0].Name, namespace: o.Namespace, rest: containerFlag(container),
		inside: "sh -c " + quote(script), into: file}}}
}

func containerFlag(name string) string { return flag(name != "", "-c "+quote(name)) }

// EditLastApplied is kubectl apply edit-last-applied.
func (o Objects) EditLastApplied() Line {
	name := kindWord(o.Names[0].Kind) + "/" + o.Names[0].Name
	return Line{{other: &other{verb: "apply edit-last-applied", name: name, namespace: o.Namespace}}}
}
