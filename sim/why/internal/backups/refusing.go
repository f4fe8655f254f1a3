package backups

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// RefusesRequests reports databases whose pods are healthy, and which refuse what their clients ask.
func RefusesRequests(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		clients, since := turnedDown(s, set)
		if clients == nil || !s.Impatient(since) || earlier.Of(stuck.ObjectOf(set)) != nil {
			continue
		}
		f := Finding{State: "takes no writes", Since: since, Forever: true, Goal: stuck.ServedGoal{Clients: clients}}
		noTable := errors.Is(s.LastError(clients[0]), record.ErrNoTable)
		primary := membership.PrimaryOf(s, set)
		if noTable && lacksTables(s, set, &f) || locked(s, set, &f) || primary != nil && earlier.Of(stuck.ObjectOf(primary)) == nil && FullOfLog(s, primary, &f) {
			f.Related = append(f.Related, s.PodsAndServices(set)...)
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
		}
	}
	return found
}

// ExplainByErrors explains a Service by the errors that its clients get, if nothing else does.
func ExplainByErrors(s *Snapshot, service *corev1.Service, f *Finding) bool {
	says := s.LastAnswer(f.Clients()[0])
	if says == "" {
		return false
	}
	f.Rule = fmt.Sprintf("The clients of %s get no result. The last error was: %s.", service.Name, says)
	f.Source = "kubernetes.io/docs/tasks/debug/debug-application/debug-service"
	f.Cure = []Cure{stuck.Manual("check the database's log to see what it is waiting for")}
	if e := s.LastAbout(store.Service.String(), snapshot.NameOf(service), trace.VerbCreate, ""); e != nil {
		f.From = append(f.From, e.Seq)
	}
	if set := s.SetBehind(service); set != nil {
		f.Related = append(s.PodsAndServices(set), stuck.ObjectOf(set))
		if !s.Rec.Scenario.Runs.Of(set).Stores() {
			f.Cure = []Cure{stuck.Manual("check the pods' logs to see why they do not answer")}
		}
		pods := s.PodsOf(set)
		switch ready := slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return !snapshot.Settled(pod) }); {
		case len(ready) == len(pods):
			f.Rule += " All pods of " + set.Name + " are Ready."
		case len(ready) == 0: // one may just be starting
			f.Rule += " No pod of " + set.Name + " is Ready."
			f.Forever, f.Hoped, f.Until = false, true, "a pod of "+set.Name+" is Ready"
			f.Cure = []Cure{stuck.Manual("find out why " + words.And(stuck.NamesOf(pods)) + words.Plural(len(pods), " is", " are") + " not Ready")}
		}
	}
	return true
}

// turnedDown returns the clients of a set whose requests fail, by their indices, and when the last of them began to fail.
func turnedDown(s *Snapshot, set *appsv1.StatefulSet) (clients []int, since time.Duration) {
	for _, i := range s.ClientsOf(set) {
		if last, vain := measure.Unserved(s.Rec, i, s.At); vain {
			clients, since = append(clients, i), max(since, last)
		}
	}
	return clients, since
}

// lacksTables explains a database whose tables somebody has deleted, and that nobody has restored.
func lacksTables(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	var dropped *record.Event
	for _, pod := range s.PodsOf(set) {
		if e := s.LastAbout(trace.KindInstance, snapshot.NameOf(pod), trace.VerbDrop, ""); e != nil && (dropped == nil || e.Seq > dropped.Seq) {
			dropped = e
		}
	}
	if dropped == nil {
		return false
	}
	f.State, f.Since, f.From, f.Accused = "lacks tables", dropped.At, []int{dropped.Seq}, dropped.Seq
	f.Rule = fmt.Sprintf("Somebody deleted %s of %s%s and nothing has restored them since. The pods are healthy, but clients get the error that the table does not exist.",
		dropped.Detail, set.Name, s.When(" at ", dropped.At))
	if dropped.Data == (trace.Dropped{}) {
		for _, pod := range s.PodsOf(set) {
			for _, claim := range snapshot.ClaimsOf(pod) {
				f.Vacant = append(f.Vacant, trace.Name(pod.Namespace, claim))
			}
		}
	}
	if identity.Replicas(set) > 1 {
		f.Rule += " Replicas replay what the primary does, so they have lost them too."
	}
	f.Source = "postgresql.org/docs/current/sql-droptable.html; dev.mysql.com/doc/refman/8.4/en/drop-table.html"
	for _, run := range jobRuns(s) {
		if run.Vain != nil && run.Vain.At > dropped.At && run.Error() != "" {
			f.Details = append(f.Details, "Job "+run.Job+" should have restored them: "+run.Error())
		}
	}
	restoreCures(s, set, dropped.At, f)
	return true
}

// restores reports whether a container loads a copy into a database.
func restores(c *corev1.Container) bool {
	return slices.ContainsFunc(settings.Alone(c).Script(c.Name), func(run *settings.Command) bool {
		readsFile := run.Fed || slices.Contains(run.Words, "-f")
		one := settings.Script{run}
		return one.Runs("pg_restore", "mongorestore") || one.Runs("mysql", "mariadb", "psql") && readsFile
	})
}

