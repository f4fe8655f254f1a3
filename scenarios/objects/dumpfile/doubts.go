package dumpfile

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// This file decides what a dump can answer, for all commands.

// Unanswerable returns an error of type source.Problems if a dump does not show what runs in the cluster, so that any answer would be invented.
func Unanswerable(d *lang.Dump) error {
	pods, nodes := slices.Collect(lang.Dumped[*corev1.Pod](d)), slices.Collect(lang.Dumped[*corev1.Node](d))
	again := "use sim snapshot, or take the objects with their status: " + toGet(d, "nodes,pods")
	p := source.Problem{Pos: source.Pos{File: d.Name}}
	switch {
	case len(pods) == 0 && d.Lacks(kinds.Pod):
		p.What, p.Cure = "the dump has no pods", toAdd(d, "pods")
		if g := GapOf(d.Gaps, kinds.Pod); g.Unlisted() {
			p.What, p.Cure = p.What+" ("+cmp.Or(g.Message, unlisted(d, g).What)+")", unlisted(d, g).Fix
		}
	case len(pods) == 0 && d.Unreadable[kinds.Pod] > 0:
		p.What, p.Cure = "no pod in the dump can be read", again
		return append(source.Problems{p}, d.Skipped[:min(len(d.Skipped), 1)]...)
	case len(pods) > 0 && !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Status.Phase != "" || pod.Status.Conditions != nil }):
		p.What, p.Cure = "no pod in the dump has a status", again
	case len(nodes) > 0 && !slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return len(node.Status.Conditions) > 0 }):
		p.What, p.Cure = "no node in the dump has a status", again
	default:
		return nil
	}
	p.What += ", so it does not show what runs in the cluster"
	return source.Problems{p}
}

func toAdd(d *lang.Dump, resources string) string {
	return "use sim snapshot, or put the dump in a folder and add: " + toGet(d, resources) + " > more.yaml"
}

func toGet(d *lang.Dump, resources string) string {
	return kubectl(d) + " get " + resources + " -A -o yaml"
}

func kubectl(d *lang.Dump) string {
	return cmdline.Program(d.CommandContext())
}

// Doubt is something that the cluster has and its dump lacks. An answer that depends on it cannot be that all is well.
type Doubt struct {
	What string `json:"what"`
	Fix  string `json:"fix"`
}

func (d Doubt) String() string { return d.What + ". Fix: " + d.Fix }

// Doubts returns those of an answer about some pods. If about is nil, the answer is about the statuses of all pods, and not
// about where their data is. It does not depend on the irrelevant kinds. Unlike for Missing, a kind that is merely absent is
// no reason for doubt, because kubectl writes nothing for a kind without objects.
func Doubts(d *lang.Dump, about func(*corev1.Pod) bool, irrelevant ...kinds.Kind) []Doubt {
	decides := decidingKinds(d, about)
	for _, kind := range irrelevant {
		delete(decides, kind)
	}
	all := unreadKinds(d, decides)
	if d.Lacks(kinds.Node) && !GapOf(d.Gaps, kinds.Node).Unlisted() {
		all = append(all, Doubt{"the dump has no nodes, so their zones, room and health are assumed", toAdd(d, "nodes")})
	}
	if doubt, is := lacksNamespaces(d); is {
		all = append(all, doubt)
	}
	all = append(all, missingPods(d)...)
	if claims := withoutVolumes(d, about); len(claims) > 0 {
		of := firstAndMore(claims, "PVC")
		all = append(all, Doubt{"the dump has no PersistentVolume for " + of + ", so it does not show whether the data is tied to a node or a zone",
			toAdd(d, "persistentvolumes,persistentvolumeclaims,storageclasses")})
	}
	return all
}

// firstAndMore returns "data-0 and 2 more PVCs".
func firstAndMore(names []string, noun string) string {
	if len(names) == 1 {
		return names[0]
	}
	return names[0] + " and " + words.Count(len(names)-1, "more "+noun)
}

// Unread returns only those doubts about a whole cluster that come from objects which sim could not list or read,
// or from missing pods.
func Unread(d *lang.Dump) []Doubt {
	return append(unreadKinds(d, decidingKinds(d, nil)), missingPods(d)...)
}

// decidingKinds returns the kinds that can change what becomes of some pods. Other kinds only add detail to an answer, as
// Events do, or follow from the pods, as EndpointSlices and PriorityClasses do.
func decidingKinds(d *lang.Dump, about func(*corev1.Pod) bool) map[kinds.Kind]bool {
	decides := map[kinds.Kind]bool{}
	add := func(all ...kinds.Kind) {
		for _, kind := range all {
			decides[kind] = true
		}
	}
	add(kinds.Node, kinds.Pod, kinds.PodDisruptionBudget)
	add(kinds.ResourceQuota, kinds.LimitRange) // they can reject a new pod
	for pod := range lang.Dumped[*corev1.Pod](d) {
		if about != nil && !about(pod) {
			continue
		}
		for _, owner := range pod.OwnerReferences {
			if kind, is := registered(owner.APIVersion, owner.Kind); is {
				add(kind)
			}
		}
		if slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil }) {
			add(kinds.PersistentVolumeClaim, kinds.PersistentVolume, kinds.StorageClass)
			add(kinds.VolumeAttachment, kinds.CSINode, kinds.CSIDriver)
		}
	}
	if decides[kinds.ReplicaSet] {
		add(kinds.Deployment)
	}
	if decides[kinds.StatefulSet] {
		add(kinds.ConfigMap, kinds.Service) // they show which database runs, and so whether it needs a quorum
	}
	return decides
}

