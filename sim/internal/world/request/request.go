//go:build !slim

package request

import (
	"cmp"
	"fmt"
	"net/http"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
)

// Answer is what a request gets. It has this name so that the slim program need not import package api.
type Answer = api.Answer

// Do carries out the request of a step. A refusal is an answer like any other, and does not fail the run.
func Do(c *cluster.Cluster, a scenarios.Request, step string) (answer api.Answer) {
	c.Because(c.Cause, "kubectl", func() {
		client := c.API()
		if client.Down != nil {
			answer = api.Failure(apierrors.NewServiceUnavailable(client.Down.Error()))
			return
		}
		before := client.View()
		req := api.Request{
			Method: a.Verb, Path: a.Path, Agent: a.As, Type: cmp.Or(a.Type, "application/json"), Body: []byte(a.Body),
		}
		answer = api.Do(client, req)
		c.Operate(before)
		if a.Verb == http.MethodDelete || a.DryRun() || req.IsWatched() { // its operator may well run, as a client
			return
		}
		if warning := takeNote(c, answer, before); warning != "" {
			answer.Warnings = append(answer.Warnings, warning)
			c.Tell(trace.Event{
				Verb: trace.VerbSkip, Kind: trace.KindTerminal, Name: step, Detail: "Warning: " + warning,
				Level: trace.Normal,
			})
		}
	})
	if status, is := answer.Object.(*metav1.Status); is && answer.Err() != nil {
		c.Tell(trace.Event{
			Verb: trace.VerbSkip, Kind: trace.KindStep, Name: step, Reason: trace.ReasonSkipped,
			Detail: refusal(a, status), Level: LevelOf(a),
		})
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

// takeNote looks at the object that a request has written. It returns a warning if that will do less than it does in a
// real cluster, or "".
func takeNote(c *cluster.Cluster, answer api.Answer, before *store.View) string {
	if set, is := answer.Object.(*appsv1.StatefulSet); is {
		was := ""
		if old, there := store.Get[*appsv1.StatefulSet](before, set.Namespace, set.Name); there {
			was = old.Annotations[lang.RunsAnnotation]
		}
		return learnRuns(c, set, was)
	}
	if created, is := answer.Object.(store.Object); is && answer.Code == http.StatusCreated {
		return c.Unsimulated(created)
	}
	return ""
}
