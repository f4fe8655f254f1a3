package pods

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// ImmutableField reports sets that a command was to change in a field that is fixed once a set exists. The set goes on as it was.
func ImmutableField(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		var failed *record.Event
		for i := range s.Events {
			e := &s.Events[i]
			if e.Kind == trace.KindStep && e.Verb == trace.VerbFail && fixedField(e.Err(), set.Name) {
				failed = e
			}
		}
		if failed == nil || earlier.Of(stuck.ObjectOf(set)) != nil {
			continue
		}
		if settled(s, set, failed) {
			continue
		}
		f := Finding{State: "not changed", Since: failed.At, Forever: true, From: []int{failed.Seq}, Details: []string{"the API server says: " + failed.Detail},
			Goal: stuck.RecreatedGoal{Was: set},
			Rule: "The API server refused the command, so " + set.Name + " is unchanged. Only a few fields of a StatefulSet's spec can be changed, such as replicas, template and " +
				"updateStrategy. To change the others, such as serviceName, selector, podManagementPolicy and volumeClaimTemplates, you must recreate the StatefulSet.",
			Source: "pkg/apis/apps/validation/validation.go:ValidateStatefulSetUpdate"}
		const stay = "deletes the StatefulSet but keeps its pods; the new one adopts those that its selector matches"
		var command lang.Kubectl
		if step := s.Step(failed.Name); step != nil {
			command, _ = step.Do.(lang.Kubectl)
		}
		back := stuck.Manual("restore the field's old value in the file and apply it")
		if _, applies := command.Do.(cmdline.Apply); applies && reselected(s, set, command, &f) {
			back = stuck.Manual("restore the old selector in the file, give the template the labels that it selects and apply the file")
		} else if applies {
			f.Files = command.Files
			f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Delete(kubecmd.Orphan).Then(kubecmd.Written(command)), stay)}
		} else {
			file := stuck.SavedAs(set)
			save := s.Command(kubecmd.On(set).Save(file))
			then := kubecmd.On(set).Delete(kubecmd.Orphan).Then(kubecmd.Create(file)).Needing(file)
			then = then.Into(func(string) string { return set.Namespace })
			f.Cure = []Cure{stuck.Naming(then, save+", change the field there, then "+s.Command(then)+": this "+stay)}
		}
		f.Cure = append(f.Cure, back)
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// settled reports whether a set was created again after a failure. One that the scenario expects counts only if no step has followed it for a while: the
// steps after it are the way around it.
func settled(s *Snapshot, set *appsv1.StatefulSet, failed *record.Event) bool {
	follows := func(e record.Event) bool {
		return e.Seq > failed.Seq && e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && !s.ChangesNothing(&e)
	}
	if failed.Reason == trace.ReasonRefusedAsExpected && (!s.Impatient(failed.At) || slices.ContainsFunc(s.Events, follows)) {
		return true
	}
	later := s.LastAbout(store.StatefulSet.String(), snapshot.NameOf(set), trace.VerbCreate, "")
	return later != nil && later.Seq > failed.Seq
}

// reselected completes a finding about a file whose selector does not match the pods that run, so that a new set would not adopt them. It reports whether
// the file has such a selector.
func reselected(s *Snapshot, set *appsv1.StatefulSet, command lang.Kubectl, f *Finding) bool {
	var changed []string
	var rest map[string]string
	narrower := edited(command.Files, set, func(next *appsv1.StatefulSet) {
		if next.Spec.Selector == nil {
			return
		}
		rest = next.Spec.Selector.MatchLabels
		for _, key := range slices.Sorted(maps.Keys(rest)) {
			if set.Spec.Template.Labels[key] != rest[key] {
				changed = append(changed, key)
				delete(rest, key)
			}
		}
	})
	if len(changed) == 0 {
		return false
	}
	keys, again := words.And(changed), kubecmd.Written(command)
	f.Details = append(f.Details, "the new selector differs from the labels of the pods in "+keys+": a new StatefulSet would not adopt them and could not create pods with the same names")
	if selectsOnly(s, set, rest) {
		f.Files = narrower
		c := stuck.Typed(kubecmd.On(set).Delete(kubecmd.Orphan).Then(again), "the new StatefulSet adopts the pods and later changes of "+keys+" are no longer refused")
		c.Manual = "remove " + keys + " from the selector in the file, then run: " + s.Command(c.Shell())
		f.Cure = []Cure{c}
		return true
	}
	f.Files, f.Cure = command.Files, []Cure{stuck.Typed(kubecmd.On(set).Delete(kubecmd.Foreground).Then(again), "all its pods stop at once")}
	return true
}

// selectsOnly reports whether some labels are a selector that matches no pods but those of a set.
func selectsOnly(s *Snapshot, set *appsv1.StatefulSet, selector map[string]string) bool {
	for pod := range store.In[*corev1.Pod](s.View, set.Namespace) {
		if s.SetOf(pod) != set && labels.SelectorFromSet(selector).Matches(labels.Set(pod.Labels)) {
			return false
		}
	}
	return len(selector) > 0
}

// edited is a copy of the files of a command, with a change to the manifest of a set.
func edited(files map[string][]lang.Manifest, set *appsv1.StatefulSet, change func(*appsv1.StatefulSet)) map[string][]lang.Manifest {
	all := maps.Clone(files)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		all[name] = slices.Clone(all[name])
		for i, m := range all[name] {
			if was, is := m.Object.(*appsv1.StatefulSet); is && was.Name == set.Name && cmp.Or(was.Namespace, set.Namespace) == set.Namespace {
				next := was.DeepCopy()
				change(next)
				all[name][i] = lang.Manifest{Object: next}
			}
		}
	}
	return all
}

// fixedField reports whether the API server has refused a change of such a field of the set of that name. Older versions forbid the spec as a whole.
func fixedField(err error, set string) bool {
	fixed := func(c metav1.StatusCause) bool {
		// k8s.io/apimachinery words this cause, and gives it no type of its own
		immutable := strings.HasSuffix(c.Message, validation.FieldImmutableErrorMsg)
		return immutable || c.Field == "spec" && c.Type == metav1.CauseTypeForbidden
	}
	return slices.ContainsFunc(stuck.Invalid(err, store.StatefulSet), func(d *metav1.StatusDetails) bool { return d.Name == set && slices.ContainsFunc(d.Causes, fixed) })
}
