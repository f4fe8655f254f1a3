package cure

import (
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/snapshot"
)

// jobGoal is that a Job is complete and has done its work, or another one of its CronJob. Then the first one must not wait any more, either.
func (s *origin) jobGoal(kind, namespace, short string) goal {
	var cron types.UID
	name := "Job " + short
	if kind == store.CronJob.String() {
		of, _ := store.Get[*batchv1.CronJob](s.View, namespace, short)
		cron, name = of.UID, "a Job of "+short
	} else if was, there := store.Get[*batchv1.Job](s.View, namespace, short); there {
		if of := metav1.GetControllerOf(was); of != nil {
			cron, name = of.UID, "a Job of "+of.Name
		}
	}
	done := func(view *store.View) (names []string) {
		for job := range store.In[*batchv1.Job](view, namespace) {
			of := func(owner metav1.OwnerReference) bool { return cron != "" && owner.UID == cron } // it does not control one that somebody has created from it
			meant := job.Name == short || slices.ContainsFunc(job.OwnerReferences, of)
			if done := job.Status.CompletionTime; meant && done != nil && s.Since(done.Time) >= s.At {
				names = append(names, snapshot.NameOf(job))
			}
		}
		return names
	}
	return goal{name: name, words: "is complete", still: "has not succeeded", takes: s.longestJob(),
		holds: func(now *sim.Frame) bool {
			if same, there := store.Get[*batchv1.Job](now.Store, namespace, short); there && condition.Job(&same.Status, batchv1.JobComplete, batchv1.JobFailed) == nil {
				return false
			}
			return len(done(now.Store)) > 0
		},
		proven: func(rec *sim.Recording) bool {
			names := done(rec.Frames[len(rec.Frames)-1].Store)
			return slices.ContainsFunc(jobs.In(rec.Events), func(r *jobs.Run) bool { return r.Error() == "" && slices.Contains(names, r.Job) })
		}}
}

// longestJob is how long a Job may take: as long as the slowest so far, with all of its attempts, and as a copy of the largest database needs, on a slow disk.
func (s *origin) longestJob() (longest time.Duration) {
	for _, r := range jobs.In(s.Events) {
		if r.Ended != nil {
			longest = max(longest, r.Ended.At-r.Began)
		}
	}
	const eachGiB = 30 * time.Second
	largest := int64(0)
	for _, process := range s.Rec.Scenario.Runs {
		largest = max(largest, process.DataSize())
	}
	return longest + time.Duration(largest>>30)*eachGiB
}
