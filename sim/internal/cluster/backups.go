package cluster

import (
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/script"
	"statefulsim/sim/internal/workload"
)

// sharesBackups reports whether a container is in the pod of one that copies a database, or uses the same claim or bucket as such a one.
func (s *Sandbox) sharesBackups(container string) bool {
	if script.Copies(s.environmentsBeside(container)) {
		return true
	}
	claims, buckets := s.claimsOf(container), s.environment(container).Buckets()
	if len(claims)+len(buckets) == 0 {
		return false
	}
	shares := func(namespace string, spec *corev1.PodSpec) bool {
		other := &Sandbox{Machine: s.Machine, Pod: &corev1.Pod{Spec: *spec}}
		other.Pod.Namespace = namespace
		return slices.ContainsFunc(slices.Concat(spec.InitContainers, spec.Containers), func(c corev1.Container) bool {
			env := other.environment(c.Name)
			shared := namespace == s.Pod.Namespace && overlap(claims, other.claimsOf(c.Name)) || len(buckets) > 0 && overlap(buckets, env.Buckets())
			return shared && script.Copies([]script.Environment{env}) // last: it reads all scripts
		})
	}
	view := s.Machine.Cluster.Store.View()
	if anyJob(view, shares) {
		return true
	}
	for pod := range store.All[*corev1.Pod](view) {
		if pod.UID != s.Pod.UID && shares(pod.Namespace, &pod.Spec) {
			return true
		}
	}
	return false
}

// anyJob reports whether the pods of a CronJob or a Job pass a test.
func anyJob(view *store.View, test func(namespace string, spec *corev1.PodSpec) bool) bool {
	for cron := range store.All[*batchv1.CronJob](view) {
		if test(cron.Namespace, &cron.Spec.JobTemplate.Spec.Template.Spec) {
			return true
		}
	}
	for job := range store.All[*batchv1.Job](view) {
		if test(job.Namespace, &job.Spec.Template.Spec) {
			return true
		}
	}
	return false
}

// claimsOf returns the claims that a container mounts.
func (s *Sandbox) claimsOf(container string) (all []string) {
	for _, m := range s.spec(container).VolumeMounts {
		for i := range s.Pod.Spec.Volumes {
			if v := &s.Pod.Spec.Volumes[i]; v.Name == m.Name && v.PersistentVolumeClaim != nil {
				all = append(all, v.PersistentVolumeClaim.ClaimName)
			}
		}
	}
	return all
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(one string) bool { return slices.Contains(b, one) })
}

// hasBaseBackups reports whether a Job or a CronJob runs pg_basebackup for the bucket from which the pod's database recovers.
func (s *Sandbox) hasBaseBackups() bool {
	bucket, _, _ := strings.Cut(s.Runs.Replication.Recovers, "/")
	makes := func(namespace string, spec *corev1.PodSpec) bool {
		other := &Sandbox{Machine: s.Machine, Pod: &corev1.Pod{Spec: *spec}}
		other.Pod.Namespace = namespace
		all := other.environmentsBeside("")
		return slices.ContainsFunc(all, script.Environment.MakesBaseBackup) && slices.ContainsFunc(all, func(e script.Environment) bool { return slices.Contains(e.Buckets(), bucket) })
	}
	return anyJob(s.Machine.Cluster.Store.View(), makes)
}

// recovers reports whether a probe fails because the database recovers from an archive. No server runs while the full copy is fetched. MySQL repeats the log as
// a running server. PostgreSQL listens meanwhile, and takes connections if hot_standby is on, as it is since version 10 (postgresql.org/docs/current/hot-standby.html,
// "Administrator's Overview"). Any other probe is taken to ask for a database that is open.
func (p *Process) recovers(kind kubelet.ProbeKind) bool {
	r, can := p.Program.(workload.Recoverer)
	if !can || r.Recovery() != workload.Replaying {
		return can && r.Recovery() == workload.Fetching
	}
	server, probe := release.Of(p.Sandbox.spec(p.Container).Image), p.probe(kind)
	if server.Name != "postgres" || probe == nil || probe.Exec == nil {
		return false
	}
	config := p.Sandbox.configured(p.Container)
	return !config.Probe(probe).Runs("pg_isready", "psql") || server.Major == 9 || !config.On(true, "hot_standby")
}
