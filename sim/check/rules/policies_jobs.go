package rules

import (
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios/policy"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// initialises finds the commands that make one cluster of new members, over the network.
var initialises = []string{"rs.initiate", "replsetinitiate", "--cluster create", "cockroach init", "dba.createcluster"}

// initialisers returns the Jobs that make one cluster of the set's members. One that uses kubectl may run its command inside a member.
func (s *subject) initialisers() (all []*batchv1.Job) {
	for _, m := range s.Objects {
		job, is := m.Object.(*batchv1.Job)
		if !is || job.Namespace != s.Namespace {
			continue
		}
		said := s.scriptsOf(&job.Spec.Template.Spec)
		if software.Mentions(said, initialises) && !strings.Contains(said, "kubectl") && s.addressedIn(said) {
			all = append(all, job)
		}
	}
	return all
}

// addressedIn reports whether a text has the name of the set's first pod, and not merely as the end of a longer name.
func (s *subject) addressedIn(text string) bool {
	return slices.Contains(strings.FieldsFunc(text, func(r rune) bool { return r != '-' && (r < 'a' || r > 'z') && (r < '0' || r > '9') }), s.Pod(0))
}

// scriptsOf returns the values of a pod and of the ConfigMaps that it mounts, in small letters.
func (s *subject) scriptsOf(pod *corev1.PodSpec) string {
	said := saidIn(written(pod))
	for _, m := range s.Objects {
		c, is := m.Object.(*corev1.ConfigMap)
		if is && c.Namespace == s.Namespace && slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.ConfigMap != nil && v.ConfigMap.Name == c.Name }) {
			said += "\n" + saidIn(written(c.Data))
		}
	}
	return strings.ToLower(said)
}

// fromJob returns the connections that a Job needs to reach the set. The API server labels the pods of a Job with its name (pkg/registry/batch/job/strategy.go).
func (s *subject) fromJob(job *batchv1.Job) []policy.Connection {
	named, pod, process := labels.Set{batchv1.JobNameLabel: job.Name}, &job.Spec.Template, ProcessOf(s.Runs)
	from := policy.End{Name: job.Name, Group: job.Name, Namespace: job.Namespace, Spec: &pod.Spec, Selector: &metav1.LabelSelector{MatchLabels: named},
		Labels: labels.Merge(labels.Merge(pod.Labels, named), labels.Set{"job-name": job.Name})}
	return []policy.Connection{{From: from, To: s.end(0), Port: policy.Of(&process).ForClients(&s.Spec.Template.Spec)}, policy.ToDNS(from)}
}

// shutOut says which Job a policy keeps from making one cluster of the set's members; "" if there is none.
func (s *subject) shutOut() string {
	rules := s.policies()
	if len(rules.Policies) == 0 {
		return ""
	}
	for _, job := range s.initialisers() {
		for _, c := range s.fromJob(job) {
			if v := rules.Judge(c); v.Passage == policy.Barred {
				return "Job " + trace.Name(job.Namespace, job.Name) + " should join the members into a cluster, but " + v.Policy() + " blocks it (the other drills assume that this is fixed)"
			}
		}
	}
	return ""
}
