package rules

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// noFailover finds databases that nobody can write to while one pod is away: the others copy it, and nothing lets one of them take over.
func noFailover(s *subject) []Spot {
	program, kind := s.Manifests.Recognised(s.Set)
	if s.Said || kind != software.Unrelieved || identity.Replicas(s.StatefulSet) < 2 || s.Manifests.Caches(s.Set) {
		return nil
	}
	does := "an operator for " + program.Name
	if program.Name == software.Redis {
		does = "Redis Sentinel"
	}
	return one("spec.replicas", "its pods follow one primary, but nothing in the manifests promotes another pod when the primary is lost, as "+does+" does", "")
}

// source is the set from whose pods those of a set copy their database: the scripts that set replication up name a pod of it, or a Service that leads to it alone,
// and no pod of their own set. It is nil if the set has its primary itself.
func (m *Manifests) source(s *Set) *appsv1.StatefulSet {
	program, setup := m.setUp(s)
	if program == nil || setup == nil || setup.Kind != software.Unrelieved && !setup.Kind.Asynchronous() {
		return nil
	}
	said := m.said(s)
	if m.names(s, said) {
		return nil
	}
	for _, o := range m.Objects {
		other, is := o.Object.(*appsv1.StatefulSet)
		if !is || other.Namespace != s.Namespace || other.Name == s.Name || !slices.ContainsFunc(other.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return ProgramOf(&c) == program }) {
			continue
		}
		if m.names(&Set{StatefulSet: other}, said) {
			return other
		}
		for _, o := range m.Objects {
			service, is := o.Object.(*corev1.Service)
			if !is || service.Namespace != s.Namespace || len(service.Spec.Selector) == 0 {
				continue
			}
			selects := labels.SelectorFromSet(service.Spec.Selector)
			if selects.Matches(labels.Set(other.Spec.Template.Labels)) && !selects.Matches(labels.Set(s.Spec.Template.Labels)) && hostTold(service.Name).MatchString(said) {
				return other
			}
		}
	}
	return nil
}

// names reports whether a text names a pod of a set. Beside db, a set may be called db-1.
func (m *Manifests) names(s *Set, text string) bool {
	for _, o := range m.Objects {
		if other, is := o.Object.(*appsv1.StatefulSet); is && other.Namespace == s.Namespace && podOf(s).MatchString(other.Name) {
			text = strings.ReplaceAll(text, other.Name, "")
		}
	}
	return podOf(s).MatchString(text)
}

// Follows reports whether the set has its data from the primary of another one.
func (m *Manifests) Follows(s *Set) bool { return m.source(s) != nil }

// hostTold finds a Service as the host from which a script copies: -h db, host=db, PRIMARY_HOST and its value, replicaof db 6379.
func hostTold(service string) *regexp.Regexp {
	return regexp.MustCompile(`(?:\s-h|host(?:name)?["']?\s*=|_(?:host|address|addr|server)["']?\s*=?|replicaof|slaveof)\s*["']?` + regexp.QuoteMeta(service) + `(?:[\s"'.:]|$)`)
}

// Mixed finds the sets behind a Service that leads to the only pod of one, and to the pods of another that only copy it.
func (m *Manifests) Mixed(service *corev1.Service) (primary, standbys *Set) {
	if service.Spec.ClusterIP == corev1.ClusterIPNone {
		return nil, nil // which gives names, and its clients choose
	}
	for i := range m.Sets {
		s := &m.Sets[i]
		if s.Replicas == 0 || !Selects(service, s, "") {
			continue
		}
		from := m.source(s)
		at := slices.IndexFunc(m.Sets, func(other Set) bool {
			return from != nil && other.Name == from.Name && other.Namespace == from.Namespace
		})
		if at >= 0 && identity.Replicas(from) == 1 && Selects(service, &m.Sets[at], "") {
			return &m.Sets[at], s
		}
	}
	return nil, nil
}

// forReading finds the names of Services for those who only read.
var forReading = lazy.Regexp(`read|-(?:ro|replicas?|secondary|followers?|slaves?|standbys?|all|any|local)$`)

// standbysServe finds Services that send writes to standbys, which refuse them (PostgreSQL documentation, "Hot Standby"), or have them alone.
func standbysServe(s *subject) (spots []Spot) {
	for _, m := range s.Manifests.Objects {
		service, is := m.Object.(*corev1.Service)
		if !is || !Selects(service, s.Set, "") || forReading.MatchString(service.Name) {
			continue
		}
		if primary, standbys := s.Manifests.Mixed(service); primary != nil && standbys.StatefulSet == s.StatefulSet {
			selector := maps.Clone(service.Spec.Selector)
			selector[appsv1.StatefulSetPodNameLabel] = primary.Pod(0)
			spots = append(spots, Spot{Path: "spec.selector", Into: "spec", Object: "Service " + trace.Name(service.Namespace, service.Name), In: m,
				What: fmt.Sprintf("it routes to the primary, %s, and to the pods of %s, which are only replicas", primary.Pod(0), standbys.Name),
				YAML: "selector: " + labelsOf(selector) + "    # readers need their own Service"})
		} else if spot := s.alike(service); spot != nil {
			spot.Object, spot.In = "Service "+trace.Name(service.Namespace, service.Name), m
			spots = append(spots, *spot)
		} else if program, kind := s.Recognised(s.Set); program != nil && program.Name == software.MongoDB && kind.Votes && identity.Replicas(s.StatefulSet) > 1 && s.toAny(service) && fromOutside(service) {
			spots = append(spots, Spot{Path: "spec.selector", Severity: Should, Object: "Service " + trace.Name(service.Namespace, service.Name), In: m,
				What: "it routes external clients to any member of " + s.Name + ", but only the primary takes writes",
				Why:  "The members advertise names that resolve only inside the cluster. Give each member its own Service (statefulset.kubernetes.io/pod-name) and give clients a name for each."})
		}
	}
	return spots
}

