package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/internal/kubecmd"
)

// IsObject reports whether YAML is an object of its own, rather than fields of one.
func IsObject(yaml string) bool {
	return strings.HasPrefix(yaml, "apiVersion: ") && strings.Contains(yaml, "\nkind: ")
}

// Replaced is the object of the manifests in whose place one is to stand that is written as YAML; is reports whether there is one.
func (t *Tip) Replaced(objects []scenarios.Manifest, text string) (there scenarios.Manifest, is bool) {
	var object struct {
		Kind     string
		Metadata struct{ Name, Namespace string }
	}
	if err := readAdvice(text, &object); err != nil {
		return there, false
	}
	called := func(m scenarios.Manifest) bool {
		return m.Object.GetObjectKind().GroupVersionKind().Kind == object.Kind && m.Object.GetName() == object.Metadata.Name
	}
	if called(t.In) { // it may get another namespace
		return t.In, true
	}
	at := slices.IndexFunc(objects, func(m scenarios.Manifest) bool {
		space := m.Object.GetNamespace()
		return called(m) && (space == "" || space == cmp.Or(object.Metadata.Namespace, t.Set.Namespace))
	})
	if at < 0 {
		return there, false
	}
	return objects[at], true
}

// Writes reports whether there is something to write, rather than only something to know.
func (t *Tip) Writes() bool { return t.YAML != "" || t.gone || t.elsewhere.into != "" }

// Triable reports whether the drills can be run as if the advice were followed.
func (t *Tip) Triable() bool { return t.Writes() || t.Supposes != "" }

// Alone reports whether advice is about what runs beside the sets, or about one container of a pod and its time to end, without its volumes and other objects: it holds however many pods
// there are, and wherever their data is.
func (t *Tip) Alone() bool {
	if _, is := t.In.Object.(*appsv1.StatefulSet); !is {
		return templateOf(t.In.Object) != nil
	}
	own := strings.HasPrefix(t.Path, PodSpec+".containers[") || t.Path == PodSpec+".terminationGracePeriodSeconds"
	return own && !t.mounts() && t.elsewhere.into == "" && t.with == nil && !strings.Contains(t.YAML, "\n---\n")
}

// remark finds what the YAML of a piece of advice says to its reader.
var remark = lazy.Regexp(` {4}# .*`)

// beside is what else to write, as comments, because it belongs elsewhere.
func (t *Tip) beside() (text string) {
	for i := range t.with {
		also := &t.with[i]
		if also.YAML == "" && strings.Contains(t.What, also.What) {
			continue
		}
		into := also.place()
		if also.Object != t.Object {
			into += " of " + also.Object
		}
		where := "in " + into
		if IsObject(also.YAML) {
			where = "as a separate object"
		}
		for _, line := range words.Lines("# ", "and "+where+", because "+also.What+":", 78) {
			text += "\n" + line
		}
		fields := also.YAML
		if also.drop == nil { // else a remark says what has to go
			fields = unremarked(fields)
		}
		text += commented(also.marked(also.place(), fields))
	}
	return text
}

// commented returns fields as the further lines of a comment.
func commented(fields string) (text string) {
	for line := range strings.SplitSeq(fields, "\n") {
		text += "\n#   " + line
	}
	return text
}

// owned are the fields of a pod whose volumes belong to a group, and so do its processes.
func owned(s *Set, group int64) string {
	return "securityContext:\n  " + strings.Join(ownership(s, group), "\n  ")
}

func ownership(s *Set, group int64) []string {
	fields := []string{fmt.Sprintf("fsGroup: %d", group)}
	if program := ProgramOf(MainContainer(s)); program != nil && program.Profile.Setting(fact.PrivateFile) != nil {
		fields = append(fields, keepsMode)
	}
	return fields
}

// lasting are the fields of a set that an update may not change (pkg/apis/apps/validation/validation.go:ValidateStatefulSetUpdate).
var lasting = []string{"podManagementPolicy", "selector", "serviceName", "volumeClaimTemplates"}

// Lasting returns the field that the API server does not let the advice change in a set that exists; "" if it changes none of them.
func (t *Tip) Lasting() string {
	if !strings.HasPrefix(t.Object, "StatefulSet ") || t.Path == "apiVersion" { // a set that exists has these fields already
		return ""
	}
	fields, _, _ := strings.Cut(t.YAML, "\n---\n")
	if t.place() != "spec" {
		fields = ""
	}
	if t.elsewhere.into == "spec" {
		fields += "\n" + t.elsewhere.fields
	}
	for line := range strings.SplitSeq(fields, "\n") {
		key, value, _ := strings.Cut(line, ":")
		if key == "serviceName" && strings.TrimSpace(value) == t.Set.Spec.ServiceName {
			continue // only the Service is new
		}
		if slices.Contains(lasting, key) {
			return key
		}
	}
	return ""
}

// Anew says how to make a change that the API server refuses for an object that exists: the command that takes the object away, and around it what else to know,
// as sentences. Both are "" if the change is made in place.
func (t *Tip) Anew() (how, command string) {
	if class, is := t.In.Object.(*storagev1.StorageClass); is { // pkg/apis/storage/validation/validation.go:ValidateStorageClassUpdate
		return "An existing class cannot be changed in place: delete it and apply it again. Its volumes are not affected.",
			kubecmd.On(class).Delete().About(t.In).String()
	}
	field := t.Lasting()
	if field == "" {
		return "", ""
	}
	const running = "Its pods keep running."
	how = "An existing set cannot be changed in place here: delete only the set and apply it again. "
	if t.In.MadeBy != "" {
		how = "An existing set cannot be changed in place here: apply your change first, then delete only the set, which the operator creates again. "
	}
	switch field {
	case "volumeClaimTemplates": // the controller would add the volume to a pod that runs, which the API server refuses (pkg/controller/statefulset/stateful_pod_control.go:UpdateStatefulPod)
		how += t.deleting()
	case "serviceName":
		how += running + " They get their DNS names when they are replaced, for example by kubectl rollout restart."
	default:
		how += running
	}
	namespace, name := t.Set.Manifest.Said()
	command = kubecmd.Named(store.StatefulSet, namespace, name).Delete(kubecmd.Orphan).About(t.Set.Manifest).String()
	if _, save := t.Save(); save != "" {
		command = kubecmd.Link(cmdline.Line([]string{"test", "-s", t.dumpFile()})) + " " + command
	}
	return how, command
}

