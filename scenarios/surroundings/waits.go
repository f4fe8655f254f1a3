package surroundings

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/waits"
)

// waits records the Services for which a workload's init containers wait, according to their commands.
func (n *needs) waits(w *workload, objects []lang.Manifest) {
	around := waits.Surroundings{Namespace: w.namespace(), ConfigMap: func(name string) map[string]string {
		for _, m := range objects {
			if config, is := m.Object.(*corev1.ConfigMap); is && config.Namespace == w.namespace() && config.Name == name {
				return config.Data
			}
		}
		return nil
	}}
	for i := range w.spec.InitContainers {
		for _, a := range waits.Of(around.With(w.spec), w.spec.InitContainers[i].Name).Possible() {
			if service := n.meant(a.Services(w.namespace())); service != nil {
				n.name(Assumed{Kind: "Service", Namespace: service.Namespace, Name: service.Name, By: w.manifest, waiting: w.spec.InitContainers[i].Name, Path: fmt.Sprintf("%s.initContainers[%d]", w.path, i)})
			}
		}
	}
}

// meant returns the missing Service that an address most likely refers to. It returns nil if the manifests have the Service, or if the
// address is not in the cluster. "mysql-0.mysql" is a pod of a set, "mysql.data" a Service of another namespace, and "example.com" is
// neither.
func (n *needs) meant(all []lang.ServiceName) *lang.ServiceName {
	if slices.ContainsFunc(all, func(s lang.ServiceName) bool { return n.has["Service "+s.Namespace+"/"+s.Name] }) {
		return nil
	}
	for i := range all {
		if len(all) == 1 || strings.HasPrefix(all[i].Pod, all[i].Name+"-") || all[i].Pod == "" && n.has["Namespace /"+all[i].Namespace] {
			return &all[i]
		}
	}
	return nil
}

// awaited reports whether a container waits for the object because of its command, not because of the scenario.
func (a *Assumed) awaited(runs map[string]lang.Process) bool {
	_, said := runs[a.By.Object.GetName()].Waits[a.waiting]
	return a.waiting != "" && !said
}
