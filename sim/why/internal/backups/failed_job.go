package backups

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// lastJob is a Job that is to be explained because it has ended without doing its work, and no later one has done it.
type lastJob struct {
	*Snapshot
	run    *jobs.Run
	since  *jobs.Run        // the first that failed since the last success
	failed int              // how many have since then
	never  bool             // none has ever succeeded
	job    *batchv1.Job     // nil if it is gone: a CronJob keeps only the latest ones
	cron   *batchv1.CronJob // nil if none has created it
	says   string           // why it failed
}

// FailedJobs reports Jobs that have failed for good, or are Complete although their command failed, unless a later one has done the work. Those of a CronJob
// are one finding about the CronJob.
func FailedJobs(s *Snapshot) (found []Finding) {
	var all []*lastJob
	of := map[string]*lastJob{} // by the CronJob, or by the Job if there is none
	for _, run := range jobRuns(s) {
		if run.Ended == nil {
			continue
		}
		l := lastJobOf(s, run)
		if l == nil {
			continue
		}
		owner := l.object()
		before := of[owner]
		if before == nil {
			before = &lastJob{never: true}
			all, of[owner] = append(all, before), before
		}
		if l.says == "" {
			*before = lastJob{}
			continue
		}
		l.since, l.failed, l.never = cmp.Or(before.since, run), before.failed+1, before.never
		*before = *l
	}
	for _, l := range all {
		if l.says != "" && s.Impatient(l.run.Ended.At) && !l.doneSince(all) {
			found = append(found, stuck.Complete(s, l.object(), l.finding()))
		}
	}
	return found
}

// jobRuns are those that the view may know, with what they did.
func jobRuns(s *Snapshot) []*jobs.Run {
	for _, kind := range []store.Kind{store.CronJob, store.Job} {
		for range s.View.Objects(kind) {
			return jobs.In(s.Events)
		}
	}
	return nil
}

// lastJobOf finds the owner of a Job; nil if neither it nor its CronJob is there, or if somebody has suspended that.
func lastJobOf(s *Snapshot, run *jobs.Run) *lastJob {
	l := &lastJob{Snapshot: s, run: run}
	namespace, name := trace.SplitName(run.Job)
	l.job, _ = store.Get[*batchv1.Job](s.View, namespace, name)
	if run.CronJob != "" {
		_, of := trace.SplitName(run.CronJob)
		l.cron, _ = store.Get[*batchv1.CronJob](s.View, namespace, of)
	}
	if l.job != nil {
		for _, owner := range l.job.OwnerReferences { // it does not control one that somebody has created from it
			if cron, there := store.Get[*batchv1.CronJob](s.View, namespace, owner.Name); there && cron.UID == owner.UID {
				l.cron = cron
			}
		}
	}
	if l.job == nil && l.cron == nil || l.cron != nil && l.cron.Spec.Suspend != nil && *l.cron.Spec.Suspend {
		return nil
	}
	l.says = l.whyFailed()
	return l
}

func (l *lastJob) object() string {
	if l.cron != nil {
		return stuck.ObjectOf(l.cron)
	}
	return stuck.ObjectOf(l.job)
}

// spec is that of the Job, or of the next one.
func (l *lastJob) spec() *batchv1.JobSpec {
	if l.cron != nil {
		return &l.cron.Spec.JobTemplate.Spec
	}
	return &l.job.Spec
}

// whyFailed returns the last error of a Job; "" if it has done its work, as far as is known.
func (l *lastJob) whyFailed() string {
	if says := l.run.Error(); says != "" || l.run.End == jobs.Complete {
		return says
	}
	if pod := l.lastPod(); pod != nil {
		for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if ended := status.State.Terminated; ended != nil && ended.ExitCode != 0 {
				return fmt.Sprintf("container %s exited with code %d (%s)", status.Name, ended.ExitCode, ended.Reason) +
					map[bool]string{true: ", although the copy was made and no command reported an error: check where the script exits"}[l.run.Copied != nil && ended.Reason == trace.ReasonError]
			}
		}
	}
	if l.job != nil {
		for _, c := range l.job.Status.Conditions {
			if c.Type == batchv1.JobFailed {
				return c.Message
			}
		}
	}
	return l.run.Ended.Detail
}

