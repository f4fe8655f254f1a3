package rehearse

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// mostReasons is how many reasons a report gives for data that is not back.
const mostReasons = 6

// whyMissing returns why copies were missing, empty or not restored, as the programs that made and loaded them said. known is an error that the
// report has elsewhere, or nil.
func whyMissing(rec *sim.Recording, disaster time.Duration, known *sim.Event) (all []why.Reason) {
	var mentioned []string // Jobs whose errors are summed up
	add := func(lead, fact string) {
		if r := (why.Reason{Lead: lead, Fact: fact}); !slices.Contains(all, r) && len(all) < mostReasons {
			all = append(all, r)
		}
	}
	connected := why.AsReasons(why.Connected(rec, disaster))
	for _, r := range slices.Concat(why.Unrestored(rec), why.Overruled(rec), why.Copies(rec, disaster, tried(rec)), connected) {
		add(r.Lead, r.Fact)
	}
	runs := map[string]jobs.Run{}
	for _, r := range jobs.In(rec.Events) {
		runs[r.Job] = *r
	}
	for _, b := range backupsBefore(rec, disaster) {
		if b.vain > 0 || b.last > 0 && b.scheduled { // what it fails to copy after the disaster explains no loss
			mentioned = append(mentioned, b.of)
		}
		if b.vain > 0 {
			add(b.lead(disaster), b.error)
		}
	}
	for _, r := range why.FailedCopies(rec) {
		add(r.Lead, r.Fact)
	}
	for i := range rec.Events {
		e := &rec.Events[i]
		load, _ := e.Data.(trace.Loaded)
		recovered, _ := e.Data.(trace.Recovered)
		_, unrecovered := errors.AsType[trace.RecoveryError](e.Err())
		switch job := jobs.Of(e.Name); {
		case e.At < disaster, jobs.IsGap(e), known != nil && e.Detail == known.Detail:
		case isNothing(e) && e.Verb == trace.VerbLoad, load.Partial:
			add(job+" restores ", e.Detail)
		case e.Kind == trace.KindContainer && e.Verb == trace.VerbFail && !slices.Contains(mentioned, job):
			run := runs[jobs.Name(e.Name)]
			if run.End == jobs.Complete && run.Failed == nil { // another attempt has succeeded
				continue
			}
			if run.CronJob != "" {
				job = "a Job of " + job
			}
			add(job+fails(run.End)+": ", e.Detail)
		case recovered.DeletesAgain:
			add(e.Name+" is recovered from ", e.Detail)
		case e.Verb == trace.VerbHalt && unrecovered:
			add(e.Name+" cannot continue: ", e.Detail)
		}
	}
	return all
}

// failedBackups returns the backups and restores that failed, or were partial. They matter even if the drill passes.
func failedBackups(rec *sim.Recording, disaster time.Duration) (all []why.Reason) {
	for _, b := range backupsBefore(rec, disaster) {
		if b.vain > 0 {
			all = append(all, why.Reason{Lead: b.lead(disaster), Fact: b.error})
		}
	}
	all = append(all, why.FailedCopies(rec)...)
	return all[:min(len(all), mostReasons)]
}

// plainReason says why data is lost if no backup and no restore has reported an error.
func (r *Report) plainReason() string {
	switch {
	case r.Inconclusive:
		return "no simulated copy was restored; the real one depends on what is not simulated"
	case r.Loss.Everything || len(r.Loss.Tables) > 0:
		return "no backup reports an error, but the runbook did not make any copy of that data available to the clients"
	}
	return "no backup reports an error; the lost writes are newer than the restored data"
}

// tried returns when the runbook began to restore a copy, or the end of the run.
func tried(rec *sim.Recording) time.Duration {
	for i := range rec.Scenario.Steps {
		if rec.Scenario.Steps[i].Phase == "copy" && rec.Steps[i].Began {
			return rec.Steps[i].From
		}
	}
	return rec.Virtual
}

// isNothing reports whether a container has copied or restored nothing, although real ones may.
func isNothing(e *sim.Event) bool {
	return e.Kind == trace.KindContainer && (e.Verb == trace.VerbDump || e.Verb == trace.VerbLoad) && e.Reason == trace.ReasonSkipped
}

// rests reports whether the run has gone past something that may stop the real one, for this reason.
func rests(rec *sim.Recording, reason string) bool {
	return slices.ContainsFunc(rec.Events, func(e sim.Event) bool {
		return (e.Verb == trace.VerbSkip || e.Verb == trace.VerbLog) && e.Reason == reason
	})
}