// place is the mapping that takes the fields.
func (t *Tip) place() string {
	if t.Into != "" {
		return t.Into
	}
	return t.Path[:max(strings.LastIndex(t.Path, "."), 0)]
}

// Placed is what to write, with the mappings around it as far as they are no spec or container: a field such as terminationGracePeriodSeconds may stand
// in several places.
func (t *Tip) Placed() string { return t.placed(t.andIn()) }

// placed is Placed, with a comment about what belongs elsewhere in the object.
func (t *Tip) placed(elsewhere string) string {
	fields, rest, more := strings.Cut(t.YAML, "\n---\n")
	if t.gone || IsObject(fields) {
		return t.YAML
	}
	if t.lines != "" && fields != "" {
		return strings.TrimSpace(t.lines) + t.beside()
	}
	if fields == "" { // nothing is to be written there
		return strings.TrimPrefix(t.beside(), "\n")
	}
	fields = t.marked(t.wrapped(fields))
	fields += elsewhere
	if t.group != 0 {
		fields += "\n# and in the pod spec, so that the server can write there:\n#   securityContext: {" + strings.Join(ownership(t.Set, t.group), ", ") + "}"
		if t.stands(PodSpec, "securityContext") {
			fields += "    # edit the existing one"
		}
	}
	fields += t.beside()
	if more {
		fields += "\n---\n" + rest
	}
	return fields
}

// andIn is what has to be written elsewhere in the object, as a comment; "" if the YAML says it.
func (t *Tip) andIn() string {
	if t.also == "" {
		return ""
	}
	return "\n# and in " + t.also + ":" + commented(t.marked(t.elsewhere.into, t.elsewhere.fields))
}

// Apart returns the placed fields, and separately the field without which they do harm. path is "" if there is none.
func (t *Tip) Apart() (rest, path, field string) {
	if !t.apart || t.also == "" {
		return "", "", ""
	}
	key, _, _ := strings.Cut(t.elsewhere.fields, ":")
	rest, _, _ = strings.Cut(t.placed(""), "\n---\n")
	return rest, t.elsewhere.into + "." + key, t.elsewhere.fields
}

// wrapped are fields with the mappings around them, and the mapping that takes these.
func (t *Tip) wrapped(fields string) (into, with string) {
	around := strings.Split(t.place(), ".")
	for last := len(around) - 1; last >= 0 && around[last] != "" && around[last] != "spec" && !strings.HasSuffix(around[last], "]"); last-- {
		fields = around[last] + ":\n" + Indented(fields)
		around = around[:last]
	}
	return strings.Join(around, "."), fields
}

// Goes is the field at whose position the first of what is to be written goes, and into is that which takes it, or else what the advice is about.
func (t *Tip) Goes() (at, into string) {
	fields, _, _ := strings.Cut(t.YAML, "\n---\n")
	if fields == "" || t.gone || IsObject(fields) {
		return t.Path, t.Path
	}
	around, text := t.wrapped(fields)
	key, _, _ := strings.Cut(text, ":")
	beside, is := strings.CutPrefix(t.Path, around+".")
	switch own := around + "." + key; {
	case strings.HasPrefix(t.Path, own):
	case t.drop == nil && t.stands(around, key):
		return own, own
	case is && strings.ContainsAny(beside, ".["): // below another field of the same mapping
		return around + "." + beside[:strings.IndexAny(beside, ".[")], around
	}
	return t.Path, t.Path
}

// marked says of each field that the file has already where it goes.
func (t *Tip) marked(into, fields string) string {
	lines := strings.Split(fields, "\n")
	for i, line := range lines {
		key, value, is := strings.Cut(line, ":")
		if !is || strings.Trim(key, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" || strings.Contains(value, "#") || !t.stands(into, key) {
			continue
		}
		below := lines[i+1:]
		if end := slices.IndexFunc(below, func(line string) bool { return !strings.HasPrefix(line, " ") }); end >= 0 {
			below = below[:end]
		}
		where := "edit the existing one"
		switch entries := strings.Join(below, "\n"); {
		case value != "" && (key != "args" && key != "command" || !strings.HasPrefix(value, " [")), value == "" && below == nil:
			continue
		case value != "" || slices.Contains(t.whole, key):
			where = "in place of the existing one"
		case strings.HasPrefix(strings.TrimLeft(entries, " "), "- "):
			where = "in the existing list"
			if name := t.given(entries); key == "env" && name != "" {
				where = "in place of the " + name + " that you have now"
			}
		}
		lines[i] += "    # " + where
	}
	return strings.Join(lines, "\n")
}

// stands reports whether the file has a field already, so a second one would be a mistake: the position of one that is missing is that of its parent.
func (t *Tip) stands(parent, key string) bool {
	return t.In.At(parent+"."+key) != t.In.At(parent)
}

func Indented(text string) string { return "  " + strings.ReplaceAll(text, "\n", "\n  ") }