// unreadKinds returns the doubts about deciding kinds that sim tried to read, and could not.
func unreadKinds(d *lang.Dump, decides map[kinds.Kind]bool) (all []Doubt) {
	var refused, failed []lang.Gap
	var unreadable []string
	for _, kind := range kinds.All() {
		switch g := GapOf(d.Gaps, kind); {
		case !decides[kind]:
		case g.Refused:
			refused = append(refused, g)
		case g.Failed:
			failed = append(failed, g)
		case d.Unreadable[kind] > 0:
			unreadable = append(unreadable, kind.GroupResource().Resource)
		}
	}
	for _, gaps := range [][]lang.Gap{refused, failed} {
		if len(gaps) > 0 {
			all = append(all, unlisted(d, gaps...))
		}
	}
	if len(unreadable) > 0 {
		all = append(all, Doubt{"parts of the dump cannot be read, so it may lack " + words.And(unreadable),
			"fix what the warnings name, or take a new snapshot"})
	}
	return all
}

// withoutVolumes returns the claims that some pods have mounted, and whose volumes the copy has to assume.
func withoutVolumes(d *lang.Dump, about func(*corev1.Pod) bool) []string {
	volumes, known, unknown := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for volume := range lang.Dumped[*corev1.PersistentVolume](d) {
		if volumes[volume.Name] = true; volume.Spec.ClaimRef != nil {
			known[volume.Spec.ClaimRef.Namespace+"/"+volume.Spec.ClaimRef.Name] = true
		}
	}
	for claim := range lang.Dumped[*corev1.PersistentVolumeClaim](d) {
		known[claim.Namespace+"/"+claim.Name] = claim.Spec.VolumeName == "" || volumes[claim.Spec.VolumeName]
	}
	for pod := range lang.Dumped[*corev1.Pod](d) {
		hasEnded := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		if pod.Spec.NodeName == "" || hasEnded || about == nil || !about(pod) {
			continue
		}
		for _, v := range pod.Spec.Volumes {
			if claim := v.PersistentVolumeClaim; claim != nil && !known[pod.Namespace+"/"+claim.ClaimName] {
				unknown[pod.Namespace+"/"+claim.ClaimName] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(unknown))
}

// lacksNamespaces reports whether a dump seems to be of only some namespaces. Without --all-namespaces, kubectl get takes one, and kubectl
// cluster-info dump takes kube-system besides (k8s.io/kubectl pkg/cmd/clusterinfo/clusterinfo_dump.go). A list of the namespaces settles it.
func lacksNamespaces(d *lang.Dump) (Doubt, bool) {
	namespaces, used := map[string]bool{}, map[string]bool{}
	for pod := range lang.Dumped[*corev1.Pod](d) {
		namespaces[pod.Namespace], used[pod.Spec.NodeName] = true, true
	}
	others := len(namespaces)
	if namespaces[metav1.NamespaceSystem] {
		others--
	}
	readBySim := GapOf(d.Gaps, kinds.Namespace).Unlisted() // sim lists the pods of all namespaces
	if !d.Lacks(kinds.Namespace) || readBySim || others > 1 || len(namespaces) == 0 {
		return Doubt{}, false
	}
	nodes, empty, hasImages := 0, 0, false
	for node := range lang.Dumped[*corev1.Node](d) {
		if nodes++; !used[node.Name] {
			empty++
		}
		hasImages = hasImages || len(node.Status.Images) > 0
	}
	isClusterInfo := d.Lacks(kinds.StatefulSet) && !d.Lacks(kinds.ReplicaSet) && !d.Lacks(kinds.DaemonSet)
	lacksSystem := hasImages && !namespaces[metav1.NamespaceSystem] // real kubelets, and nothing of the network or DNS
	what := "namespaces seem to be missing: all pods of the dump are in " + words.And(slices.Sorted(maps.Keys(namespaces)))
	if empty > 0 {
		what += fmt.Sprintf(", and %d of %s %s none", empty, words.Count(nodes, "node"), words.Plural(empty, "has", "have"))
	}
	fix := "use sim snapshot, or take the dump with --all-namespaces; if the dump is whole, add the output of " +
		kubectl(d) + " get namespaces -o yaml"
	return Doubt{what, fix}, others == 0 || 2*empty > nodes || isClusterInfo || lacksSystem
}

// What a snapshot leaves out of a pod template leaves a number under one of these names, which is the same for the same content.
const (
	LeftOutAnnotation = "sim-left-out"
	LeftOutVariable   = "SIM_LEFT_OUT"
)

// IsScrubbed reports whether a snapshot has removed text from a pod template, so that no manifest can be equal to it.
func IsScrubbed(d *lang.Dump, template *corev1.PodTemplateSpec) bool {
	data, _ := json.Marshal(template)        // every object of the API has a JSON form
	text := d.Secrets.Restored(string(data)) // a manifest gets the same stand-ins for the values that are known
	return template.Annotations[LeftOutAnnotation] != "" || strings.Contains(text, `"`+LeftOutVariable+`"`) || redact.StandIn.MatchString(text)
}
