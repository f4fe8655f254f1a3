// Package kubeevents derives the Events of Kubernetes from the trace, for kubectl describe in a run and for a served cluster alike.
package kubeevents

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/sim/trace"
)

// TTL is how long the API server keeps an Event that does not recur.
// Source: cmd/kube-apiserver/app/options/options.go:EventTTL.
const TTL = time.Hour

// Of returns the Event for an event of a run that began at epoch. Source: k8s.io/client-go tools/record/event.go:makeEvent.
func Of(e trace.Event, epoch time.Time) *corev1.Event {
	e.Complete()
	at := metav1.NewTime(epoch.Add(e.At))
	component, host, _ := strings.Cut(e.Actor, "/")
	namespace, name := trace.SplitName(e.Name)
	unique := fmt.Sprintf("%.236s.%x", name, at.UnixNano()+int64(e.Seq)) // one instant can have several
	return &corev1.Event{
		TypeMeta:       metav1.TypeMeta{APIVersion: "v1", Kind: "Event"},
		ObjectMeta:     metav1.ObjectMeta{Namespace: namespace, Name: unique},
		InvolvedObject: corev1.ObjectReference{Kind: e.Kind, Namespace: namespace, Name: name},
		Source:         corev1.EventSource{Component: component, Host: host}, ReportingController: component, ReportingInstance: host,
		Type: typeOf(e.Reason), Reason: e.Reason, Message: e.Detail, FirstTimestamp: at, LastTimestamp: at, Count: 1,
	}
}

// About returns the Events about the objects of one name that the API server has now, the oldest first, without those before since.
func About(events []trace.Event, kind, name string, epoch time.Time, since, now time.Duration) []corev1.Event {
	return stored(events, epoch, now, func(e *trace.Event) bool {
		return e.Kind == kind && e.Name == name && e.At >= since
	})
}

// All returns all Events that the API server has now, the oldest first.
func All(events []trace.Event, epoch time.Time, now time.Duration) []corev1.Event {
	return stored(events, epoch, now, func(*trace.Event) bool { return true })
}

func stored(events []trace.Event, epoch time.Time, now time.Duration, wanted func(*trace.Event) bool) []corev1.Event {
	var all []corev1.Event
	correlator, places := NewCorrelator(), map[string]int{}
	uids := map[[2]string]types.UID{} // the trace has none, so the number of the object's creation stands in
	for i := range events {
		switch e := &events[i]; {
		case !wanted(e):
		case e.Verb == trace.VerbCreate:
			uids[[2]string{e.Kind, e.Name}] = types.UID(strconv.Itoa(e.Seq))
		case e.Verb == trace.VerbEvent:
			next := Of(*e, epoch)
			if next.InvolvedObject.UID = uids[[2]string{e.Kind, e.Name}]; !correlator.Correlate(next) {
				continue
			}
			if at, recurs := places[next.Name]; recurs {
				all[at] = *next
			} else {
				places[next.Name], all = len(all), append(all, *next)
			}
		}
	}
	return slices.DeleteFunc(all, func(e corev1.Event) bool { return epoch.Add(now).Sub(e.LastTimestamp.Time) > TTL })
}

// warningReasons are the reasons of Warning Events that do not begin with "Failed".
var warningReasons = map[string]bool{
	"Unhealthy": true, "BackOff": true, "NodeNotReady": true, "Evicted": true, "EvictionThresholdMet": true, "Rebooted": true, "VolumeFailedDelete": true, "Forbidden": true, "JobAlreadyActive": true,
}

// typeOf returns the type of the Kubernetes Events with a reason.
func typeOf(reason string) string {
	if warningReasons[reason] || strings.HasPrefix(reason, "Failed") {
		return "Warning"
	}
	return "Normal"
}
