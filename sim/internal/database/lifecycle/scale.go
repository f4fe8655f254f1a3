package lifecycle

import (
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// scale gives the set the replicas that are asked for. It reports whether other changes must wait.
func (p *pass) scale(asked requests) (busy bool, err error) {
	has := identity.Replicas(p.set)
	kept, _ := strconv.Atoi(p.set.Annotations[resumesWith])
	switch {
	case asked.stopped && has == 0:
		return true, nil
	case asked.stopped:
		p.act(trace.TopicScale, "stops all pods of "+p.key.Name+", and keeps their claims")
		return true, p.edit(func(set *appsv1.StatefulSet) {
			set.Annotations[resumesWith], set.Spec.Replicas = strconv.Itoa(has), new(int32(0))
		})
	case kept > 0 && kept <= maxReplicas:
		p.act(trace.TopicScale, "starts "+p.key.Name+" again")
		return true, p.edit(func(set *appsv1.StatefulSet) {
			delete(set.Annotations, resumesWith)
			set.Spec.Replicas = new(int32(kept))
		})
	case asked.replicas > has:
		return true, p.setReplicas(asked.replicas)
	case asked.replicas > 0 && asked.replicas < has:
		return p.shrink(asked.replicas)
	}
	delete(p.said, trace.TopicScale)
	return p.readmit()
}

func (p *pass) setReplicas(n int) error {
	p.act(trace.TopicScale, fmt.Sprintf("scales %s from %d to %d", p.key.Name, identity.Replicas(p.set), n))
	defer p.host.Scaled()
	return p.edit(func(set *appsv1.StatefulSet) { set.Spec.Replicas = new(int32(n)) })
}

// shrink removes pods once they neither lead nor, if the options say so, keep data. RabbitMQ's operator and Moco refuse
// (reconcile_scale_down.go; docs/usage.md), Strimzi refuses while a broker has partitions, and ECK moves the shards first (downscale.go).
func (p *pass) shrink(to int) (busy bool, err error) {
	refuses := fmt.Sprintf("refuses to scale %s down from %d to %d", p.key.Name, identity.Replicas(p.set), to)
	if p.options.ScaleDown == lang.ScaleDownRefuse {
		p.hold(trace.VerbRefuse, trace.TopicScale, refuses+": it never removes members")
		return false, nil
	}
	s := p.members()
	if s == nil {
		return true, nil
	}
	stays := func(pod *corev1.Pod) bool { return identity.Ordinal(pod) < identity.Start(p.set)+to }
	var leaving []string
	for i := to; i < identity.Replicas(p.set); i++ {
		leaving = append(leaving, identity.PodName(p.set, identity.Start(p.set)+i))
	}
	careful := p.options.ScaleDown != lang.ScaleDownAllow && p.runs.Is().Divides
	holders, primary := p.holders(s, leaving), s.primary(p.podsOf(p.set))
	switch {
	case careful && len(s.parts()) == 0:
		p.await(trace.TopicScale, "waits with the scale-down of "+p.key.Name+" until the database says where its data is")
	case careful && holders != nil && p.options.ScaleDown == lang.ScaleDownWhenEmpty:
		p.hold(trace.VerbRefuse, trace.TopicScale, refuses+": "+words.And(holders)+" still "+words.Plural(len(holders), "has", "have")+" data")
		p.after(max(p.options.Resync, look))
		return false, nil
	case careful && p.options.ScaleDown == lang.ScaleDownDrainFirst && !p.orders.obeyed(p.leaveCommands(s, leaving)):
		return true, p.empty(s, leaving)
	case careful && holders != nil:
		p.await(trace.TopicScale, "waits with the scale-down of "+p.key.Name+" until the data has left "+words.And(leaving))
	case primary != nil && !stays(primary) && p.canHandOver():
		p.switchOver(trace.TopicScale, s, primary, stays, "so that "+primary.Name+" can be removed")
	default:
		return true, p.setReplicas(to)
	}
	return true, nil
}

// holders returns those of some pods that keep a copy of a part.
func (p *pass) holders(s *survey, pods []string) (found []string) {
	keeps := map[string]bool{}
	for _, part := range s.parts() {
		for _, pod := range part.Copies {
			keeps[pod] = true
		}
	}
	found = slices.DeleteFunc(slices.Clone(pods), func(pod string) bool { return !keeps[trace.Name(p.key.Namespace, pod)] })
	if len(found) == 0 {
		return nil
	}
	return found
}