// restoreCures bring back the data of a set from before an instant: with a Job that the scenario has for that, or from a snapshot.
func restoreCures(s *Snapshot, set *appsv1.StatefulSet, before time.Duration, f *Finding) {
	var suspend kubecmd.Line
	last, why := copyBefore(s, snapshot.NameOf(set), before), ""
	never := last == nil && copiesInVain(s)
	if last != nil {
		f.Details = append(f.Details, last.tells(s))
		if last.gone == nil {
			cron, how, _ := endangered(s, last)
			if cron == nil {
				cron, how = goesOn(s, last, snapshot.NameOf(set), before)
			}
			if cron != nil {
				suspend, why = stuck.Suspend(cron), how
			}
		}
	}
	known := map[string]bool{}
	for i := range s.Rec.Scenario.Steps {
		command, _ := s.Rec.Scenario.Steps[i].Do.(lang.Kubectl)
		for file, manifests := range command.Files {
			job := restoring(manifests)
			if job == nil || known[file] || never {
				continue
			}
			known[file] = true
			first := suspend
			if _, there := store.Get[*batchv1.Job](s.View, job.Namespace, job.Name); there {
				first = first.Then(kubecmd.On(job).Delete())
			}
			c := stuck.Typed(first.Then(kubecmd.Create(file)), why)
			c.Steps[0].Files = command.Files
			f.Cure = append(f.Cure, c)
		}
	}
	if snap, claim := snapshotBefore(s, set, before); snap != nil {
		again := claim.DeepCopy()
		again.Spec.VolumeName, again.Spec.DataSource = "", &corev1.TypedLocalObjectReference{APIGroup: new("snapshot.storage.k8s.io"), Kind: "VolumeSnapshot", Name: snap.Name}
		var from Finding
		storage.RecreateClaim(s, again, storage.Obstacle{Other: func(*Snapshot, *corev1.PersistentVolumeClaim) string {
			return "the snapshot " + snap.Name + " from " + s.Instant(s.Since(snap.Status.CreationTime.Time))
		}}, &from)
		f.Cure = append(f.Cure, from.Cure...)
		f.Files = from.Files
	}
	if place := s.Rec.Scenario.Runs.Of(set).Replication.Archive; place != "" {
		f.Cure = append(f.Cure, stuck.Manual("recover into an empty set from the archive "+place+", to a point in time before "+s.Instant(before)+" (recoverFrom and recoverUntil in the scenario)"))
	}
	switch {
	case never:
		f.Cure = append(f.Cure, neverCopied(s, before))
	case last == nil:
		f.Cure = append(f.Cure, stuck.Manual("restore a copy that was made before "+s.Instant(before)))
	case last.gone != nil:
		f.Cure = append(f.Cure, copyElsewhere(s, last, before))
	case suspend != nil:
		f.Cure = append(f.Cure, stuck.Untriable(suspend, "right away: "+why+"; then restore "+locate(s, last)))
	default:
		f.Cure = append(f.Cure, stuck.Manual("restore "+locate(s, last)))
	}
}

// copiesInVain reports whether Jobs were to copy databases, and none has ever done so.
func copiesInVain(s *Snapshot) bool {
	all := jobRuns(s)
	return slices.ContainsFunc(all, func(r *jobs.Run) bool { return r.Failed != nil && whileCopying(r.Failed) }) &&
		!slices.ContainsFunc(all, func(r *jobs.Run) bool { return r.Copied != nil })
}

// neverCopied is where to look for a copy then.
func neverCopied(s *Snapshot, before time.Duration) Cure {
	return stuck.Manual("look for a copy from before " + s.Instant(before) + " elsewhere: none of the Jobs here has made one")
}

// whileCopying reports whether a script has failed where it was to copy a database: by the name of the program or of its file, or for lack of a directory.
func whileCopying(e *record.Event) bool {
	failed, _ := e.Data.(trace.Failed)
	file, _ := errors.AsType[trace.FileError](failed.Err)
	_, nowhere := errors.AsType[trace.NoDirectory](failed.Err)
	return nowhere || strings.Contains(failed.Program+" "+file.File, "dump")
}

// copyElsewhere is where to look for a copy from before an instant, if the last one that is known is gone.
func copyElsewhere(s *Snapshot, last *keptCopy, before time.Duration) Cure {
	if last.Volume == "" {
		return stuck.Manual("if the bucket keeps old versions, restore the version of " + last.Seen + " from before " + s.Instant(last.gone.At) + "; otherwise look for a copy elsewhere")
	}
	return stuck.Manual("look for a copy from before " + s.Instant(before) + " elsewhere, such as a snapshot of the volume that had " + last.Seen)
}

// restoring returns the first Job that restores a database, or nil.
func restoring(manifests []lang.Manifest) *batchv1.Job {
	for i := range manifests {
		job, is := manifests[i].Object.(*batchv1.Job)
		if !is {
			continue
		}
		for _, c := range job.Spec.Template.Spec.Containers {
			if restores(&c) {
				return job
			}
		}
	}
	return nil
}

// snapshotBefore returns the last snapshot that was taken of a claim of a set before an instant, and the claim; nil if there is none.
func snapshotBefore(
	s *Snapshot, set *appsv1.StatefulSet, before time.Duration,
) (latest *snapshotv1.VolumeSnapshot, claim *corev1.PersistentVolumeClaim) {
	for snap := range store.In[*snapshotv1.VolumeSnapshot](s.View, set.Namespace) {
		of := snap.Spec.Source.PersistentVolumeClaimName
		if of == nil || !stuck.OwnsClaim(set, *of) || !csi.Ready(snap) || snap.Status.CreationTime == nil || s.Since(snap.Status.CreationTime.Time) >= before {
			continue
		}
		if latest == nil || latest.Status.CreationTime.Before(snap.Status.CreationTime) {
			latest = snap
		}
	}
	if latest == nil {
		return nil, nil
	}
	if claim = storage.ClaimAsItWas(s, set.Namespace, *latest.Spec.Source.PersistentVolumeClaimName); claim == nil {
		return nil, nil
	}
	return latest, claim
}
