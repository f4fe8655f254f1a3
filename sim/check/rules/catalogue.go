package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// ProgramOf recognises what a container runs; nil is something unknown.
func ProgramOf(c *corev1.Container) *software.Program { return software.Of(c) }

// Recognised is what the set runs, and how its members stand to each other; nil is something unknown.
func (m *Manifests) Recognised(s *Set) (*software.Program, software.Kind) {
	p, setup := m.setUp(s)
	again := func() bool { return m.foundsAgain(s) }
	switch {
	case p == nil:
		return nil, software.Kind{}
	case s.Shipped(), s.Operated() != nil && ProcessOf(s.Operated().In(s.Name).Runs).Kind == scenarios.Replicated:
		return p, software.Primaries
	case setup == nil, s.Operated() != nil && p.Name != "MySQL":
		return p, p.Kind.Founded(again)
	case m.source(s) != nil:
		return p, software.Standbys
	case p.Name == software.Redis && setup.Kind == software.Alone && m.WantsPrimary(s) != "": // it has Sentinels, and what labels its primary has made the replicas
		return p, software.Watched
	case setup.Kind == software.Watched && m.blind(s) != nil:
		return p, software.Unrelieved
	}
	kind := setup.Kind
	if _, asks := m.AsksNobody(s); asks {
		kind = software.Unrelieved
	}
	if kind == software.Unrelieved && m.WantsPrimary(s) != "" && !m.LabelsOnce(s) {
		return p, software.Primaries // something labels the primary, and so knows of another
	}
	return p, kind.Founded(again)
}

// setUp is what the set runs, and in which way it is set up; nil is the usual one.
func (m *Manifests) setUp(s *Set) (*software.Program, *software.Setup) {
	key := running{s.StatefulSet, s.Replicas}
	if known, is := m.recognised[key]; is {
		return known.program, known.is
	}
	program, is := m.recognise(s)
	if m.recognised != nil {
		m.recognised[key] = setup{program, is}
	}
	return program, is
}

func (m *Manifests) recognise(s *Set) (*software.Program, *software.Setup) {
	c := MainContainer(s)
	if c == nil {
		return nil, nil
	}
	p := ProgramOf(c)
	if p == nil {
		return nil, nil
	}
	said := m.ruled(s)
	setup := p.SetUp(c, said, s.Replicas, true)
	if sub := (&subject{s, m}); setup != nil && setup.Untold && !(setup.Empty && len(s.Spec.VolumeClaimTemplates) == 0) && (sub.toldElsewhere() || setup.Hidden && sub.toldInSecret()) {
		setup = p.SetUp(c, said, s.Replicas, false)
	}
	return p, setup
}

// ruled is what the set's pods are told, and what others are that see to how its members stand to each other: Dgraph Zero, or Redis Sentinel in pods of its own.
func (m *Manifests) ruled(s *Set) string {
	text := m.said(s)
	program := ProgramOf(MainContainer(s))
	if program == nil || program.Told == "" || s.Replicas < 2 {
		return text
	}
	all := text
	for _, o := range m.Objects { // the set may be the only one that is tried
		if o.Object.GetNamespace() != s.Namespace || o.Object == scenarios.Object(s.StatefulSet) {
			continue
		}
		other := strings.ToLower(saidIn(written(o.Object)))
		if strings.Contains(other, program.Told) && (strings.Contains(other, s.Name) || strings.Contains(text, o.Object.GetName())) {
			all += "\n" + other
		}
	}
	return all
}

// Timers are how soon the set's members miss one that falls silent; nil if that is not known.
func (m *Manifests) Timers(s *Set) *software.Timers {
	program, kind := m.Recognised(s)
	if program == nil {
		return nil
	}
	return program.Timers(kind, m.ruled(s))
}

// AsksAll reports whether the readinessProbe of a set is known to succeed only while the member has a leader, for which it needs others of the set.
func (m *Manifests) AsksAll(s *Set) bool {
	program, _ := m.Recognised(s)
	return program != nil && program.AsksAll(MainContainer(s).ReadinessProbe) && m.Founders(s) > 1
}

// Founders is how many members of a set have to see each other before they found a cluster; 0 if the first one does it alone.
func (m *Manifests) Founders(s *Set) int {
	program, _ := m.Recognised(s)
	if program == nil || len(m.Ensemble(s)) > 1 || (&subject{s, m}).prepares() || program.FoundsByName && !podOf(s).MatchString(m.said(s)) {
		return 0
	}
	return min(program.Founders(m.said(s), s.Replicas), s.Replicas)
}

// Unfounded reports whether the members of a set would elect nobody in a new cluster.
func (m *Manifests) Unfounded(s *Set) bool {
	program, kind := m.Recognised(s)
	return program != nil && peers(kind.Runs) && !(&subject{s, m}).toldElsewhere() && program.Unfounded(MainContainer(s).Image, m.said(s))
}

// Once is what someone has to do once so that the set's members become one cluster; "" if that is nothing, or a script of the pods does it.
func (m *Manifests) Once(s *Set) string {
	if s.Replicas < 2 {
		return ""
	}
	return m.once(s)
}

// once is likewise what makes one member, or several, a database.
func (m *Manifests) once(s *Set) string {
	program, setup := m.setUp(s)
	if program == nil {
		return ""
	}
	once := program.Once
	if setup != nil {
		once = setup.Once
	}
	does, _, _ := strings.Cut(strings.ToLower(once), "(")
	if strings.Contains(m.said(s), does) || program.Name == software.Redis && strings.Contains(m.said(s), "cluster meet ") || slices.ContainsFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return manages(&c, program) }) ||
		slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
			return strings.Contains(strings.ToLower(saidIn(written(o.Object))), does)
		}) {
		return ""
	}
	return once
}

// beside are words in the names of containers and images that only watch a server, or pass on what it says.
var beside = lazy.Regexp(`exporter|metrics|backup|log|fluent|vector`)

// manages reports whether a container beside the server may make its members one cluster: it is named after the program, or calls itself a sidecar.
func manages(c *corev1.Container, program *software.Program) bool {
	names := strings.ToLower(c.Name + " " + c.Image)
	return ProgramOf(c) == nil && !beside.MatchString(names) && (strings.Contains(names, "sidecar") || strings.Contains(names, strings.ToLower(program.Name)))
}
