package oncall

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
)

// logs answers kubectl logs.
func (s *Shift) logs(r *command.Request) (out describe.Output) {
	rec := s.Recording()
	view, found := rec.Frames[len(rec.Frames)-1].Store, false
	for pod := range store.All[*corev1.Pod](view) {
		name := trace.Name(pod.Namespace, pod.Name)
		wanted := name == r.About.Name
		if selector := r.Logs.Selector; selector != nil {
			wanted = pod.Namespace == r.Logs.Namespace && selector.Matches(labels.Set(pod.Labels))
		}
		if !wanted {
			continue
		}
		found = true
		if node := pod.Spec.NodeName; node != "" && !answers(view, node) {
			out.Err = fmt.Errorf("error from server: dial tcp %s:10250: i/o timeout", node)
			continue
		}
		known := &record.Recording{Events: loggedBy(rec, name)}
		out.Add(r.Logs.Of(known, s.now(), name))
	}
	if !found {
		out.Lines = []string{"No such pod exists now."}
	}
	return out
}

// answers reports whether the API server can reach the kubelet of a node, which has the logs.
func answers(view *store.View, name string) bool {
	node, exists := store.Get[*corev1.Node](view, "", name)
	if !exists {
		return false
	}
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady {
			return c.Status != corev1.ConditionUnknown
		}
	}
	return false
}

// loggedBy returns the events that the processes of a pod could have written down. A process does not know who
// killed it, or who dropped its packets. The log of an earlier pod with the same name is gone.
func loggedBy(rec *record.Recording, pod string) (log []record.Event) {
	for i := range rec.Events {
		e := &rec.Events[i]
		switch e.Kind {
		case "Pod":
			if e.Name == pod && e.Verb == trace.VerbCreate {
				log = nil
			}
		case trace.KindContainer:
			switch {
			case e.Pod() != pod:
			case e.Verb == trace.VerbStart:
				log = append(log, *e)
			case e.Verb == trace.VerbExit, e.Verb == trace.VerbKill: // logs --previous needs the end, but not its reason
				log = append(log, record.Event{At: e.At, Kind: e.Kind, Verb: trace.VerbExit, Name: e.Name})
			}
		case trace.KindInstance, trace.KindMember, trace.KindPeer:
			if e.Name == pod {
				log = append(log, *e)
			}
		case trace.KindConnection:
			if dropped, is := e.Data.(policy.Verdict); is && dropped.From.Name == pod {
				line := timedOut(&dropped.Connection)
				log = append(log, record.Event{At: e.At, Kind: trace.KindMember, Verb: trace.VerbFail, Name: pod, Detail: line})
			}
		}
	}
	return log
}

// timedOut returns the error of a process whose packets get no answer.
func timedOut(c *policy.Connection) string {
	const dnsPort = 53
	if c.Port.Number == dnsPort {
		return "DNS lookup on port 53: i/o timeout"
	}
	return fmt.Sprintf("dial tcp %s:%d: i/o timeout", c.To.Name, c.Port.Number)
}
