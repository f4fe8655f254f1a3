package against

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
)

// This file finds what applying the change does to the sets that run, and to their claims.

// goAhead ends the detail of a finding that the user may have planned for.
func goAhead(id string) string { return " If that is taken care of: --accept " + id + "=REASON." }

// hasVolumes tells whether the pods of a set have volumes that outlive them.
func hasVolumes(o *object) bool {
	set := o.Object.(*appsv1.StatefulSet)
	return len(set.Spec.VolumeClaimTemplates) > 0 || slices.ContainsFunc(set.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil || v.HostPath != nil || v.NFS != nil
	})
}

// expansion returns the commands that enlarge the existing claims of a set as some edits enlarge its templates.
func expansion(refused []*edit) (commands kubecmd.Line) {
	namespace, name := refused[0].after.Said()
	was, is := refused[0].before.Object.(*appsv1.StatefulSet), refused[0].after.Object.(*appsv1.StatefulSet)
	first, pods := identity.Start(was), identity.Replicas(was)
	for _, claim := range is.Spec.VolumeClaimTemplates {
		at := slices.IndexFunc(was.Spec.VolumeClaimTemplates, func(c corev1.PersistentVolumeClaim) bool { return c.Name == claim.Name })
		if size := claim.Spec.Resources.Requests.Storage(); at >= 0 && pods > 0 && size.Cmp(*was.Spec.VolumeClaimTemplates[at].Spec.Resources.Requests.Storage()) > 0 {
			var claims []string
			for i := range pods {
				claims = append(claims, fmt.Sprintf("%s-%s-%d", claim.Name, name, first+i))
			}
			patch := fmt.Sprintf(`{"spec":{"resources":{"requests":{"storage":"%s"}}}}`, size)
			commands = commands.Then(kubecmd.Named(store.PersistentVolumeClaim, namespace, claims...).Patch(patch))
		}
	}
	return commands
}

// recreation says how to make edits to a set that the API server refuses.
func (c *Comparison) recreation(set *object, refused []*edit) (how, command string) {
	how = "To make it, delete the set alone and apply it again. Its pods keep running."
	if why, _ := c.before.Fleeting(set.name); why != "" {
		how = "To make it, dump the data first: it is lost with the pods. Then delete the set alone and apply it again."
	}
	if slices.ContainsFunc(refused, func(e *edit) bool { return e.below("spec", "selector") }) {
		how += " The new set adopts only pods that have the labels of its selector."
	}
	commands := expansion(refused)
	switch {
	case commands != nil:
		how += " The claims that exist do not grow with the template, so patch them first. That needs a StorageClass with allowVolumeExpansion: true."
	case !slices.ContainsFunc(refused, func(e *edit) bool { return e.below("spec", "volumeClaimTemplates") }):
	case len(refused[0].before.Object.(*appsv1.StatefulSet).Spec.VolumeClaimTemplates) == 0:
		how += " A pod gets its new, empty volume when it is replaced."
	default:
		how += " The claims that exist keep their size and class. A pod gets other volumes only when you delete it."
	}
	namespace, name := set.Said()
	commands = commands.Then(kubecmd.Named(store.StatefulSet, namespace, name).Delete(kubecmd.Orphan))
	commands = commands.About(set.Manifest).About(refused[0].before.Manifest)
	return how, strings.Join(kubecmd.Chain(commands.Strings()), "\n")
}

// findRemoved reports the sets that no longer have pods, and returns those whose claims no other set takes over. For a database that is worse.
func (c *Comparison) findRemoved() (gone []string) {
	for _, name := range c.before.sets() {
		was, is := c.before.set(name), c.after.set(name)
		f := &Finding{ID: setRemoved, Sets: []string{name}, Says: isGone(name) + "."}
		if (is == nil || c.before.runs(f.Sets) && !c.after.runs(f.Sets)) && c.removedResource(f, was, is) {
			continue
		}
		set := was.Object.(*appsv1.StatefulSet)
		policy := set.Spec.PersistentVolumeClaimRetentionPolicy
		switch claims := len(set.Spec.VolumeClaimTemplates) > 0; {
		case is != nil && c.before.runs(f.Sets) && !c.after.runs(f.Sets):
			f.Says = "The StatefulSet " + name + " is scaled to 0 replicas."
			if kept := is.Object.(*appsv1.StatefulSet).Spec.PersistentVolumeClaimRetentionPolicy; claims && kept != nil && kept.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
				f.Detail = "That deletes its claims (whenScaled: Delete)."
			}
		case is != nil:
			continue
		case claims && policy != nil && policy.WhenDeleted == appsv1.DeletePersistentVolumeClaimRetentionPolicyType:
			f.Detail, gone = "Deleting it deletes its claims, too (whenDeleted: Delete).", append(gone, name)
		case claims:
			f.Detail, gone = "Deleting it leaves its claims behind.", append(gone, name)
		}
		if c.before.runs(f.Sets) && (len(set.Spec.VolumeClaimTemplates) > 0 || c.before.Stores(name)) {
			c.worsenRemoval(f, was, is)
		}
		c.add(f)
	}
	return gone
}

func isGone(set string) string { return "The StatefulSet " + set + " is gone" }

// worsenRemoval makes a finding that of a database which stops. is is nil if the set is gone.
func (c *Comparison) worsenRemoval(f *Finding, was, is *object) {
	f.Kind = Worse
	if is != nil {
		f.Accepted = c.accepts(setRemoved, is)
	} else {
		f.Accepted, f.Place = c.accepts(setRemoved, was), c.before.formerPlace(was.Pos)
		f.sayWhere(isGone(was.name))
		if len(was.Object.(*appsv1.StatefulSet).Spec.VolumeClaimTemplates) > 0 {
			f.Detail += " A set with another name gets new, empty claims."
		}
		f.Detail += " Helm and tools that prune delete the set; plain kubectl apply leaves it running."
	}
	f.Detail = strings.TrimSpace(f.Detail + " Once it stops, its clients cannot reach its data." + goAhead(setRemoved))
}

// findZones reports a group that needs more zones than the old manifests did, and than most regions have. The drills ran on a cluster that has them.
func (c *Comparison) findZones(g *group) []claim {
	const usual = 3
	had, needs := max(usual, c.before.Zones(c.before.sets(), c.options)), c.after.Zones(g.sets, c.options)
	at := slices.IndexFunc(g.sets, func(name string) bool { return c.after.set(name) != nil })
	if needs <= had || at < 0 {
		return nil
	}
	f := c.add(&Finding{Kind: Worse, ID: moreZones, Sets: g.sets, Accepted: c.accepts(moreZones, c.after.set(g.sets[at])),
		Says:   fmt.Sprintf("The pods of %s now need %d zones; before, %d were enough.", g, needs, had),
		Detail: fmt.Sprintf("With fewer zones some pods stay Pending. The drills ran on %d. Say how many your cluster has with --zones.", c.ground.Zones)})
	return []claim{{f, func(t *trial) bool { return t.Zones(g.sets, c.options) <= had }}}
}