// assumed returns what people are assumed to do besides the runbook, and what is assumed of the data. mongorestore only inserts
// (mongodb.com/docs/database-tools/mongorestore/behavior-access-usage).
func assumed(rec *sim.Recording, disaster time.Duration) (all []string) {
	for i := range rec.Events {
		e := &rec.Events[i]
		switch load, _ := e.Data.(trace.Loaded); {
		case e.Kind != trace.KindContainer:
		case e.Reason == trace.ReasonAssumed && e.Verb == trace.VerbSkip:
			if says := jobs.Of(e.Name) + ": " + e.Detail; !slices.Contains(all, says) {
				all = append(all, says)
			}
		case e.Reason == trace.ReasonAssumed && e.Verb == trace.VerbDump:
			if says := jobs.Of(e.Name) + " copies " + e.Detail; !slices.Contains(all, says) {
				all = append(all, says)
			}
		case e.Reason == trace.ReasonAssumed:
			all = append(all, jobs.Of(e.Name)+" restores "+e.Detail)
		case e.At > disaster && load.Merged:
			all = append(all, jobs.Of(e.Name)+" restores into collections that already have documents, and none of these has the same _id or unique index value "+
				"as one in the copy: mongorestore skips such duplicates. With --drop it replaces the collections")
		}
	}
	return all
}

// fails words an error of a command in a Job. A script whose exit code hides the error leaves the Job Complete.
func fails(e jobs.End) string {
	if e == jobs.Complete {
		return " is Complete although its command failed"
	}
	return " fails"
}

// backups are the Jobs of a CronJob, or a single Job, that were to copy a database before the disaster.
type backups struct {
	of        string
	scheduled bool // of is a CronJob
	jobs      int
	vain      int              // the Jobs since the last copy that made none
	ended     map[jobs.End]int // how those ended
	error     string           // of the latest
	last      time.Duration    // when the last copy was made
}

// unstarted stands for the end of a Job whose pod does not start.
const unstarted jobs.End = -1

// backupsBefore returns what Jobs copied before the disaster.
func backupsBefore(rec *sim.Recording, disaster time.Duration) (all []*backups) {
	for _, r := range jobs.In(before(rec, disaster)) {
		failed := cmp.Or(r.Failed, r.Ended) // a Job can fail without a word of its script, as at its deadline
		stuck := r.Copied == nil && failed == nil && r.Waits != nil && disaster-r.Began > jobs.UsualStart
		if r.Copied == nil && r.Failed == nil && (r.End != jobs.Failed && !stuck || !slices.ContainsFunc(all, func(b *backups) bool { return b.of == r.Of }) && !story.NamesBackup(r.Job)) {
			continue
		}
		at := slices.IndexFunc(all, func(b *backups) bool { return b.of == r.Of })
		if at < 0 {
			at, all = len(all), append(all, &backups{of: r.Of, scheduled: r.CronJob != "", ended: map[jobs.End]int{}})
		}
		b := all[at]
		switch b.jobs++; {
		case r.Copied != nil:
			b.vain, b.ended, b.last = 0, map[jobs.End]int{}, r.Copied.At
		case stuck:
			why, _ := r.Waits.Data.(store.NotStarted)
			b.vain, b.error = b.vain+1, cmp.Or(string(why), r.Waits.Detail)
			b.ended[unstarted]++
		default:
			b.vain, b.error = b.vain+1, failed.Detail
			b.ended[r.End]++
		}
	}
	return all
}

// before returns the events before an instant.
func before(rec *sim.Recording, at time.Duration) []sim.Event {
	n, _ := slices.BinarySearchFunc(rec.Events, at, func(e sim.Event, at time.Duration) int { return cmp.Compare(e.At, at) })
	return rec.Events[:n]
}

// lead explains why there was no newer copy when the disaster struck, up to the error.
func (b *backups) lead(disaster time.Duration) string {
	made, later := b.of+" made no copy before the disaster", ""
	if b.vain < b.jobs {
		made, later = b.of+" made its last copy "+words.Length(ago(disaster-b.last))+" before the disaster", "later "
	}
	if b.jobs == 1 && b.ended[jobs.Complete]+b.ended[unstarted] == 0 {
		return made + ": "
	}
	var ended []string
	for _, of := range []struct {
		end       jobs.End
		one, more string
	}{{jobs.Failed, " failed", " failed"}, {jobs.Complete, " is Complete although its command failed", " are Complete although their command failed"},
		{jobs.Unfinished, " had not finished and its command failed", " had not finished and their command failed"}, {unstarted, " could not start its pod", " could not start their pods"}} {
		n := b.ended[of.end]
		switch {
		case n == 0:
		case n == b.jobs && n > 1:
			ended = append(ended, "All "+words.Count(n, "Job")+of.more)
		default:
			ended = append(ended, words.Count(n, later+"Job")+words.Plural(n, of.one, of.more))
		}
	}
	return made + ". " + strings.Join(ended, "; ") + ": "
}

// ago rounds long times, of which nobody wants to know the seconds.
func ago(d time.Duration) time.Duration {
	if d > 10*time.Hour {
		return d.Round(time.Hour)
	}
	return d
}
