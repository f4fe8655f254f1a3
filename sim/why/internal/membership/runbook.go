package membership

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// runbook returns that of an action for the pods of the run, or nil if the set of its member is gone.
func runbook(s *Snapshot, a trace.Action) *stuck.Runbook {
	id, name, _ := strings.Cut(a.Runbook, "/")
	software := profile.Builtin().Get(id)
	book, known := software.Runbooks[name]
	if !known {
		panic("no profile has the runbook " + a.Runbook)
	}
	set := setNamed(s, a.Roles[trace.Subject][0])
	if set == nil {
		return nil
	}
	w := profile.OfSet(set, snapshot.Configs(s.View, set.Namespace))
	f := filling{server: software.Read(w, serverIn(s, set).Name),
		scope: profile.Scope{All: map[string][]map[string]any{}, Given: a.Given}}
	if s.HasOperator(set) || metav1.GetControllerOfNoCopy(set) != nil {
		f.unfit = "an operator manages " + set.Name + ", and may undo what is done to its pods by hand"
	}
	for role, pods := range a.Roles {
		f.scope.All[role] = nil
		for _, pod := range pods {
			f.scope.All[role] = append(f.scope.All[role], describedPod(s, pod))
		}
	}
	return f.runbook(a.Runbook, &book)
}

// setNamed returns the set to which the name of a pod belongs, whether or not that exists.
func setNamed(s *Snapshot, pod string) *appsv1.StatefulSet {
	namespace, name := trace.SplitName(pod)
	parent, _ := identity.OfName(name)
	set, _ := store.Get[*appsv1.StatefulSet](s.View, cmp.Or(namespace, metav1.NamespaceDefault), parent)
	return set
}

// serverIn returns the container of a set in which its database runs.
func serverIn(s *Snapshot, set *appsv1.StatefulSet) *corev1.Container {
	all, name := set.Spec.Template.Spec.Containers, s.Rec.Scenario.Runs.Of(set).Container
	return &all[max(0, slices.IndexFunc(all, func(c corev1.Container) bool { return c.Name == name }))]
}

// describedPod returns a pod as the expressions of a runbook see it; docs/software.md lists the fields.
func describedPod(s *Snapshot, id string) map[string]any {
	namespace, name := trace.SplitName(id)
	namespace = cmp.Or(namespace, metav1.NamespaceDefault)
	kubectl := kubecmd.Prefix(s.Context(), namespace)
	if namespace == metav1.NamespaceDefault && !s.NamesDefault() {
		kubectl = kubecmd.Prefix(s.Context(), "")
	}
	var server *corev1.Container
	set := setNamed(s, id)
	if set != nil {
		server = serverIn(s, set)
	}
	return described(kubectl, namespace, name, set, server, takesCommands(s, id))
}

// described has fewer fields if the StatefulSet is nil.
func described(kubectl, namespace, name string, set *appsv1.StatefulSet, server *corev1.Container, runs bool) map[string]any {
	parent, ordinal := identity.OfName(name)
	pod := map[string]any{"name": name, "namespace": namespace, "set": parent, "ordinal": ordinal, "kubectl": kubectl, "runs": runs,
		"ip": "$(" + kubectl + " get pod " + name + " -o jsonpath='{.status.podIP}')"}
	if set == nil {
		return pod
	}
	target := name
	if len(set.Spec.Template.Spec.Containers) > 1 {
		target += " -c " + server.Name
	}
	maps.Copy(pod, map[string]any{
		"container": server.Name, "image": server.Image, "replicas": identity.Replicas(set), "service": set.Spec.ServiceName,
		"host": name + "." + set.Spec.ServiceName + "." + namespace + ".svc.cluster.local",
		"exec": kubectl + " exec " + target + " --", "pipe": kubectl + " exec -i " + target + " --",
		"ordered": set.Spec.PodManagementPolicy != appsv1.ParallelPodManagement, "onDelete": set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType,
	})
	var claims []string
	for _, template := range set.Spec.VolumeClaimTemplates {
		claims = append(claims, template.Name+"-"+name)
	}
	pod["claims"] = strings.Join(claims, " ")
	return pod
}

// filling fills in a runbook for one server.
type filling struct {
	server  *profile.Server
	scope   profile.Scope
	assumes []string
	unfit   string // why the commands cannot be printed
}

