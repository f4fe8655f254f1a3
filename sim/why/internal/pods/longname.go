package pods

import (
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// byLength explains a pod that cannot be created because its set has a long name: each pod has a label with that name, a hyphen and a hash of up to 10
// characters, and a label has at most 63.
func (r *refusal) byLength(f *Finding) bool {
	const longest = 63 - 1 - 10
	if len(r.set.Name) <= longest || !strings.Contains(r.says, "must be no more than 63") {
		return false
	}
	short := strings.TrimRight(r.set.Name[:longest], "-.")
	f.Rule = fmt.Sprintf("Each pod of a StatefulSet has the label %s, which is the set's name, a hyphen and a hash. A label value is limited to 63 characters, which leaves %d for the name. This name has %d.",
		appsv1.ControllerRevisionHashLabelKey, longest, len(r.set.Name))
	f.Source = "pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod; k8s.io/apimachinery pkg/util/validation/validation.go:IsValidLabelValue"
	f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/64023"}
	renamed := stuck.AsManifest(r.set)
	renamed.Name = short
	anew := stuck.Remade(stuck.AsManifest(r.set), renamed)
	f.Goal = stuck.CreatedGoal{Pods: []string{identity.PodName(renamed, identity.Start(renamed))}}
	f.Files = anew.Files
	f.Cure = []Cure{anew.Cure(kubecmd.On(r.set).Delete(), nil,
		fmt.Sprintf("the same StatefulSet, but with a name of at most %d characters", longest), "nothing is lost: the set never had a pod")}
	return true
}
