// Package kubeevents derives the Events of Kubernetes from the trace.
package kubeevents

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kubectl"
	"statefulsim/sim/trace"
)

// TTL is how long the API server keeps an Event that does not recur.
// Source: cmd/kube-apiserver/app/options/options.go:EventTTL.
const TTL = time.Hour

// About returns the Kubernetes Events about an object that the API server has now, the oldest first, without those before since.
// Repetitions are merged into one Event. The run began at epoch.
func About(events []trace.Event, kind, name string, epoch time.Time, since, now time.Duration) (all []kubectl.Event) {
	for i := range events {
		e := &events[i]
		if e.Verb != trace.VerbEvent || e.Kind != kind || e.Name != name || e.At < since {
			continue
		}
		from, _, _ := strings.Cut(e.Actor, "/")
		at := epoch.Add(e.At)
		same := slices.IndexFunc(all, func(o kubectl.Event) bool { return o.Reason == e.Reason && o.Message == e.Detail && o.From == from })
		if same < 0 {
			all = append(all, kubectl.Event{Type: Type(e.Reason), Reason: e.Reason, From: from, Message: e.Detail, First: at, Last: at, Count: 1})
			continue
		}
		all[same].Last = at
		all[same].Count++
	}
	return slices.DeleteFunc(all, func(e kubectl.Event) bool { return epoch.Add(now).Sub(e.Last) > TTL })
}

// warningReasons are the reasons of Warning Events that do not begin with "Failed".
var warningReasons = map[string]bool{
	"Unhealthy": true, "BackOff": true, "NodeNotReady": true, "Evicted": true, "EvictionThresholdMet": true, "Rebooted": true, "VolumeFailedDelete": true, "Forbidden": true, "JobAlreadyActive": true,
}

// Type returns the type of the Kubernetes Events with a reason.
func Type(reason string) string {
	if warningReasons[reason] || strings.HasPrefix(reason, "Failed") {
		return "Warning"
	}
	return "Normal"
}
