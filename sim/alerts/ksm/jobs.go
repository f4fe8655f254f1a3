package ksm

import (
	"cmp"
	"slices"

	"github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store/validate"
)

type (
	job     = *batchv1.Job
	cronJob = *batchv1.CronJob
)

func jobs() source {
	return sourceOf("kube_job", named("job_name"), metrics[job]{
		"_complete":                     jobEnded(batchv1.JobComplete),
		"_created":                      created[job],
		"_failed":                       jobEnded(batchv1.JobFailed),
		"_info":                         exists[job],
		"_owner":                        owners[job],
		"_spec_active_deadline_seconds": func(j job, o *out) { optional(o, j.Spec.ActiveDeadlineSeconds) },
		"_spec_completions":             func(j job, o *out) { optional(o, j.Spec.Completions) },
		"_spec_parallelism":             func(j job, o *out) { optional(o, j.Spec.Parallelism) },
		"_status_active":                func(j job, o *out) { o.count(j.Status.Active) },
		"_status_completion_time":       func(j job, o *out) { o.time(j.Status.CompletionTime) },
		"_status_failed":                failedPods,
		"_status_ready":                 func(j job, o *out) { optional(o, cmp.Or(j.Status.Ready, new(int32))) },
		"_status_start_time":            func(j job, o *out) { o.time(j.Status.StartTime) },
		"_status_succeeded":             func(j job, o *out) { o.count(j.Status.Succeeded) },
		"_status_suspended": func(j job, o *out) {
			if c := jobCondition(j, batchv1.JobSuspended); c != nil {
				o.flag(c.Status == corev1.ConditionTrue)
			}
		},
	})
}

func jobCondition(j job, kind batchv1.JobConditionType) *batchv1.JobCondition {
	if i := slices.IndexFunc(j.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == kind }); i >= 0 {
		return &j.Status.Conditions[i]
	}
	return nil
}

// jobEnded is a metric that a Job has only once it has ended in that way.
func jobEnded(kind batchv1.JobConditionType) func(job, *out) {
	return func(j job, o *out) {
		if c := jobCondition(j, kind); c != nil {
			o.status("condition", c.Status)
		}
	}
}

var jobReasons = []string{"BackoffLimitExceeded", "DeadlineExceeded", "Evicted"}

// failedPods counts the failed pods only until the Job has failed for a known reason. From then on it says 1 for that reason.
func failedPods(j job, o *out) {
	if c := jobCondition(j, batchv1.JobFailed); c != nil && j.Status.Failed > 0 {
		for _, reason := range jobReasons {
			o.flag(c.Reason == reason, "reason", reason)
		}
		if slices.Contains(jobReasons, c.Reason) {
			return
		}
	}
	o.count(j.Status.Failed)
}

func cronJobs() source {
	return sourceOf("kube_cronjob", named("cronjob"), metrics[cronJob]{
		"_created":                           created[cronJob],
		"_metadata_resource_version":         resourceVersion[cronJob],
		"_next_schedule_time":                nextSchedule,
		"_spec_failed_job_history_limit":     func(j cronJob, o *out) { optional(o, j.Spec.FailedJobsHistoryLimit) },
		"_spec_starting_deadline_seconds":    func(j cronJob, o *out) { optional(o, j.Spec.StartingDeadlineSeconds) },
		"_spec_successful_job_history_limit": func(j cronJob, o *out) { optional(o, j.Spec.SuccessfulJobsHistoryLimit) },
		"_spec_suspend":                      func(j cronJob, o *out) { o.flag(isTrue(j.Spec.Suspend)) },
		"_status_active":                     func(j cronJob, o *out) { o.value(float64(len(j.Status.Active))) },
		"_status_last_schedule_time":         func(j cronJob, o *out) { o.time(j.Status.LastScheduleTime) },
		"_status_last_successful_time":       func(j cronJob, o *out) { o.time(j.Status.LastSuccessfulTime) },
		"_info": func(j cronJob, o *out) {
			o.info("schedule", j.Spec.Schedule, "concurrency_policy", string(j.Spec.ConcurrencyPolicy), "timezone", cmp.Or(text(j.Spec.TimeZone), "local"))
		},
		"_schedule_invalid": func(j cronJob, o *out) {
			if _, err := scheduleOf(j); err != nil {
				o.info()
			}
		},
	})
}

func scheduleOf(j cronJob) (cron.Schedule, error) {
	if zone := j.Spec.TimeZone; zone != nil {
		return validate.ParseSchedule("TZ=" + *zone + " " + j.Spec.Schedule)
	}
	return validate.ParseSchedule(j.Spec.Schedule)
}

// nextSchedule counts from the last start, not from the present, so it lies in the past while a CronJob is late. The local time of
// kube-state-metrics is assumed to be UTC.
func nextSchedule(j cronJob, o *out) {
	if schedule, err := scheduleOf(j); err == nil && !isTrue(j.Spec.Suspend) {
		o.value(float64(schedule.Next(cmp.Or(j.Status.LastScheduleTime, &j.CreationTimestamp).UTC()).Unix()))
	}
}
