// Package jobs tells what the Jobs of a recorded run did: how each ended, whether it copied or restored a database, and what its container said when it
// did not. A Job whose script hides the error of a command is Complete all the same, so that its status alone says little.
package jobs

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// End is how a Job ended.
type End int

// The ends of a Job.
const (
	Unfinished End = iota
	Complete
	Failed
)

// Run is one Job.
type Run struct {
	Job     string // its name
	Of      string // the CronJob that created it, or itself: "CronJob backup"
	CronJob string // the name of that CronJob, or ""
	End     End
	Ended   *record.Event // with which it ended, or nil
	Copied  *record.Event // when it last copied a database, if nothing has failed since; else nil
	Failed  *record.Event // the first error since then of the pod that failed last, or nil
	Vain    *record.Event // with which it restored nothing; nil if it has restored something since, or never tried to
	Waits   *record.Event // says why its pod does not start; nil if a container has started since, or nothing is wrong
	Pods    int           // how many it created
	Began   time.Duration

	owned bool // the container has ended with the error of Failed, and has not hidden it
}

// In returns what Jobs did, from the events of a run up to any instant, in the order in which they began.
func In(events []record.Event) (all []*Run) {
	known := map[string]*Run{}
	run := func(name string, at time.Duration) *Run {
		if known[name] == nil {
			known[name] = &Run{Job: name, Of: owner(name), CronJob: CronJobOf(name), Began: at}
			all = append(all, known[name])
		}
		return known[name]
	}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case "Job":
			run(e.Name, e.At).job(e)
		case "Pod":
			if r := known[Name(e.Name+"/")]; r != nil {
				r.start(e)
			}
		case trace.KindContainer:
			if name := Name(e.Name); known[name] != nil {
				known[name].container(e)
			}
		}
	}
	return all
}

// hindrances are the reasons of events that say why a pod is not created, or does not start.
var hindrances = []string{"FailedCreate", "FailedScheduling", "FailedAttachVolume", "FailedMount", "Failed"}

// start follows the events of the Job and its pods. Of those with one reason the first says most.
func (r *Run) start(e *record.Event) {
	switch {
	case e.Verb != trace.VerbEvent:
	case e.Reason == "Started" || e.Reason == "Scheduled" || e.Reason == "SuccessfulCreate":
		r.Waits = nil
	case slices.Contains(hindrances, e.Reason) && (r.Waits == nil || r.Waits.Reason != e.Reason):
		r.Waits = e
	}
}

func (r *Run) job(e *record.Event) {
	r.start(e)
	switch {
	case e.Verb == trace.VerbCreate: // there may have been another one of this name
		*r = Run{Job: r.Job, Of: r.Of, CronJob: r.CronJob, Began: e.At}
	case e.Verb == trace.VerbEvent && e.Reason == "SuccessfulCreate":
		r.Pods++
	case e.Verb == trace.VerbUpdate && e.Reason == string(batchv1.JobComplete):
		r.End, r.Ended = Complete, e
		if r.owned { // another attempt has succeeded
			r.Failed = nil
		}
	case e.Verb == trace.VerbUpdate && e.Reason == string(batchv1.JobFailed):
		r.End, r.Ended = Failed, e
	}
}

func (r *Run) container(e *record.Event) {
	switch _, abandoned := e.Data.(trace.Abandoned); {
	case abandoned: // nobody knows what the rest of the script would have done
		r.Copied, r.Failed, r.Vain = nil, nil, nil
	case e.Verb == trace.VerbFail && (r.Failed == nil || podOf(r.Failed.Name) != podOf(e.Name)):
		r.Copied, r.Failed, r.owned = nil, e, false
	case e.Verb == trace.VerbFail && r.owned && r.Failed.Name == e.Name: // the container was restarted
		r.Copied, r.Failed, r.owned = nil, e, false
	case e.Verb == trace.VerbExit && e.Reason == trace.ReasonError && r.Failed != nil && podOf(r.Failed.Name) == podOf(e.Name):
		r.owned = true
	case e.Verb == trace.VerbDump && e.Reason == trace.ReasonCompleted:
		r.Copied, r.Failed = e, nil
	case e.Verb == trace.VerbLoad && e.Reason == trace.ReasonSkipped:
		r.Vain = e
	case e.Verb == trace.VerbLoad:
		r.Vain = nil
	}
}

