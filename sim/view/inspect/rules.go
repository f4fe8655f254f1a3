package inspect

// Rule is a rule of Kubernetes with its upstream source: a file and function, or a page of the documentation. The texts below have no full stop, so
// that a sentence can continue them.
type Rule struct{ Text, Source string }

// And returns the rule with a continuation.
func (r Rule) And(more string) Rule { return Rule{r.Text + more, r.Source} }

// The files that several rules come from.
const (
	setControl    = "pkg/controller/statefulset/stateful_set_control.go:"
	setUtils      = "pkg/controller/statefulset/stateful_set_utils.go:"
	attachControl = "pkg/controller/volume/attachdetach/reconciler/reconciler.go:"
	nodeLifecycle = "pkg/controller/nodelifecycle/node_lifecycle_controller.go:"
)

// These rules explain both what holds something up, as found by package why, and how healthy things behave.
var (
	DeletedPod = Rule{"A deleted pod stays until the kubelet of its node confirms that its containers have ended", "pkg/kubelet/status/status_manager.go:canBeDeleted"}
	Scheduling = Rule{"A pod is bound to a node that passes all of the scheduler's filters", "pkg/scheduler/schedule_one.go:findNodesThatFitPod"}
	BackOff    = Rule{"The kubelet restarts an exited container after a back-off that doubles from 10 s up to 5 minutes, for as long as the pod exists",
		"pkg/kubelet/kuberuntime/kuberuntime_manager.go:doBackOff"}
	Image = Rule{"A container starts only when its node has the image. The kubelet retries the pull after a back-off that doubles from 10 s up to 5 minutes, for as long as the pod exists",
		"pkg/kubelet/images/image_manager.go:EnsureImageExists"}
	Mounting  = Rule{"The kubelet starts no container of a pod before all of its volumes are mounted", "pkg/kubelet/volumemanager/volume_manager.go:WaitForAttachAndMount"}
	Readiness = Rule{"A pod is Ready when the startup and readiness probes of all its containers succeed", "pkg/kubelet/prober/worker.go:doProbe"}

	Ordered   = Rule{"OrderedReady: the StatefulSet creates a pod only when all pods with lower ordinals are Running, Ready and not Terminating", setControl + "processReplica"}
	Partition = Rule{"A rolling update skips the pods below its partition", setControl + "updateStatefulSet"}
	OnDelete  = Rule{"OnDelete: a pod gets the new template only after somebody deletes the pod. The StatefulSet never does that", setControl + "updateStatefulSet"}

	NodeReady    = Rule{"A node is Ready for as long as its kubelet renews its Lease", nodeLifecycle + "monitorNodeHealth"}
	SilentNode   = Rule{"A pod on a node that is not Ready is not Ready either", "pkg/controller/tainteviction/taint_eviction.go:processPodOnNode"}
	ClaimInUse   = Rule{"A deleted claim stays until the last scheduled pod that mounts it is gone", "pkg/controller/volume/pvcprotection/pvc_protection_controller.go:podUsesPVCForDeletion"}
	FirstUser    = Rule{"With WaitForFirstConsumer, a claim gets its volume where its pod is scheduled", "k8s.io/component-helpers storage/volume/pv_helpers.go:IsDelayBindingMode"}
	OneNode      = Rule{"Kubernetes attaches a single-node volume to one node at a time", attachControl + "reconcile"}
	ForcedDetach = Rule{"Kubernetes force-detaches the volume 6 minutes after the last pod that needs it on that node is gone, or at once if the node is marked out of service", attachControl + "reconcile"}
)

// NoSecond returns the rule that prevents two pods with the same name.
func NoSecond(pod string) Rule {
	return Rule{"The StatefulSet does not create a second " + pod + " while the first exists, because the first may still be running", setControl + "processReplica"}
}
