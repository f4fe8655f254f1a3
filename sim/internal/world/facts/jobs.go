package facts

import (
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// CronJobs returns the CronJobs.
func (f *Cluster) CronJobs() (all []*scenarios.CronJobFact) {
	for job := range store.All[*batchv1.CronJob](f.in.Store.View()) {
		all = append(all, &scenarios.CronJobFact{
			Name: job.Name, Namespace: job.Namespace, Active: int64(len(job.Status.Active)),
			LastScheduleSeconds: f.secondsAt(job.Status.LastScheduleTime),
			LastSuccessSeconds:  f.secondsAt(job.Status.LastSuccessfulTime),
			Suspended:           job.Spec.Suspend != nil && *job.Spec.Suspend,
		})
	}
	return all
}

// secondsAt returns a time in seconds since the start of the run, or -1 if it is nil.
func (f *Cluster) secondsAt(at *metav1.Time) float64 {
	if at == nil {
		return -1
	}
	return at.Sub(f.in.Loop.Time(0)).Seconds()
}

// Jobs returns the Jobs.
func (f *Cluster) Jobs() (all []*scenarios.JobFact) {
	for job := range store.All[*batchv1.Job](f.in.Store.View()) {
		all = append(all, &scenarios.JobFact{Name: job.Name, Namespace: job.Namespace,
			Active: int64(job.Status.Active), Succeeded: int64(job.Status.Succeeded), Failed: int64(job.Status.Failed),
			Complete:      condition.Job(&job.Status, batchv1.JobComplete) != nil,
			FailedFinally: condition.Job(&job.Status, batchv1.JobFailed) != nil,
			CronJob:       cluster.OwnerOf(job, store.CronJob)})
	}
	return all
}
