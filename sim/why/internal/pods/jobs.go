package pods

import (
	"cmp"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// RefusedJobs reports Jobs that cannot create their pods. The first stands for all of a CronJob.
func RefusedJobs(s *Snapshot) (found []Finding) {
	var first []*batchv1.Job
	like := map[types.UID][]*batchv1.Job{} // by CronJob, or by Job if there is none
	for job := range store.All[*batchv1.Job](s.View) {
		pods := slices.Collect(store.ControlledBy[*corev1.Pod](s.View, job.UID))
		if began, _ := failures(s, job); len(pods) > 0 || job.Status.CompletionTime != nil || began == nil ||
			!s.Impatient(began.At) {
			continue
		}
		owner := job.UID
		if cron := s.CronOf(job); cron != nil {
			owner = cron.UID
		}
		if like[owner] == nil {
			first = append(first, job)
		}
		like[owner] = append(like[owner], job)
	}
	for _, job := range first {
		owner := job.UID
		if cron := s.CronOf(job); cron != nil {
			owner = cron.UID
		}
		found = append(found, refusedJob(s, job, like[owner][1:])...)
	}
	return found
}

// failures are the first and the last time that a Job could not create a pod; nil if it always could.
func failures(s *Snapshot, job *batchv1.Job) (first, last *record.Event) {
	s.Last(store.Job.String(), snapshot.NameOf(job), func(e *record.Event) bool {
		if e.Verb == trace.VerbEvent && e.Reason == "FailedCreate" {
			first, last = e, cmp.Or(last, e)
		}
		return false
	})
	return first, last
}

// refusedJob explains a Job that cannot create its pod, and others to which the same happens.
func refusedJob(s *Snapshot, job *batchv1.Job, like []*batchv1.Job) []Finding {
	began, last := failures(s, job)
	f := Finding{State: "has no pod", Since: began.At, Forever: true, From: []int{began.Seq}, Details: []string{"the controller says: " + last.Detail}}
	for _, other := range like {
		f.Like = append(f.Like, stuck.ObjectOf(other))
	}
	if said := exceeded.FindStringSubmatch(last.Detail); said != nil {
		f.Rule = fmt.Sprintf("The ResourceQuota %s has no room for the pod of %s (requested: %s, used: %s, limited: %s).", said[1], job.Name, said[2], said[3], said[4])
		f.Source = "k8s.io/apiserver pkg/admission/plugin/resourcequota/controller.go:CheckRequest"
		raise := raisedQuota(said[1], job.Namespace, amounts(said[2]), amounts(said[3]), 1+len(like))
		f.Cure = []Cure{stuck.Typed(raise.Then(kubecmd.On(job).Annotate("try", "again")), "room for all missing pods; "+atOnce)}
	} else {
		f.Rule = "The API server refuses the pod of " + job.Name + "."
		f.Source = "pkg/controller/job/job_controller.go:manageJob"
		f.Cure = []Cure{stuck.Manual("correct what the message reports in the Job's template")}
	}
	return []Finding{stuck.Complete(s, stuck.ObjectOf(job), f)}
}
