package world

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// named resolves a target to the names of its present pods, which also apply to their replacements. A pod given by name does not have to
// exist yet.
func (c *watched) named(t scenarios.Target, name string) (cluster.Containers, error) {
	containers := cluster.Containers{Name: name}
	pods, err := c.pods(t)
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

// processes returns the processes of a container in the pods that a target means now.
func (c *watched) processes(t scenarios.Target, name string) (found []*cluster.Process, err error) {
	pods, err := c.pods(t)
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
