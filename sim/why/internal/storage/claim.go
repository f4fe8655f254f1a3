package storage

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// NoVolume reports claims that are not Bound, and will not be.
func NoVolume(s *Snapshot, earlier Earlier) (found []Finding) {
	for claim := range store.All[*corev1.PersistentVolumeClaim](s.View) {
		if claim.DeletionTimestamp != nil || claim.Status.Phase == corev1.ClaimBound {
			continue
		}
		born := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbCreate, "")
		if born == nil || !s.Impatient(born.At) {
			continue
		}
		if other, has := representativeOf(s, earlier, claim); has {
			if i := slices.IndexFunc(found, func(f Finding) bool { return f.Object == other }); i >= 0 {
				found[i].Like = append(found[i].Like, stuck.ObjectOf(claim))
			}
			continue
		}
		f := Finding{State: string(claim.Status.Phase), Since: born.At, Forever: true, From: []int{born.Seq}}
		for set := range store.In[*appsv1.StatefulSet](s.View, claim.Namespace) {
			if stuck.OwnsClaim(set, claim.Name) { // also before its pod exists
				f.Owner = set.UID
			}
		}
		if unbound(s, earlier, claim, &f) {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(claim), f))
		}
	}
	return found
}

// unbound finds the rule for one of them; false says that it is on its way, or waits by design for somebody to use it.
func unbound(s *Snapshot, earlier Earlier, claim *corev1.PersistentVolumeClaim, f *Finding) bool {
	name, users := pv.ClassOf(claim), s.Users(claim)
	class, known := store.Get[*storagev1.StorageClass](s.View, "", name)
	remake := stuck.Typed(kubecmd.On(claim).Delete(), "nothing is lost: the claim "+HadNoVolume+"; then delete its pod and let the set recreate both with a class that exists")
	remake = remake.WithRemarks(stuck.Remark{Topic: stuck.VacantClaims})
	switch failed := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbEvent, "ProvisioningFailed"); {
	case claim.Status.Phase == corev1.ClaimLost:
		f.Rule = "A claim whose volume is gone becomes Lost and never binds to another volume. Its data was on that volume."
		f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:syncBoundClaim"
		f.Cure = []Cure{stuck.Typed(kubecmd.On(claim).Delete(), "then delete its pod: both are recreated, empty")}
	case claim.Spec.VolumeName != "":
		AwaitsItsVolume(s, claim, f)
	case name == "":
		f.Rule = "The claim names no StorageClass and the cluster has no default class, so the claim waits for a manually created volume. No volume matches."
		if claim.Spec.StorageClassName != nil {
			f.Rule = "A claim that asks for no StorageClass (\"\") ignores the default class and waits for a manually created volume. No volume matches."
		}
		f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim"
		f.Cure = append(defaultClassCure(s, claim, f),
			stuck.Manual("create a PersistentVolume without a class, with "+asksFor(claim)))
		f.Details = append(f.Details, byVolume(s, claim)...)
	case !known:
		f.Rule = "A claim is provisioned by its StorageClass, but there is no class named " + name + ". A claim's class cannot be changed."
		f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:provisionClaim"
		like := anyClass(s)
		how := ", here with the provisioner " + like
		f.Files = classFile(name, like, nil)
		if was, deleted := s.LastDeleted(store.StorageClass, "", name); deleted != nil {
			f.Details, f.From, f.Accused = append(f.Details, deleted.Actor+" deleted it at "+s.Instant(deleted.At)), append(f.From, deleted.Seq), deleted.Seq
			if was != nil {
				f.Files, how = map[string][]lang.Manifest{name + ".yaml": {{Object: was}}}, stuck.AsItWas
			}
		}
		f.Cure = []Cure{stuck.Typed(kubecmd.Apply(name+".yaml"), "the StorageClass "+name+how+": the claim is then provisioned"), remake}
		if claim.Spec.DataSource != nil {
			f.Cure = f.Cure[:1] // as below
		}
	case class.Provisioner == pv.NoProvisioner && (!pv.Delayed(s.View, name) || lackVolume(s, users)):
		f.Rule = "The class " + name + " provisions no volumes, so the claim waits for an existing one. No volume matches."
		f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim"
		f.Cure = []Cure{stuck.Manual("create a PersistentVolume of class " + name + ", with " + asksFor(claim) + ", where its pod can run")}
		f.Details = append(f.Details, byVolume(s, claim)...)
	case pv.Delayed(s.View, name) && claim.Annotations[stuck.SelectedNode] == "" && !(failed != nil && slices.ContainsFunc(users, func(pod *corev1.Pod) bool { return notProvided(pod, claim.Name) })):
		return waitsForConsumer(s, earlier, claim, users, f)
	case awaitsProvisioner(s, claim, class, f):
	case copying(s, claim, failed):
		return false
	case notCopied(s, claim, failed, f):
		return true
	case failed != nil && selects(s, claim, failed, f):
	case failed != nil && unshared(s, claim, class, failed, f):
	case failed != nil:
		f.Rule = "The provisioner of class " + name + " fails to create the volume and keeps retrying."
		f.Source = "kubernetes.io/docs/concepts/storage/dynamic-provisioning"
		f.Details, f.From = []string{failed.Detail}, append(append(f.From, failed.Seq), s.FaultEvents("storage")...)
		f.Cure = []Cure{stuck.Repair("check the CSI provisioner's log and repair the storage backend")}
		if strings.Contains(failed.Detail, "code = OutOfRange") || strings.Contains(failed.Detail, "code = ResourceExhausted") {
			f.Cure = []Cure{stuck.Repair("free up space in the storage system or request less: the size of an unbound claim cannot be changed")}
		} else if strings.Contains(failed.Detail, "code = InvalidArgument") {
			f.Cure = []Cure{stuck.Manual("recreate class " + name + " with parameters that its driver accepts: they cannot be changed in place")}
		}
		if claim.Spec.DataSource == nil { // else the set would make an empty claim instead
			f.Cure = append(f.Cure, remake)
		}
	default:
		return provisioning(s, claim, f)
	}
	keptVolumes(s, claim, f)
	return true
}

