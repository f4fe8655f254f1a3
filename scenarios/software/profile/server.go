package profile

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/settings"
)

// Server is the container of a workload that runs a software, as its profile reads it.
type Server struct {
	Profile   *Profile
	Workload  *Workload
	Container *corev1.Container
	Image     string   // the name of its family in the profile; "" if that does not know it
	Pods      []Member // the first pod, and the second if there is one: scripts treat all later ones like that

	mode     *Choice
	choosing bool // the mode is being chosen, so what depends on it is not final
	commands []settings.Command
	findings []Finding
	ofPods   int // so many of the commands are those of its own pods
	probes   *sync.Map
	links    map[string][]*Server
	facts    map[factKey]Fact
	spoken   map[string][]string // the results of words
	members  int
	err      error
}

// Member is one pod of a server.
type Member struct {
	*settings.Pod
	Ordinal int
	Configs []*settings.Config // one for each way in which it can start; never empty
}

// Read returns the server in a container of a workload.
func (p *Profile) Read(w *Workload, container string) *Server {
	s := &Server{Profile: p, Workload: w, Container: w.Pod(0).Container(container), links: map[string][]*Server{}}
	s.probes, s.facts, s.spoken = &sync.Map{}, map[factKey]Fact{}, map[string][]string{}
	family := p.image(s.Container.Image)
	s.Image = family.Name
	dialect := settings.Dialect{Commands: slices.Concat(p.Recognise.Commands, p.Recognise.AlsoCommands)}
	for _, source := range p.Config {
		if source.Images == nil || s.Image == "" || slices.Contains(source.Images, s.Image) {
			dialect.Sources = append(dialect.Sources, source)
		}
	}
	for i := range min(max(w.Replicas, 1), 2) {
		m := Member{Pod: w.Pod(i), Ordinal: w.First + i}
		m.Images = map[string]settings.Image{}
		for _, c := range slices.Concat(m.Spec.InitContainers, m.Spec.Containers) {
			m.Images[c.Name] = p.contents(c.Image)
		}
		ways := m.Starts(container)
		for _, way := range ways {
			config := dialect.Read(way)
			if config == nil {
				continue
			}
			if config.Entrypoint && s.Image == "" {
				config.Gaps = append(config.Gaps, settings.Gap{Why: s.unknownScript()})
			}
			m.Configs = append(m.Configs, config)
		}
		if slices.ContainsFunc(m.Configs, func(c *settings.Config) bool { return c.Named }) { // the other ways give up before they start it
			m.Configs = slices.DeleteFunc(m.Configs, func(c *settings.Config) bool { return !c.Named })
		}
		if m.Configs == nil {
			m.Configs = []*settings.Config{{Env: m.Env(s.Container), Way: ways[0], Gaps: []settings.Gap{{Why: "its command does not start " + p.Name}}}}
		}
		s.Pods = append(s.Pods, m)
	}
	return s
}

func (s *Server) unknownScript() string {
	return "the script of the image " + s.Container.Image + " is not known"
}

// Config returns that of the first pod in its likeliest way.
func (s *Server) Config() *settings.Config { return s.Pods[0].Configs[0] }

// Err is the first error of an expression of the profile. Such an expression counts as false.
func (s *Server) Err() error { return s.err }

// Choice is the mode of a server.
type Choice struct {
	*Mode          // nil if none holds
	Unknown []Fact // those on which it depends
}

// Mode returns the first whose condition holds in some way of some pod.
func (s *Server) Mode() Choice {
	if s.mode != nil {
		return *s.mode
	}
	s.mode, s.choosing = &Choice{}, true
	defer func() { s.choosing = false }()
	var unknown []Fact
	for i := range s.Profile.Modes {
		m := &s.Profile.Modes[i]
		if m.Mistake != "" && s.Workload.Replicas < 2 { // one member is a cluster of one however it begins
			continue
		}
		e, holds := s.holds(m.When, m.Mistake == "" && !m.IfKnown)
		if holds && (m.Mistake != "" || m.IfKnown) {
			holds = unknownOf(e.used) == nil
		}
		if holds && m.When != "" {
			*s.mode = Choice{m, unknownOf(e.used)}
			break
		}
		if unknown = append(unknown, unknownOf(e.used)...); holds {
			*s.mode = Choice{m, unknownOf(unknown)}
			break
		}
	}
	if s.Untold() {
		why := "the profile of " + s.Profile.Name + " has no mode that says how its members replicate"
		s.mode.Unknown = append(unknownOf(unknown), Fact{Name: "modes", Fact: settings.Fact{Ground: settings.Unknown, Why: why}})
	}
	return *s.mode
}

