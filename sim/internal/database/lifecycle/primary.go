package lifecycle

import (
	"errors"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// ErrNoHandOver says that the leader of a kind of database cannot be told to hand over.
var ErrNoHandOver = errors.New("its leader cannot be told to hand over")

// handOver is the latest switchover that the operator has asked for.
type handOver struct {
	until  time.Time // it asks for no other before then
	failed error
}

// handOverTime is how long the operator leaves to a switchover before it tries again. It is an assumption.
const handOverTime = 20 * time.Second

// canHandOver reports whether a switchover is possible, as far as the operator knows.
func (p *pass) canHandOver() bool {
	return p.runs.Leads() && p.runs.Replication.Failover != lang.FailoverNever && !errors.Is(p.handOver.failed, ErrNoHandOver)
}

// switchOver moves the primary to the most advanced of the healthy pods that fit. reason completes the sentence of its report.
func (p *pass) switchOver(topic string, s *survey, primary *corev1.Pod, fits func(*corev1.Pod) bool, reason string) {
	var heir *corev1.Pod
	for _, pod := range p.podsOf(p.set) {
		m, answered := s.states[pod.Name]
		if pod.Name != primary.Name && answered && m.Trouble == nil && serves(pod) && fits(pod) && (heir == nil || m.LastIndex > s.states[heir.Name].LastIndex) {
			heir = pod
		}
	}
	switch {
	case heir == nil:
		p.await(topic, "waits for a replica that can take over from "+primary.Name+", "+reason)
	case !p.api.Now.Before(p.handOver.until):
		p.act(topic, "moves the primary from "+primary.Name+" to "+heir.Name+", "+reason)
		p.handOver = handOver{until: p.api.Now.Add(handOverTime)}
		p.host.Promote(heir, primary, func(err error) {
			if p.handOver.failed = err; err != nil {
				p.host.Wake(p.key)
			}
		})
		p.after(look)
	case p.handOver.failed != nil:
		p.await(topic, "waits to move the primary, because the last attempt failed: "+p.handOver.failed.Error())
	default:
		p.after(look)
	}
}

// movePrimary moves the primary if somebody asks for that, or if its pod is about to go.
func (p *pass) movePrimary(asked requests) error {
	pods := p.podsOf(p.set)
	if asked.stopped || asked.primary == "" && (!p.canHandOver() || !slices.ContainsFunc(pods, p.leaves)) {
		delete(p.said, trace.TopicSwitchover)
		return nil
	}
	s := p.members()
	if s == nil {
		return nil
	}
	switch primary := s.primary(pods); {
	case primary == nil:
		p.after(look)
	case primary.Name == asked.primary:
		return p.edit(func(set *appsv1.StatefulSet) { delete(set.Annotations, lang.AskPrimary) })
	case asked.primary != "" && !p.canHandOver():
		p.hold(trace.VerbRefuse, trace.TopicSwitchover, "cannot move the primary to "+asked.primary+": the leader of "+p.key.Name+" cannot be told to hand over")
	case asked.primary != "":
		p.switchOver(trace.TopicSwitchover, s, primary, func(pod *corev1.Pod) bool { return pod.Name == asked.primary }, "as requested")
	case p.leaves(primary) && p.options.Drain == lang.DrainSwitchover:
		p.switchOver(trace.TopicSwitchover, s, primary, p.stays, "because "+primary.Spec.NodeName+" is cordoned")
	case p.leaves(primary):
		p.switchOver(trace.TopicSwitchover, s, primary, p.stays, "because "+primary.Name+" is terminating")
	}
	return nil
}

// leaves reports whether the operator would move the primary away from a pod: CloudNativePG and Zalando's do when its node is cordoned
// (internal/controller/replicas.go; pkg/controller/node.go), and Moco does when it terminates (docs/clustering.md).
func (p *pass) leaves(pod *corev1.Pod) bool {
	switch p.options.Drain {
	case lang.DrainSwitchover:
		return !p.stays(pod)
	case lang.DrainOnTermination:
		return pod.DeletionTimestamp != nil
	}
	return false
}

// stays reports whether a pod is on no node that is about to be drained.
func (p *pass) stays(pod *corev1.Pod) bool {
	node, there := store.Get[*corev1.Node](p.api.View(), "", pod.Spec.NodeName)
	return !there || !condition.Cordoned(node)
}