// awaitsProvisioner explains a claim whose provisioner does not run.
func awaitsProvisioner(
	s *Snapshot, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, f *Finding,
) bool {
	waits := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbEvent, "ExternalProvisioning")
	if i := s.OutageOf(stuck.CsiDriver); waits == nil || i == nil || i.Step.Do != (lang.Stop{Component: stuck.CsiDriver}) ||
		!stuck.BlameOutage(s, f, stuck.CsiDriver,
			"The provisioner "+class.Provisioner+" creates the volumes of the class "+class.Name) {
		return false
	}
	f.Source, f.Details = "pkg/controller/volume/persistentvolume/pv_controller.go:provisionClaimOperationExternal", []string{waits.Detail}
	return true
}

// classDeleted is the deletion of a StorageClass that does not exist any more; nil if it does, or never did.
func classDeleted(s *Snapshot, name string) *record.Event {
	if _, there := store.Get[*storagev1.StorageClass](s.View, "", name); there {
		return nil
	}
	return s.Last(store.StorageClass.String(), name, func(e *record.Event) bool { return e.Verb == trace.VerbDelete || e.Verb == trace.VerbRemove })
}

// defaultClassCure gives a class to a claim that leaves it open: the controller sees to such claims when there is a default
// (pkg/controller/volume/persistentvolume/pv_controller.go:assignDefaultStorageClass). One that asks for no class, with "", keeps to that.
func defaultClassCure(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) (cure []Cure) {
	if _, says := claim.Annotations[corev1.BetaStorageClassAnnotation]; says || claim.Spec.StorageClassName != nil {
		return nil
	}
	const mark = "storageclass.kubernetes.io/is-default-class"
	for class := range store.All[*storagev1.StorageClass](s.View) {
		if class.Provisioner != pv.NoProvisioner {
			cure = append(cure, stuck.Typed(kubecmd.On(class).Annotate(mark, "true"), "claims without a class then use this one, including the Pending ones"))
		}
	}
	if cure == nil {
		const name = "standard"
		f.Files = classFile(name, anyClass(s), map[string]string{mark: "true"})
		cure = []Cure{stuck.Typed(kubecmd.Apply(name+".yaml"),
			"a default StorageClass, here with the provisioner "+anyClass(s))}
	}
	return cure
}

// classFile is a file with a StorageClass, named after it.
func classFile(name, provisioner string, annotations map[string]string) map[string][]lang.Manifest {
	return map[string][]lang.Manifest{name + ".yaml": {{Object: &storagev1.StorageClass{TypeMeta: metav1.TypeMeta{APIVersion: "storage.k8s.io/v1", Kind: "StorageClass"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: annotations}, Provisioner: provisioner}}}}
}

// lackVolume reports whether a pod finds no node because no volume is there for its claims.
func lackVolume(s *Snapshot, users []*corev1.Pod) bool {
	return slices.ContainsFunc(users, func(pod *corev1.Pod) bool {
		message, _ := nodes.Unscheduled(s, pod)
		return strings.Contains(message, "didn't find available persistent volumes to bind")
	})
}

// anyClass is the provisioner of one of the classes that there are and that have one.
func anyClass(s *Snapshot) string {
	for class := range store.All[*storagev1.StorageClass](s.View) {
		if class.Provisioner != pv.NoProvisioner {
			return class.Provisioner
		}
	}
	return "disk.csi.statefulsim"
}

