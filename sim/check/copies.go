package check

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// Copy tells what would bring back the data of a set whose volumes are lost.
type Copy struct {
	Set  string `json:"set"`
	By   string `json:"by,omitempty"` // the object that copies the data; "" if none does
	Says string `json:"says"`         // what that means, as a sentence

	none  bool // nothing that is known or suspected restores the data
	fails bool // By makes no backup
}

// copies lists, for each set with volumes, the copies that the manifests make of them.
func (b *baseScenario) copies() (all []Copy) {
	dumps, jobs := b.dumps(), b.jobs()
	for i := range b.Sets {
		s := &b.Sets[i]
		if s.Replicas == 0 || len(volumesOf(s)) == 0 || b.Caches(s) || b.KeepsNothing(s) || b.Follows(s) || saver(s.StatefulSet) {
			continue
		}
		if c, is := operatedCopy(s); is {
			all = append(all, c)
			continue
		}
		name, before := trace.Name(s.Namespace, s.Name), len(all)
		if schedule := b.scheduleOf(s); schedule != nil {
			all = append(all, Copy{Set: name, By: "Schedule " + trace.Name(schedule.Namespace, schedule.Name),
				Says: "Velero backs up the volumes" + age(schedule.Spec.Schedule) + ". Writes since the last backup are lost with the volumes."})
		}
		if snapshots := b.snapshotsOf(s); len(snapshots) > 0 {
			all = append(all, Copy{Set: name, By: "VolumeSnapshot " + trace.Name(snapshots[0].Namespace, snapshots[0].Name),
				Says: "It holds the data from the moment it was applied and sits in the same storage as the volume."})
		}
		lasts := len(all) > before
		for i := range dumps {
			if d := &dumps[i]; d.copies(b, s) {
				says, outlives := d.says(s, d.tied(b, s))
				why := d.fails(b, s)
				if why != "" {
					says, outlives = "It makes no backup: "+why+".", false
				}
				all, lasts = append(all, Copy{Set: name, By: d.by, Says: says, fails: why != ""}), lasts || outlives
			}
		}
		for _, d := range jobs {
			if !lasts && d.cut && d.tool == "" && d.home == s.Namespace {
				all, lasts = append(all, Copy{Set: name, By: d.by, Says: "Whether it makes a backup is not known: sim cannot read its whole script."}), true
			}
		}
		if !lasts {
			maybe := b.elsewhere(s)
			all = append(all, Copy{Set: name, none: maybe == "", Says: cmp.Or(maybe, "If the volumes are lost, nothing in these files restores the data: "+b.whyNothing(s, dumps, len(all) > before))})
		}
	}
	return all
}

// tellAbandoned names the scripts that have ended at a limit. Nothing is known of a backup that such a script makes.
func (c *Card) tellAbandoned(objects []scenarios.Manifest) {
	var told []string
	for i := range c.Results {
		for _, g := range c.Results[i].Abandoned {
			if slices.Contains(told, g.Of) {
				continue
			}
			g.At.Where = (&scenarios.Scenario{Objects: objects}).LineOf(g.At.Namespace, g.At.Pod, g.At.Script, g.At.Line)
			told, c.Beyond = append(told, g.Of), append(c.Beyond, g.String())
			for n := range c.Copies {
				if c.Copies[n].By == g.Of {
					c.Copies[n].Says = "Whether it makes a backup is not known: its script is not simulated (" + cmp.Or(g.At.Where, "see Not checked") + ")."
				}
			}
		}
		c.Results[i].Abandoned = nil
	}
}

// elsewhere says what the pods of a set show of copies that these files do not make; "" if that is nothing.
func (b *baseScenario) elsewhere(s *rules.Set) string {
	template := &s.Spec.Template
	if volumes := template.Annotations["backup.velero.io/backup-volumes"]; volumes != "" { // velero.io/docs: file-system-backup
		return "Velero backs up the files of " + volumes + " in every backup that includes the pods. Its Schedule is not in these files."
	}
	for i, c := range template.Spec.Containers {
		beside := dump{home: s.Namespace, pod: &corev1.PodSpec{Containers: []corev1.Container{c}, Volumes: template.Spec.Volumes}}
		if i == s.Serving {
			continue
		}
		beside.read(b)
		if (beside.tool != "" || savesByImage(c) || runsAny(beside.commands, transfers...)) && !runsAny(beside.commands, handsOut...) {
			return "The container " + c.Name + " may back up the data. sim does not check what it does or how to restore from it."
		}
	}
	if name := b.backsItselfUp(s); name != "" {
		return name + " tells the database to back itself up. sim does not check the result or how to restore it."
	}
	if by := b.operated(s); by != "" {
		return by + " may back up the volumes. sim has not checked what it copies or tried a restore."
	}
	if by, with := b.transferred(s); by != "" {
		return by + " may back up the data with " + with + ". sim has not checked what it copies or tried a restore."
	}
	if by, abroad := b.backups(s); abroad != "" {
		return by + " may be meant to back up the data, but looks for " + abroad + " in its own namespace: from there the database is " + abroad + "." + s.Namespace + "."
	} else if by != "" {
		return by + " may back up the data. sim has not checked what it copies or tried a restore."
	}
	if b.Uploads(s) {
		return "The pods are configured with an object store. Uploaded data outlives the volumes; the newest data does not."
	}
	return ""
}

// handsOut are commands that give a copy to whoever asks for one, as new replicas do
// (https://kubernetes.io/docs/tasks/run-application/run-replicated-stateful-application/). Nobody keeps it.
var handsOut = []string{"n*c*t --listen", "nc -*l*", "n*cat -l*", "socat *listen:*"}

