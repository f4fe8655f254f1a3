package backups

import (
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// SidecarRuns explains a pod of a Job whose work is done, and that does not end because of a container which runs until it is stopped, such as a proxy.
func SidecarRuns(s *Snapshot, pod *corev1.Pod) *Finding {
	job, cron := s.JobOf(pod)
	if job == nil || condition.PodTerminal(pod) {
		return nil
	}
	var done, stay []string
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		at := slices.IndexFunc(pod.Status.ContainerStatuses, func(status corev1.ContainerStatus) bool { return status.Name == c.Name })
		if at < 0 {
			return nil
		}
		endless := func(p record.Process) bool { return p.Outlasts && p.UID == pod.UID && p.Container == c.Name }
		switch state := &pod.Status.ContainerStatuses[at].State; {
		case state.Terminated != nil && state.Terminated.ExitCode == 0:
			done = append(done, c.Name)
		case state.Running != nil && slices.ContainsFunc(s.Rec.Processes, endless):
			stay = append(stay, c.Name)
		default:
			return nil
		}
	}
	f, _ := stuck.NotReadyDraft(s, pod)
	if f == nil || done == nil || stay == nil {
		return nil
	}
	f.State, f.Symptom = snapshot.StateOf(pod), stuck.OtherSymptom
	f.Rule = "A Job is complete when all main containers of its pod have exited. " + words.And(done) + " " + words.Plural(len(done), "has", "have") + " finished, but " +
		words.And(stay) + " " + words.Plural(len(stay), "runs", "run") + " until somebody stops " + words.Plural(len(stay), "it", "them") + "."
	f.Source = "kubernetes.io/docs/concepts/workloads/pods/sidecar-containers; pkg/kubelet/kubelet_pods.go:getPhase"
	f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/25908", "https://github.com/kubernetes/enhancements/issues/753"}
	l := &lastJob{Snapshot: s, job: job, cron: cron}
	// Without this Job the CronJob makes up for a start that it has missed at once, and so it has to have the new template by then.
	l.again(f, rerun{then: kubecmd.On(job).Delete(), with: words.And(stay) + " as " + words.Plural(len(stay), "a native sidecar", "native sidecars"),
		change: func(spec *batchv1.JobSpec) { asSidecars(&spec.Template.Spec, stay) },
		notes:  []string{"an init container with restartPolicy: Always starts before the other containers and is stopped once they have exited (since Kubernetes 1.29)"}})
	return f
}

// asSidecars makes native sidecars of some containers of a pod.
func asSidecars(pod *corev1.PodSpec, names []string) {
	var main []corev1.Container
	for _, c := range pod.Containers {
		if !slices.Contains(names, c.Name) {
			main = append(main, c)
			continue
		}
		c.RestartPolicy = new(corev1.ContainerRestartPolicyAlways)
		pod.InitContainers = append(pod.InitContainers, c)
	}
	pod.Containers = main
}
