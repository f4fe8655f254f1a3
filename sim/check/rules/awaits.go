package rules

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/shell"
	"statefulsim/scenarios/waits"
	"statefulsim/sim/check/software"
)

// awaited is what the script that starts the first member waits for, and what only a pod that is Ready brings about.
type awaited struct {
	created bool            // other pods, which OrderedReady creates only then
	named   *corev1.Service // the Service that has their names, or its own, only then; nil: it has them
}

// awaits finds that in the command of the server, and in the scripts of its ConfigMaps.
func (s *subject) awaits() (is awaited) {
	c := MainContainer(s.Set)
	others, itself := s.looksForEach() || identity.Replicas(s.StatefulSet) > 1 && s.Stores() && software.LooksUpAll(c.Image, s.serverTold()), false
	by, around := s.governing(), waits.Surroundings{Namespace: s.Namespace, Pod: s.Pod(0), ConfigMap: s.Manifests.ConfigMap(s.Namespace)}
	for _, address := range waits.BeforeServing(c, around).For {
		for _, at := range address.Services(s.Namespace) {
			service := s.Manifests.service(at.Namespace, at.Name)
			if service == nil || service.Spec.ClusterIP != corev1.ClusterIPNone || !Selects(service, s.Set, "") {
				continue
			}
			others = others || at.Pod != s.Pod(0) && ofSet(at.Pod, s.Name)
			if at.Pod == "" {
				itself, by = true, service
			}
		}
	}
	if !others && !itself {
		return is
	}
	is.created = others && s.Spec.PodManagementPolicy != appsv1.ParallelPodManagement
	if by != nil && by.Spec.ClusterIP == corev1.ClusterIPNone && !by.Spec.PublishNotReadyAddresses {
		is.named = by
	}
	return is
}

// ofSet reports whether a pod's name is one that a set gives.
func ofSet(pod, set string) bool {
	number, is := strings.CutPrefix(pod, set+"-")
	return is && number != "" && strings.Trim(number, "0123456789") == ""
}

// unless is what has to be so as well before the server may have a readinessProbe; "" if it waits for nothing that takes one.
func (a awaited) unless() string {
	switch {
	case a.created && a.named != nil:
		return "its start script would wait for pods that are created only once it is Ready, unless the podManagementPolicy is Parallel and the Service " + a.named.Name + " has publishNotReadyAddresses"
	case a.created:
		return "its start script would wait for pods that are created only once it is Ready, unless the podManagementPolicy is Parallel"
	case a.named != nil:
		return "its start script would wait for names that resolve only once the pods are Ready, unless the Service " + a.named.Name + " has publishNotReadyAddresses"
	}
	return ""
}

// Awaits says why it is not known whether the set starts, if a member that is to be Ready first waits for the others; "" if none does.
func (m *Manifests) Awaits(s *Set) string {
	c := MainContainer(s)
	if c == nil || c.ReadinessProbe == nil {
		return ""
	}
	switch is := (&subject{s, m}).awaits(); {
	case is.created:
		return "its start script waits for other pods, which are created only once the first one is Ready: sim does not simulate whether that ever happens"
	case is.named != nil:
		return "its start script waits for names that the Service " + is.named.Name + " publishes only once the pods are Ready: sim does not simulate whether that ever happens"
	}
	return ""
}

var (
	// counting finds variables that a script counts up, and what a loop takes them from.
	counting = lazy.Regexp(`\bfor\s+(\w+)\s+in\b([^\n;]*)|\bfor\s*\(\(\s*(\w+)\s*=|\b(\w+)=\$\(\(\s*\$?\w+\s*\+|\(\(\s*(\w+)\s*\+[+=]|\blet\s+["']?(\w+)\+`)
	// ownNumber finds what depends on the pod itself: it may wait for those before it.
	ownNumber = lazy.Regexp(`(?i)ordinal|hostname|pod_?name|index|my_?id`)
	// numberedBy finds the name of a pod whose number is a variable, as ${SET}-${i} or db-$i.
	numberedBy = lazy.Regexp(`(?:\$\{?(\w+)[^\s}"']*\}?|\b([a-z0-9][a-z0-9-]*))["']?-["']?\$\{?(\w+)`)

	lookups = []string{"ping", "nslookup", "getent", "nc", "ncat", "dig", "host", "curl", "wget", "telnet"}
)

// looksForEach reports whether a script asks again and again for each pod of the set, whose names it makes of a number that it counts up.
func (s *subject) looksForEach() bool {
	c := MainContainer(s.Set)
	if identity.Replicas(s.StatefulSet) < 2 {
		return false
	}
	var texts []string
	if words := slices.Concat(c.Command, c.Args); len(words) > 0 {
		if run, is := shell.Invoked(words); is {
			texts = append(texts, run.Text)
		}
	}
	for variable, text := range s.Manifests.configured(s.Set, []corev1.Container{*c}) {
		if variable == "" {
			texts = append(texts, text)
		}
	}
	vars := waits.Surroundings{Namespace: s.Namespace, Pod: s.Pod(0), ConfigMap: s.Manifests.ConfigMap(s.Namespace)}.Variables(c)
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, "done") && asksEach(text, s.Name, vars) })
}

// asksEach reports whether a script does so with the pods of a set.
func asksEach(text, set string, vars shell.Variables) bool {
	counted, names := map[string]bool{}, map[string]bool{}
	for _, found := range counting.FindAllStringSubmatch(text, -1) {
		if !ownNumber.MatchString(found[2]) {
			for _, i := range []int{1, 3, 4, 5, 6} {
				counted[found[i]] = true
			}
		}
	}
	holds := func(part syntax.Node) (is bool) {
		syntax.Walk(part, func(n syntax.Node) bool {
			p, param := n.(*syntax.ParamExp)
			is = is || param && names[p.Param.Value]
			return !is
		})
		var written strings.Builder
		if is || syntax.NewPrinter().Print(&written, part) != nil {
			return is
		}
		return slices.ContainsFunc(numberedBy.FindAllStringSubmatch(written.String(), -1), func(found []string) bool {
			of, known := found[2], true
			if found[1] != "" {
				of, known = vars(found[1])
			}
			return counted[found[3]] && (!known || of == set || ofSet(of, set)) // ${HOSTNAME%-*}-$i
		})
	}
	file, _ := shell.Parse(text)
	asks := false
	for range 2 { // a variable may be filled behind where it is read
		syntax.Walk(file, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.Stmt:
				return !n.Background
			case *syntax.Assign:
				if n.Name != nil && n.Value != nil && holds(n.Value) {
					names[n.Name.Value] = true
				}
			case *syntax.ForClause:
				if words, is := n.Loop.(*syntax.WordIter); is && slices.ContainsFunc(words.Items, func(w *syntax.Word) bool { return holds(w) }) {
					names[words.Name.Value] = true
				}
			case *syntax.WhileClause:
				syntax.Walk(n, func(inner syntax.Node) bool {
					call, is := inner.(*syntax.CallExpr)
					asks = asks || is && len(call.Args) > 1 && slices.Contains(lookups, call.Args[0].Lit()) && slices.ContainsFunc(call.Args[1:], func(w *syntax.Word) bool { return holds(w) })
					return !asks
				})
			}
			return !asks
		})
	}
	return asks
}