// backsItselfUp names a Job that tells the set's database to do so; "" if there is none.
func (b *baseScenario) backsItselfUp(s *rules.Set) string {
	server := b.Server(s)
	for _, d := range b.jobs() {
		if server != nil && d.home == s.Namespace && slices.ContainsFunc(server.Profile.Backups, func(backup profile.Backup) bool {
			return backup.Itself && slices.ContainsFunc(d.commands, func(c config.Command) bool { return backup.ToolOf(&c) != "" })
		}) {
			return d.by
		}
	}
	return ""
}

// scheduleOf finds the Velero Schedule that backs up the set's namespace, or nil.
func (b *baseScenario) scheduleOf(s *rules.Set) *velerov1.Schedule {
	for _, m := range b.Objects {
		schedule, is := m.Object.(*velerov1.Schedule)
		if !is || schedule.Spec.Paused {
			continue
		}
		t := &schedule.Spec.Template
		holds := func(list []string) bool { return slices.Contains(list, s.Namespace) || slices.Contains(list, "*") }
		if (len(t.IncludedNamespaces) == 0 || holds(t.IncludedNamespaces)) && !holds(t.ExcludedNamespaces) && (t.SnapshotVolumes == nil || *t.SnapshotVolumes) && backsUp(t, s) {
			return schedule
		}
	}
	return nil
}

// backsUp reports whether a backup takes the pods of a set, or its claims, which have the labels of its selector (pkg/controller/statefulset/stateful_set_utils.go:getPersistentVolumeClaims).
func backsUp(t *velerov1.BackupSpec, s *rules.Set) bool {
	by := slices.Clone(t.OrLabelSelectors)
	if t.LabelSelector != nil {
		by = append(by, t.LabelSelector)
	}
	return len(by) == 0 || slices.ContainsFunc(by, func(one *metav1.LabelSelector) bool {
		selector, err := metav1.LabelSelectorAsSelector(one)
		return err == nil && (selector.Matches(labels.Set(s.Spec.Template.Labels)) || slices.ContainsFunc(s.Spec.VolumeClaimTemplates, func(claim corev1.PersistentVolumeClaim) bool {
			has := maps.Clone(s.Spec.Selector.MatchLabels)
			maps.Copy(has, claim.Labels)
			return selector.Matches(labels.Set(has))
		}))
	})
}

// snapshotsOf finds the snapshots of the set's claims.
func (b *baseScenario) snapshotsOf(s *rules.Set) (all []*snapshotv1.VolumeSnapshot) {
	for _, m := range b.Objects {
		snapshot, is := m.Object.(*snapshotv1.VolumeSnapshot)
		if !is || snapshot.Namespace != s.Namespace || snapshot.Spec.Source.PersistentVolumeClaimName == nil {
			continue
		}
		if slices.Contains(volumesOf(s), *snapshot.Spec.Source.PersistentVolumeClaimName) {
			all = append(all, snapshot)
		}
	}
	return all
}

// volumesOf returns the names of all claims that the set's pods use, those included that its template names.
func volumesOf(s *rules.Set) []string {
	names := claimsOf(s)
	for _, v := range s.Spec.Template.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			names = append(names, v.PersistentVolumeClaim.ClaimName)
		}
	}
	return names
}

// claimsOf returns the names of the set's own claims.
func claimsOf(s *rules.Set) (names []string) {
	for i := range s.Spec.VolumeClaimTemplates {
		for m := range s.Replicas {
			names = append(names, s.Spec.VolumeClaimTemplates[i].Name+"-"+s.Pod(m))
		}
	}
	return names
}

// whyNothing says why no copy outlives the set's volumes.
func (b *baseScenario) whyNothing(s *rules.Set, dumps []dump, some bool) string {
	if some {
		return "no backup outlives the volumes."
	}
	for i := range dumps {
		d := &dumps[i]
		if d.home == s.Namespace && d.from != "" && !strings.Contains(d.from, ".") && b.serviceOf(d.from, d.home) == nil {
			return d.by + " backs up " + d.from + ", which does not exist."
		}
		if at := d.from + "." + s.Namespace; d.home != s.Namespace && d.from != "" && !strings.Contains(d.from, ".") && b.serviceOf(d.from, d.home) == nil {
			if service := b.serviceOf(at, d.home); service != nil && s.Serves(service) {
				return d.by + " backs up " + d.from + ", which does not exist in its namespace: the database is at " + at + "."
			}
		}
		if service := b.serviceOf(d.from, d.home); d.from != "" && service != nil && service.Namespace == s.Namespace && b.LeadsNowhere(service) {
			return d.by + " backs up the Service " + service.Name + ", which selects no pod."
		}
	}
	return "there is no VolumeSnapshot, backup Job or Velero Schedule for this set."
}

// widestName is the longest name of a set beside which there is room for a text.
const widestName = 20

// copies writes what brings the data back.
func (p page) copies(c *Card) {
	if len(c.Copies) == 0 {
		return
	}
	p.section("Backups")
	told := map[Copy]bool{}
	for _, copied := range c.Copies {
		said := copied
		if said.Set = ""; told[said] {
			continue
		}
		told[said] = true
		var sets []string
		for _, other := range c.Copies {
			if other.By == copied.By && other.Says == copied.Says {
				sets = append(sets, other.Set)
			}
		}
		by := ""
		if copied.By != "" {
			by = copied.By + ". "
		}
		if len(sets) == 1 && len(sets[0]) <= widestName {
			p.prose("  "+sets[0]+"  ", by+copied.Says)
			continue
		}
		p.prose("  ", strings.Join(sets, ", ")+": "+by+copied.Says)
	}
}