// waitsForConsumer reports a claim whose pod finds no node. Without a pod it waits by design.
func waitsForConsumer(
	s *Snapshot, earlier Earlier, claim *corev1.PersistentVolumeClaim, users []*corev1.Pod, f *Finding,
) bool {
	for _, pod := range users {
		blocker := earlier.Of(stuck.ObjectOf(pod))
		if blocker == nil {
			continue
		}
		f.Cite(inspect.FirstUser, ". ", "No node fits "+pod.Name+".")
		if nodes.BypassesScheduler(s, pod) {
			f.Cite(inspect.FirstUser, ". ", "The scheduler never sees "+pod.Name+", which was created with its node already set.")
		}
		f.Source = inspect.FirstUser.Source
		f.From = append(f.From, blocker.From...)
		f.Cure = []Cure{stuck.FixFirst(stuck.ObjectOf(pod), ": the claim is then bound")}
		return true
	}
	return false
}

// provisioning reports a claim whose volume was asked for and does not come.
func provisioning(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) bool {
	asked := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbEvent, "Provisioning")
	if asked == nil || !s.Impatient(asked.At) || s.At < asked.At+4*s.Patience() {
		return false
	}
	f.Since, f.From = asked.At, append(s.FaultEvents("storage"), asked.Seq)
	f.Rule = "A claim becomes Bound once its volume is created. The storage system has not answered."
	f.Source = "kubernetes.io/docs/concepts/storage/dynamic-provisioning"
	f.Cure = []Cure{stuck.Repair("check the CSI provisioner's log and repair the storage backend")}
	return true
}

// ClaimInUse reports claims that were deleted while pods use them.
func ClaimInUse(s *Snapshot) (found []Finding) {
	for claim := range store.All[*corev1.PersistentVolumeClaim](s.View) {
		users := s.Users(claim)
		scheduled := slices.ContainsFunc(users, func(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" })
		if claim.DeletionTimestamp == nil || !scheduled || !s.Impatient(s.Since(claim.DeletionTimestamp.Time)) {
			continue
		}
		f := Finding{
			State: "Terminating", Since: s.Since(claim.DeletionTimestamp.Time), Forever: true,
			Source: inspect.ClaimInUse.Source,
			Links:  []string{"https://github.com/kubernetes/kubernetes/issues/89910"},
		}
		f.Cite(inspect.ClaimInUse, ". ", "Until then nothing changes. Once the "+
			"pod is deleted, the volume is deleted too if its reclaim policy is Delete.")
		if deleted := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbDelete, ""); deleted != nil {
			f.Since, f.From = deleted.At, []int{deleted.Seq}
		}
		for _, pod := range users {
			if rescue, files := rescueCure(s, claim, pod); rescue != nil && len(users) == 1 {
				f.Cure, f.Files = append(f.Cure, rescue...), files
			}
			end := "completes the deletion, which cannot be undone"
			if volume := s.VolumeOf(claim.Namespace, claim.Name); volume != nil && kubecmd.Retain(volume) == nil {
				end += ": the data stays on the volume " + volume.Name + " and the next claim starts empty"
			}
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), end))
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(claim), f))
	}
	return found
}

// HadNoVolume is said of a claim that can be deleted without a loss.
const HadNoVolume = "never had a volume"

// claimed gives a pod the claim that it lacks. Only a StatefulSet creates the claims of its pods.
func claimed(s *Snapshot, pod *corev1.Pod, f *Finding) {
	for _, name := range snapshot.ClaimsOf(pod) {
		if _, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there {
			continue
		}
		const size = "10Gi"
		claim := &corev1.PersistentVolumeClaim{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: store.PersistentVolumeClaim.String()}, ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: pod.Namespace}}
		claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
		claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
		file := name + ".yaml"
		f.Files = map[string][]lang.Manifest{file: {{Object: claim}}}
		f.Cure = []Cure{stuck.Applying(kubecmd.Apply(file), file, "the PersistentVolumeClaim "+name+", here with "+size+": choose its size")}
	}
	if f.Cure == nil {
		f.Cure = []Cure{stuck.Manual("create " + strings.Join(snapshot.ClaimsOf(pod), ", "))}
	}
}

// representativeOf returns the PVC that stands for this one, if another pod stands for the only pod that uses it.
func representativeOf(s *Snapshot, earlier Earlier, claim *corev1.PersistentVolumeClaim) (object string, has bool) {
	users := s.Users(claim)
	if len(users) != 1 {
		return "", false
	}
	crowd := earlier.Of(stuck.ObjectOf(users[0]))
	if crowd == nil || crowd.Object == stuck.ObjectOf(users[0]) {
		return "", false
	}
	namespace, pod := trace.SplitName(strings.TrimPrefix(crowd.Object, store.Pod.String()+" "))
	name := strings.TrimSuffix(claim.Name, users[0].Name) + pod
	return store.PersistentVolumeClaim.String() + " " + trace.Name(namespace, name), true
}

// notProvided reports whether the scheduler gave a pod's node up because the provisioner failed to create a claim's volume there. It tries again, with the same
// node or another one (pkg/scheduler/framework/plugins/volumebinding/binder.go:checkBindings).
func notProvided(pod *corev1.Pod, claim string) bool {
	c := condition.Pod(&pod.Status, corev1.PodScheduled)
	return c != nil && strings.Contains(c.Message, `provisioning failed for PVC "`+claim+`"`)
}
