package pods

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/kro"
	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

const kroSource = "kubernetes-sigs/kro pkg/controller/"

// Instances reports the instances of ResourceGraphDefinitions that kro cannot complete or delete.
func Instances(s *Snapshot, earlier Earlier) (found []Finding) {
	known := stuck.NewList(slices.Collect(earlier.All())...) // an instance may wait for another instance
	for d := range s.View.Definitions() {
		for instance := range s.View.Resources(d.Of()) {
			definition := kro.DefinitionOf(d.Of(), s.View)
			if definition == nil && !slices.Contains(instance.GetFinalizers(), kro.Finalizer) {
				continue
			}
			state, _ := kro.StatusOf(instance)
			f := Finding{State: state, Forever: true, Goal: stuck.InstanceGoal{Instance: instance}}
			if e := s.Last(instance.GetKind(), snapshot.NameOf(instance), changesInstance); e != nil {
				f.Since, f.From = e.At, []int{e.Seq}
			}
			if instance.GetDeletionTimestamp() != nil {
				f.State = "Terminating"
			}
			if explainInstance(s, known.Earlier, instance, definition, &f) && s.Impatient(f.Since) {
				f = stuck.Complete(s, stuck.ObjectOf(instance), f)
				known.Add(f)
				found = append(found, f)
			}
		}
	}
	return found
}

// changesInstance reports whether an event is somebody's change of an instance, or news from kro about it.
func changesInstance(e *record.Event) bool {
	return e.Verb == trace.VerbLog || e.Actor != lang.Kro && (e.Verb == trace.VerbCreate || e.Verb == trace.VerbUpdate || e.Verb == trace.VerbDelete)
}

// explainInstance completes a finding, and reports whether the instance is stuck.
func explainInstance(
	s *Snapshot, earlier Earlier, instance *unstructured.Unstructured, definition store.Object, f *Finding,
) bool {
	state, message := kro.StatusOf(instance)
	switch {
	case definition == nil:
		undefined(s, instance, f)
	case (instance.GetDeletionTimestamp() != nil || !kro.Seen(instance)) && stuck.BlameOutage(s, f, lang.Kro, "kro makes, changes and deletes the objects of an instance"):
		f.Source = kroSource + "instance/controller.go:Reconcile"
		if instance.GetDeletionTimestamp() == nil {
			f.State = "not reconciled"
		}
	case instance.GetDeletionTimestamp() != nil:
		f.Rule = "kro deletes the objects of an instance in layers, and begins the next one only when the last is gone."
		f.Source = kroSource + "instance/deletion.go:reconcileDeletion"
		return terminatingChild(s, instance, f)
	case kro.Paused(instance):
		f.State, f.Source = "paused", kroSource+"instance/controller.go:Reconcile"
		f.Rule = "The annotation " + kro.Pause + " suspends kro for this instance: it applies no change of the spec, and sets back no change of its objects."
		f.Cure = []Cure{stuck.Typed(kubecmd.On(instance).Unannotate(kro.Pause))}
	case state == kro.Failed:
		refusedInstance(s, instance, definition, message, f)
	case state == kro.InProgress && terminatingChild(s, instance, f):
		f.Rule, f.Source = "While one of its objects is being deleted, kro applies nothing for an instance.", kroSource+"instance/resources.go:processRegularNode"
	case state == kro.InProgress:
		return awaitsResource(s, earlier, instance, definition, f)
	default:
		return false
	}
	return true
}

// undefined explains an instance whose definition was deleted.
func undefined(s *Snapshot, instance *unstructured.Unstructured, f *Finding) {
	name := instance.GetLabels()[graph.DefinitionLabel]
	f.Rule = "kro looks after a kind only while its ResourceGraphDefinition exists, and " + name + " was deleted. The objects of the instance go on as they are."
	f.Source, f.Links = kroSource+"resourcegraphdefinition/controller_cleanup.go", []string{"https://github.com/kubernetes-sigs/kro/issues/1067"}
	if e := s.LastAbout(graph.Kind, name, trace.VerbRemove, ""); e != nil {
		f.From, f.Accused = append(f.From, e.Seq), e.Seq
	}
	f.Cure = []Cure{stuck.Manual("apply the ResourceGraphDefinition " + name + " again")}
	for _, m := range s.Rec.Scenario.Others {
		if store.KindOf(m.Object) == kro.Definitions && m.Object.GetName() == name {
			f.Files = map[string][]lang.Manifest{name + "-definition.yaml": {m}}
			f.Cure = []Cure{stuck.Typed(kubecmd.Apply(name+"-definition.yaml"), "the file has the ResourceGraphDefinition as it was")}
		}
	}
	if instance.GetDeletionTimestamp() == nil {
		f.State = "not managed"
		return
	}
	f.Rule += " Nobody deletes them, and nobody removes the finalizer " + kro.Finalizer + "."
	f.Cure = append(f.Cure, stuck.Typed(stuck.WithoutFinalizers(instance), "its objects stay, and you have to delete them yourself"))
}

