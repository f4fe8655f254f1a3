package rules

import (
	"fmt"
	"slices"

	"statefulsim/sim/check/software"
)

// installsAtStart finds containers that install packages whenever they start, or whose hooks do: the kubelet kills a container whose hook fails
// (https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#hook-handler-execution).
func installsAtStart(s *subject) (spots []Spot) {
	pod := &s.Spec.Template.Spec
	for i, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		by, hook := software.Installs(s.Manifests.script(s.Set, &c, slices.Concat(c.Command, c.Args))), ""
		if by == "" && c.Lifecycle != nil && c.Lifecycle.PostStart != nil && c.Lifecycle.PostStart.Exec != nil {
			hook = software.Installs(s.Manifests.script(s.Set, &c, c.Lifecycle.PostStart.Exec.Command))
		}
		if by == "" && hook == "" {
			continue
		}
		path := fmt.Sprintf("%s.initContainers[%d]", PodSpec, i)
		if own := i - len(pod.InitContainers); own >= 0 {
			path = fmt.Sprintf("%s.containers[%d]", PodSpec, own)
		}
		if by != "" {
			spots = append(spots, one(path, fmt.Sprintf("container %s installs packages with %s whenever it starts", c.Name, by), "")...)
			continue
		}
		spots = append(spots, Spot{Path: path + ".lifecycle.postStart", What: fmt.Sprintf("the postStart hook of %s installs packages with %s whenever it starts", c.Name, hook),
			Why: "If the hook fails, the kubelet restarts the container: every start depends on the package servers. Build the packages into the image."})
	}
	return spots
}