// lastPod is the one of the Job that was created last, or nil.
func (l *lastJob) lastPod() (last *corev1.Pod) {
	if l.job == nil {
		return nil
	}
	for pod := range store.ControlledBy[*corev1.Pod](l.View, l.job.UID) {
		if last == nil || last.CreationTimestamp.Before(&pod.CreationTimestamp) {
			last = pod
		}
	}
	return last
}

// doneSince reports whether another Job has done the work since: one with the same containers.
func (l *lastJob) doneSince(all []*lastJob) bool {
	if l.cron != nil {
		return false
	}
	names := func(job *batchv1.Job) (names []string) {
		for i := range job.Spec.Template.Spec.Containers {
			names = append(names, job.Spec.Template.Spec.Containers[i].Name)
		}
		return names
	}
	for other := range store.In[*batchv1.Job](l.View, l.job.Namespace) {
		if done := other.Status.CompletionTime; done != nil && l.Since(done.Time) > l.run.Ended.At && slices.Equal(names(other), names(l.job)) &&
			!slices.ContainsFunc(all, func(o *lastJob) bool { return o.says != "" && o.job == other }) {
			return true
		}
	}
	return false
}

func (l *lastJob) finding() Finding {
	f := Finding{State: "Failed", Since: l.since.Ended.At, Forever: true, From: []int{l.run.Ended.Seq}, Source: "pkg/controller/job/job_controller.go:syncJob"}
	if l.run.Failed != nil {
		f.From = append(f.From, l.run.Failed.Seq)
	} else if l.run.Vain != nil {
		f.From = append(f.From, l.run.Vain.Seq)
	}
	name := l.run.Job
	if by := l.disrupted(); by != nil {
		l.says = tellDisrupted(by)
	}
	l.says = strings.TrimSuffix(l.says, ".")
	f.Rule = "Its last error: " + l.says + "."
	if l.cron != nil {
		f.State = "failing"
		f.Rule = fmt.Sprintf("Its last Job, %s, failed: %s.", name, l.says)
	}
	if l.run.End == jobs.Complete {
		f.State = "Complete, but did not work"
		f.Rule = fmt.Sprintf("Job %s is Complete because its script exited with code 0. But its command failed: %s. With set -eo pipefail the script would stop there and the Job would fail.", name, l.says)
		if !l.run.CommandFailed() {
			f.Rule = fmt.Sprintf("Job %s is Complete because its script exited with code 0. But %s.", name, l.says)
		}
	}
	if l.cron != nil && l.never {
		f.Details = append(f.Details, "none of its Jobs has succeeded so far")
	} else if l.failed > 1 {
		f.Details = append(f.Details, fmt.Sprintf("%s in a row have failed", words.Count(l.failed, "Job")))
	}
	if first := l.firstCause(); first != "" {
		f.Details = append(f.Details, "the first of them, "+l.since.Job+", failed with a different error: "+first)
	}
	if l.run.EndedFor(batchv1.JobReasonBackoffLimitExceeded) && l.job != nil && l.job.Spec.BackoffLimit != nil {
		f.Details = append(f.Details, fmt.Sprintf("%s failed (backoffLimit %d): the Job creates no more pods", words.Count(l.run.Pods, "pod"), *l.job.Spec.BackoffLimit))
	}
	if l.job != nil {
		f.Related = append(f.Related, stuck.ObjectOf(l.job))
		for pod := range store.ControlledBy[*corev1.Pod](l.View, l.job.UID) {
			f.Related = append(f.Related, stuck.ObjectOf(pod))
		}
	}
	if !l.neverRan(&f) {
		l.cures(&f)
		l.withoutCopy(&f)
		l.risks(&f)
		if l.failedBy(trace.DatabaseInUse) {
			f.Details = append(f.Details, Connected(l.Rec, l.run.Failed.At)...)
		}
	}
	l.notNow(&f)
	return f
}

// firstCause is the error with which a row of failures began, if another program reports the last one; else "". A clean-up that fails leads to a full disk.
func (l *lastJob) firstCause() string {
	if l.since.CommandFailed() == l.run.CommandFailed() && failedProgram(l.since) == failedProgram(l.run) {
		return ""
	}
	return l.since.Error()
}

// failedProgram is the command of a Job's script that has failed with an error; "" if none has.
func failedProgram(run *jobs.Run) string {
	if !run.CommandFailed() {
		return ""
	}
	failed, _ := run.Failed.Data.(trace.Failed)
	return failed.Program
}

