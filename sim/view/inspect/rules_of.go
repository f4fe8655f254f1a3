package inspect

import (
	"fmt"

	"statefulsim/sim/view/story"
)

// podRules returns the rules that apply to a pod in its state. node and set are its node and the set that controls it; either may be nil.
func podRules(p *story.Pod, node *story.Node, set *story.Set) (rules []Rule) {
	if node != nil && node.Down != "" && node.Ready == "True" {
		rules = append(rules, Rule{"This is the last status that the kubelet reported. The machine is down (" + node.Down + "). Kubernetes notices only after 50 s of silence.",
			nodeLifecycle + "tryUpdateNodeHealth"})
	}
	rules = append(rules, podRule(p))
	if set == nil {
		return rules
	}
	switch {
	case p.Deleting:
		rules = append(rules, NoSecond(p.Name).And("."))
	case set.Policy != "Parallel" && !p.Ready:
		rules = append(rules, Ordered.And(". Pods with higher ordinals wait for this pod."))
	case set.Policy != "Parallel" && p.Ordinal > 0:
		rules = append(rules, Ordered.And("."))
	}
	if p.Revision != set.Update && set.Update != "" {
		rules = append(rules, updateRule(set))
	}
	return rules
}

// updateRule says when a pod at the old revision is replaced.
func updateRule(set *story.Set) Rule {
	if set.Strategy == "OnDelete" {
		return OnDelete.And(".")
	}
	return Partition.And(fmt.Sprintf(", which is %d. The StatefulSet replaces the others from the highest ordinal down.", set.Partition))
}

// podRule returns the rule that explains a pod's own state.
func podRule(p *story.Pod) Rule {
	switch {
	case p.Deleting && p.Node != "":
		return DeletedPod.And(". If that node is silent, the pod stays until somebody force-deletes the pod or deletes the node.")
	case p.Node == "":
		return Scheduling.And(": resources, taints, affinity and volume topology.")
	case p.Status == "CrashLoopBackOff":
		return BackOff.And(". Ten minutes without a crash reset the back-off.")
	case p.Status == "ErrImagePull" || p.Status == "ImagePullBackOff":
		return Image.And(".")
	case p.Status == "ContainerCreating" || p.Status == "Pending":
		return Mounting.And(".")
	case p.State == story.Failed && p.Set != "":
		return Rule{"A StatefulSet deletes a pod that has Failed or Succeeded and recreates it under the same name.", setControl + "processReplica"}
	case !p.Ready:
		return Readiness.And(". Until then Services send the pod no traffic, unless they set publishNotReadyAddresses.")
	}
	return Rule{"A pod stays on its node until it is deleted: Kubernetes never moves a running pod.", "pkg/registry/core/pod/storage/storage.go:setPodNodeAndMetadata"}
}

// nodeRules returns the rules that apply to a node in its state.
func nodeRules(n *story.Node) (rules []Rule) {
	switch {
	case n.Ready == "Unknown":
		rules = append(rules, SilentNode.And(". After 300 s Kubernetes deletes the node's pods, unless they tolerate the taint for longer. They stay Terminating until the kubelet confirms."))
	case n.Down != "" || n.Cut && n.Ready == "True":
		rules = append(rules, Rule{"A node counts as Ready until its kubelet has sent neither a Lease nor a status for 50 s.", nodeLifecycle + "tryUpdateNodeHealth"})
	case n.Ready == "False":
		rules = append(rules, SilentNode.And(". After 300 s Kubernetes deletes the node's pods, unless they tolerate the taint for longer."))
	case n.Ready == "True":
		rules = append(rules, NodeReady.And(" (every 10 s) and reports a Ready status."))
	}
	if n.Cordoned {
		rules = append(rules, Rule{"Cordoned: the scheduler places no new pods here, unless they tolerate the taint. Running pods stay. To undo this, uncordon " + n.Name + ".",
			"pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go:Filter"})
	}
	return rules
}

