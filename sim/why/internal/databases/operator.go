package databases

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// Owed is something that an operator has been asked for and has not done.
type Owed struct {
	Topic, State string
	key          string // the annotation that asks for it; "" for an update
}

// OwedTo returns what the operator of a set still has to do, in the order in which it does that.
func OwedTo(view *store.View, set *appsv1.StatefulSet) (all []Owed) {
	asked := set.Annotations
	if pod := asked[lang.AskPrimary]; pod != "" {
		all = append(all, Owed{trace.TopicSwitchover, pod + " is not the primary yet", lang.AskPrimary})
	}
	if size, err := resource.ParseQuantity(asked[lang.AskStorage]); err == nil && len(set.Spec.VolumeClaimTemplates) > 0 {
		if has := set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage(); has.Cmp(size) != 0 {
			all = append(all, Owed{trace.TopicResize, fmt.Sprintf("volumes of %s, asked for %s", has, &size), lang.AskStorage})
		}
	}
	has := identity.Replicas(set)
	if n, err := strconv.Atoi(asked[lang.AskReplicas]); asked[lang.AskStopped] == "true" && has > 0 {
		all = append(all, Owed{trace.TopicScale, "not stopped", lang.AskStopped})
	} else if err == nil && n != has && asked[lang.AskStopped] != "true" {
		all = append(all, Owed{trace.TopicScale, fmt.Sprintf("%s, asked for %d", words.Count(has, "replica"), n), lang.AskReplicas})
	}
	if old := (&snapshot.Snapshot{View: view}).Outdated(set); len(old) > 0 {
		all = append(all, Owed{trace.TopicUpdate, fmt.Sprintf("%d of %d pods updated", has-len(old), has), ""})
	}
	return all
}

// lastWord returns what the operator of a set has said last about a topic, or nil.
func lastWord(s *Snapshot, set *appsv1.StatefulSet, topic string) *record.Event {
	return s.Last(trace.KindOperator, snapshot.NameOf(set), func(e *record.Event) bool { return e.Reason == topic })
}

// OperatorOwes reports what operators have been asked for and do not do.
func OperatorOwes(s *Snapshot) (found []Finding) {
	found = deletedByOperator(s)
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if !s.HasOperator(set) {
			continue
		}
		if f := recreatedForever(s, set); f != nil {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
			continue
		}
		if e := lastWord(s, set, trace.TopicRequest); e != nil && e.Verb == trace.VerbRefuse {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), Finding{State: "has an annotation without effect", Since: e.At, Forever: true, From: []int{e.Seq}, Source: "docs/operators.md",
				Rule: "The operator " + e.Detail +
					".", Cure: []Cure{stuck.Manual("correct the annotation, or remove it")}}))
		}
		for _, owed := range OwedTo(s.View, set) {
			if f := undone(s, set, owed); f != nil {
				found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
				break
			}
		}
	}
	return found
}

// undone explains one thing that an operator owes. It returns nil while the operator is at work.
func undone(s *Snapshot, set *appsv1.StatefulSet, owed Owed) *Finding {
	asked := s.Event(s.TemplateChange(set))
	if owed.key != "" {
		asked = lastAsk(s, set, owed.key)
	}
	if asked == nil {
		return nil
	}
	f := &Finding{State: owed.State, Since: asked.At, Forever: true, Goal: stuck.AsRequestedGoal{},
		From: []int{asked.Seq}, Source: "docs/operators.md"}
	last := lastWord(s, set, owed.Topic)
	switch idle := s.OutageOf(lang.LifecycleOperator); {
	case idle != nil:
		f.Rule = "Only the operator changes " + set.Name + ", and " + idle.Text + ". The database keeps running without it."
		f.From, f.Cure = append(f.From, idle.Begun.Seq), []Cure{stuck.Repair(idle.Cure)}
	case lang.Paused(set.Annotations, lang.PausedChanges):
		f.Rule = "The annotation " + called(s, set, lang.AskPaused) + " has paused the operator. It accepts requests and new templates, but acts on none until the pause ends."
		f.Source, f.From = "cloudnative-pg.io/documentation/current/labels_annotations", append(f.From,
			seqOf(lastAsk(s, set, lang.AskPaused)))
		f.Cure = []Cure{takeBack(s, set, lang.AskPaused,
			"find out first why somebody paused it: it then does all that was asked for meanwhile")}
	case last == nil || last.Verb == trace.VerbAct || last.Verb == trace.VerbAwait && !s.Impatient(last.At):
		return nil
	default:
		f.Rule, f.From = "The operator "+last.Detail+".", append(f.From, last.Seq)
		heldByOperator(s, set, owed, last, f)
	}
	return f
}

