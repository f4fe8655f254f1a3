package profile

import (
	"path"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/settings"
)

// Commands returns those that may run for the server, in any way: in the containers of its pods at their first start and at later ones, in
// their hooks, and in the Jobs and CronJobs of its namespace.
func (s *Server) Commands() []settings.Command {
	if s.commands != nil {
		return s.commands
	}
	s.commands = []settings.Command{}
	for _, m := range s.Pods {
		later := *m.Pod
		later.Restarted = true
		s.follow(m.Pod)
		s.follow(&later)
	}
	s.ofPods = len(s.commands)
	for _, o := range s.Workload.Objects {
		job := *s.Workload
		switch o := o.(type) {
		case *batchv1.Job:
			job.Template = &o.Spec.Template
		case *batchv1.CronJob:
			job.Template = &o.Spec.JobTemplate.Spec.Template
		default:
			continue
		}
		if job.Name, job.Service, job.Claims = o.GetName(), "", nil; o.GetNamespace() == job.Namespace {
			before := len(s.commands)
			if s.follow(job.Pod(0)); s.Workload.forOthers(s.commands[before:]) {
				s.commands = s.commands[:before]
			}
		}
	}
	return s.commands
}

// firstScripts is where the images of most databases look for scripts to run when they create one.
const firstScripts = "/docker-entrypoint-initdb.d"

func (s *Server) follow(pod *settings.Pod) {
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		ways := slices.Clone(pod.Starts(c.Name))
		for _, name := range ways[0].Files.Glob(firstScripts + "/*.sh") {
			ways = append(ways, pod.Runs(c.Name, []string{"bash", name})...)
		}
		for _, name := range ways[0].Files.Glob(firstScripts + "/*.sql") { // each counts as a command with its name
			if file, _ := ways[0].Files.Open(name); file != nil {
				s.commands = append(s.commands, settings.Command{Container: c.Name, Words: []string{name}, Input: file.Text})
			}
		}
		if c.Lifecycle != nil {
			for _, hook := range []*corev1.LifecycleHandler{c.Lifecycle.PostStart, c.Lifecycle.PreStop} {
				if hook != nil && hook.Exec != nil && len(hook.Exec.Command) > 0 {
					ways = append(ways, pod.Runs(c.Name, hook.Exec.Command)...)
				}
			}
		}
		seen := map[string]bool{}
		for _, way := range ways {
			for _, command := range way.Commands {
				if key := strings.Join(command.Words, "\x00") + command.Input; command.Container == c.Name && !seen[key] {
					seen[key], s.commands = true, append(s.commands, withScripts(command, way.Files))
				}
			}
		}
	}
}

// Runs reports whether one of its Commands is one of some lines.
func (s *Server) Runs(lines ...string) bool {
	return slices.ContainsFunc(s.Commands(), func(c settings.Command) bool { return Is(&c, lines...) })
}

// Is is settings.Command.Is.
func Is(c *settings.Command, lines ...string) bool { return c.Is(lines...) }

// withScripts adds to a client's input the files of statements that it is given, as in mongosh /init.js.
func withScripts(c settings.Command, files settings.View) settings.Command {
	for _, word := range c.Words[1:] {
		if ext := path.Ext(word); !c.Builtin && (ext == ".js" || ext == ".sql") {
			if file, _ := files.Open(word); file != nil {
				c.Input += "\n" + file.Text
			}
		}
	}
	return c
}
