package databases

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// ServesNobody explains a database that has given up in a pod that is Ready all the same. Only a readiness probe would show it, to the clients' Service and
// to the operator.
func ServesNobody(s *Snapshot, pod *corev1.Pod) *Finding {
	if !snapshot.Settled(pod) {
		return nil
	}
	halted := stuck.LastOfDatabase(s.Events, snapshot.NameOf(pod))
	if halted == nil || halted.Verb != trace.VerbHalt || !s.Impatient(halted.At) || s.At < halted.At+stuck.ReportsWithin(pod) {
		return nil
	}
	f := &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Since: halted.At, Forever: true,
		From:   []int{halted.Seq},
		Goal:   stuck.ReplacedGoal{},
		Rule:   "The database in " + pod.Name + " is not working: " + halted.Detail + ". No readiness probe reports this, so the pod counts as Ready and receives client traffic.",
		Source: "pkg/kubelet/prober/prober_manager.go:UpdatePodStatus",
	}
	if set := s.SetOf(pod); set != nil && s.HasFailover(set) {
		f.Rule += " The operator does not replace it."
		f.Cure = []Cure{stuck.Typed(kubecmd.On(pod).Delete(), "the operator then promotes an instance that has data")}
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		if claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); found {
			beganEmpty(s, pod, claim, f)
			return f
		}
	}
	return f
}

// beganEmpty adds why a claim's volume has no data, and how it gets some.
func beganEmpty(s *Snapshot, pod *corev1.Pod, claim *corev1.PersistentVolumeClaim, f *Finding) {
	born := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbCreate, "")
	if born == nil {
		return
	}
	f.From, f.Accused = append(f.From, born.Seq), born.Seq
	if claim.Spec.DataSource == nil {
		f.Details = append(f.Details, "its claim "+claim.Name+" was created at "+s.Instant(born.At)+" without a data source, so its volume was empty")
	}
	others := f.Cure
	f.Cure = nil
	again := claim.DeepCopy()
	again.Spec.VolumeName, again.Spec.DataSource = "", &corev1.TypedLocalObjectReference{APIGroup: new("snapshot.storage.k8s.io"), Kind: "VolumeSnapshot"}
	storage.RecreateClaim(s, again, storage.Obstacle{Other: storage.WithSnapshot}, f)
	f.Cure = append(others, f.Cure...)
	backups.Unrestored(s, pod, f)
	if len(f.Cure) == 0 {
		f.Cure = []Cure{stuck.Manual("restore the data of " + claim.Name + " from a backup while its pod does not exist")}
	}
}