func seqOf(e *record.Event) int {
	if e == nil {
		return 0
	}
	return e.Seq
}

// heldByOperator adds the rule and the cures to a finding about something that an operator refuses or waits with.
func heldByOperator(s *Snapshot, set *appsv1.StatefulSet, owed Owed, said *record.Event, f *Finding) {
	options := s.Rec.Scenario.Runs.Of(set).Operator
	withdraw := takeBack(s, set, owed.key, "withdraws the request")
	withdraw.Fallback = true
	switch {
	case said.Verb == trace.VerbHalt:
		f.Rule += " With supervised updates, a person chooses the moment of the switchover."
		f.Source = "cloudnative-pg.io/documentation/current/rolling_update"
		if at := slices.IndexFunc(s.PodsOf(set), func(pod *corev1.Pod) bool { return snapshot.Revision(pod) == set.Status.UpdateRevision }); at >= 0 {
			f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Annotate(lang.AskPrimary, s.PodsOf(set)[at].Name), "writes pause for the switchover; the operator then updates the old primary")}
		}
	case owed.Topic == trace.TopicUpdate:
		waitingUpdate(s, set, f)
	case said.Verb == trace.VerbAwait:
		f.Forever, f.Hoped, f.Until = false, true, "the operator has what it waits for"
		f.Cure = []Cure{stuck.Wait(), withdraw}
	case owed.Topic == trace.TopicScale && options.ScaleDown == lang.ScaleDownWhenEmpty:
		f.Rule += " Those copies would be gone with the pods."
		f.Source = "strimzi.io/docs/operators/latest/deploying"
		f.Cure = []Cure{stuck.Manual("move the data to the pods that stay: the operator then scales down"), withdraw}
		if s.Rec.Scenario.Runs.Of(set).Name() == "kafka" {
			f.Cure[0].Stays, f.Cure[0].Note = true, "kafka-reassign-partitions makes a plan for the brokers that stay, and carries it out"
		}
	case owed.Topic == trace.TopicScale:
		f.Rule += " A member that leaves can take data or the quorum with it."
		f.Source = "rabbitmq/cluster-operator: reconcile_scale_down.go; cybozu-go/moco: docs/usage.md"
		f.Cure = []Cure{stuck.Manual("to get a smaller database, create one and move the data there"), withdraw}
	default:
		f.Cure = []Cure{withdraw}
	}
}

// waitingUpdate adds the cures for an update that waits for a pod or for the database.
func waitingUpdate(s *Snapshot, set *appsv1.StatefulSet, f *Finding) {
	f.Rule += " It takes a pod down only while the database can spare one."
	blocker := s.LowestUnready(set)
	if blocker == nil {
		f.Forever, f.Hoped, f.Until, f.Cure = false, true, "the operator has what it waits for", []Cure{stuck.Wait()}
		return
	}
	f.Details = []string{pods.RevisionOf(s, blocker, set)}
	if snapshot.Revision(blocker) == set.Status.UpdateRevision {
		f.Cure = stuck.UndoRollout(s, set, blocker)
	} else if s.Rec.Scenario.Runs.Of(set).Operator.KeepsUnready {
		f.Rule += " It does not replace a pod that is not Ready, even after a rollback."
		f.Source = "cloudnative-pg/cloudnative-pg: internal/controller/cluster_controller.go, reconcileResources"
		f.Cure = []Cure{stuck.Typed(kubecmd.Named(store.Pod, set.Namespace, blocker.Name).Delete(), "the new pod gets the present template and the same volume")}
	}
	f.Cure = append(f.Cure, pods.BlockerFirst(blocker))
}

