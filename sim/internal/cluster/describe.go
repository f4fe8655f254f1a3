package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// describe returns the event for a change in the API server, without the time, the actor and the cause.
func describe(c store.Change) trace.Event {
	key := c.Key()
	e := trace.Event{Kind: key.Kind.String(), Name: trace.Name(key.Namespace, key.Name), Level: trace.Normal}
	switch {
	case c.Old == nil:
		e.Verb, e.Detail = "create", creation(c.New)
		if a, is := c.New.(*storagev1.VolumeAttachment); is && a.Spec.Source.PersistentVolumeName != nil {
			e.Data = trace.Attachment(*a.Spec.Source.PersistentVolumeName)
		}
		if key.Kind == store.Pod {
			e.Level = trace.Headline
		}
	case c.New == nil:
		e.Verb = "remove"
		if key.Kind == store.Pod {
			e.Level = trace.Headline
		}
	case c.Old.GetDeletionTimestamp() == nil && c.New.GetDeletionTimestamp() != nil:
		e.Verb = "delete"
		if grace := c.New.GetDeletionGracePeriodSeconds(); grace != nil {
			e.Data = trace.Grace(*grace)
		}
		if key.Kind == store.Pod {
			e.Level = trace.Headline
		}
	default:
		e.Verb = "update"
		d := differences{event: &e}
		d.compare(c.Old, c.New)
		e.Detail = strings.Join(d.words, ", ")
		if e.Detail == "" {
			e.Level = trace.Detail
		}
	}
	return e
}

func creation(obj store.Object) string {
	switch obj := obj.(type) {
	case *corev1.Pod:
		if revision := obj.Labels[appsv1.ControllerRevisionHashLabelKey]; revision != "" {
			return "revision " + revision
		}
	case *appsv1.StatefulSet:
		return fmt.Sprintf("replicas %d", identity.Replicas(obj))
	case *appsv1.Deployment:
		return fmt.Sprintf("replicas %d", *obj.Spec.Replicas)
	case *appsv1.ReplicaSet:
		return fmt.Sprintf("replicas %d", *obj.Spec.Replicas)
	case *corev1.PersistentVolume:
		if ref := obj.Spec.ClaimRef; ref != nil {
			return "for claim " + trace.Name(ref.Namespace, ref.Name)
		}
	case *storagev1.VolumeAttachment:
		if pv := obj.Spec.Source.PersistentVolumeName; pv != nil {
			return "volume " + *pv + " to node " + obj.Spec.NodeName
		}
	}
	return ""
}

// differences collects the relevant differences of an update.
type differences struct {
	event *trace.Event
	words []string
}

func (d *differences) add(format string, args ...any) {
	d.words = append(d.words, fmt.Sprintf(format, args...))
}

func (d *differences) changed(what string, was, is any) {
	switch {
	case was == is:
	case was == "":
		d.add("%s %v", what, is)
	default:
		d.add("%s %v → %v", what, was, is)
	}
}

func (d *differences) headline(reason string) { d.event.Level, d.event.Reason = trace.Headline, reason }

