package stuck

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/sim/internal/kubecmd"
)

// MadeFor returns the resource whose real operator has made an object, or nil.
func (s *Snapshot) MadeFor(kind store.Kind, namespace, name string) *operated.Database {
	key := store.Key{Kind: kind, Namespace: cmp.Or(namespace, metav1.NamespaceDefault), Name: name}
	for _, m := range s.Rec.Scenario.Objects {
		if m.MadeFor != nil && store.KeyOf(m.Object) == key {
			return m.MadeFor
		}
	}
	return nil
}

// SetField returns the command that sets a field, such as spec.nodeSets[0].count, of an operator's resource; nil if that is gone.
func SetField(s *Snapshot, at operated.Field, value string) kubecmd.Line {
	kind := kinds.InGroup(path.Dir(at.APIVersion), at.Kind)
	resource, there := s.View.Object(store.Key{Kind: kind, Namespace: at.Namespace, Name: at.Name})
	if !there {
		return nil
	}
	on := kubecmd.Named(kind, resource.GetNamespace(), resource.GetName())
	if strings.Contains(at.Path, "[") { // a merge patch would replace the whole list
		return on.Edit(fmt.Sprintf(`{"op":"add","path":"/%s","value":%s}`, strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(at.Path), value))
	}
	for _, key := range slices.Backward(strings.Split(at.Path, ".")) {
		value = fmt.Sprintf("{%q:%s}", key, value)
	}
	return on.Merge(value)
}

// throughOperator keeps a cure from printing what only the simulation has, or what an operator would set back. The simulated operator takes
// its requests as annotations of a StatefulSet; a real one takes them in its own resource. What is tried stays the same.
func throughOperator(s *Snapshot, c *Cure) {
	if !c.Typed() {
		return
	}
	c.Retype(c.Shell().WithRealClaims(s.Rec.Scenario))
	var told []string
	inWords := false
	for i, command := range c.Shell() {
		words, is := forOperator(s, command.Do)
		if !is {
			words = s.Command(c.Shell()[i : i+1])
		}
		told, inWords = append(told, words), inWords || is
	}
	if inWords {
		c.Manual = strings.Join(told, "; then ")
	}
}

// scaleByOperator turns a cure that scales a set into a request to its operator, which would deny the command or undo it.
func scaleByOperator(s *Snapshot, c *Cure) {
	scale, is := c.Scaling()
	if !is || !c.Typed() || scale.Names[0].Kind != store.StatefulSet.String() {
		return
	}
	set, there := store.Get[*appsv1.StatefulSet](s.View, cmp.Or(scale.Namespace, metav1.NamespaceDefault), scale.Names[0].Name)
	switch {
	case !there || !s.HasOperator(set):
	case set.Annotations[lang.AskStopped] == "true":
		c.Retype(kubecmd.On(set).Unannotate(lang.AskStopped))
	default:
		c.Retype(AskFor(s, set, int(scale.Replicas)))
	}
}

// AskFor returns the command that asks the operator of a set for a number of pods.
func AskFor(s *Snapshot, set *appsv1.StatefulSet, pods int) kubecmd.Line {
	if d := s.MadeFor(store.StatefulSet, set.Namespace, set.Name); d != nil {
		if line := SetField(s, d.In(set.Name).CountField(), strconv.Itoa(pods)); line != nil {
			return line
		}
	}
	return kubecmd.On(set).Annotate(lang.AskReplicas, strconv.Itoa(pods))
}

// forOperator words a command that cannot be typed into a real cluster because of an operator.
func forOperator(s *Snapshot, command cmdline.Command) (words string, is bool) {
	var about cmdline.Objects
	what := ""
	switch do := command.(type) {
	case cmdline.Label:
		if words, is = request(s, do); is {
			return words, true
		}
		about, what = do.Objects, "other labels"
	case cmdline.Patch:
		about, what = do.Objects, string(do.Document)
	case cmdline.Rollout:
		about, what = do.Objects, map[string]string{"undo": "the pod template that it had before", "restart": "new pods"}[do.Verb]
	}
	if what == "" || len(about.Names) == 0 {
		return "", false
	}
	for _, kind := range []store.Kind{store.StatefulSet, store.PodDisruptionBudget, store.Service} {
		if d := s.MadeFor(kind, about.Namespace, about.Names[0].Name); d != nil && about.Names[0].Kind == kind.FullName() {
			if kind == store.StatefulSet {
				return fmt.Sprintf("change %s so that %s gives its pods this: %s", d, d.Operator.Name, what), true
			}
			return fmt.Sprintf("change %s so that %s gives its %s %s this: %s", d, d.Operator.Name, kind, about.Names[0].Name, what), true
		}
	}
	return "", false
}

// request words an annotation for the simulated operator.
func request(s *Snapshot, do cmdline.Label) (words string, is bool) {
	asked := cmdline.Pair{}
	if len(do.Set) > 0 {
		asked = do.Set[0]
	} else {
		asked.Key = do.Remove[0]
	}
	if !strings.HasPrefix(asked.Key, operated.AskPrefix) {
		return "", false
	}
	set := do.Names[0].Name
	where := "the operator's resource for " + set
	if d := s.MadeFor(store.StatefulSet, do.Namespace, set); d != nil {
		where = d.String()
	}
	switch {
	case asked.Key == lang.AskPrimary && asked.Value != "":
		return "ask the operator of " + set + " for a switchover to " + asked.Value, true
	case asked.Key == lang.AskReplicas && asked.Value != "":
		return "ask for " + asked.Value + " pods in " + where, true
	case asked.Key == lang.AskFenced && asked.Value != "":
		return "fence only " + asked.Value + " in " + where, true
	}
	return map[string]string{
		lang.AskPrimary:  "withdraw the switchover in ",
		lang.AskReplicas: "put the old number of pods back into ",
		lang.AskStorage:  "put the old size back into ",
		lang.AskFenced:   "remove the annotation that fences pods from ",
		lang.AskPaused:   "remove the annotation or label that pauses the operator from ",
		lang.AskStopped:  "start the stopped database again in ",
	}[asked.Key] + where, true
}
