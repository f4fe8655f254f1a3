package stuck

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
)

// AllAtOnce lets a set create the pods that wait for another one, and returns the file for that. The policy of a set cannot be changed, but the set can be
// created again around its pods. Three things would still stop it: names in DNS that lead only to Ready pods, if the pods need names to become Ready; and a
// pod that hangs in Terminating, which the new set does not adopt, and after which it creates no others. names is the Service of the names, or nil.
func AllAtOnce(
	s *Snapshot, set *appsv1.StatefulSet, replicas int, names *corev1.Service,
) (Cure, map[string][]lang.Manifest) {
	var line, rest kubecmd.Line
	if names != nil && !names.Spec.PublishNotReadyAddresses {
		line = line.Then(Publishing(names, true))
	}
	is := "the same StatefulSet, but with podManagementPolicy: Parallel"
	if replicas != identity.Replicas(set) {
		is += fmt.Sprintf(" and replicas: %d", replicas)
	}
	notes := []string{"running pods are kept"}
	for _, pod := range s.PodsOf(set) {
		if pod.DeletionTimestamp != nil && s.SilenceOf(pod.Spec.NodeName) != nil {
			rest = rest.Then(kubecmd.On(pod).Delete(kubecmd.Force))
			notes = append(notes, "only if the machine of "+pod.Name+" is definitely off")
		}
	}
	changed := AsManifest(set)
	changed.Spec.PodManagementPolicy, changed.Spec.Replicas = appsv1.ParallelPodManagement, new(int32(replicas))
	anew := Remade(AsManifest(set), changed)
	return anew.Cure(line.Then(kubecmd.On(set).Delete(kubecmd.Orphan)), rest, is+": all pods start at once", notes...), anew.Files
}