// volumeRules returns the rules that apply to a claim and its volume, as seen from the node of the pod that uses it.
func volumeRules(c *story.Volume, node string) (rules []Rule) {
	_, state := Attachment(c, node)
	switch {
	case c.Deleting:
		rules = append(rules, ClaimInUse.And("."))
	case c.Phase != "Bound":
		rules = append(rules, FirstUser.And("; any other claim is bound or gets a new volume at once."))
	case state == story.Failed && len(c.Attached) > 0:
		rules = append(rules, OneNode.And(". The volume is detached when that node reports the unmount, which a silent node cannot do. "+ForcedDetach.Text+"."))
	case len(c.Attached) > 0:
		rules = append(rules, Rule{"The volume stays attached as long as a pod on that node uses it.", "pkg/controller/volume/attachdetach/util/util.go:DetermineVolumeAction"})
	default:
		rules = append(rules, Rule{"Kubernetes attaches the volume once a pod that uses it is scheduled.", attachControl + "attachDesiredVolumes"})
	}
	return append(rules, Rule{"The claim belongs to the ordinal: the next pod of that name uses it again.", setUtils + "getPersistentVolumeClaims"})
}

// serviceRules returns the rule by which a Service finds its pods.
func serviceRules(s *story.Service) []Rule {
	text := "The Service sends traffic to the Ready pods that match its selector and are not terminating; if there are none, to Ready pods that are terminating."
	source := "pkg/proxy/topology.go:CategorizeEndpoints"
	if s.Headless {
		text = "The Service's name resolves to the Ready pods that match its selector and are not terminating. With publishNotReadyAddresses the name resolves to all matching pods."
		source = "staging/src/k8s.io/endpointslice/utils.go:podToEndpoint"
	}
	return []Rule{{text, source}}
}

// setRules returns the rules for the progress of a set.
func setRules(s *story.Set) (rules []Rule) {
	if s.Policy == "Parallel" {
		rules = append(rules, Rule{"Parallel: the StatefulSet creates and deletes pods without waiting for the others.", setControl + "processReplica"})
	} else {
		rules = append(rules, Ordered.And(". A scale-down goes from the highest ordinal down."))
	}
	if s.Current != s.Update {
		rules = append(rules, updateRule(s), Rule{"The update is complete when all replicas are Ready at the new revision. With a partition above 0 the update never completes.", setUtils + "completeUpdate"})
	}
	return rules
}

// clientRules explain a client's counts.
var clientRules = []Rule{{"Failed: the request certainly had no effect. Unknown: no answer came, so the request may have taken effect. Lost: a write that was acknowledged and is missing at the end.",
	"docs/model.md"}}

// componentRules says what a control plane component does, and what still works without it.
func componentRules(name string) []Rule {
	r, known := components[name]
	if !known {
		return nil
	}
	return []Rule{r}
}

var components = map[string]Rule{
	"kube-apiserver": {"Serves every read and write of an object. While the API server is down, nobody can change or observe anything, but containers keep running.",
		"docs/model.md"},
	"kube-controller-manager": {"Runs the controllers of sets, nodes, evictions, volumes and Services. While they are down, no pod is created, replaced or evicted. Services keep their endpoints.",
		"cmd/kube-controller-manager/app/controllermanager.go:RunControllers"},
	"kube-scheduler":      {"Assigns pods to nodes. While the scheduler is down, new pods stay Pending. Running pods are not affected.", "pkg/scheduler/schedule_one.go:ScheduleOne"},
	"csi-driver":          {"Creates, attaches, resizes and snapshots volumes. While the driver is down, a pod waits unless its volumes are already attached to its node.", "docs/model.md"},
	"snapshot-controller": {"Creates a VolumeSnapshotContent for each snapshot and binds the two. While the controller is down, no snapshot is taken, becomes ready or is deleted.", "docs/backups.md"},
	"coredns":             {"Resolves the names of pods and Services. While CoreDNS is down, only cached names resolve.", "docs/model.md"},
}
