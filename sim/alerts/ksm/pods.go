package ksm

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

type pod = *corev1.Pod

func pods() source {
	return sourceOf("kube_pod", namedWithUID("pod"), podSpec(), podStatus(),
		containers("_container", func(p pod) ([]corev1.Container, []corev1.ContainerStatus) {
			return p.Spec.Containers, p.Status.ContainerStatuses
		}),
		containers(initContainer, func(p pod) ([]corev1.Container, []corev1.ContainerStatus) {
			return p.Spec.InitContainers, p.Status.InitContainerStatuses
		}))
}

func podSpec() metrics[pod] {
	return metrics[pod]{
		"_created":            created[pod],
		"_deletion_timestamp": deleted[pod],
		"_info":               podInfo,
		"_owner":              owners[pod],
		"_restart_policy":     func(p pod, o *out) { o.info("type", string(p.Spec.RestartPolicy)) },
		"_scheduler":          func(p pod, o *out) { o.info("name", p.Spec.SchedulerName) },
		"_service_account":    func(p pod, o *out) { o.info("service_account", p.Spec.ServiceAccountName) },
		"_tolerations":        tolerations,
		"_runtimeclass_name_info": func(p pod, o *out) {
			if name := p.Spec.RuntimeClassName; name != nil {
				o.info("runtimeclass_name", *name)
			}
		},
		"_spec_volumes_persistentvolumeclaims_info":     podClaims(func(bool) bool { return true }),
		"_spec_volumes_persistentvolumeclaims_readonly": podClaims(func(readOnly bool) bool { return readOnly }),
	}
}

func podStatus() metrics[pod] {
	return metrics[pod]{
		"_completion_time":             completionTime,
		"_ips":                         podIPs,
		"_start_time":                  func(p pod, o *out) { o.time(p.Status.StartTime) },
		"_status_container_ready_time": since(corev1.ContainersReady, corev1.ConditionTrue),
		"_status_disruption_reason":    ifCondition(corev1.DisruptionTarget, disruptionReason),
		"_status_initialized_time":     since(corev1.PodInitialized, corev1.ConditionTrue),
		"_status_ready":                ifCondition(corev1.PodReady, conditionStatus),
		"_status_ready_time":           since(corev1.PodReady, corev1.ConditionTrue),
		"_status_reason":               podReason,
		"_status_scheduled":            ifCondition(corev1.PodScheduled, conditionStatus),
		"_status_scheduled_time":       since(corev1.PodScheduled, corev1.ConditionTrue),
		"_status_unscheduled_time":     since(corev1.PodScheduled, corev1.ConditionFalse),
		"_status_unschedulable": ifCondition(corev1.PodScheduled, func(c *corev1.PodCondition, o *out) {
			if c.Status == corev1.ConditionFalse {
				o.info()
			}
		}),
		"_status_phase": func(p pod, o *out) {
			o.oneOf("phase", string(p.Status.Phase), "Pending", "Running", "Succeeded", "Failed", "Unknown")
		},
		"_status_qos_class": func(p pod, o *out) {
			o.oneOf("qos_class", string(p.Status.QOSClass), "BestEffort", "Burstable", "Guaranteed")
		},
	}
}

func podInfo(p pod, o *out) {
	creator := cmp.Or(metav1.GetControllerOfNoCopy(p), &metav1.OwnerReference{})
	o.info("node", p.Spec.NodeName, "host_ip", p.Status.HostIP, "pod_ip", p.Status.PodIP, "host_network", strconv.FormatBool(p.Spec.HostNetwork),
		"created_by_kind", creator.Kind, "created_by_name", creator.Name, "priority_class", p.Spec.PriorityClassName)
}

func podIPs(p pod, o *out) {
	for _, address := range p.Status.PodIPs {
		family := "4"
		if strings.Contains(address.IP, ":") {
			family = "6"
		}
		o.info("ip", address.IP, "ip_family", family)
	}
}

func tolerations(p pod, o *out) {
	var seen [][]string
	for _, t := range p.Spec.Tolerations {
		labels := []string{"key", t.Key, "operator", string(t.Operator), "value", t.Value, "effect", string(t.Effect), "toleration_seconds", digits(t.TolerationSeconds)}
		if !slices.ContainsFunc(seen, func(earlier []string) bool { return slices.Equal(earlier, labels) }) {
			seen = append(seen, labels)
			o.info(labels...)
		}
	}
}

// podClaims is a metric with a sample for each volume that is a claim.
func podClaims(value func(readOnly bool) bool) func(pod, *out) {
	return func(p pod, o *out) {
		for i := range p.Spec.Volumes {
			switch v := &p.Spec.Volumes[i]; {
			case v.PersistentVolumeClaim != nil:
				o.flag(value(v.PersistentVolumeClaim.ReadOnly), "volume", v.Name, "persistentvolumeclaim", v.PersistentVolumeClaim.ClaimName, "ephemeral", "false")
			case v.Ephemeral != nil:
				o.flag(value(false), "volume", v.Name, "persistentvolumeclaim", p.Name+"-"+v.Name, "ephemeral", "true")
			}
		}
	}
}

// completionTime is when a container last ended, even if others still run.
func completionTime(p pod, o *out) {
	var last metav1.Time
	for _, c := range p.Status.ContainerStatuses {
		if end := c.State.Terminated; end != nil && last.Before(&end.FinishedAt) {
			last = end.FinishedAt
		}
	}
	o.time(&last)
}

// ifCondition is a metric that a pod has only once it has a condition.
func ifCondition(kind corev1.PodConditionType, write func(*corev1.PodCondition, *out)) func(pod, *out) {
	return func(p pod, o *out) {
		for i := range p.Status.Conditions {
			if c := &p.Status.Conditions[i]; c.Type == kind {
				write(c, o)
			}
		}
	}
}

func conditionStatus(c *corev1.PodCondition, o *out) { o.status("condition", c.Status) }

// since is a metric for the time at which a condition got a status, for as long as it has it.
func since(kind corev1.PodConditionType, status corev1.ConditionStatus) func(pod, *out) {
	return ifCondition(kind, func(c *corev1.PodCondition, o *out) {
		if c.Status == status {
			o.value(float64(c.LastTransitionTime.Unix()))
		}
	})
}

var (
	podReasons        = []string{"Evicted", "NodeAffinity", "NodeLost", "PreemptionByScheduler", "SchedulingGated", "Shutdown", "TerminationByKubelet", "UnexpectedAdmissionError"}
	disruptionReasons = []string{"DeletionByPodGC", "DeletionByTaintManager", "EvictionByEvictionAPI", "PreemptionByScheduler", "TerminationByKubelet"}
)

// podReason looks for the known reasons in the conditions and the ended containers, too, so a pod can have several.
func podReason(p pod, o *out) {
	given := []string{p.Status.Reason}
	for _, c := range p.Status.Conditions {
		given = append(given, c.Reason)
	}
	for _, c := range p.Status.ContainerStatuses {
		if end := c.State.Terminated; end != nil {
			given = append(given, end.Reason)
		}
	}
	for _, reason := range podReasons {
		if slices.Contains(given, reason) {
			o.info("reason", reason)
		}
	}
	if p.Status.Reason != "" && !slices.Contains(podReasons, p.Status.Reason) {
		o.info("reason", "Other")
	}
}

func disruptionReason(c *corev1.PodCondition, o *out) {
	if slices.Contains(disruptionReasons, c.Reason) {
		o.info("reason", c.Reason)
	} else {
		o.info("reason", "Other")
	}
}