func (f *filling) runbook(id string, book *profile.Runbook) *stuck.Runbook {
	r := &stuck.Runbook{ID: id, Does: f.words(book.Does), Source: book.Source}
	if setUps := f.untested(book); f.unfit == "" && setUps != nil {
		f.unfit = "its commands were not tested with " + strings.Join(setUps, ", nor with ")
	}
	if !f.hasValidNames() {
		f.unfit = cmp.Or(f.unfit, "a name that its commands need is not valid in Kubernetes")
	}
	index, aids := 0, map[int]bool{}
	for i, tasks := range [][]profile.Task{book.Look, book.Steps, book.Undo} {
		for _, t := range tasks {
			if pods := f.scope.All[t.Each]; f.holds(t.When) && (t.Each == "" || len(pods) > 0) {
				phase := []stuck.Phase{stuck.Look, stuck.Do, stuck.Undo}[i]
				r.Tasks = append(r.Tasks, stuck.Task{Phase: phase, Index: index, Say: f.words(t.Say), Commands: f.commands(&t), Confirm: t.Confirm})
			}
			aids[index] = t.Aid
			index++
		}
	}
	if f.server.Err() != nil {
		f.unfit = cmp.Or(f.unfit, "the manifests lack something that its commands need")
	}
	if f.unfit == "" && book.Ran != "" {
		r.Ran, r.Assumes = book.Ran, f.assumes
		return r
	}
	r.Tasks = slices.DeleteFunc(r.Tasks, func(t stuck.Task) bool { return aids[t.Index] })
	for i := range r.Tasks {
		r.Tasks[i].Commands = nil
	}
	if book.Ran != "" {
		r.Without = f.unfit
	}
	return r
}

// hasValidNames reports whether the names that commands have without quotes are safe in a shell. No API server has checked an edited dump.
func (f *filling) hasValidNames() bool {
	for _, pod := range slices.Concat(slices.Collect(maps.Values(f.scope.All))...) {
		text := func(field string) string { value, _ := pod[field].(string); return value }
		names := append(strings.Split(text("claims"), " "), text("name"), text("namespace"), text("container"), text("service"))
		if slices.ContainsFunc(names, func(name string) bool { return name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 }) {
			return false
		}
	}
	return true
}

// untested returns what the server has of the set-ups that the commands of a runbook have not run in.
func (f *filling) untested(book *profile.Runbook) (setUps []string) {
	for _, setUp := range slices.Sorted(maps.Keys(book.Untested)) {
		if f.holds(book.Untested[setUp]) {
			setUps = append(setUps, f.words(setUp))
		}
	}
	return setUps
}

func (f *filling) words(text string) string {
	filled, _, _ := f.server.Fill(text, f.scope)
	return filled
}

func (f *filling) holds(c profile.Condition) bool {
	return c == "" || f.line("{{"+string(c)+"}}") == "true"
}

func (f *filling) commands(t *profile.Task) (lines []string) {
	if t.Run == "" || f.unfit != "" {
		return nil
	}
	if t.Each == "" {
		return []string{f.line(t.Run)}
	}
	for _, f.scope.It = range f.scope.All[t.Each] {
		lines = append(lines, f.line(t.Run))
	}
	return lines
}

// line fills in a text on which a command depends, and notes what that rests on.
func (f *filling) line(text string) string {
	filled, values, unknown := f.server.Fill(text, f.scope)
	for _, fact := range unknown {
		setting, assumed := f.server.Profile.Settings[fact.Name], fact.Name+" = "+fact.Value
		if setting != nil && (setting.Keys != nil || setting.Is == "") && fact.Value != "" && settings.Known(fact.Value) && !slices.Contains(f.assumes, assumed) {
			f.assumes = append(f.assumes, assumed)
		}
	}
	for _, value := range values {
		if !settings.Known(value) || f.hasRawText(value) {
			f.unfit = cmp.Or(f.unfit, "a setting that its commands need is not known, or not a plain word")
		}
	}
	return filled
}

// hasRawText reports whether a value carries text of the manifests that a shell would act on.
func (f *filling) hasRawText(value string) bool {
	texts := slices.Collect(maps.Values(f.scope.Given))
	for _, e := range f.server.Config().Entries {
		texts = append(texts, e.Value)
	}
	for _, v := range f.server.Config().Env.Vars {
		texts = append(texts, v.Value)
	}
	for _, m := range f.server.Container.VolumeMounts {
		texts = append(texts, m.MountPath)
	}
	return slices.ContainsFunc(append(texts, f.server.Container.Image), func(text string) bool {
		return len(text) > 2 && strings.ContainsAny(text, "'\"`$\\;|&<>()* \n") && strings.Contains(value, text)
	})
}
