package rules

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// A Service selects labels, and sets none. This file decides whether anything may give the pods their roles.

// FindOperator marks a set as Unmanaged if it relies on a program that chooses or labels its primary, and the
// manifests show no sign of one. Callers who know of such a program skip it.
func (m *Manifests) FindOperator(s *Set) {
	if s.Unmanaged = m.lacksOperator(s); s.Unmanaged {
		clear(m.recognised)
	}
}

func (m *Manifests) lacksOperator(s *Set) bool {
	server := m.Server(s)
	if server == nil || server.Image == "" || s.Operated() != nil || s.Shipped() { // an unknown image may do anything
		return false
	}
	if m.roleServices(s) == nil && !software.KindOf(m.mode(s)).Operated() {
		return false
	}
	labelsItself := settingOf(m, s, fact.LabelsPrimary) || software.KindOf(m.mode(s)).Registers ||
		m.defines(s, fact.LabelsPrimary) && server.Unread() != ""
	mayManage := func(o scenarios.Manifest) bool { return m.mayManage(o, s) }
	return !labelsItself && !isOwned(s) && !slices.ContainsFunc(slices.Concat(m.Objects, m.Others), mayManage)
}

// isOwned reports whether a controller has made the set, rather than a person or a tool that only applies it.
func isOwned(s *Set) bool {
	manager := strings.ToLower(s.Labels["app.kubernetes.io/managed-by"])
	return len(s.OwnerReferences) > 0 || strings.Contains(manager, "operator") || strings.Contains(manager, "controller")
}

// mayManage reports whether an object is a sign of a program that labels or promotes the pods of a set.
func (m *Manifests) mayManage(o scenarios.Manifest, s *Set) bool {
	kind, namespace := o.Object.GetObjectKind().GroupVersionKind().Kind, o.Object.GetNamespace()
	switch template := templateOf(o.Object); {
	case kind == "ClusterRole":
		return changesPods(o)
	case kind == "ClusterRoleBinding", kind == "RoleBinding" && namespace == s.Namespace:
		return m.bindsUnknownRole(o)
	case namespace != s.Namespace:
		return false
	case kind == "Role":
		return changesPods(o)
	case template != nil:
		return m.mayCallAPI(m.WorkloadOf(namespace, o.Object.GetName(), &template.Spec), template == &s.Spec.Template)
	}
	return false
}

// bindsUnknownRole reports whether a binding grants a role that is not in the manifests, and may allow to change pods.
func (m *Manifests) bindsUnknownRole(binding scenarios.Manifest) bool {
	kind, name := binding.Source().TextAt("roleRef", "kind"), binding.Source().TextAt("roleRef", "name")
	isRole := func(o scenarios.Manifest) bool {
		return o.Object.GetObjectKind().GroupVersionKind().Kind == kind && o.Object.GetName() == name
	}
	onlyReads := name == "view" || name == "system:auth-delegator"
	return !onlyReads && !slices.ContainsFunc(slices.Concat(m.Objects, m.Others), isRole)
}

// changesPods reports whether a Role or a ClusterRole allows to change the labels of pods.
func changesPods(role scenarios.Manifest) bool {
	var read struct {
		Rules []struct{ Resources, Verbs []string }
	}
	if json.Unmarshal(role.JSON(), &read) != nil {
		return true
	}
	allows := func(list []string, word string) bool {
		return slices.Contains(list, word) || slices.Contains(list, "*")
	}
	for _, rule := range read.Rules {
		if allows(rule.Resources, "pods") && (allows(rule.Verbs, "patch") || allows(rule.Verbs, "update")) {
			return true
		}
	}
	return false
}

