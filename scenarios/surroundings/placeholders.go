package surroundings

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// NoNodes reports volumes and pods that are bound to a node by a name which no node can have, such as a placeholder that somebody has to fill in.
func NoNodes(objects []lang.Manifest) (problems source.Problems) {
	check := func(m lang.Manifest, path, name string) {
		if name != "" && !lang.ObjectName.MatchString(name) && !strings.Contains(name, "$") {
			problems = append(problems, m.Problem(path, "no node can be named "+words.Quoted(name), "write the name of the node"))
		}
	}
	for _, m := range objects {
		volume, is := m.Object.(*corev1.PersistentVolume)
		if !is || volume.Spec.NodeAffinity == nil || volume.Spec.NodeAffinity.Required == nil {
			continue
		}
		for i, term := range volume.Spec.NodeAffinity.Required.NodeSelectorTerms {
			for j, r := range term.MatchExpressions {
				for k, name := range r.Values {
					if r.Key == corev1.LabelHostname && r.Operator == corev1.NodeSelectorOpIn {
						check(m, fmt.Sprintf("spec.nodeAffinity.required.nodeSelectorTerms[%d].matchExpressions[%d].values[%d]", i, j, k), name)
					}
				}
			}
		}
	}
	for _, w := range workloadsOf(objects, 1) {
		check(w.manifest, w.path+".nodeName", w.spec.NodeName)
		check(w.manifest, w.path+".nodeSelector", w.spec.NodeSelector[corev1.LabelHostname])
	}
	return problems
}
