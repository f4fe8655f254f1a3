package databases

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/handlers"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// ProbesAbsentMember explains a member of etcd whose probes fail because they ask all members, and one of them is away.
func ProbesAbsentMember(s *Snapshot, pod *corev1.Pod) *Finding {
	set, since := s.SetOf(pod), s.Unready(pod)
	if set == nil || since == nil || !s.NeedsQuorum(set) || condition.PodReady(pod) || pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning || !s.NodeReports(pod) {
		return nil
	}
	began := since.At
	if first := pods.FirstEnd(s, pod, pod.Spec.Containers[0].Name); first != nil {
		began = min(began, first.At) // it may have been Ready in between
	}
	if !s.Impatient(began) {
		return nil
	}
	c := &pod.Spec.Containers[0]
	probes := map[string]*corev1.Probe{"livenessProbe": c.LivenessProbe, "readinessProbe": c.ReadinessProbe, "startupProbe": c.StartupProbe}
	var names []string
	absent := ""
	for _, name := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		etcd := handlers.ReadProbe(stuck.ForReader(s, pod), c, probes[name]).Etcd
		if !etcd.All && len(etcd.Asked) < 2 {
			continue
		}
		names = append(names, name)
		for _, member := range etcd.Asked {
			other, there := store.Get[*corev1.Pod](s.View, pod.Namespace, member)
			if strings.HasPrefix(member, set.Name+"-") && member != pod.Name && absent == "" && (!there || !s.NodeReports(other) || condition.PodTerminal(other)) {
				absent = member
			}
		}
	}
	if names == nil || absent == "" {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: began, Forever: true, From: []int{since.Seq},
		Rule: fmt.Sprintf("The %s of %s %s all members with etcdctl endpoint health, which fails if any member does not answer. %s is unavailable, so the healthy members fail too",
			words.And(names), c.Name, words.Plural(len(names), "checks", "check"), absent),
		Source: "etcd-io/etcd etcdctl/ctlv3/command/ep_command.go:epHealthCommandFunc",
	}
	var effects []string
	if slices.Contains(names, "livenessProbe") {
		effects = append(effects, "they keep restarting")
	}
	if slices.Contains(names, "readinessProbe") {
		effects = append(effects, "no Service routes to them")
	}
	if effects != nil {
		f.Rule += ": " + strings.Join(effects, ", and ")
	}
	f.Rule += "."
	if gone := lostWith(s, trace.Name(pod.Namespace, absent)); gone > 0 {
		f.From = append(f.From, gone)
	}
	f.Cure = []Cure{askItself(s, set, c, names), stuck.Manual("or bring " + absent + " back")}
	return f
}

// askItself lets the probes of etcd ask only the member itself.
func askItself(s *Snapshot, set *appsv1.StatefulSet, c *corev1.Container, names []string) Cure {
	at := pods.Port(c)
	var patches []string
	for _, name := range names {
		ask := fmt.Sprintf(`"tcpSocket":{"port":%d}`, at)
		if name == "readinessProbe" {
			ask = fmt.Sprintf(`"httpGet":{"path":"/health","port":%d}`, at)
		}
		patches = append(patches, fmt.Sprintf(`"%s":{"exec":null,%s}`, name, ask))
	}
	var all []string // each needs the others
	for _, member := range s.PodsOf(set) {
		all = append(all, member.Name)
	}
	return stuck.Typed(stuck.Recontained(set, c.Name, strings.Join(patches, ",")).Then(kubecmd.Named(store.Pod, set.Namespace, all...).Delete()),
		"each probe then checks only its own member; all members restart at once", stuck.OthersWait(set))
}
