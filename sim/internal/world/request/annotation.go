//go:build !slim

package request

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/sim/internal/cluster"
)

// learnRuns takes from the annotation of a set what its pods run, unless that is known. was is the annotation before
// the request. It returns a warning for the client, or "".
func learnRuns(c *cluster.Cluster, set *appsv1.StatefulSet, was string) (warning string) {
	text := set.Annotations[lang.RunsAnnotation]
	has, known := c.Scenario.Runs[c.Scenario.Runs.Key(set.Namespace, set.Name)]
	if text == "" || c.Scenario.Runs == nil || known && text == was {
		return ""
	}
	runs, err := parser.Runs(set)
	switch {
	case err != nil:
		return err.Error()
	case known && was == "" && annotatedOtherwise(c, set):
	case known && (was != "" || runs.Name() != has.Name()):
		return fmt.Sprintf("the annotation %s is ignored: sets named %s run %s with their first settings "+
			"until the session ends", lang.RunsAnnotation, set.Name, has.Name())
	case known:
		return ""
	}
	if known {
		c.Scenario.SetRuns(set.Namespace, set.Name, runs)
	} else {
		c.Scenario.Runs[set.Name] = runs
	}
	c.Learnt(runs)
	for pod := range store.All[*corev1.Pod](c.Store.View()) {
		if of, _ := identity.OfName(pod.Name); of == set.Name && pod.Namespace == set.Namespace {
			return fmt.Sprintf("the annotation %s comes late: the pods of %s that have started keep their "+
				"plain process; delete them, and the new ones run %s",
				lang.RunsAnnotation, set.Name, runs.Name())
		}
	}
	return ""
}

// annotatedOtherwise reports whether a set would only inherit its process from a set of its name in another namespace,
// whose annotation differs.
func annotatedOtherwise(c *cluster.Cluster, set *appsv1.StatefulSet) bool {
	if c.Scenario.Runs.Key(set.Namespace, set.Name) != set.Name {
		return false
	}
	for other := range store.All[*appsv1.StatefulSet](c.Store.View()) {
		if text := other.Annotations[lang.RunsAnnotation]; other.Name == set.Name && text != "" &&
			text != set.Annotations[lang.RunsAnnotation] {
			return true
		}
	}
	return false
}
