package membership

import (
	"fmt"
	"net"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// VotersCure are the commands that may bring back voters without which there is no majority and whose pods nobody
// makes, and the files that they apply.
func VotersCure(s *Snapshot, g *Group) (cure []Cure, files map[string][]lang.Manifest) {
	set, wanted := g.Set, max(identity.Replicas(g.Set), len(g.Voters))
	if g.Enough() || len(Unmade(s, g)) == 0 {
		return nil, nil
	}
	if dismissed := g.Dismissed(); len(dismissed) > 0 {
		from := "the group"
		if s.ReportsState(set) {
			from = "the members that " + g.Runs.Software() + " lists"
		}
		cure = append(cure, stuck.Typed(kubecmd.On(set).Scale(wanted),
			"brings back "+strings.Join(dismissed, ", ")+" with their volumes", "before the next scale-down, remove them from "+from))
	}
	if stuck.Parallel(set) || s.ReportsState(set) && len(Unmade(s, g)) == len(g.Dismissed()) {
		return cure, nil
	}
	names, _ := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	again, files := stuck.AllAtOnce(s, set, wanted, names)
	return append(cure, again), files
}

// Unmade are the voters that are missing because there is no pod to run them, or one that has ended: only their set can
// create it.
func Unmade(s *Snapshot, g *Group) (names []string) {
	for _, name := range g.Missing() {
		namespace, plain := trace.SplitName(name)
		if pod, there := store.Get[*corev1.Pod](s.View, namespace, plain); !there || condition.PodTerminal(pod) {
			names = append(names, name)
		}
	}
	return names
}

// ReturnCure brings back members that do not run although they have pods: their nodes are not heard of, or something
// else is wrong with them.
func ReturnCure(s *Snapshot, missing []string) (cure []Cure) {
	var silent, pods []string
	off := true
	for _, name := range missing {
		namespace, plain := trace.SplitName(name)
		pod, there := store.Get[*corev1.Pod](s.View, namespace, plain)
		if !there || condition.PodTerminal(pod) {
			continue
		}
		q := s.SilenceOf(pod.Spec.NodeName)
		if q == nil {
			cure = append(cure, stuck.FixFirst("Pod "+name, ": the others need this member; "+inquiry(s, pod)))
			continue
		}
		off = off && q.Off && !q.Booting && !nodes.IsOutOfService(s, q.Node) && !nodes.ToleratesForever(pod, corev1.TaintNodeOutOfService) && nodes.CanMove(s, pod)
		if pods = append(pods, name); !slices.Contains(silent, q.Node) {
			silent = append(silent, q.Node)
		}
	}
	if silent == nil {
		return cure
	}
	cure = append(cure, stuck.Repair("bring "+words.And(silent)+" back: "+words.And(pods)+words.Plural(len(pods), " runs", " run")+" there"))
	if off {
		cure = append(cure, nodes.OutOfService(silent...))
	}
	return cure
}

// inquiry says where to find out why a pod's member is missing.
func inquiry(s *Snapshot, pod *corev1.Pod) string {
	if pod.Status.Phase == corev1.PodRunning {
		return s.Command(kubecmd.On(pod).Logs("")) + " shows why it takes no part"
	}
	return s.Command(kubecmd.On(pod).Describe()) + " shows why it does not start"
}

// SharedNode says that members were lost together because they are on one node; "" if they are not, or if a majority
// would be missing all the same.
func SharedNode(s *Snapshot, g *Group) string {
	missing, node := g.Missing(), ""
	for _, name := range missing {
		namespace, plain := trace.SplitName(name)
		pod, there := store.Get[*corev1.Pod](s.View, namespace, plain)
		if !there || s.SilenceOf(pod.Spec.NodeName) == nil || node != "" && node != pod.Spec.NodeName {
			return ""
		}
		node = pod.Spec.NodeName
	}
	if len(missing) < 2 || len(g.Live) >= g.Quorum() || len(g.Voters)-1 < g.Quorum() {
		return ""
	}
	return words.And(missing) + " are on the same node, " + node + ": with each member on its own node (podAntiAffinity by " + corev1.LabelHostname + ") the others would still be a majority"
}

// Renumbered reports the members of a group that still know each other by addresses which have changed.
func Renumbered(s *Snapshot, g *Group) (changes []string) {
	byIP := func(p record.PeerState) bool { return advertisesIP(s, p) }
	if g.Runs.Addresses != lang.AddressesIP && !slices.ContainsFunc(g.Live, byIP) {
		return nil
	}
	before := slices.IndexFunc(s.Rec.Frames, func(frame record.Frame) bool { return frame.At >= g.Since })
	for _, p := range g.Live {
		if before <= 0 {
			break
		}
		namespace, name := trace.SplitName(p.Pod)
		is, _ := store.Get[*corev1.Pod](s.View, namespace, name)
		was, there := store.Get[*corev1.Pod](s.Rec.Frames[before-1].Store, namespace, name)
		if is != nil && there && was.Status.PodIP != "" && is.Status.PodIP != "" && was.Status.PodIP != is.Status.PodIP {
			changes = append(changes, fmt.Sprintf("%s had %s and now has %s", p.Pod, was.Status.PodIP, is.Status.PodIP))
		}
	}
	return changes
}

// advertisesIP reports whether a raft peer has opened its log under an IP address.
func advertisesIP(s *Snapshot, p record.PeerState) bool {
	opened := s.Last(trace.KindPeer, p.Pod, func(e *record.Event) bool { _, is := e.Data.(trace.Address); return is })
	return opened != nil && net.ParseIP(string(opened.Data.(trace.Address))) != nil
}
