package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// toleratesAll finds pods that no taint moves (kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration: "An empty key with operator Exists matches all keys").
func toleratesAll(s *subject) []Spot {
	at := slices.IndexFunc(s.Spec.Template.Spec.Tolerations, func(t corev1.Toleration) bool {
		return t.Key == "" && t.Operator == corev1.TolerationOpExists && t.Effect != corev1.TaintEffectNoSchedule && t.Effect != corev1.TaintEffectPreferNoSchedule && t.TolerationSeconds == nil
	})
	if at < 0 {
		return nil
	}
	return []Spot{{Path: fmt.Sprintf("%s.tolerations[%d]", PodSpec, at), Into: PodSpec, What: "the pods tolerate every taint, including that of a lost node",
		YAML: "tolerations: null    # or only the taints of the nodes they should run on", Unknown: "which taints those nodes have"}}
}

// removing are the taints with which Karpenter sets a node aside that it is about to remove; the second is that of versions before 1.0.
var removing = []string{"karpenter.sh/disrupted", "karpenter.sh/disruption"}

// toleratesEmptying finds pods that Karpenter does not evict from such a node (https://karpenter.sh/docs/concepts/disruption/#termination-controller).
func toleratesEmptying(s *subject) []Spot {
	all := s.Spec.Template.Spec.Tolerations
	spares := func(t corev1.Toleration) bool {
		return slices.Contains(removing, t.Key) && (t.Effect == "" || t.Effect == corev1.TaintEffectNoSchedule)
	}
	at := slices.IndexFunc(all, spares)
	if at < 0 {
		return nil
	}
	var others []string
	for _, t := range slices.DeleteFunc(slices.Clone(all), spares) {
		others = append(others, Flow(t))
	}
	yaml := "tolerations: null    # remove it"
	if others != nil {
		yaml = "tolerations: [" + strings.Join(others, ", ") + "]"
	}
	return []Spot{{Path: fmt.Sprintf("%s.tolerations[%d]", PodSpec, at), Into: PodSpec, What: "the pods tolerate " + all[at].Key + ", the taint that Karpenter puts on a node before removing it", YAML: yaml}}
}