// deletedByOperator reports sets that an operator has deleted to resize them, and has not created again.
func deletedByOperator(s *Snapshot) (found []Finding) {
	for saved := range store.All[*corev1.ConfigMap](s.View) {
		name, is := strings.CutSuffix(saved.Name, lang.SavedSetSuffix)
		if _, there := store.Get[*appsv1.StatefulSet](s.View, saved.Namespace, name); !is || there {
			continue
		}
		name = trace.Name(saved.Namespace, name)
		deleted, idle := s.LastAbout(trace.KindOperator, name, trace.VerbAct, trace.TopicRecreate), s.OutageOf(lang.LifecycleOperator)
		if deleted == nil || idle == nil {
			continue
		}
		found = append(found, stuck.Complete(s, "StatefulSet "+name, Finding{State: "deleted, and not created again", Since: deleted.At, Forever: true, Goal: stuck.AsRequestedGoal{},
			From: []int{deleted.Seq, idle.Begun.Seq},
			Rule: "A claim template cannot change, so the operator deleted " + name + " without its pods to create it again. But " + idle.Text +
				". The pods keep running, and nothing replaces one that goes.",
			Details: []string{"the ConfigMap " + saved.Name + " has the new StatefulSet"},
			Source:  "percona/percona-xtradb-cluster-operator: pkg/controller/pxc/volumes.go", Cure: []Cure{stuck.Repair(idle.Cure)}}))
	}
	return found
}

// recreatedForever explains a set that its operator deletes again and again because of claims that it never grows.
func recreatedForever(s *Snapshot, set *appsv1.StatefulSet) *Finding {
	const recent = 15 * time.Second
	var first, last *record.Event
	s.Last(trace.KindOperator, snapshot.NameOf(set), func(e *record.Event) bool {
		if trace.Has[trace.OldClaims](e) {
			if first = e; last == nil {
				last = e
			}
		}
		return false
	})
	left := smallClaims(s, set)
	if last == nil || s.At-last.At > recent || len(left) == 0 {
		return nil
	}
	f := Finding{State: "deleted and created again and again", Since: first.At, Forever: true,
		Goal: stuck.AsRequestedGoal{},
		From: []int{seqOf(lastAsk(s, set, lang.AskStorage)), first.Seq},
		Rule: "The operator takes the smallest claim for the size of " + set.Name + ", but grows only claims that have a pod. A scale-down left " + words.And(left) +
			" behind, so the resize never ends, and all other changes wait for it.",
		Source: "percona/percona-server-mysql-operator: reconcilePersistentVolumes", Links: []string{"https://github.com/percona/percona-server-mysql-operator/pull/1503"},
		Cure: []Cure{stuck.Typed(kubecmd.Named(store.PersistentVolumeClaim, set.Namespace, left...).Delete(), "their data is from before the scale-down; new pods copy the database again"),
			stuck.Manual("upgrade the operator to a version that ignores such claims")}}
	for _, owed := range OwedTo(s.View, set) {
		f.Details = append(f.Details, "still waiting: "+owed.State)
	}
	return &f
}

// smallClaims returns the claims of a set that request less than its template.
func smallClaims(s *Snapshot, set *appsv1.StatefulSet) (names []string) {
	for _, template := range set.Spec.VolumeClaimTemplates[:min(1, len(set.Spec.VolumeClaimTemplates))] {
		for claim := range store.In[*corev1.PersistentVolumeClaim](s.View, set.Namespace) {
			if of, _ := identity.OfName(claim.Name); of == template.Name+"-"+set.Name && claim.Spec.Resources.Requests.Storage().Cmp(*template.Spec.Resources.Requests.Storage()) < 0 {
				names = append(names, claim.Name)
			}
		}
	}
	return names
}
