package databases

import (
	"fmt"
	"path"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// NoPrimary reports databases without a primary for which the operator finds no successor. What their clients see comes from that, and so it stands first.
func NoPrimary(s *Snapshot) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		lost, _ := LostPrimary(s, set)
		if lost == nil || s.ReportsState(set) || !s.Impatient(lost.At) || unfounded(s, set) == nil && (refusedPrimary(s, set) == nil || identity.Replicas(set) < 2 || s.OutageOf("database-operator") != nil) {
			continue
		}
		f := Finding{State: "has no primary", Since: lost.At, Forever: true, Goal: stuck.PrimaryGoal{Set: set}}
		if !NotPromoted(s, set, &f) {
			continue
		}
		object := stuck.ObjectOf(set)
		f.Related = append(s.PodsAndServices(set), object)
		for service := range store.In[*corev1.Service](s.View, set.Namespace) {
			if service.Spec.Selector[record.RoleLabel] == record.PrimaryRole && s.SetBehind(service) == set {
				object = stuck.ObjectOf(service)
			}
		}
		found = append(found, stuck.Complete(s, object, f))
	}
	return found
}

// MayLead reports whether a pod has the label of a primary, or labels that its operator does not manage.
func MayLead(pod *corev1.Pod) bool {
	return pod.Labels[record.RoleLabel] == record.PrimaryRole || record.OwnRole(pod.Labels)
}

// refusedPrimary is why the operator has promoted no replica of a set since the last primary was lost; nil if it has not refused.
func refusedPrimary(s *Snapshot, set *appsv1.StatefulSet) *record.Event {
	lost, _ := LostPrimary(s, set)
	refused := s.LastAbout(trace.KindPrimary, snapshot.NameOf(set), trace.VerbRefuse, "")
	if lost == nil || refused == nil || refused.Seq < lost.Seq {
		return nil
	}
	return refused
}

// noSuccessor explains a set for which the operator finds no replica to promote, in its own words.
func noSuccessor(s *Snapshot, set *appsv1.StatefulSet, refused *record.Event, primary string, f *Finding) {
	f.Rule += " but finds none: " + refused.Detail + "."
	f.From = append(f.From, refused.Seq, lostWith(s, primary))
	_, missing := instances(s, set)
	nearest := refused.Data.(trace.NoCandidate).Nearest
	if held := heldBack(s, set); nearest == "" && len(held) > 0 {
		f.Rule += " " + words.And(held) + " may have data, but OrderedReady creates those pods only once all earlier ones are Ready."
		again, files := stuck.AllAtOnce(s, set, identity.Replicas(set), nil)
		f.Cure, f.Files = []Cure{again}, files
		if first := s.LowestUnready(set); first != nil {
			pods.EmptiedWith(s, first, f)
		}
		return
	}
	if nearest == "" {
		if f.Cure = membership.ReturnCure(s, missing); len(f.Cure) == 0 {
			f.Cure = membership.ReturnCure(s, []string{primary})
		}
		return
	}
	f.Source = "patroni.readthedocs.io/en/latest/replication_modes.html#asynchronous-mode-durability"
	byHand := stuck.Manual("promote "+nearest+" by hand", "it lacks the newest log entries: first save the volume of "+primary+", which has them")
	byHand.Simulate(promotion(s, set, nearest)...)
	byHand.Stays = true
	f.Cure = append(membership.ReturnCure(s, []string{primary}), byHand)
	if _, name := trace.SplitName(primary); slices.Contains(heldBack(s, set), name) {
		f.Rule += " " + name + " has them all on its volume, but OrderedReady creates it only when the pods before it are Ready."
		again, files := stuck.AllAtOnce(s, set, identity.Replicas(set), nil)
		f.Cure, f.Files = []Cure{again, byHand}, files
	}
}

// beginsEmpty explains a set whose primary has lost its volume, and that nobody replaces: it begins with an empty database, and its replicas follow it.
func beginsEmpty(s *Snapshot, set *appsv1.StatefulSet, lost *record.Event, primary string, f *Finding) bool {
	namespace, name := trace.SplitName(primary)
	pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
	if !there {
		return false
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, namespace, name)
		deleted := s.Predecessor(namespace, name)
		if !there || !backups.RenewedEmpty(s, claim, deleted) {
			continue
		}
		if own, _ := storage.RetainedVolumes(s, claim); len(own) > 0 { // the data may come back with that volume
			continue
		}
		f.Rule = fmt.Sprintf("%s has had no primary%s, when %s was lost (%s). Its claim %s was deleted: it will come back with an empty database",
			set.Name, s.When(" since ", lost.At), primary, lost.Data.(trace.Lost).Why, name)
		f.From, f.Accused = append(f.From, deleted.Seq), deleted.Seq
		if stuck.WantedBy(set) < 2 {
			f.Rule += ", which clients will then use."
			f.Source = "docker-library/postgres docker-entrypoint.sh; docker-library/mysql docker-entrypoint.sh"
			f.Cure = []Cure{stuck.Manual("stop the clients and restore the data of "+name+" from a backup", "the restore discards whatever they write before then")}
			return true
		}
		f.Rule += ", which the replicas will then copy. Nothing promotes a replica (failover: never)."
		f.Source = "redis.io/docs/latest/operate/oss_and_stack/management/replication/#safety-of-replication-when-master-has-persistence-turned-off"
		f.Cure = []Cure{stuck.Manual("stop " + primary + " and promote a replica that still has the data")}
		for _, replica := range s.PodsOf(set) {
			if replica != pod && snapshot.Settled(replica) {
				f.Cure[0] = stuck.Manual("promote "+replica.Name+" by hand right away", "it still has the data; "+primary+" then follows it")
				f.Cure[0].Simulate(promotion(s, set, replica.Name)...)
				break
			}
		}
		return true
	}
	return false
}

// promotion makes a replica of a set without a primary its primary; it is nil where that cannot be simulated.
func promotion(s *Snapshot, set *appsv1.StatefulSet, pod string) []lang.Action {
	if !s.Rec.Scenario.Runs.Of(set).MayLose() {
		return nil
	}
	return []lang.Action{lang.TransferLeadership{Target: stuck.PodTarget(set.Namespace, path.Base(pod))}}
}
