package velero

import (
	"fmt"
	"slices"
	"time"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// neverRestored has the kinds that belong to one cluster (pkg/controller/restore_controller.go:nonRestorableResources).
var neverRestored = []string{"nodes", "events", "events.events.k8s.io", "backups.velero.io", "restores.velero.io", "csinodes.storage.k8s.io",
	"volumeattachments.storage.k8s.io"}

func isNewRestore(r *velerov1.Restore) bool {
	return r.Status.Phase == "" || r.Status.Phase == velerov1.RestorePhaseNew
}

// restore takes a restore through its phases.
func (s *Server) restore(r *velerov1.Restore, api *store.Client) (again time.Duration, err error) {
	key := store.KeyOf(r)
	switch r.Status.Phase {
	case "", velerov1.RestorePhaseNew:
		for other := range store.In[*velerov1.Restore](api.View(), r.Namespace) {
			if other.Status.Phase == velerov1.RestorePhaseInProgress {
				return 0, nil // the controller has one worker
			}
		}
		return 0, s.beginRestore(r, api)
	case velerov1.RestorePhaseInProgress:
		run := s.restores[key]
		if run == nil {
			_, err = update(api, r, func(r *velerov1.Restore) {
				r.Status.Phase, r.Status.FailureReason = velerov1.RestorePhaseFailed, fmt.Sprintf(restarted, "restore")
				r.Status.CompletionTimestamp = timeOf(api)
			})
			return 0, err
		}
		if again = run.proceed(api); again > 0 {
			return again, nil
		}
		return 0, run.end(r, api)
	case velerov1.RestorePhaseWaitingForPluginOperations, velerov1.RestorePhaseWaitingForPluginOperationsPartiallyFailed:
		return s.awaitDownloads(r, api)
	case velerov1.RestorePhaseFinalizing, velerov1.RestorePhaseFinalizingPartiallyFailed:
		return s.finalizeRestore(r, api)
	}
	return 0, nil
}

// beginRestore validates a restore and starts it (pkg/controller/restore_controller.go:validateAndComplete).
func (s *Server) beginRestore(r *velerov1.Restore, api *store.Client) error {
	next := r.DeepCopy()
	orElse(&next.Spec.ItemOperationTimeout, usualItemTimeout)
	for _, name := range neverRestored {
		if !slices.Contains(next.Spec.ExcludedResources, name) {
			next.Spec.ExcludedResources = append(next.Spec.ExcludedResources, name)
		}
	}
	problems := restoreProblems(&next.Spec)
	b, problem := sourceOf(api.View(), next)
	if problem != "" {
		problems = append(problems, problem)
	}
	var location *velerov1.BackupStorageLocation
	if b != nil {
		next.Spec.BackupName, next.Spec.ScheduleName = b.Name, b.Labels[velerov1.ScheduleNameLabel]
		if location, _ = store.Get[*velerov1.BackupStorageLocation](api.View(), r.Namespace, b.Spec.StorageLocation); location == nil {
			problems = append(problems, "Error retrieving backup: "+errNoLocation(b.Spec.StorageLocation).Error())
		} else if location.Status.Phase != velerov1.BackupStorageLocationPhaseAvailable {
			problems = append(problems, "The BSL "+location.Name+" is unavailable, cannot retrieve the backup")
		}
	}
	ready, err := update(api, r, func(r *velerov1.Restore) {
		if r.Status.ValidationErrors = problems; len(problems) > 0 {
			r.Status.Phase = velerov1.RestorePhaseFailedValidation
			return
		}
		r.Status.Phase, r.Status.StartTimestamp = velerov1.RestorePhaseInProgress, timeOf(api)
	})
	if err != nil {
		return err
	}
	next.ResourceVersion = ready.ResourceVersion
	stored, err := api.Update(next)
	if err == nil && len(problems) == 0 {
		s.restores[store.KeyOf(r)] = s.newRestore(stored.(*velerov1.Restore), b, location)
	}
	return err
}

// restoreProblems returns what is wrong with the filters of a restore.
func restoreProblems(spec *velerov1.RestoreSpec) (problems []string) {
	for _, name := range neverRestored {
		if slices.Contains(spec.IncludedResources, name) {
			problems = append(problems, name+" are non-restorable resources")
		}
	}
	for _, problem := range (names{spec.IncludedResources, spec.ExcludedResources}).problems() {
		problems = append(problems, "Invalid included/excluded resource lists: "+problem)
	}
	for _, problem := range (names{spec.IncludedNamespaces, spec.ExcludedNamespaces}).problems() {
		problems = append(problems, "Invalid included/excluded namespace lists: "+problem)
	}
	if spec.OrLabelSelectors != nil && spec.LabelSelector != nil {
		problems = append(problems, "encountered labelSelector as well as orLabelSelectors in restore spec, only one can be specified")
	}
	if _, err := labelledBy(spec.LabelSelector, spec.OrLabelSelectors); err != nil {
		problems = append(problems, err.Error())
	}
	if policy := spec.ExistingResourcePolicy; policy != "" && policy != velerov1.PolicyTypeNone && policy != velerov1.PolicyTypeUpdate {
		problems = append(problems, "Invalid ExistingResourcePolicy: "+string(policy))
	}
	return problems
}

// sourceOf returns the backup that a restore names, or the latest completed one of its schedule.
func sourceOf(view *store.View, r *velerov1.Restore) (found *velerov1.Backup, problem string) {
	if (r.Spec.BackupName == "") == (r.Spec.ScheduleName == "") {
		return nil, "Either a backup or schedule must be specified as a source for the restore, but not both"
	}
	if name := r.Spec.BackupName; name != "" {
		b, there := store.Get[*velerov1.Backup](view, r.Namespace, name)
		if !there {
			return nil, fmt.Sprintf("Error retrieving backup: can't find backup %s/%s: backups.velero.io %q not found", r.Namespace, name, name)
		}
		return b, ""
	}
	for b := range store.In[*velerov1.Backup](view, r.Namespace) {
		if b.Labels[velerov1.ScheduleNameLabel] == r.Spec.ScheduleName && b.Status.Phase == velerov1.BackupPhaseCompleted &&
			(found == nil || b.Status.StartTimestamp.After(found.Status.StartTimestamp.Time)) {
			found = b
		}
	}
	if found == nil {
		return nil, "No completed backups found for schedule"
	}
	return found, ""
}
