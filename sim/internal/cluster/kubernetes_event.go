package cluster

import (
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// loud has the reasons of Kubernetes Events that a short timeline shows.
var loud = map[string]bool{"FailedScheduling": true, "FailedAttachVolume": true, "BackOff": true, "FailedCreate": true, "Forbidden": true, "Preempted": true, "SuccessfulRescale": true, "FailedGetScale": true,
	"EvictionThresholdMet": true, "JobAlreadyActive": true, "MissSchedule": true, "TooManyMissedTimes": true}

// event records a Kubernetes Event. Its message is a string, or facts that have a text.
func (c *Cluster) event(about store.Object, reason string, message any) {
	level := trace.Normal
	if loud[reason] {
		level = trace.Headline
	}
	c.observer.Noted()
	text, facts := textOrFacts(message)
	c.Tell(trace.Event{Verb: trace.VerbEvent, Kind: store.KindOf(about).String(), Name: trace.Name(about.GetNamespace(), about.GetName()),
		Reason: reason, Detail: text, Data: facts, Level: level})
}

// textOrFacts returns a message as text or as facts. The text of facts is created when the event is printed.
func textOrFacts(says any) (text string, facts any) {
	if text, plain := says.(string); plain {
		return text, nil
	}
	return "", says
}
