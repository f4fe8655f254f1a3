package why

import (
	"path"
	"reflect"
	"runtime"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/why/internal/stuck"
)

// Finder has the functions that find what is stuck, with an option.
type Finder struct {
	// Bugs gets a bug in a rule, and the other rules go on. If it is nil, the panic reaches the caller.
	Bugs *defect.List
}

// apply runs a rule, which must be a method: its name is the item in the list of bugs.
func (s *scan) apply(rule func()) {
	if s.bugs == nil {
		rule()
		return
	}
	method := runtime.FuncForPC(reflect.ValueOf(rule).Pointer()).Name() // ends like ".NoVolume-fm"
	s.bugs.Do("rule "+strings.TrimSuffix(path.Ext(method)[1:], "-fm"), rule)
}

// explain finds why a pod is stuck, and reports whether it is. The item is the pod and not one of its rules, because
// each rule relies on those before it not to apply.
func (s *scan) explain(pod *corev1.Pod) (isStuck bool) {
	if s.bugs == nil {
		return s.applyPodRules(pod)
	}
	s.bugs.Do(stuck.ObjectOf(pod), func() { isStuck = s.applyPodRules(pod) })
	return isStuck
}

// BugsOf returns the bugs in the trials of all cures.
func BugsOf(findings []Finding) (all defect.List) {
	for i := range findings {
		all.Add(findings[i].Bugs...)
	}
	return all
}
