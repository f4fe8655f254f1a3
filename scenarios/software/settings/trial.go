package settings

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Trial asks what one command of a container does if some programs give certain replies. Its loops are followed to
// their end, so a way shows whether the script waits, fails or goes on.
type Trial struct {
	Container string
	Command   []string         // that of a probe or a hook; nil for the container's own
	Replies   map[string]Reply // by Command.Line
	Opaque    []string         // programs that are not followed even if the manifests have their script
	AnyEnv    bool             // a variable that the manifests do not set is unknown, rather than empty
	Skims     bool             // loops are followed only far enough to meet their commands
}

// Try returns all ways of a trial, also those that fail. Callers share the result, and must not change it.
func (p *Pod) Try(t Trial) []*Way {
	c := p.Container(t.Container)
	if c == nil {
		return nil
	}
	pod := *p
	pod.Replies = t.Replies
	f := follower{
		pod: &pod, chain: []*corev1.Container{c}, envs: []Env{p.Env(c)}, disks: p.mounted(),
		command: t.Command, failing: true, trial: &t,
	}
	for _, earlier := range slices.Concat(p.Spec.InitContainers, p.Spec.Containers) {
		if earlier.Name == c.Name && t.Command == nil {
			break
		}
		f.disks.mayHaveWritten(p, &earlier)
	}
	return remembered(f.fingerprint(), f.ways)
}

// Alone returns a pod of which nothing is known but one container.
func Alone(c *corev1.Container) *Pod {
	bare := *c
	bare.VolumeMounts = nil
	return &Pod{
		Name: Hidden, Namespace: Hidden, Spec: &corev1.PodSpec{Containers: []corev1.Container{bare}},
		Data: func(Ref) (map[string]string, bool) { return nil, false },
	}
}

// ProbeCommand returns the command of a probe, or nil. The kubelet fills in only literal values, and nothing for a
// variable that has its value from elsewhere (pkg/kubelet/container/helpers.go: ExpandContainerCommandOnlyStatic).
func ProbeCommand(c *corev1.Container, p *corev1.Probe) (words []string) {
	if p == nil || p.Exec == nil {
		return nil
	}
	static := Env{Vars: map[string]Variable{}}
	for _, v := range c.Env {
		static.Vars[v.Name] = Variable{Value: v.Value}
	}
	for _, word := range p.Exec.Command {
		words = append(words, static.Expand(word))
	}
	return words
}

// Reason says why the answer to a question about a script is unknown. Zero means that it is known.
type Reason int

// The reasons for an unknown answer.
const (
	Unreadable   Reason = iota + 1 // the script has a syntax error, or goes beyond a limit
	Undecided                      // its ways give different answers
	HiddenValue                    // an argument is Hidden
	OtherProgram                   // the answer depends on a program that sim does not know
	MayGoOn                        // the script can continue without what it waits for
)

// String returns the reason as a clause.
func (r Reason) String() string {
	return [...]string{
		Unreadable:   "sim cannot read the whole script",
		Undecided:    "it depends on a condition that only a real run decides",
		HiddenValue:  "it depends on a value that is known only when the pod runs",
		OtherProgram: "it uses a program that sim does not run",
		MayGoOn:      "the script can continue without an answer",
	}[r]
}
