package databases

import (
	"fmt"
	"net"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// votersCure are the commands that may bring back voters without which there is no majority and whose pods nobody makes, and the files that they apply.
func (s *Scan) votersCure(g *Group) (cure []Cure, files map[string][]lang.Manifest) {
	set, wanted := g.set, max(identity.Replicas(g.set), len(g.voters))
	if g.enough() || len(s.unmade(g)) == 0 {
		return nil, nil
	}
	if dismissed := g.dismissed(); len(dismissed) > 0 {
		from := "the group"
		if s.ReportsState(set) {
			from = "the members that " + g.runs.Software() + " lists"
		}
		cure = append(cure, stuck.Typed(kubecmd.On(set).Scale(wanted),
			"brings back "+strings.Join(dismissed, ", ")+" with their volumes", "before the next scale-down, remove them from "+from))
	}
	if stuck.Parallel(set) || s.ReportsState(set) && len(s.unmade(g)) == len(g.dismissed()) {
		return cure, nil
	}
	names, _ := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	again, files := s.AllAtOnce(set, wanted, names)
	return append(cure, again), files
}

// unmade are the voters that are missing because there is no pod to run them, or one that has ended: only their set can create it.
func (s *Scan) unmade(g *Group) (names []string) {
	for _, name := range g.missing() {
		namespace, plain := trace.SplitName(name)
		if pod, there := store.Get[*corev1.Pod](s.View, namespace, plain); !there || condition.PodTerminal(pod) {
			names = append(names, name)
		}
	}
	return names
}

// returnCure brings back members that do not run although they have pods: their nodes are not heard of, or something else is wrong with them.
func (s *Scan) returnCure(missing []string) (cure []Cure) {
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
			cure = append(cure, stuck.FixFirst("Pod "+name, ": the others need this member; "+s.inquiry(pod)))
			continue
		}
		off = off && q.Off && !q.Booting && !s.Nodes.OutOfService(q.Node) && !nodes.ToleratesForever(pod, corev1.TaintNodeOutOfService) && s.Nodes.CanMove(pod)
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
func (s *Scan) inquiry(pod *corev1.Pod) string {
	if pod.Status.Phase == corev1.PodRunning {
		return s.Command(kubecmd.On(pod).Logs("")) + " shows why it takes no part"
	}
	return s.Command(kubecmd.On(pod).Describe()) + " shows why it does not start"
}

// sharedNode says that members were lost together because they are on one node; "" if they are not, or if a majority would be missing all the same.
func (s *Scan) sharedNode(g *Group) string {
	missing, node := g.missing(), ""
	for _, name := range missing {
		namespace, plain := trace.SplitName(name)
		pod, there := store.Get[*corev1.Pod](s.View, namespace, plain)
		if !there || s.SilenceOf(pod.Spec.NodeName) == nil || node != "" && node != pod.Spec.NodeName {
			return ""
		}
		node = pod.Spec.NodeName
	}
	if len(missing) < 2 || len(g.live) >= g.quorum() || len(g.voters)-1 < g.quorum() {
		return ""
	}
	return words.And(missing) + " are on the same node, " + node + ": with each member on its own node (podAntiAffinity by " + corev1.LabelHostname + ") the others would still be a majority"
}

// renumbered reports the members of a group that still know each other by addresses which have changed.
func (s *Scan) renumbered(g *Group) (changes []string) {
	if g.runs.Addresses != lang.AddressesIP && !slices.ContainsFunc(g.live, s.advertisesIP) {
		return nil
	}
	before := slices.IndexFunc(s.Rec.Frames, func(frame record.Frame) bool { return frame.At >= g.since })
	for _, p := range g.live {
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
func (s *Scan) advertisesIP(p record.PeerState) bool {
	opened := s.Last(trace.KindPeer, p.Pod, func(e *record.Event) bool { _, is := e.Data.(trace.Address); return is })
	return opened != nil && net.ParseIP(string(opened.Data.(trace.Address))) != nil
}

// headless is the Service that gives a set's pods their names, whether they are Ready or not.
func headless(set *appsv1.StatefulSet) *corev1.Service {
	service := &corev1.Service{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Service"}}
	service.Name, service.Namespace = set.Spec.ServiceName, set.Namespace
	service.Spec = corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone, PublishNotReadyAddresses: true, Selector: set.Spec.Selector.MatchLabels,
		Ports: []corev1.ServicePort{{Port: pods.Port(&set.Spec.Template.Spec.Containers[0])}}}
	return service
}
