package storage

import (
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// endHolders ends the pods that keep a volume from another one: all on other nodes, also those that wait for it there, since one of them could be the next to get
// it. Those of Jobs would be created again, and one that hangs stays as long as nothing limits it.
func endHolders(s *Snapshot, pod *corev1.Pod, claim string) []Cure {
	var jobs, pods, crons []string
	var line kubecmd.Line
	var limits []Cure
	for holder := range store.In[*corev1.Pod](s.View, pod.Namespace) {
		if holder.Spec.NodeName == "" || holder.Spec.NodeName == pod.Spec.NodeName || condition.PodTerminal(holder) || !slices.Contains(snapshot.ClaimsOf(holder), claim) {
			continue
		}
		job, cron := s.JobOf(holder)
		if job == nil || holder.DeletionTimestamp != nil {
			pods = append(pods, holder.Name)
			continue
		}
		if !slices.Contains(jobs, job.Name) {
			jobs = append(jobs, job.Name)
		}
		if cron != nil && (cron.Spec.Suspend == nil || !*cron.Spec.Suspend) && !slices.Contains(crons, cron.Name) {
			crons, line = append(crons, cron.Name), line.Then(stuck.Suspend(cron))
		}
		if limit := limited(job, cron); limit.Manual != "" && !stuck.Among(limits, limit) {
			limits = append(limits, limit)
		}
	}
	notes := []string{"the volume is detached only after the last pod that uses it there has stopped"}
	if crons != nil {
		notes = append(notes, "resume the CronJob once "+pod.Name+" is Ready")
	}
	if jobs != nil {
		line, notes = line.Then(kubecmd.Named(store.Job, pod.Namespace, jobs...).Delete()), append(notes, "if you delete only the pod, its Job recreates it")
	}
	if pods != nil {
		line, notes = line.Then(kubecmd.Named(store.Pod, pod.Namespace, pods...).Delete()), append(notes, "if one is already Terminating, find out why")
	}
	return append([]Cure{stuck.Typed(line, notes...)}, limits...)
}

// limited keeps the pods of a Job from holding a volume for long, and those of a CronJob from piling up; it is empty if the Job has such limits.
func limited(job *batchv1.Job, cron *batchv1.CronJob) Cure {
	of := "Job " + job.Name
	var lacks []string
	if cron != nil {
		if of = "CronJob " + cron.Name; cron.Spec.ConcurrencyPolicy != batchv1.ForbidConcurrent && cron.Spec.ConcurrencyPolicy != batchv1.ReplaceConcurrent {
			lacks = append(lacks, "the concurrencyPolicy Forbid")
		}
	}
	if job.Spec.ActiveDeadlineSeconds == nil {
		lacks = append(lacks, "an activeDeadlineSeconds")
	}
	if lacks == nil {
		return Cure{}
	}
	limit := stuck.Manual("for next time, give "+of+" "+strings.Join(lacks, " and "), "so that its pods do not pile up or hold the volume for long")
	limit.Stays = true
	return limit
}