// mayCallAPI reports whether some pods may change labels. A program that sim cannot read counts if it runs beside the
// server or has a ServiceAccount: the default one may change nothing.
func (m *Manifests) mayCallAPI(w *profile.Workload, besideServer bool) bool {
	spec := &w.Template.Spec
	w.Replicas = 2 // scripts treat the first pod differently
	commands := slices.Concat(started(w.Pod(0)), started(w.Pod(1)))
	unknown := false
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		isStock := software.Official(c.Image) && len(c.Command)+len(c.Args) > 0
		unknown = unknown || !isStock && !measures.MatchString(c.Image) && m.Catalogue().Recognise(w, c.Name) == nil
		for _, run := range commandsOf(&c) {
			commands = append(commands, profile.Distinct(w.Pod(0).Runs(c.Name, run.words))...)
		}
	}
	unknown = unknown || anyIs(commands, "python*", "node", "ruby", "perl")
	hasAccount := spec.ServiceAccountName != "" && spec.ServiceAccountName != "default"
	return anyIs(commands, "kubectl label", "kubectl patch", "oc label", "oc patch", "curl *patch", "wget patch") ||
		unknown && (besideServer || hasAccount) || hasAccount && unreadScript(commands) != ""
}

// roleServices returns the Services that select pods of the set only once these are labelled with a role.
func (m *Manifests) roleServices(s *Set) (all []*corev1.Service) {
	labelled := *s
	labelled.Unmanaged = false
	for _, o := range m.Objects {
		service, is := o.Object.(*corev1.Service)
		if is && !Selects(service, s, "") && (Selects(service, &labelled, Primary) || Selects(service, &labelled, Replica)) {
			all = append(all, service)
		}
	}
	return all
}

// Unlabelled says which Services have no endpoints because nothing labels the pods of a set; "" if there are none.
func (m *Manifests) Unlabelled(s *Set) string {
	if spots := (&subject{s, m}).unlabelled(); spots != nil {
		return spots[0].What
	}
	return ""
}

// unlabelled finds those Services.
func (s *subject) unlabelled() (spots []Spot) {
	if !s.Unmanaged {
		return nil
	}
	services := slices.DeleteFunc(s.roleServices(s.Set), s.hasOtherPods)
	var names []string
	for _, service := range services {
		names = append(names, service.Name)
	}
	_, kind := s.Recognised(s.Set)
	for _, service := range services {
		selector, label, role := maps.Clone(service.Spec.Selector), "", ""
		for _, key := range slices.Sorted(maps.Keys(selector)) {
			if is := RoleOf(key, selector[key]); is != "" {
				label, role = key, is
				delete(selector, key)
			}
		}
		found := Spot{Path: "spec.selector", Severity: Must, In: s.manifestOf(service),
			Object: "Service " + trace.Name(service.Namespace, service.Name),
			What: fmt.Sprintf("nothing in the manifests sets the label %s on the pods, so %s %s no endpoints",
				label, words.And(names), words.Plural(len(names), "has", "have")),
			Why: "A Service only selects labels. If a program in your cluster sets this one, say how soon: --answer " +
				s.Name + ".labelDelay=10s."}
		if primaryStays := kind == software.Alone || kind == software.Unrelieved; primaryStays && role == Primary {
			selector[appsv1.StatefulSetPodNameLabel] = s.Pod(0)
			found.YAML, found.whole = "selector: "+labelsOf(selector), []string{"selector"}
		} else {
			found.What += " (fix: add a program that labels the pods, or remove the label from the selector)"
		}
		spots = append(spots, found)
	}
	return spots
}

// hasOtherPods reports whether a Service selects the pods of another workload.
func (s *subject) hasOtherPods(service *corev1.Service) bool {
	selector := labels.SelectorFromSet(service.Spec.Selector)
	return slices.ContainsFunc(s.Objects, func(o scenarios.Manifest) bool {
		template := templateOf(o.Object)
		return template != nil && o.Object.GetNamespace() == s.Namespace && selector.Matches(labels.Set(template.Labels))
	}) || slices.ContainsFunc(s.Sets, func(other Set) bool {
		return Selects(service, &other, Primary) || Selects(service, &other, Replica)
	})
}