func (d *differences) compare(old, obj store.Object) {
	switch obj := obj.(type) {
	case *corev1.Pod:
		d.pod(old.(*corev1.Pod), obj)
	case *appsv1.StatefulSet:
		d.set(old.(*appsv1.StatefulSet), obj)
	case *corev1.PersistentVolumeClaim:
		was := old.(*corev1.PersistentVolumeClaim)
		d.changed("phase", was.Status.Phase, obj.Status.Phase)
		if was.Status.Phase != obj.Status.Phase {
			d.event.Data = trace.Phase(obj.Status.Phase)
		}
		if was.Spec.VolumeName != obj.Spec.VolumeName {
			d.add("volume %s", obj.Spec.VolumeName)
		}
		if node := obj.Annotations["volume.kubernetes.io/selected-node"]; node != was.Annotations["volume.kubernetes.io/selected-node"] {
			d.add("for node %s", node)
		}
		d.changed("owners", len(was.OwnerReferences), len(obj.OwnerReferences))
	case *corev1.PersistentVolume:
		d.changed("phase", old.(*corev1.PersistentVolume).Status.Phase, obj.Status.Phase)
	case *storagev1.VolumeAttachment:
		d.changed("attached", old.(*storagev1.VolumeAttachment).Status.Attached, obj.Status.Attached)
	case *discoveryv1.EndpointSlice:
		d.changed("ready endpoints", fmt.Sprint(ReadyPods(old.(*discoveryv1.EndpointSlice))), fmt.Sprint(ReadyPods(obj)))
	case *corev1.Node:
		d.node(old.(*corev1.Node), obj)
	case *appsv1.Deployment:
		d.deployment(old.(*appsv1.Deployment), obj)
	case *appsv1.ReplicaSet:
		d.replicaSet(old.(*appsv1.ReplicaSet), obj)
	case *appsv1.DaemonSet:
		d.daemonSet(old.(*appsv1.DaemonSet), obj)
	case *autoscalingv2.HorizontalPodAutoscaler:
		d.autoscaler(&old.(*autoscalingv2.HorizontalPodAutoscaler).Status, &obj.Status)
	case *batchv1.Job:
		d.job(&old.(*batchv1.Job).Status, &obj.Status)
	case *batchv1.CronJob:
		d.cronJob(&old.(*batchv1.CronJob).Status, &obj.Status)
	case *volumesnapshotv1.VolumeSnapshot:
		d.snapshot(old.(*volumesnapshotv1.VolumeSnapshot), obj)
	case *unstructured.Unstructured:
		d.resource(old, obj)
	case *policyv1.PodDisruptionBudget:
		was := old.(*policyv1.PodDisruptionBudget).Status
		d.changed("healthy", was.CurrentHealthy, obj.Status.CurrentHealthy)
		d.changed("disruptions allowed", was.DisruptionsAllowed, obj.Status.DisruptionsAllowed)
	default:
		d.ofVelero(old, obj)
	}
}

func (d *differences) pod(was, is *corev1.Pod) {
	if was.Spec.NodeName != is.Spec.NodeName {
		d.add("bound to node %s", is.Spec.NodeName)
	}
	d.changed("phase", string(was.Status.Phase), string(is.Status.Phase))
	if was.Status.PodIP != is.Status.PodIP {
		d.add("IP %s", cmp.Or(is.Status.PodIP, "none"))
	}
	d.labels(was.Labels, is.Labels)
	for i := range is.Status.ContainerStatuses {
		now := &is.Status.ContainerStatuses[i]
		before := containerStatus(was, now.Name)
		if a, b := containerState(before), containerState(now); a != b {
			d.add("container %s %s", now.Name, b)
		}
		if before != nil && before.RestartCount != now.RestartCount {
			d.add("restarts %d", now.RestartCount)
		}
	}
	for _, now := range is.Status.Conditions {
		before := condition.Pod(&was.Status, now.Type)
		if !implied[now.Type] && (before == nil || before.Status != now.Status) {
			d.add("%s %s", now.Type, now.Status)
		}
	}
	if ready := condition.PodReady(is); condition.PodReady(was) != ready {
		reason := map[bool]string{true: "Ready", false: "NotReady"}[ready]
		d.headline(reason)
		d.add("is %s", map[bool]string{true: "Ready", false: "not Ready"}[ready])
	}
	change := trace.PodChange{Changes: d.words}
	if was.Spec.NodeName != is.Spec.NodeName {
		change.Node = is.Spec.NodeName
	}
	if was.Status.Phase != corev1.PodFailed && is.Status.Phase == corev1.PodFailed {
		change.Disrupted = isDisrupted(is) && !isDisrupted(was)
	}
	d.event.Data = change
}

func isDisrupted(pod *corev1.Pod) bool {
	c := condition.Pod(&pod.Status, corev1.DisruptionTarget)
	return c != nil && c.Status == corev1.ConditionTrue
}

// implied has the conditions that follow from a change of a pod's readiness, address or phase.
var implied = map[corev1.PodConditionType]bool{
	corev1.PodReady: true, corev1.ContainersReady: true, corev1.PodReadyToStartContainers: true,
}