// copiers are the programs that copy or restore a database, or transfer its copy.
var copiers = []string{"mysqldump", "mariadb-dump", "pg_dump", "pg_dumpall", "pg_basebackup", "pg_restore", "psql", "mysql", "mariadb",
	"mongodump", "mongorestore", "etcdctl", "aws", "mc", "rclone", "gsutil", "gzip"}

// spoilsCopy reports whether a failure keeps a script from copying or restoring. Another command may fail in a script that goes on well.
func spoilsCopy(e *record.Event) bool {
	failed, _ := e.Data.(trace.Failed)
	is := func(target error) bool { return errors.Is(failed.Err, target) }
	return slices.Contains(copiers, failed.Program) || slices.ContainsFunc([]error{trace.ErrWrite, trace.ErrReadOnly, trace.ErrForbidden, trace.ErrNoScript}, is)
}

// EndedFor reports whether the Job has ended with a condition of this reason.
func (r *Run) EndedFor(reason string) bool {
	return r.Ended != nil && r.Ended.Data == trace.JobEnded(reason)
}

// CommandFailed reports whether Error is that of a command, and not about a restore that has restored nothing.
func (r *Run) CommandFailed() bool {
	return r.Failed != nil && (r.End != Complete || spoilsCopy(r.Failed))
}

// Err returns the error of that command as a value; nil if there is none.
func (r *Run) Err() error {
	if !r.CommandFailed() {
		return nil
	}
	return r.Failed.Err()
}

// Error returns what a container of the Job said when it failed, or when it restored nothing; "" if it has done its work, as far as that is simulated.
func (r *Run) Error() string {
	switch {
	case r.CommandFailed():
		return r.Failed.Detail
	case r.Vain != nil:
		if why, _ := r.Vain.Data.(trace.Skipped); !why.Unsimulated && !why.NoClients {
			return "it restores " + r.Vain.Detail
		}
	}
	return ""
}

// Brief is Error without the level that some programs put before their errors.
func (r *Run) Brief() string {
	if r.CommandFailed() {
		return r.Failed.Brief()
	}
	return r.Error()
}

// scheduled matches the name of a Job that a CronJob has created.
var scheduled = regexp.MustCompile(`^(.+)-\d{8,}$`)

// Of names the Job or the CronJob of a container, written as POD/CONTAINER. Containers of other pods have their own names.
func Of(container string) string {
	if job := Name(container); job != "" {
		return owner(job)
	}
	return "container " + container
}

// CronJobOf returns the name of the CronJob that has created a Job, or "".
func CronJobOf(job string) string {
	if by := scheduled.FindStringSubmatch(job); by != nil {
		return by[1]
	}
	return ""
}

func owner(job string) string {
	if by := CronJobOf(job); by != "" {
		return "CronJob " + by
	}
	return "Job " + job
}

// Name returns the name of a container's Job, or "". A Job's pods have its name and five characters.
func Name(container string) string {
	pod := podOf(container)
	end := strings.LastIndexByte(pod, '-')
	if end < 0 || len(pod)-end != len("-abcde") {
		return ""
	}
	return pod[:end]
}

func podOf(container string) string { return container[:max(strings.LastIndexByte(container, '/'), 0)] }

// UsualStart is how long a Job's pod may wait, as for its volume, before that counts as a fault.
const UsualStart = 2 * time.Minute

// Displaces reports whether a later write or deletion ends what a file had.
func Displaces(later, file *trace.Kept) bool {
	deletesDirectory := later.Gone && strings.HasPrefix(file.File, later.File+"/")
	return later.Volume == file.Volume && (later.File == file.File || deletesDirectory)
}
