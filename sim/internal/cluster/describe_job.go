package cluster

import (
	batchv1 "k8s.io/api/batch/v1"

	"statefulsim/sim/trace"
)

// job adds the progress of a Job. Its end is a headline.
func (d *differences) job(was, is *batchv1.JobStatus) {
	d.changed("active", was.Active, is.Active)
	d.changed("succeeded", was.Succeeded, is.Succeeded)
	d.changed("failed", was.Failed, is.Failed)
	for _, c := range is.Conditions[min(len(was.Conditions), len(is.Conditions)):] { // conditions are never removed
		if c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed {
			d.headline(string(c.Type))
			d.event.Data = trace.JobEnded(c.Reason)
		}
		d.add("%s %s: %s", c.Type, c.Status, c.Reason)
	}
}

// cronJob adds the active Jobs of a CronJob.
func (d *differences) cronJob(was, is *batchv1.CronJobStatus) {
	d.changed("active", activeJobs(was), activeJobs(is))
}

func activeJobs(status *batchv1.CronJobStatus) string {
	if len(status.Active) == 0 {
		return "none"
	}
	names := status.Active[0].Name
	for _, ref := range status.Active[1:] {
		names += ", " + ref.Name
	}
	return names
}