// err is the error of the Job's command, or why it has restored nothing; nil if neither is known.
func (l *lastJob) err() error {
	if l.run.CommandFailed() || l.run.Vain == nil {
		return l.run.Err()
	}
	return l.run.Vain.Err()
}

// failedBy reports whether that error has one of some causes.
func (l *lastJob) failedBy(causes ...error) bool {
	return slices.ContainsFunc(causes, func(cause error) bool { return errors.Is(l.err(), cause) })
}

// withoutCopy replaces the cures of a Job that was to restore a database if no copy from before the loss is left: another attempt cannot help.
func (l *lastJob) withoutCopy(f *Finding) {
	c := l.container(l.spec())
	if !restores(c) {
		return
	}
	for set := range store.In[*appsv1.StatefulSet](l.View, l.namespace()) {
		lost := lossOf(l.Snapshot, set)
		if lost == nil {
			continue
		}
		last := copyBefore(l.Snapshot, snapshot.NameOf(set), lost.At)
		if last == nil && copiesInVain(l.Snapshot) {
			f.Cure = []Cure{neverCopied(l.Snapshot, lost.At)}
			return
		}
		if last == nil || last.gone == nil {
			return
		}
		f.Details = append(f.Details, last.tellsOf(l.Snapshot, set.Name, lost.At))
		var fixes Finding
		l.corrected(&fixes)
		f.Cure = append([]Cure{copyElsewhere(l.Snapshot, last, lost.At)}, slices.DeleteFunc(fixes.Cure, func(c Cure) bool { return c.Typed() })...)
	}
}

// lossOf is the event with which a set last lost its data: somebody deleted its tables, or its claims. It is nil if it has data.
func lossOf(s *Snapshot, set *appsv1.StatefulSet) *record.Event {
	lost := EmptiedSince(s, snapshot.NameOf(set))
	for i := range slices.Backward(s.Events) {
		e := &s.Events[i]
		if lost != nil && e.Seq <= lost.Seq {
			break
		}
		if of, _ := identity.OfName(e.Name); e.Kind == trace.KindInstance && e.Verb == trace.VerbDrop && of == snapshot.NameOf(set) { // its pod may be gone
			return e
		}
	}
	return lost
}

// neverRan explains a Job that was over before its pod ran, by what that waited for.
func (l *lastJob) neverRan(f *Finding) bool {
	if l.run.End != jobs.Failed || !l.run.EndedFor(batchv1.JobReasonDeadlineExceeded) {
		return false
	}
	then := l.run.Ended.At - 5*time.Second
	for _, before := range l.FindAt(then) {
		pods := slices.Concat([]string{before.Object}, before.Like)
		if at := slices.IndexFunc(pods, func(object string) bool { return strings.HasPrefix(object, "Pod "+l.run.Job+"-") }); at >= 0 {
			f.Rule = fmt.Sprintf("Its last Job, %s, failed because it exceeded its deadline. Its pod was %s until then: %s", l.run.Job, before.State, before.Rule)
			over := heldUpBy(stuck.At(l.Rec, then), before.Object)
			held := func(detail string) bool { return detail == over }
			f.Details, f.Source, f.Links = append(f.Details, slices.DeleteFunc(before.Details, held)...), before.Source, before.Links
			f.Cure, f.Files = before.Cure, before.Files
			return true
		}
	}
	return false
}

// heldUpBy says that a CronJob starts nothing more because of a pod
// (pkg/controller/cronjob/cronjob_controllerv2.go:syncCronJob).
func heldUpBy(s *Snapshot, object string) string {
	namespace, name := trace.SplitName(strings.TrimPrefix(object, store.Pod.String()+" "))
	pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
	if !there {
		return ""
	}
	if _, cron := s.JobOf(pod); cron != nil && cron.Spec.ConcurrencyPolicy == batchv1.ForbidConcurrent {
		return "CronJob " + cron.Name + " has concurrencyPolicy: Forbid, so it starts no other Job until this one ends"
	}
	return ""
}

// AddHeldUpCronJob adds to the finding about a pod that its CronJob starts no further Jobs.
func AddHeldUpCronJob(s *Snapshot, pod *corev1.Pod, f *Finding) {
	if held := heldUpBy(s, stuck.ObjectOf(pod)); held != "" {
		f.Details = append(f.Details, held)
	}
}