// terminatingChild adds to a finding the objects of an instance that were deleted and stay. It reports whether there are any.
func terminatingChild(s *Snapshot, instance *unstructured.Unstructured, f *Finding) bool {
	for _, kind := range s.View.Watchable() {
		for obj := range s.View.Objects(kind) {
			if obj.GetDeletionTimestamp() != nil && kro.Owns(store.KeyOf(instance), obj) {
				f.Details = append(f.Details, stuck.ObjectOf(obj)+" is deleted, but still has the finalizers "+strings.Join(obj.GetFinalizers(), ", "))
				f.Cure = append(f.Cure, stuck.FixFirst(stuck.ObjectOf(obj), ""))
			}
		}
	}
	return f.Cure != nil
}

// walk makes the pass that kro would make now. It returns no nodes if the definition is not valid.
func walk(s *Snapshot, instance, definition store.Object) []*graph.Node {
	g, _ := graph.Compile(kro.Document(definition))
	if g == nil {
		return nil
	}
	pass, _ := g.Walk(g.Defaulted(kro.Document(instance)), func(_ *graph.Resource, desired graph.Object) graph.Object { // its error is in the status
		if live, exists := s.View.Object(kro.KeyOf(s.View, desired)); exists {
			return kro.Document(live)
		}
		return nil
	})
	return pass.Nodes
}

// refusedInstance explains the state ERROR.
func refusedInstance(
	s *Snapshot, instance *unstructured.Unstructured, definition store.Object, message string, f *Finding,
) {
	f.Rule, f.Source = "kro cannot make one of the objects as the instance asks for it. It tries again and again, and deletes nothing meanwhile.", kroSource+"instance/resources.go:reconcileNodes"
	f.Details, f.Cure = []string{"kro says: " + message}, []Cure{stuck.Manual("correct the spec of " + stuck.ObjectOf(instance) + ", or its definition")}
	for _, n := range walk(s, instance, definition) {
		for _, desired := range n.Desired {
			live, _ := s.View.Object(kro.KeyOf(s.View, desired))
			if set, is := live.(*appsv1.StatefulSet); is && strings.HasPrefix(message, graph.Describe(desired)+": ") && strings.Contains(message, "is invalid: spec") &&
				(strings.Contains(message, "field is immutable") || strings.Contains(message, "updates to statefulset spec")) {
				fixedSet(s, instance, set, desired, f)
			}
		}
	}
}

// fixedSet explains an instance that asks for a change of a field which a StatefulSet cannot change.
func fixedSet(s *Snapshot, instance store.Object, set *appsv1.StatefulSet, desired graph.Object, f *Finding) {
	f.Rule = "The instance changes a field of the StatefulSet " + set.Name + " that cannot be changed, such as the size in volumeClaimTemplates. The API server refuses " +
		"the whole update, so no other change of the set is made either. kro tries again every 3 s, and never makes the set anew by itself."
	f.Source, f.Links = "pkg/apis/apps/validation/validation.go:ValidateStatefulSetUpdate", []string{"https://github.com/kubernetes/kubernetes/issues/68737"}
	var line kubecmd.Line
	templates, _, _ := unstructured.NestedSlice(desired, "spec", "volumeClaimTemplates")
	for _, v := range templates {
		template, _ := v.(graph.Object)
		size := graph.Text(template, "spec", "resources", "requests", "storage")
		for claim := range store.In[*corev1.PersistentVolumeClaim](s.View, set.Namespace) {
			if isClaimOf(claim, graph.Text(template, "metadata", "name"), set) && smaller(claim, size) {
				line = line.Then(stuck.Enlarged(claim, size))
			}
		}
	}
	line = line.Then(kubecmd.On(set).Delete(kubecmd.Orphan))
	f.Cure = []Cure{stuck.Typed(line, "the pods keep running, and kro makes the set again"), stuck.Manual("restore the old value in " + stuck.ObjectOf(instance))}
}

