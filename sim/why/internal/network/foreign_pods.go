package network

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// ForeignPods reports Services that also lead to pods that do not serve their clients, such as those of a Job with the labels of a database.
func ForeignPods(s *Snapshot) (found []Finding) {
	for service := range store.All[*corev1.Service](s.View) {
		var strange, own []*corev1.Pod
		var first *record.Event
		for pod := range store.In[*corev1.Pod](s.View, service.Namespace) {
			if condition.PodTerminal(pod) || !stuck.LeadsTo(service, pod) {
				continue
			}
			e := s.Last(store.Pod.String(), snapshot.NameOf(pod), func(e *record.Event) bool { return e.Verb == trace.VerbRefuse && e.Reason == service.Name })
			if e == nil && ofOtherDatabase(s, service, pod) {
				e = s.LastAbout(store.Pod.String(), snapshot.NameOf(pod), trace.VerbUpdate, trace.ReasonReady)
			}
			if e == nil {
				own = append(own, pod)
				continue
			}
			strange = append(strange, pod)
			if first == nil || e.Seq < first.Seq {
				first = e
			}
		}
		if first == nil || !s.Impatient(first.At) || leadsToClosed(s, service, clientPort(s, service), &Finding{}) { // then the port is wrong, not the selector
			continue
		}
		says := first.Detail
		if first.Verb != trace.VerbRefuse {
			says = "it belongs to a different database than " + service.Name
		}
		says = "fail: " + says
		if first.Detail == lang.Another {
			says = "reach another server"
		}
		f := Finding{
			State: "also routes to pods that do not serve its clients", Since: first.At, Forever: true,
			From: []int{first.Seq},
			Goal: stuck.DeselectedGoal{Pods: strange},
			Rule: fmt.Sprintf("A Service routes to all Ready pods that match its selector, here %s. %s matches too. Connections that go there %s.",
				labels.Set(service.Spec.Selector), withOwner(s, strange[0]), says),
			Source: "staging/src/k8s.io/endpointslice/utils.go:podToEndpoint; kubernetes.io/docs/concepts/services-networking/service",
			Cure:   apart(s, service, strange, own),
		}
		for _, other := range strange[1:] {
			f.Details = append(f.Details, "so does "+withOwner(s, other))
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(service), f))
	}
	return found
}

// ofOtherDatabase reports whether a pod is a member of another database than that for which a Service is. Its clients notice that only when they come to such a pod.
func ofOtherDatabase(s *Snapshot, service *corev1.Service, pod *corev1.Pod) bool {
	var databases []*appsv1.StatefulSet
	for set := range store.In[*appsv1.StatefulSet](s.View, service.Namespace) {
		if s.Rec.Scenario.Runs.Of(set).Stores() && lang.LeadsTo(service, set.Spec.Template.Labels) {
			databases = append(databases, set)
		}
	}
	own, of := lang.DatabaseOf(service, databases), s.SetOf(pod)
	return own != nil && of != nil && of != own && slices.Contains(databases, of)
}

// withOwner names a pod with the CronJob, or whatever else has created it.
func withOwner(s *Snapshot, pod *corev1.Pod) string {
	if _, cron := s.JobOf(pod); cron != nil {
		return "pod " + pod.Name + " of CronJob " + cron.Name
	}
	var by store.Object = pod
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		if set, there := store.Get[*appsv1.ReplicaSet](s.View, pod.Namespace, owner.Name); there && set.UID == owner.UID {
			by = set
		}
	}
	if owner := metav1.GetControllerOfNoCopy(by); owner != nil {
		return "pod " + pod.Name + " of " + owner.Kind + " " + owner.Name
	}
	return "pod " + pod.Name
}

// apart keeps a Service from leading to strangers: by a label that only its own pods have, or else by another value for those of the strangers.
func apart(s *Snapshot, service *corev1.Service, strange, own []*corev1.Pod) []Cure {
	with := func(pods []*corev1.Pod) (all []map[string]string) {
		for _, pod := range pods {
			all = append(all, pod.Labels)
		}
		return all
	}
	if key, value := lang.Apart(with(own), with(strange)); key != "" {
		return []Cure{stuck.Typed(kubecmd.On(service).Patch(fmt.Sprintf(`{"spec":{"selector":{"%s":"%s"}}}`, key, value)), "only the serving pods have this label")}
	}
	pod := strange[0]
	_, cron := s.JobOf(pod)
	key := lang.FirstLabel(service.Spec.Selector)
	if cron == nil {
		return []Cure{stuck.Manual("give "+withOwner(s, pod)+" a different value for the label "+key, "change it in the template and in the selector too")}
	}
	op, _ := json.Marshal(map[string]string{"op": "replace", "path": "/spec/jobTemplate/spec/template/metadata/labels/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(key), "value": cron.Name}) // plain text
	var names []string
	for _, other := range strange {
		if _, of := s.JobOf(other); of == cron {
			names = append(names, other.Name)
		}
	}
	slices.Sort(names)
	relabel := kubecmd.Named(store.Pod, cron.Namespace, names...).Label(cmdline.Pair{Key: key, Value: cron.Name})
	return []Cure{stuck.Typed(kubecmd.On(cron).Edit(string(op)).Then(relabel), "covers future Jobs and the current pods")}
}
