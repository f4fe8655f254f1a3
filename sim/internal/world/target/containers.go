package target

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// Containers resolves a target to the names of its present pods, which also apply to their replacements. A pod given by
// name does not have to exist yet.
func (r Resolver) Containers(t scenarios.Target, name string) (cluster.Containers, error) {
	containers := cluster.Containers{Name: name}
	pods, err := r.Pods(t)
	for _, s := range pods {
		if err := s.Has(name); err != nil {
			return containers, err
		}
		containers.Pods = append(containers.Pods, s.Place.Pod)
	}
	if t.Kind == scenarios.TargetPod {
		containers.Pods, err = []string{t.Name}, nil
	}
	return containers, err
}

// Processes returns the processes of a container in the pods that a target means now.
func (r Resolver) Processes(t scenarios.Target, name string) (found []*cluster.Process, err error) {
	pods, err := r.Pods(t)
	if err != nil {
		return nil, err
	}
	for _, s := range pods {
		p := s.Processes[s.Container(name)]
		if p == nil {
			return nil, fmt.Errorf("container %s of pod %s is not running", s.Container(name), s.Name())
		}
		found = append(found, p)
	}
	return found, nil
}