// slotName finds the replication slot that standbys are configured to use.
var slotName = lazy.Regexp(`primary_slot_name["']?\s*=?\s*["']*([a-z0-9_]+)["']*(?:\s|$)`)

var (
	// baseBackup finds how pg_basebackup is started, and slotOption the slot that it is told. With -R it writes that for the standby, and with -C it creates the slot, which fails if it is there
	// (PostgreSQL documentation, pg_basebackup).
	baseBackup = lazy.Regexp(`\bpg_basebackup\b(?:\\\n|[^\n;|&])*`)
	slotOption = lazy.Regexp(`\s(?:-[A-Za-z]*S\s*|--slot[=\s]\s*)["']?([a-z0-9_]+)["']?(?:\s|$)`)
	slotStays  = lazy.Regexp(`\s(?:-[A-Za-z]*[RC][A-Za-z]*|--write-recovery-conf|--create-slot)(?:\s|$)`)
)

// slot is the replication slot that all standbys of a set are configured to use; "" if there is none.
func (m *Manifests) slot(s *Set) string {
	if found := slotName.FindStringSubmatch(m.said(s)); found != nil {
		return found[1]
	}
	for _, command := range baseBackup.FindAllString(m.writtenFor(s, &s.Spec.Template.Spec), -1) {
		if found := slotOption.FindStringSubmatch(command); found != nil && slotStays.MatchString(command) {
			return found[1]
		}
	}
	return ""
}

// oneSlot finds standbys that all use one replication slot, of which PostgreSQL lets a single connection read ("replication slot is active for PID",
// postgres/postgres: src/backend/replication/slot.c).
func oneSlot(s *subject) []Spot {
	program, setup := s.Manifests.setUp(s.Set)
	if program == nil || program.Name != "PostgreSQL" || setup == nil || setup.Kind != software.Unrelieved {
		return nil
	}
	standbys := identity.Replicas(s.StatefulSet)
	if s.Manifests.source(s.Set) == nil {
		standbys-- // one of them is the primary
	}
	slot := s.Manifests.slot(s.Set)
	if slot == "" || standbys < 2 {
		return nil
	}
	spots := within(s.container(), fmt.Sprintf("%d standbys share the replication slot %s, but only one can use it: give each its own slot, or none", standbys, slot), "")
	spots[0].Unknown = "where the slot name is set"
	return spots
}

// lets finds what may let standbys in: pg_hba.conf, or a script that runs when the database is set up.
var lets = lazy.Regexp(`hba|initdb\.d|replication\s+all`)

// uncopied is what keeps standbys from copying their primary: the official image of PostgreSQL lets clients in from everywhere (host all all all), which does not mean replication, and that only from its
// own host (docker-library/postgres: docker-entrypoint.sh, pg_setup_hba_conf; postgres/postgres: src/backend/libpq/pg_hba.conf.sample).
func (m *Manifests) uncopied(s *Set) *software.Fault {
	program, primary := ProgramOf(MainContainer(s)), s
	if program == nil || program.Name != "PostgreSQL" || !baseBackup.MatchString(m.said(s)) {
		return nil
	}
	if from := m.source(s); from != nil {
		primary = &Set{StatefulSet: from, Replicas: identity.Replicas(from)}
		primary.FindServer(m.Objects)
	} else if s.Replicas < 2 {
		return nil
	}
	if !software.Official(MainContainer(primary).Image) || (&subject{primary, m}).toldElsewhere() {
		return nil
	}
	const empty = "The standby does not start. If its script continues anyway, it starts as an empty database that takes writes."
	if at := m.unreadAccess(primary); at != "" {
		return &software.Fault{Effect: software.Exits, Says: "pg_basebackup cannot copy " + primary.Pod(0) + ": the line that allows it is in " + at + ", which PostgreSQL is not configured to read",
			Why: empty, Write: "-c hba_file=… with that file for " + primary.Name + ", plus a line in it for local connections, which the image's script needs"}
	}
	if lets.MatchString(m.said(primary) + m.said(s)) {
		return nil
	}
	return &software.Fault{Effect: software.Exits, Mild: true, Says: "pg_basebackup cannot copy " + primary.Pod(0) + ": the image does not allow replication from other hosts",
		Why: empty, Write: "a line such as host replication USER all scram-sha-256 in the primary's pg_hba.conf, plus that user"}
}

// replicationLine finds a line of pg_hba.conf that lets standbys in.
var replicationLine = lazy.Regexp(`(?m)^\s*host\w*\s+replication\s`)

// unreadAccess is where a primary has such a line that it does not read: no option names the file, and no script copies it or writes another. It is "" if there is none.
func (m *Manifests) unreadAccess(s *Set) (at string) {
	c, pod := MainContainer(s), &s.Spec.Template.Spec
	told := m.given(s, slices.Concat(pod.InitContainers, pod.Containers)) + software.AfterStart(c)
	if !replicationLine.MatchString(told) || software.Mentions(told, []string{"hba", "config_file", "config-file", "/etc/postgresql"}) {
		return ""
	}
	for _, mount := range c.VolumeMounts {
		switch file := strings.HasSuffix(mount.MountPath, "hba.conf"); {
		case file && strings.HasPrefix(mount.MountPath, "/etc/postgresql/"), strings.TrimSuffix(mount.MountPath, "/") == "/etc/postgresql":
			at = mount.MountPath
		case file: // it may be beside the data
			return ""
		}
	}
	return at
}
