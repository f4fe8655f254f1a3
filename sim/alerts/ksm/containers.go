package ksm

import corev1 "k8s.io/api/core/v1"

const initContainer = "_init_container"

type status = *corev1.ContainerStatus

// containers returns the metrics that containers and init containers each have under their own prefix.
func containers(prefix string, of func(pod) ([]corev1.Container, []corev1.ContainerStatus)) metrics[pod] {
	all := metrics[pod]{}
	for suffix, write := range containerSpec(prefix == initContainer) {
		all[prefix+suffix] = func(p pod, o *out) {
			specs, _ := of(p)
			for i := range specs {
				write(p, &specs[i], o)
			}
		}
	}
	for suffix, write := range containerStatus() {
		all[prefix+suffix] = func(p pod, o *out) {
			_, statuses := of(p)
			for i := range statuses {
				write(&statuses[i], o)
			}
		}
	}
	return all
}

func containerSpec(init bool) map[string]func(pod, *corev1.Container, *out) {
	return map[string]func(pod, *corev1.Container, *out){
		"_resource_limits": func(p pod, c *corev1.Container, o *out) {
			o.resources(c.Resources.Limits, "container", c.Name, "node", p.Spec.NodeName)
		},
		"_resource_requests": func(p pod, c *corev1.Container, o *out) {
			o.resources(c.Resources.Requests, "container", c.Name, "node", p.Spec.NodeName)
		},
		"_info": func(p pod, c *corev1.Container, o *out) {
			statuses, policy := p.Status.ContainerStatuses, ""
			if init {
				statuses, policy = p.Status.InitContainerStatuses, text(c.RestartPolicy)
			}
			for _, s := range statuses {
				if s.Name == c.Name {
					o.info("container", c.Name, "image_spec", c.Image, "image", s.Image, "image_id", s.ImageID, "container_id", s.ContainerID, "restart_policy", policy)
				}
			}
		},
	}
}

func containerStatus() map[string]func(status, *out) {
	type end = *corev1.ContainerStateTerminated
	lastEnd := func(write func(name string, e end, o *out)) func(status, *out) {
		return func(s status, o *out) {
			if e := s.LastTerminationState.Terminated; e != nil {
				write(s.Name, e, o)
			}
		}
	}
	return map[string]func(status, *out){
		"_state_started":         started,
		"_status_ready":          func(s status, o *out) { o.flag(s.Ready, "container", s.Name) },
		"_status_restarts_total": func(s status, o *out) { o.count(s.RestartCount, "container", s.Name) },
		"_status_running":        func(s status, o *out) { o.flag(s.State.Running != nil, "container", s.Name) },
		"_status_terminated":     func(s status, o *out) { o.flag(s.State.Terminated != nil, "container", s.Name) },
		"_status_waiting":        func(s status, o *out) { o.flag(s.State.Waiting != nil, "container", s.Name) },
		"_status_terminated_reason": func(s status, o *out) {
			if e := s.State.Terminated; e != nil {
				o.info("container", s.Name, "reason", e.Reason)
			}
		},
		"_status_waiting_reason": func(s status, o *out) {
			if w := s.State.Waiting; w != nil {
				o.info("container", s.Name, "reason", w.Reason)
			}
		},
		"_status_last_terminated_exitcode":  lastEnd(func(name string, e end, o *out) { o.count(e.ExitCode, "container", name) }),
		"_status_last_terminated_reason":    lastEnd(func(name string, e end, o *out) { o.info("container", name, "reason", e.Reason) }),
		"_status_last_terminated_timestamp": lastEnd(func(name string, e end, o *out) { o.value(float64(e.FinishedAt.Unix()), "container", name) }),
	}
}

// started has a sample even if the time is not set, as for a container that the kubelet has lost. Its value is then the year 1.
func started(s status, o *out) {
	switch {
	case s.State.Running != nil:
		o.value(float64(s.State.Running.StartedAt.Unix()), "container", s.Name)
	case s.State.Terminated != nil:
		o.value(float64(s.State.Terminated.StartedAt.Unix()), "container", s.Name)
	}
}
