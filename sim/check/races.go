package check

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
)

// These margins decide a race. Each lies within the range that lang.Hops gives the latency, so a forced order can also
// occur by itself.
const (
	bootLead     = 35 * time.Second // nodeBoot
	startLead    = 3 * time.Second  // processStart
	slowStop     = 2 * time.Second  // processStop
	quickMachine = 30 * time.Second // newMachine
	quickStep    = 150 * time.Millisecond
)

// lateRelease stands for a kubelet that has not reported an unmounted volume when its node is deleted. It reports every
// 10 s (nodeStatusUpdateFrequency in pkg/kubelet/apis/config/v1beta1/defaults.go).
const lateRelease = 10 * time.Second

// orders returns a run again in each order of events that may change how it ends.
func (b *Suite) orders(first *played) (all []run) {
	for _, h := range b.hitsOf(&first.run, first.rec) {
		if h.trouble == software.Untouched {
			continue
		}
		if isForceDeleted(h.Set) && first.is("delete", "update", "restart", "all-deleted") {
			all = append(all, b.overtaking(first))
		}
		if !b.dependsOnOrder(h.Set, first) {
			continue
		}
		// Whichever member leads, the first or the last pod is one that follows it.
		for _, member := range slices.Compact([]int{0, h.Replicas - 1}) {
			all = append(all, b.ordersWithFirst(first, h.Set, member)...)
		}
	}
	return all
}

// dependsOnOrder reports whether it may matter which member of a database stops or starts first. It does not for a
// database that keeps its data, promises to lose no write, and has recovered. Sharded data has no first member: each
// pod leads some shards and follows in others, so every run has both orders.
func (b *Suite) dependsOnOrder(s *rules.Set, first *played) bool {
	if !b.isReplicated(s) || !first.result.restsOnRun() {
		return false
	}
	isFragile := first.result.Verdict != Yes || !b.base.Outlives(s) || isForceDeleted(s)
	isPaced := first.drill.rolls && len(rules.BudgetsOf(s.Namespace, s.Spec.Template.Labels, b.base.Objects)) > 0
	return isFragile || rules.ProcessOf(s.Runs).MayLose() && !s.Divides() && !isPaced
}

// isReplicated reports whether a StatefulSet is part of a database whose members act on each other without a person.
func (b *Suite) isReplicated(s *rules.Set) bool {
	hasPeers := s.Replicas > 1 || len(b.base.Ensemble(s)) > 1
	return hasPeers && s.Stores() && !b.base.staysSealed(s)
}

// restsOnRun reports whether a repetition could have a worse or a less certain verdict.
func (r *Result) restsOnRun() bool {
	isCertain := r.fails() && decisive(r.Claims).Basis != ByModel
	return !isCertain && r.noModel() == ""
}

// isCloseCall reports whether a run shows signs of a race that orders cannot force.
func (b *Suite) isCloseCall(first *played) bool {
	return first.result.restsOnRun() && slices.ContainsFunc(b.hitsOf(&first.run, first.rec), func(h hit) bool {
		allRestart := h.trouble != software.Untouched && len(h.ended(first.drill)) == h.Replicas
		if !allRestart || !b.isReplicated(h.Set) {
			return false
		}
		// The members of a Redis Cluster learn each other's new addresses by gossip, in any order.
		gossipsAddresses := first.drill.rolls && rules.KindOf(h.Runs) == software.RedisCluster
		return gossipsAddresses || isForceDeleted(h.Set) || first.result.Trouble != "" || hasUndecidedMember(first)
	})
}

// hasUndecidedMember reports whether a model has got into a state in which it cannot tell what the real member does.
func hasUndecidedMember(p *played) bool {
	return p.result.Verdict == NotSimulated && slices.ContainsFunc(p.rec.Events, func(e sim.Event) bool {
		return e.At > p.at && e.Reason == trace.ReasonUndecided && e.Kind != trace.KindContainer
	})
}

// ordersWithFirst returns the orders of a drill in which one member is ahead of the others.
func (b *Suite) ordersWithFirst(first *played, s *rules.Set, member int) []run {
	pod := s.Pod(member)
	node := b.places[s.Namespace+"/"+pod].node
	startsTogether := s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement
	switch {
	case first.is("all-killed"), first.is("all-deleted") && startsTogether:
		return []run{b.startingFirst(first.run, s, pod)}
	case b.base.OneNode || node == "":
	case first.is("node-upgrade"):
		return []run{b.replacingFirst(first, s, member)}
	case first.is("blackout"):
		crash := func(node string) step { return b.step(0, crashNode(node)) }
		return []run{b.bootingFirst(first, node, pod+" is back first", crash)}
	case first.is(shutdown.ID):
		all := []run{b.bootingFirst(first, node, pod+" is back first", b.poweringOff(b.firstNodes()))}
		if anyMayLead := startsTogether && s.Leads() && s.Operated() == nil; anyMayLead && member > 0 {
			says := pod + " stops first and is back first"
			all = append(all, b.bootingFirst(first, node, says, b.poweringOff([]string{node})))
		}
		return all
	}
	return nil
}

