package dumpfile

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// Missing returns the gaps that can change an answer: the kinds that could not be listed, those that the objects refer to, and those without which a drain
// cannot be judged.
func Missing(d *lang.Dump) []lang.Gap {
	needed := map[kinds.Kind]bool{kinds.Node: true, kinds.Pod: true, kinds.PodDisruptionBudget: true}
	need := func(kind kinds.Kind, is bool) { needed[kind] = needed[kind] || is }
	for _, obj := range d.Objects {
		for _, owner := range obj.GetOwnerReferences() {
			if kind, is := registered(owner.APIVersion, owner.Kind); is && kind != kinds.Secret {
				needed[kind] = true
			}
		}
		switch o := obj.(type) {
		case *corev1.Node:
			need(kinds.VolumeAttachment, slices.ContainsFunc(o.Status.VolumesAttached, func(v corev1.AttachedVolume) bool {
				return strings.HasPrefix(string(v.Name), "kubernetes.io/csi/")
			}))
		case *appsv1.StatefulSet:
			need(kinds.ControllerRevision, true)
			need(kinds.Service, o.Spec.ServiceName != "")
		case *corev1.Pod:
			need(kinds.PriorityClass, o.Spec.PriorityClassName != "" && !strings.HasPrefix(o.Spec.PriorityClassName, "system-"))
			need(kinds.PersistentVolumeClaim, slices.ContainsFunc(o.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil }))
		case *corev1.PersistentVolumeClaim:
			need(kinds.PersistentVolume, o.Spec.VolumeName != "")
			need(kinds.StorageClass, o.Spec.StorageClassName != nil && *o.Spec.StorageClassName != "")
		case *corev1.PersistentVolume:
			need(kinds.CSINode, o.Spec.CSI != nil)
			need(kinds.CSIDriver, o.Spec.CSI != nil)
		}
	}
	for _, kind := range []kinds.Kind{kinds.PersistentVolume, kinds.StorageClass} { // so that one more command is enough
		need(kind, needed[kinds.PersistentVolumeClaim] && d.Lacks(kinds.PersistentVolumeClaim))
	}
	return slices.DeleteFunc(slices.Clone(d.Gaps), func(g lang.Gap) bool { return !g.Unlisted() && !needed[g.Kind] })
}

// MissingFor returns those of Missing that can change what becomes of some pods. Its arguments are those of Doubts.
func MissingFor(d *lang.Dump, about func(*corev1.Pod) bool, irrelevant ...kinds.Kind) []lang.Gap {
	decides, isAboutAll := decidingKinds(d, about), true
	for pod := range lang.Dumped[*corev1.Pod](d) {
		if about != nil && !about(pod) {
			isAboutAll = false
		} else if pod.Spec.PriorityClassName != "" {
			decides[kinds.PriorityClass] = true
		}
	}
	return slices.DeleteFunc(Missing(d), func(g lang.Gap) bool {
		return slices.Contains(irrelevant, g.Kind) || !isAboutAll && !decides[g.Kind]
	})
}

// Warnings says what a dump lacks, and how to get it.
func Warnings(d *lang.Dump) (all source.Problems) {
	var absent []string
	for _, g := range Missing(d) {
		if !g.Unlisted() {
			absent = append(absent, g.Kind.GroupResource().Resource)
		}
	}
	at := source.Pos{File: d.Name}
	if len(absent) > 0 {
		all = append(all, source.Problem{Pos: at, What: "the dump has no " + words.And(absent) + ". If the cluster has some, answers may be wrong",
			Cure: toAdd(d, strings.Join(absent, ","))})
	}
	if doubt, is := lacksNamespaces(d); is {
		all = append(all, source.Problem{Pos: at, What: doubt.What, Cure: doubt.Fix})
	}
	for _, g := range d.Gaps {
		if !g.Unlisted() {
			continue
		}
		doubt := unlisted(d, g)
		if g.Message != "" {
			doubt.What += " (" + g.Message + ")"
		}
		all = append(all, source.Problem{Pos: at, What: doubt.What + ", so answers may be wrong", Cure: doubt.Fix})
	}
	const mostShown = 5
	for _, p := range d.Skipped[:min(len(d.Skipped), mostShown)] {
		p.What = "left out: " + p.What
		all = append(all, p)
	}
	if more := len(d.Skipped) - mostShown; more > 0 {
		all = append(all, source.Problem{Pos: at, What: "left out " + words.Thousands(more) + " more that cannot be read"})
	}
	return all
}

// unlisted describes kinds that sim could not list. Either all of them were refused, or none.
func unlisted(d *lang.Dump, gaps ...lang.Gap) Doubt {
	var resources []string
	for _, g := range gaps {
		resources = append(resources, g.Kind.GroupResource().String())
	}
	if gaps[0].Refused {
		return Doubt{"the API server did not allow listing " + words.And(resources),
			"ask for the verb list; sim snapshot --role prints a ClusterRole with the built-in kinds"}
	}
	return Doubt{"the API server failed to list " + words.And(resources),
		"read the cluster again when this works: " + kubectl(d) + " get -A " + cmdline.Line([]string{strings.Join(resources, ",")})}
}

// GapOf returns the gap of a kind, or the zero Gap.
func GapOf(gaps []lang.Gap, kind kinds.Kind) lang.Gap {
	if i := slices.IndexFunc(gaps, func(g lang.Gap) bool { return g.Kind == kind }); i >= 0 {
		return gaps[i]
	}
	return lang.Gap{}
}
