package workload

import (
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
)

// Settings is what the manifests configure a server with, as package settings reads it. Names of settings may have any spelling. A setting
// whose value cannot be read has its default. Runs share a value, so nobody may change it.
type Settings struct {
	Ways      []*settings.Config // one for each way in which the server can start, the likeliest first; never empty
	Pod       *settings.Pod
	Container string
	Software  string // the id of its profile
	First     int    // the lowest ordinal of its set
	Ordinal   int

	// Read returns the settings of a server in a pod with the same template.
	Read func(ordinal int, container, software string) *Settings

	added    []settings.Entry  // they override those of each way
	followed map[string]Script // by container and command; "" is the start
}

// Script is the commands that a start, a hook or a probe may run.
type Script = settings.Script

// Command is one of them.
type Command = settings.Command

// Typed returns a command line that a person gives to a tool.
func Typed(line string) Script { return settings.Typed(line) }

// scripts returns those that were followed. Copies of the settings share them.
func (s *Settings) scripts() map[string]Script {
	if s.followed == nil {
		s.followed = map[string]Script{}
	}
	return s.followed
}

// Of returns the settings of the same container in another pod of the set.
func (s *Settings) Of(ordinal int) *Settings { return s.Read(ordinal, s.Container, s.Software) }

// With returns the settings with some pairs of name=value, which override the others.
func (s *Settings) With(pairs ...string) *Settings {
	with := *s
	with.added, with.followed = slices.Clone(s.added), s.scripts()
	for _, pair := range pairs {
		if name, value, is := strings.Cut(pair, "="); is {
			with.added = append(with.added, settings.Entry{Key: settings.Normal(strings.TrimSpace(name)), Value: strings.TrimSpace(value)})
		}
	}
	return &with
}

// Entries returns all settings of the likeliest way. A later one overrides an earlier one.
func (s *Settings) Entries() []settings.Entry { return slices.Concat(s.Ways[0].Entries, s.added) }

// source returns the likeliest place that has one of some names of a setting, or nil.
func (s *Settings) source(names []string) *settings.Config {
	for _, c := range append([]*settings.Config{{Entries: s.added}}, s.Ways...) {
		if c.All(names...) != nil {
			return c
		}
	}
	return nil
}

// Has reports whether something sets one of the names.
func (s *Settings) Has(names ...string) bool { return s.source(names) != nil }

// Text returns the value of a setting, or "". Parts of it may be settings.Hidden.
func (s *Settings) Text(names ...string) string {
	if c := s.source(names); c != nil {
		return c.Get(names...).Value
	}
	return ""
}

// Each returns the values of a setting that can be repeated.
func (s *Settings) Each(names ...string) (values []string) {
	if c := s.source(names); c != nil {
		for _, e := range c.All(names...) {
			values = append(values, e.Value)
		}
	}
	return values
}

// List returns the items of a setting.
func (s *Settings) List(names ...string) (items []string) {
	if c := s.source(names); c != nil {
		items, _ = c.List(names...)
	}
	return items
}

// Number returns a setting that is a whole number, or else the default.
func (s *Settings) Number(usual int, names ...string) int { return Number(s.Text(names...), usual) }

// Number reads a whole number that is not negative, or else returns the default.
func Number(text string, usual int) int {
	if n, err := strconv.ParseInt(text, 10, 32); err == nil && n >= 0 {
		return int(n)
	}
	return usual
}

// On returns a setting that is yes or no, or else the default.
func (s *Settings) On(usual bool, names ...string) bool { return On(s.Text(names...), usual) }

// On reads yes or no, or else returns the default.
func On(text string, usual bool) bool {
	on, known := settings.On(text)
	return on || !known && usual
}

// Duration returns a setting that is a positive time such as 1m30s, or else the default.
func (s *Settings) Duration(usual time.Duration, names ...string) time.Duration {
	if d, err := time.ParseDuration(s.Text(names...)); err == nil && d > 0 {
		return d
	}
	return usual
}

// Variable returns the first of some variables that the server gets in any way, or "". It is for the switches of an image's own script.
func (s *Settings) Variable(names ...string) string {
	for _, c := range s.Ways {
		for _, name := range names {
			if value := c.Env.Value(name); value != "" {
				return value
			}
		}
	}
	return ""
}

// Sometimes reports whether a setting has a value in any way.
func (s *Settings) Sometimes(name, value string) bool {
	return slices.ContainsFunc(s.Ways, func(c *settings.Config) bool { return c.Get(name).Value == value })
}

// Names reports whether a setting or an argument has a pod as a host, and not as the start of another name.
func (s *Settings) Names(pod string) bool {
	has := func(value string) bool {
		return slices.ContainsFunc([]string{".", ":", ","}, func(end string) bool { return strings.Contains(value+",", pod+end) })
	}
	return slices.ContainsFunc(s.Ways, func(c *settings.Config) bool {
		return slices.ContainsFunc(c.Args, has) || slices.ContainsFunc(c.Entries, func(e settings.Entry) bool { return has(e.Value) })
	})
}

// Restarts returns the ways in which the container starts again, with whatever its volumes have by then.
func (s *Settings) Restarts() []*settings.Way {
	later := *s.Pod
	later.Restarted = true
	return later.Starts(s.Container)
}

// Start returns what may run when a pod starts, for the first time or again: in any of its containers, and in their postStart hooks. Scripts
// tell the first pod of a set from the others, so it has the commands of the first two besides its own.
func (s *Settings) Start() Script {
	if script, known := s.scripts()[""]; known {
		return script
	}
	var ways []*settings.Way
	for _, ordinal := range slices.Compact([]int{s.First, s.First + 1, max(s.Ordinal, s.First+1)}) {
		pod := s.Of(ordinal).Pod
		later := *pod
		later.Restarted = true
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			ways = slices.Concat(ways, pod.Starts(c.Name), later.Starts(c.Name))
			if hooks := c.Lifecycle; hooks != nil && hooks.PostStart != nil && hooks.PostStart.Exec != nil && len(hooks.PostStart.Exec.Command) > 0 {
				ways = append(ways, pod.Runs(c.Name, hooks.PostStart.Exec.Command)...)
			}
		}
	}
	s.followed[""] = settings.ScriptOf(ways)
	return s.followed[""]
}

// PreStop returns what the preStop hook of a container runs.
func (s *Settings) PreStop(c *corev1.Container) Script {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
		return nil
	}
	return s.follow(c.Name, c.Lifecycle.PreStop.Exec, true)
}

// Probe returns what a probe of the container runs. A request counts as a command that has only its URL.
func (s *Settings) Probe(probe *corev1.Probe) Script {
	switch {
	case probe == nil:
		return nil
	case probe.HTTPGet != nil:
		return settings.Get(probe.HTTPGet.Path)
	}
	return s.follow(s.Container, probe.Exec, false)
}

func (s *Settings) follow(container string, exec *corev1.ExecAction, isHook bool) Script {
	if exec == nil || len(exec.Command) == 0 {
		return nil
	}
	key := strconv.FormatBool(isHook) + container + "\x00" + strings.Join(exec.Command, "\x00")
	script, known := s.scripts()[key]
	if !known {
		pod := s.Pod
		if isHook {
			pod = profile.ForHook(pod, container, exec.Command)
		}
		script = settings.ScriptOf(pod.Runs(container, exec.Command))
		s.followed[key] = script
	}
	return script
}