// startingFirst delays the servers of all pods of a StatefulSet but one.
func (b *Suite) startingFirst(r run, s *rules.Set, pod string) run {
	var delays []step
	for m := range s.Replicas {
		if s.Pod(m) != pod {
			delays = append(delays, b.step(0, slowStart(s, s.Pod(m), startLead)))
		}
	}
	r.order, r.steps = pod+" starts first", append(delays, r.steps...)
	return r
}

// bootingFirst takes all nodes down, and brings one back before the others.
func (b *Suite) bootingFirst(first *played, early, says string, takeDown func(node string) step) run {
	r := first.run
	r.order, r.steps, r.length = says, nil, blip+bootLead
	for _, node := range first.allNodes() {
		down, back := takeDown(node), b.began+r.length
		if node == early {
			back -= bootLead
		}
		r.steps = append(r.steps, down.lasting(back-down.At))
	}
	return r
}

// replacingFirst replaces the node of one member, and at once those of the other members. All other nodes come before,
// so that no pod moves to an old node and loses its lead there.
func (b *Suite) replacingFirst(first *played, s *rules.Set, member int) run {
	var hosts []string
	for i := range s.Replicas {
		hosts = withNew(hosts, b.places[s.Namespace+"/"+s.Pod((member+i)%s.Replicas)].node)
	}
	others := slices.DeleteFunc(first.allNodes(), func(node string) bool { return slices.Contains(hosts, node) })
	order := slices.Concat(others, hosts)
	if b.base.PerNode(s) { // each move leaves the data behind, so it is worse to move twice
		order = slices.Concat(hosts, others)
	}
	var parts []lang.Step
	for _, node := range order {
		if node != "" {
			parts = append(parts, lang.Step{Do: replaceNodes(theNode(node))})
		}
	}
	r := first.run
	r.order, r.steps = s.Pod(member)+" moves first", []step{b.sequence(parts)}
	r.latencies = map[string]time.Duration{"newMachine": quickMachine}
	if isForceDeleted(s) { // the drain does not wait for the kubelet
		r.latencies["unmount"] = lateRelease
	}
	return r
}

// overtaking lets a new pod start quickly beside the volume of the old one, whose process is slow to stop.
func (b *Suite) overtaking(first *played) run {
	r := first.run
	r.order = "the new pod starts quickly on the same node"
	r.latencies = map[string]time.Duration{
		"processStop": slowStop, "mount": quickStep, "sandbox": quickStep, "initContainer": quickStep,
	}
	spare := first.allNodes()
	for _, t := range eachSet(b) {
		for m := range t.set.Replicas {
			at := b.places[t.set.Namespace+"/"+t.set.Pod(m)]
			spare = slices.DeleteFunc(spare, func(node string) bool { return node == at.node })
		}
	}
	if len(spare) > 0 {
		// The cordon stands for the scheduler's draw. It ends, so that a pod which does not fit can still move.
		names := strings.Join(spare, " ")
		cordon, uncordon := b.step(-time.Second, kubectl("cordon %s", names)), b.step(blip, kubectl("uncordon %s", names))
		r.steps, r.length = slices.Concat([]step{cordon}, r.steps, []step{uncordon}), max(r.length, blip)
	}
	return r
}

// forceLatencies gives a scenario the latencies of a run's order.
func (r *run) forceLatencies(s *lang.Scenario) {
	for hop, takes := range r.latencies {
		if s.Latencies == nil {
			s.Latencies = map[string]lang.Distribution{}
		}
		s.Latencies[hop] = lang.Constant(takes)
	}
}

// isForceDeleted reports whether the API server removes the pods without waiting for the kubelet.
// See https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/.
func isForceDeleted(s *rules.Set) bool {
	grace := s.Spec.Template.Spec.TerminationGracePeriodSeconds
	return grace != nil && *grace == 0
}

// allNodes returns the nodes with which a run began.
func (p *played) allNodes() (names []string) {
	for i := range p.rec.Scenario.Cluster.Nodes {
		names = append(names, p.rec.Scenario.Cluster.Nodes[i].Name)
	}
	return names
}

// detained says that a pod had to wait until its volume was detached by force; nil if none had to.
func detained(rec *sim.Recording, from time.Duration) []Clause {
	since := map[string]time.Duration{}
	for i := range rec.Events {
		switch e := &rec.Events[i]; {
		case e.At < from:
		case e.Reason == "FailedAttachVolume" && since[e.Name] == 0:
			since[e.Name] = e.At
		case e.Kind == trace.KindContainer && e.Verb == trace.VerbStart:
			pod := e.Name[:max(strings.LastIndex(e.Name, "/"), 0)]
			if since[pod] > 0 && e.At-since[pod] > measure.ForceDetach-time.Minute {
				return []Clause{{raceDecides, "the node of " + pod + " was deleted before it had released the volume, so the pod waited 6 minutes for the force detach"}}
			}
			delete(since, pod)
		}
	}
	return nil
}
