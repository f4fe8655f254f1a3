package story

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// period is a stretch of a run.
type period struct{ from, until time.Duration }

// facts indexes what is true of pods and Services, whatever the API server says.
type facts struct {
	processes map[types.UID][]*record.Process // by pod
	frozen    map[*record.Process][]period
	primaries map[string][]*record.Primary // by set
	reached   map[string]time.Duration     // by Service: when it first had a ready pod
}

func factsOf(rec *record.Recording) facts {
	f := facts{map[types.UID][]*record.Process{}, map[*record.Process][]period{}, map[string][]*record.Primary{}, map[string]time.Duration{}}
	named := map[string][]*record.Process{}
	for i := range rec.Processes {
		p := &rec.Processes[i]
		f.processes[p.UID] = append(f.processes[p.UID], p)
		named[p.Pod+"/"+p.Container] = append(named[p.Pod+"/"+p.Container], p)
	}
	for i := range rec.Primaries {
		if p := &rec.Primaries[i]; p.Part == "" {
			f.primaries[p.Set] = append(f.primaries[p.Set], p)
		}
	}
	for i := range rec.Events {
		switch e := &rec.Events[i]; {
		case e.Kind == trace.KindContainer && e.Verb == trace.VerbHang:
			f.freeze(rec, e, named[e.Name])
		case e.Kind == "EndpointSlice":
			f.reach(rec, e)
		}
	}
	return f
}

// freeze notes that the newest process of a container is frozen, until it ends or the fault does.
func (f *facts) freeze(rec *record.Recording, e *record.Event, processes []*record.Process) {
	for _, p := range slices.Backward(processes) {
		if p.From > e.At {
			continue
		}
		until := p.Until
		if step := rec.Event(e.Cause); step != nil {
			for _, later := range rec.Events[rec.Place(e.Seq):] {
				if later.At >= until {
					break
				}
				if later.Kind == trace.KindStep && later.Verb == trace.VerbHeal && later.Name == step.Name {
					until = later.At
				}
			}
		}
		f.frozen[p] = append(f.frozen[p], period{e.At, until})
		return
	}
}

// reach notes the first time that the Service of an EndpointSlice has a ready pod.
func (f *facts) reach(rec *record.Recording, e *record.Event) {
	view := ViewAfter(rec, e)
	namespace, name := trace.SplitName(e.Name)
	slice, ok := store.Get[*discoveryv1.EndpointSlice](view, namespace, name)
	if !ok {
		return
	}
	service := trace.Name(namespace, slice.Labels[discoveryv1.LabelServiceName])
	if _, had := f.reached[service]; had {
		return
	}
	for i := range slice.Endpoints {
		if ready := slice.Endpoints[i].Conditions.Ready; ready == nil || *ready {
			f.reached[service] = e.At
		}
	}
}

// unused reports whether a Service has had no pod so far.
func (now *instant) unused(svc *corev1.Service) bool {
	first, had := now.story.index.reached[trace.Name(svc.Namespace, svc.Name)]
	return !had || first > now.scene.At
}

// tellTruth adds to a pod what is true although the API server says otherwise.
func (now *instant) tellTruth(p *Pod, pod *corev1.Pod) {
	running, frozen := now.processesOf(pod)
	switch {
	case p.Role == primaryRole && now.replaced(p):
		p.OldLabel, p.Role, p.Truth = true, "", Truth{"ex-primary", "takes no writes"}
		if p.State == Primary {
			p.State = Serving
		}
	case !p.Ready && running > 0 && now.unseen(p.Node):
		p.Truth = Truth{"still running", "Kubernetes cannot see it"}
	}
	switch {
	case p.Ready && running < len(pod.Spec.Containers):
		p.Truth = Truth{"process dead", "Kubernetes has not noticed"}
	case p.Ready && frozen:
		p.Truth = Truth{"process frozen", "Kubernetes has not noticed"}
	}
}

// processesOf counts the running containers of a pod, without its init containers, and says whether one of them is frozen.
func (now *instant) processesOf(pod *corev1.Pod) (running int, frozen bool) {
	for _, p := range now.story.index.processes[pod.UID] {
		if !now.within(p.From, p.Until) {
			continue
		}
		for i := range pod.Spec.Containers {
			if pod.Spec.Containers[i].Name == p.Container {
				running++
			}
		}
		for _, cold := range now.story.index.frozen[p] {
			frozen = frozen || now.within(cold.from, cold.until)
		}
	}
	return running, frozen
}

// replaced reports whether another pod of the database takes the writes, and this one takes none.
func (now *instant) replaced(p *Pod) (other bool) {
	set, name := trace.Name(p.Namespace, now.story.Rec.Scenario.DatabaseOf(p.Namespace, p.Set)), trace.Name(p.Namespace, p.Name)
	for _, primary := range now.story.index.primaries[set] {
		if now.within(primary.From, primary.Until) {
			if primary.Pod == name {
				return false
			}
			other = true
		}
	}
	return other
}

// unseen reports whether the API server has lost contact with a node.
func (now *instant) unseen(name string) bool {
	node, ok := store.Get[*corev1.Node](now.view, "", name)
	return ok && readiness(node) == string(corev1.ConditionUnknown)
}

// Running returns the process of a pod's container at an instant, or nil if none runs, and says whether it is frozen.
func (s *Story) Running(pod types.UID, container string, at time.Duration) (p *record.Process, frozen bool) {
	for _, p := range slices.Backward(s.index.processes[pod]) {
		if p.Container == container && p.From <= at && (at < p.Until || p.Ended == 0) {
			return p, slices.ContainsFunc(s.index.frozen[p], func(cold period) bool { return cold.from <= at && (at < cold.until || cold.until == s.Rec.Virtual) })
		}
	}
	return nil, false
}