func isClaimOf(claim *corev1.PersistentVolumeClaim, template string, set *appsv1.StatefulSet) bool {
	ordinal, is := strings.CutPrefix(claim.Name, template+"-"+set.Name+"-")
	return is && strings.Trim(ordinal, "0123456789") == ""
}

func smaller(claim *corev1.PersistentVolumeClaim, size string) bool {
	wanted, err := resource.ParseQuantity(size)
	return err == nil && claim.Spec.Resources.Requests.Storage().Cmp(wanted) < 0
}

// awaitsResource explains the first resource of an instance that is not ready and waits for no other one.
func awaitsResource(
	s *Snapshot, earlier Earlier, instance *unstructured.Unstructured, definition store.Object, f *Finding,
) bool {
	nodes := walk(s, instance, definition)
	for _, n := range nodes {
		why, _ := n.Unready()
		if why == "" || n.WaitsFor != nil {
			continue
		}
		f.Details, f.Source = []string{"resource " + n.ID + ": " + why}, "kubernetes-sigs/kro pkg/runtime/node.go:resolve"
		for _, other := range nodes {
			if other.WaitsFor != nil {
				f.Details = append(f.Details, "resource "+other.ID+" waits for "+other.WaitsFor.ID)
			}
		}
		if unreadyResource(s, earlier, instance, n, f) {
			return true
		}
	}
	return false
}

func unreadyResource(s *Snapshot, earlier Earlier, instance store.Object, n *graph.Node, f *Finding) bool {
	switch {
	case n.Lacks != nil:
		f.Rule = "kro takes a field that is absent for one that will come, so it waits and reports no error."
		f.Cure = []Cure{stuck.Manual("set the field, give it a default in the definition, or read it with .?field.orValue(…)")}
	case n.External && len(n.Observed) == 0:
		f.Rule = "The definition reads " + graph.Describe(n.Desired[0]) + ", which does not exist. kro makes nothing that refers to it, and reports no error."
		f.Cure = []Cure{stuck.Manual("create "+graph.Describe(n.Desired[0]), "kro then goes on by itself"), stuck.Manual("correct the name in " + stuck.ObjectOf(instance))}
	case len(n.Observed) < len(n.Desired):
		return false // the next pass makes it
	default:
		f.Rule = "An instance is ACTIVE when all its resources meet their readyWhen. Until then kro neither makes nor corrects what refers to them."
		return unmetCondition(s, earlier, n, f)
	}
	return true
}

// unmetCondition points to the finding that keeps a resource from being ready. It reports false if the resource is still on its way.
func unmetCondition(s *Snapshot, earlier Earlier, n *graph.Node, f *Finding) bool {
	starting := false
	for _, o := range n.Observed {
		live, _ := s.View.Object(kro.KeyOf(s.View, o))
		for other := range earlier.All() {
			if root := other.Object; root == stuck.ObjectOf(live) ||
				strings.HasPrefix(root, "Pod "+snapshot.NameOf(live)+"-") {
				f.Cure, f.Forever, f.Until = []Cure{stuck.FixFirst(root, "")}, other.Forever, other.Until
				return true
			}
		}
		starting = starting || hasWorkLeft(live)
	}
	if starting {
		f.Forever, f.Hoped, f.Until, f.Cure = false, true, "its pods get there", []Cure{stuck.Wait()}
		return s.Patience() == 0
	}
	f.Cure = []Cure{stuck.Manual("correct the readyWhen of " + n.ID + " in the definition, or the object that it asks about")}
	return true
}

// hasWorkLeft reports whether the controller of a workload has more to do.
func hasWorkLeft(obj store.Object) bool {
	switch o := obj.(type) {
	case *appsv1.StatefulSet:
		return int(o.Status.ReadyReplicas) != identity.Replicas(o) || o.Status.ObservedGeneration < o.Generation || o.Status.UpdatedReplicas < o.Status.Replicas
	case *appsv1.Deployment:
		return o.Status.ReadyReplicas != *o.Spec.Replicas || o.Status.ObservedGeneration < o.Generation
	case *batchv1.Job:
		return !slices.ContainsFunc(o.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed })
	}
	return false
}
