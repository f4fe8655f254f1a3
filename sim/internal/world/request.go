//go:build !slim

package world

import (
	"cmp"
	"fmt"
	"net/http"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/sim/trace"
)

// apiAnswer is what a request gets. It has this name so that the slim program need not import package api.
type apiAnswer = api.Answer

// request carries out the request of a step. A refusal is an answer like any other, and does not fail the run.
func (c *watched) request(a scenarios.Request, step string) (answer api.Answer) {
	c.Because(c.Cause, "kubectl", func() {
		client := c.API()
		if client.Down != nil {
			answer = api.Failure(apierrors.NewServiceUnavailable(client.Down.Error()))
			return
		}
		before := client.View()
		req := api.Request{Method: a.Verb, Path: a.Path, Agent: a.As, Type: cmp.Or(a.Type, "application/json"), Body: []byte(a.Body)}
		answer = api.Do(client, req)
		c.Operate(before)
		if a.Verb == http.MethodDelete || a.DryRun() || req.IsWatched() { // its operator may well run, as a client
			return
		}
		if warning := c.takeNote(answer, before); warning != "" {
			answer.Warnings = append(answer.Warnings, warning)
			c.Tell(Event{Verb: trace.VerbSkip, Kind: trace.KindTerminal, Name: step, Detail: "Warning: " + warning, Level: Normal})
		}
	})
	if status, is := answer.Object.(*metav1.Status); is && answer.Err() != nil {
		c.Tell(Event{Verb: trace.VerbSkip, Kind: trace.KindStep, Name: step, Reason: trace.ReasonSkipped, Detail: refusal(a, status), Level: levelOf(a)})
	}
	return answer
}

// refusal says why the API server refused a request. Its message may quote the body, so that of a Secret is left out.
func refusal(a scenarios.Request, status *metav1.Status) string {
	const longest = 300
	text := fmt.Sprintf("the API server answers %d %s", status.Code, http.StatusText(int(status.Code)))
	if message := []rune(status.Message); a.To().Resource != "secrets" {
		text += ": " + string(message[:min(len(message), longest)])
	}
	return text
}

// takeNote looks at the object that a request has written. It returns a warning if that will do less than it does in a real cluster, or "".
func (c *watched) takeNote(answer api.Answer, before *store.View) string {
	if set, is := answer.Object.(*appsv1.StatefulSet); is {
		was := ""
		if old, there := store.Get[*appsv1.StatefulSet](before, set.Namespace, set.Name); there {
			was = old.Annotations[lang.RunsAnnotation]
		}
		return c.learnRuns(set, was)
	}
	if created, is := answer.Object.(store.Object); is && answer.Code == http.StatusCreated {
		return c.Unsimulated(created)
	}
	return ""
}

// annotatedOtherwise reports whether a set would only inherit its process from a set of its name in another namespace, whose annotation differs.
func (c *watched) annotatedOtherwise(set *appsv1.StatefulSet) bool {
	if c.Scenario.Runs.Key(set.Namespace, set.Name) != set.Name {
		return false
	}
	for other := range store.All[*appsv1.StatefulSet](c.Store.View()) {
		if text := other.Annotations[lang.RunsAnnotation]; other.Name == set.Name && text != "" && text != set.Annotations[lang.RunsAnnotation] {
			return true
		}
	}
	return false
}

// learnRuns takes from the annotation of a set what its pods run, unless that is known. was is the annotation before the request. It returns a
// warning for the client, or "".
func (c *watched) learnRuns(set *appsv1.StatefulSet, was string) (warning string) {
	text := set.Annotations[lang.RunsAnnotation]
	has, known := c.Scenario.Runs[c.Scenario.Runs.Key(set.Namespace, set.Name)]
	if text == "" || c.Scenario.Runs == nil || known && text == was {
		return ""
	}
	runs, err := parser.Runs(set)
	switch {
	case err != nil:
		return err.Error()
	case known && was == "" && c.annotatedOtherwise(set):
	case known && (was != "" || runs.Name() != has.Name()):
		return fmt.Sprintf("the annotation %s is ignored: sets named %s run %s with their first settings until the session ends", lang.RunsAnnotation, set.Name, has.Name())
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
			return fmt.Sprintf("the annotation %s comes late: the pods of %s that have started keep their plain process; delete them, and the new ones run %s",
				lang.RunsAnnotation, set.Name, runs.Name())
		}
	}
	return ""
}
