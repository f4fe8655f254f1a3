package rules

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/software/profile"
	config "statefulsim/scenarios/software/settings"
)

// installing are commands that put packages into a container, whose files are new at each start.
var installing = []string{"apt install", "apt-get install", "apk add", "dnf install", "microdnf install", "yum install", "pip install", "pip3 install",
	"npm install", "gem install"}

// installer returns the program with which a container installs packages in each of some ways; "" if it does not.
func installer(container string, ways []*config.Way) (program string) {
	for _, way := range ways {
		at := slices.IndexFunc(way.Commands, func(c config.Command) bool { return c.Container == container && profile.Is(&c, installing...) })
		if at < 0 {
			return ""
		}
		program = way.Commands[at].Program()
	}
	return program
}

// installsAtStart finds containers that install packages whenever they start, or whose hooks do: the kubelet kills a container whose hook fails
// (https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#hook-handler-execution).
func installsAtStart(s *subject) (spots []Spot) {
	pod := s.Workload(s.Set).Pod(0)
	pod.Restarted = true // it may install only while its volume is empty
	for path, c := range containersOf(PodSpec, pod.Spec) {
		if by := installer(c.Name, pod.Starts(c.Name)); by != "" {
			spots = append(spots, one(path, fmt.Sprintf("container %s installs packages with %s whenever it starts", c.Name, by), "")...)
			continue
		}
		if c.Lifecycle == nil || c.Lifecycle.PostStart == nil || c.Lifecycle.PostStart.Exec == nil || len(c.Lifecycle.PostStart.Exec.Command) == 0 {
			continue
		}
		ways := pod.Runs(c.Name, c.Lifecycle.PostStart.Exec.Command)
		if by := installer(c.Name, slices.DeleteFunc(slices.Clone(ways), func(w *config.Way) bool { return w.Status != 0 })); by != "" {
			spots = append(spots, Spot{Path: path + ".lifecycle.postStart",
				What: fmt.Sprintf("the postStart hook of %s installs packages with %s whenever it starts", c.Name, by),
				Why:  "If the hook fails, the kubelet restarts the container: every start depends on the package servers. Build the packages into the image."})
		}
	}
	return spots
}
