package network

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// workloads yields what makes pods from a template in a namespace, with how many it wants.
func workloads(s *Snapshot, namespace string) func(yield func(store.Object, int32) bool) {
	return func(yield func(store.Object, int32) bool) {
		for set := range store.In[*appsv1.StatefulSet](s.View, namespace) {
			if !yield(set, stuck.WantedBy(set)) {
				return
			}
		}
		for deployment := range store.In[*appsv1.Deployment](s.View, namespace) {
			if !yield(deployment, stuck.WantedBy(deployment)) {
				return
			}
		}
	}
}

func templateOf(workload store.Object) *corev1.PodTemplateSpec {
	if deployment, is := workload.(*appsv1.Deployment); is {
		return &deployment.Spec.Template
	}
	return &workload.(*appsv1.StatefulSet).Spec.Template
}

// server is the workload whose pods a Service would select if there were any, or nil. Its pods may get some of the labels only while they run, as
// role=primary.
func (h *held) server(service *corev1.Service) store.Object {
	for workload, wants := range workloads(h.Snapshot, service.Namespace) {
		given, same := templateOf(workload).Labels, 0
		differs := false
		for key, value := range service.Spec.Selector {
			has, is := given[key]
			differs = differs || is && has != value
			if is && has == value {
				same++
			}
		}
		if same > 0 && !differs && wants == 0 {
			return workload
		}
	}
	return nil
}

// scaledDown explains a wait for a server that was scaled to 0.
func (h *held) scaledDown(service *corev1.Service, server store.Object) {
	kind, replicas := store.KindOf(server), int32(1)
	for i, frame := range slices.Backward(h.Rec.Frames) {
		was, there := frame.Store.Object(store.KeyOf(server))
		if frame.At > h.At || there && stuck.WantedBy(was) == 0 {
			continue
		}
		if there {
			replicas = stuck.WantedBy(was)
			last := h.Rec.Frames[i+1].Seq
			if e := h.Last(kind.String(), snapshot.NameOf(server), func(e *record.Event) bool { return e.Seq <= last && e.Verb == trace.VerbUpdate }); e != nil {
				h.f.Accused = e.Seq
			}
		}
		break
	}
	h.forever(fmt.Sprintf("Service %s selects no pod because %s is scaled to 0.", service.Name, stuck.ObjectOf(server)),
		stuck.Typed(kubecmd.On(server).Scale(int(replicas)), "starts the workload behind Service "+service.Name))
}