func (d *differences) labels(was, is map[string]string) {
	var names []string
	for name := range is {
		names = append(names, name)
	}
	for name := range was {
		if _, ok := is[name]; !ok {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		if was[name] == is[name] {
			continue
		}
		if name == workload.RoleLabel {
			d.headline("Role")
		}
		switch "" {
		case was[name]:
			d.add("label %s=%s", name, is[name])
		case is[name]:
			d.add("label %s removed", name)
		default:
			d.add("label %s=%s → %s", name, was[name], is[name])
		}
	}
}

func containerStatus(pod *corev1.Pod, name string) *corev1.ContainerStatus {
	for i := range pod.Status.ContainerStatuses {
		if pod.Status.ContainerStatuses[i].Name == name {
			return &pod.Status.ContainerStatuses[i]
		}
	}
	return nil
}

func containerState(s *corev1.ContainerStatus) string {
	switch {
	case s == nil:
		return ""
	case s.State.Waiting != nil:
		return "waiting: " + s.State.Waiting.Reason
	case s.State.Running != nil:
		return "running"
	case s.State.Terminated != nil:
		return fmt.Sprintf("terminated: %s, exit code %d", s.State.Terminated.Reason, s.State.Terminated.ExitCode)
	}
	return ""
}

func (d *differences) set(was, is *appsv1.StatefulSet) {
	d.event.Data = trace.SetChange{From: identity.Replicas(was), To: identity.Replicas(is), Ready: was.Status.ReadyReplicas != is.Status.ReadyReplicas}
	d.changed("replicas", identity.Replicas(was), identity.Replicas(is))
	d.changed("ready", was.Status.ReadyReplicas, is.Status.ReadyReplicas)
	d.changed("current", was.Status.CurrentReplicas, is.Status.CurrentReplicas)
	d.changed("updated", was.Status.UpdatedReplicas, is.Status.UpdatedReplicas)
	d.changed("current revision", was.Status.CurrentRevision, is.Status.CurrentRevision)
	d.changed("update revision", was.Status.UpdateRevision, is.Status.UpdateRevision)
	d.changed("partition", identity.Partition(was), identity.Partition(is))
	d.images(&was.Spec.Template, &is.Spec.Template)
}

// images adds the images of a template that have changed.
func (d *differences) images(was, is *corev1.PodTemplateSpec) {
	for i := range is.Spec.Containers[:min(len(was.Spec.Containers), len(is.Spec.Containers))] {
		d.changed("image", was.Spec.Containers[i].Image, is.Spec.Containers[i].Image)
	}
}

func (d *differences) node(was, is *corev1.Node) {
	status := func(n *corev1.Node) string {
		for _, c := range n.Status.Conditions {
			if c.Type == corev1.NodeReady {
				return string(c.Status)
			}
		}
		return "none"
	}
	if a, b := status(was), status(is); a != b {
		d.headline("NodeReady")
		d.add("Ready %s → %s", a, b)
		d.event.Data = trace.NodeReady{From: a, To: b}
	}
	pressure := func(n *corev1.Node) corev1.ConditionStatus {
		if c := condition.Node(&n.Status, corev1.NodeMemoryPressure); c != nil && c.Status == corev1.ConditionTrue {
			return corev1.ConditionTrue
		}
		return corev1.ConditionFalse // or unknown
	}
	d.changed("MemoryPressure", pressure(was), pressure(is))
	taints := func(n *corev1.Node) string {
		var all []string
		for i := range n.Spec.Taints {
			all = append(all, n.Spec.Taints[i].ToString())
		}
		return "[" + strings.Join(all, " ") + "]"
	}
	d.changed("taints", taints(was), taints(is))
}

// ReadyPods returns the names of the pods to which an EndpointSlice sends traffic.
func ReadyPods(slice *discoveryv1.EndpointSlice) (names []string) {
	for i := range slice.Endpoints {
		if e := &slice.Endpoints[i]; e.Conditions.Ready != nil && *e.Conditions.Ready && e.TargetRef != nil {
			names = append(names, e.TargetRef.Name)
		}
	}
	return names
}
