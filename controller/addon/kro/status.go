package kro

import (
	"maps"
	"reflect"
	"regexp"
	"time"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
)

// The states of an instance.
const (
	InProgress = "IN_PROGRESS"
	Active     = "ACTIVE"
	Failed     = "ERROR"
	Deleting   = "DELETING"
)

// verdict is how a pass ends: the state, and the condition ResourcesReady.
type verdict struct {
	state, reason, message string
	logged                 string // the reason for the Log; "" if it is no news
	facts                  any    // for the Log
}

// dumped matches a whole list or object that the API server repeats in an error.
var dumped = regexp.MustCompile(`Invalid value: [\[{].*[\]}]: `)

func failed(err error) verdict {
	return verdict{Failed, "NotReady", dumped.ReplaceAllString(err.Error(), ""), ReasonFailed, err}
}

// judge returns the verdict of a pass that has applied. Source: instance/state.go:Update.
func judge(walked *graph.Pass, refused error) verdict {
	if refused != nil {
		return failed(refused)
	}
	v := verdict{Active, "AllResourcesReady", "all resources are created and ready", ReasonActive, nil}
	for _, n := range walked.Nodes {
		switch why, err := n.Unready(); {
		case err != nil:
			return failed(err)
		case why == "" || v.logged == ReasonWaiting:
		case n.External && n.State == graph.Resolved:
			v = verdict{InProgress, "NotReady", why, ReasonWaiting, nil}
			if len(n.Observed) < len(n.Desired) && !n.Collection {
				v.facts = Missing(n.Desired[0])
			}
		case v.state == Active:
			v = verdict{InProgress, "NotReady", "resource " + n.ID + " is not ready: " + why, "", nil}
		}
	}
	return v
}

// StatusOf returns the state of an instance or a definition, and the message of its condition Ready.
func StatusOf(obj store.Object) (state, message string) {
	status := field(obj, "status")
	return graph.Text(status, "state"), graph.Text(conditionIn(status, "Ready"), "message")
}

// Seen reports whether kro has made a pass for the present spec of an instance.
func Seen(instance store.Object) bool {
	ready := conditionIn(field(instance, "status"), "Ready")
	generation, has := ready["observedGeneration"] // another CustomResourceDefinition may prune it
	return ready != nil && (!has || generation == instance.GetGeneration())
}

// report writes the status of the instance. Without a walk, the fields of the definition stay as they are.
// Source: instance/status.go:updateStatus, updateDeletionStatus.
func (p *pass) report(walked *graph.Pass, v verdict) error {
	status := field(p.instance, "status")
	if walked != nil {
		var err error
		if status, err = walked.Status(); err != nil {
			return err
		}
		graph.WithoutNulls(status)
	}
	next := graph.Object{}
	maps.Copy(next, status)
	next["state"] = v.state
	ready := condition{"ResourcesReady", map[string]string{Active: "True", InProgress: "False", Failed: "False", Deleting: "Unknown"}[v.state], v.reason, v.message}
	if _, before := StatusOf(p.instance); before != v.message && v.logged != "" {
		p.log(p.instance, v.logged, told[v.logged]+v.message, v.facts)
	}
	return setStatus(p.instance, next, p.api,
		condition{"InstanceManaged", "True", "Managed", "instance is properly managed with finalizers and labels"},
		condition{"GraphResolved", "True", "Resolved", "runtime graph created and all resources resolved"},
		ready, condition{"Ready", ready.status, ready.reason, ready.message})
}

// told has the words before the message of a verdict.
var told = map[string]string{ReasonFailed: "is in the state ERROR: ", ReasonActive: "is ACTIVE: ", ReasonWaiting: "waits: ", ReasonPaused: "is paused: "}

type condition struct{ typ, status, reason, message string }

func conditionIn(status graph.Object, typ string) graph.Object {
	all, _ := status["conditions"].([]any)
	for _, v := range all {
		if c, _ := v.(graph.Object); c["type"] == typ {
			return c
		}
	}
	return nil
}

// setStatus writes a status with conditions, unless the object has it already.
func setStatus(obj store.Object, status graph.Object, api *store.Client, conditions ...condition) error {
	before := field(obj, "status")
	var all []any
	for _, c := range conditions {
		since := api.Now.UTC().Format(time.RFC3339)
		if old := conditionIn(before, c.typ); old["status"] == c.status {
			since = graph.Text(old, "lastTransitionTime")
		}
		all = append(all, graph.Object{"type": c.typ, "status": c.status, "reason": c.reason, "message": c.message,
			"lastTransitionTime": since, "observedGeneration": obj.GetGeneration()})
	}
	if status["conditions"] = all; reflect.DeepEqual(status, before) {
		return nil
	}
	next := Document(obj)
	next["status"] = status
	return write(next, api.UpdateStatus)
}
