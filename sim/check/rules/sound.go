package rules

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// sound is what a probe of the server was meant to ask: a new probe that is based on it must not copy what is wrong with it. Where nobody knows how to write that, the open
// port is asked.
func (s *subject) sound(p *corev1.Probe) *corev1.Probe {
	c := MainContainer(s.Set)
	_, port := askedPort(p)
	unnamed := port.StrVal != "" && numberOf(c, p) == 0
	var words []string
	if p.Exec != nil {
		words = command{"readinessProbe", p.Exec.Command}.sound(c)
	}
	switch {
	case (unnamed || p.Exec != nil && words == nil) && s.clientPort() != 0:
		return s.connects()
	case words != nil:
		p = p.DeepCopy()
		p.Exec.Command = words
		if s.listens(true) {
			p.Exec.Command = software.Asked(words)
		}
	}
	return p
}

// sound is a command of a container as it was meant; nil if nobody knows how to write it.
func (run command) sound(c *corev1.Container) []string {
	if program := ProgramOf(c); program != nil {
		if older, _, newer := program.Gone(c.Image, run.words); older != "" {
			run.words = newer
		}
	}
	for _, wrong := range []func(command, *corev1.Container) Spot{command.misread, command.emptied} {
		found := wrong(run, c)
		if found.What == "" {
			continue
		}
		var meant struct{ Command []string }
		if err := readAdvice(found.YAML, &meant); err != nil || len(meant.Command) == 0 {
			return nil
		}
		run.words = meant.Command
	}
	return run.words
}

// MeanProbes writes the commands of probes as they were meant: with the variables that the kubelet does not fill in, since a fix for what goes wrong in the cluster copies them, and with the question
// itself where a script of a ConfigMap asks Redis, and is content before it has loaded its data: the simulated kubelet reads no files.
func MeanProbes(objects []scenarios.Manifest) {
	for _, m := range objects {
		template := templateOf(m.Object)
		if template == nil {
			continue
		}
		for i := range template.Spec.Containers {
			c := &template.Spec.Containers[i]
			for _, p := range probed(c) {
				if p == nil || p.Exec == nil {
					continue
				}
				if run := (command{"readinessProbe", p.Exec.Command}); run.emptied(c).YAML != "" {
					p.Exec.Command = run.sound(c)
				}
				if text := asks(objects, m.Object.GetNamespace(), &template.Spec, c, p); strings.Contains(text, "-cli") && scenarios.AnswersEarly(withScript(p, text)) {
					p.Exec.Command = []string{"redis-cli", "ping"}
				}
			}
		}
	}
}