// Untold reports whether a team's profile has no mode for the server. A built-in one has all in which its software replicates.
func (s *Server) Untold() bool { return s.Mode().Mode == nil && Builtin().Get(s.Profile.ID) == nil }

func unknownOf(facts []Fact) (all []Fact) {
	for _, f := range facts {
		if f.Ground == settings.Unknown && !slices.ContainsFunc(all, func(has Fact) bool { return has.Name == f.Name }) {
			all = append(all, f)
		}
	}
	return all
}

// holds evaluates a condition in each way of each pod, and returns the evaluation that decides.
func (s *Server) holds(condition string, sometimes bool) (e *evaluation, _ bool) {
	for i := range s.Pods {
		var first *evaluation
		always := true
		for _, config := range s.Pods[i].Configs {
			e = s.in(&s.Pods[i], config)
			holds := condition == "" || e.value(condition) == true
			if holds && sometimes {
				return e, true
			}
			if always = always && holds; !holds && !sometimes {
				break
			}
			if first == nil {
				first = e
			} else {
				first.used = append(first.used, unknownOf(e.used)...)
			}
		}
		if always {
			return first, true
		}
	}
	return e, false
}

// Text fills in the expressions of a text of the profile, for the first pod.
func (s *Server) Text(text string) string { return s.in(&s.Pods[0], s.Config()).text(text) }

// fill replaces each {{expression}} of a text.
func fill(text string, value func(expression string) string) string {
	before, rest, opened := strings.Cut(text, "{{")
	expression, after, closed := strings.Cut(rest, "}}")
	if !opened || !closed {
		return text
	}
	return before + value(expression) + fill(after, value)
}

func (e *evaluation) text(text string) string {
	return fill(text, func(expression string) string { return format(e.value(expression)) })
}

func format(value any) string {
	if list, is := value.([]string); is {
		return strings.Join(list, ", ")
	}
	return fmt.Sprint(value)
}

// UnknownFlags returns the flags of the server that the profile neither reads nor lists as harmless. A profile without such a list has none.
func (s *Server) UnknownFlags() (all []settings.Entry) {
	known := s.Profile.knownKeys()
	for _, e := range s.Config().Entries {
		if s.Profile.Harmless != nil && e.From.Via == settings.ViaFlag && !matchesAny(known, e.Key) {
			all = append(all, e)
		}
	}
	return all
}

// knownKeys returns patterns of the keys that the profile reads or lists as harmless.
func (p *Profile) knownKeys() []string {
	known := slices.Clone(p.Harmless)
	for name, setting := range p.Settings {
		known = slices.Concat(known, setting.keys(name), keysIn(setting.Is))
	}
	for i := range p.Modes {
		known = append(known, keysIn(p.Modes[i].When)...)
	}
	for i := range p.Pitfalls {
		known = append(known, keysIn(p.Pitfalls[i].When)...)
	}
	for _, source := range p.Config {
		known = slices.Concat(known, source.FileIn, source.Include)
	}
	for i := range known {
		known[i] = settings.Normal(known[i])
	}
	return known
}

var lookup = lazy.Regexp(`\b(?:get|isSet|every)\(((?:'[^']*'[, ]*)+)\)`)

// keysIn returns the keys of the configuration that an expression looks up.
func keysIn(expression string) (keys []string) {
	for _, found := range lookup.FindAllStringSubmatch(expression, -1) {
		keys = append(keys, settings.Items(found[1])...)
	}
	return keys
}
