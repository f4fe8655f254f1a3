package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// restoreElsewhere adds the plan of restoring Velero's backup in an empty cluster, and says which sets have no such backup.
func (b *Suite) restoreElsewhere(ctx context.Context, r *Region) error {
	var schedule *velerov1.Schedule
	var saved []*rules.Set
	copies := b.base.copies()
	for _, s := range b.base.storing() {
		name, own := trace.Name(s.Namespace, s.Name), b.base.scheduleOf(s)
		at := slices.IndexFunc(copies, func(c Copy) bool { return c.Set == name && c.By != "" })
		switch {
		case own != nil && s.Operated() == nil && (schedule == nil || own.Name == schedule.Name):
			schedule, saved = own, append(saved, s)
		case at >= 0:
			r.NotRun = append(r.NotRun, "a restore of "+name+" from the "+copies[at].By+": it helps only if that copy is kept outside the region")
		default:
			r.NotRun = append(r.NotRun, "a restore of "+name+": nothing in these files backs it up, so all its data is lost if the region does not come back")
		}
	}
	if saved == nil {
		return nil
	}
	base := b.base.usedBy(saved)
	files, _ := base.restoreByVelero(saved[0], schedule)
	p, err := b.tryPlan(ctx, base, &run{clusters: oneCluster + "  second: {}\n", files: files, steps: b.restoreSteps(base, saved, schedule, files), length: sinceBackup + deciding + 10*time.Minute}, asNew)
	p.ID, p.Who = restorePlan, "a person restores the backup in an empty cluster and moves the clients"
	p.Note = strings.TrimSpace(fmt.Sprintf("%s In this run the backup is %s old. Yours is made on a schedule%s.", p.Note, words.Span(sinceBackup), age(schedule.Spec.Schedule)))
	r.Plans = append(r.Plans, p)
	r.Assumed = append(r.Assumed, "for a restore, an empty cluster with Velero is ready in another region, and can read the bucket and the snapshots: many clouds keep snapshots in their own region only")
	return err
}

// restoreSteps back up, lose the region, and restore in the second cluster.
func (b *Suite) restoreSteps(base *baseScenario, sets []*rules.Set, schedule *velerov1.Schedule, applied files) []step {
	var all []lang.Step
	await := func(context, what string) {
		all = append(all, command("--context %s wait %s/sim-check -n %s --for=create --for=jsonpath={.status.phase}=Completed --timeout=10m", context, what, schedule.Namespace))
	}
	if applied["location.yaml"] != nil {
		all = append(all, command("create -f location.yaml"), command("--context second create -f location.yaml"))
	}
	all = append(all, lang.Step{After: beforeBackup, Do: kubectl("create -f copy.yaml")})
	await("home", "backup")
	backUp := b.sequence(all)
	backUp.Name = "back-up"
	all = []lang.Step{command("--context second create -f restored.yaml")}
	await("second", "restore")
	for _, s := range sets {
		all = append(all, command("--context second %s -n %s --timeout=10m", awaitReady(s), s.Namespace))
	}
	lose := loseRegion(0)
	lose.Follows, lose.After = []string{backUp.Name}, sinceBackup
	return []step{backUp, lose, {lang.Step{Follows: lose.Follows, After: sinceBackup + deciding, Optional: true}, append(all, base.moves()...)}}
}

// asNew leaves in the second cluster what a new one has: nothing in a namespace but the place of the backups, and no volumes.
func asNew(s *scenarios.Scenario) {
	s.Objects = slices.DeleteFunc(slices.Clone(s.Objects), func(m scenarios.Manifest) bool {
		_, location := m.Object.(*velerov1.BackupStorageLocation)
		_, volume := m.Object.(*corev1.PersistentVolume)
		return volume || m.Object.GetNamespace() != "" && !location
	})
}
