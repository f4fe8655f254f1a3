package mongo

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// settings come from the options, or else from the manifest, or else from the manual's "Replica Set Configuration".
type settings struct {
	electionTicks int
	writeConcern  string
	founder       bool // it is among the members with which the set begins
	scripted      bool // a script adds new pods
	grows         bool // the set begins with its first member alone
	prefersFirst  bool
	initiates     bool // a script runs rs.initiate() again when the first member is empty
	blindly       bool // it does not look for a replica set before that
}

func settingsOf(n *member.Node) settings {
	config, own := n.Host.Settings(), lang.Settings[lang.Mongo](&n.Options)
	if n.Options.Joins != "" { // a replica set has one configuration
		own = lang.Settings[lang.Mongo](&n.SetOf(n.Options.Joins + "-0").Options)
	}
	timeout := cmp.Or(n.Options.ElectionTimeout, time.Duration(workload.Number(config.Start().Value("electionTimeoutMillis"), 0))*time.Millisecond, 10*time.Second)
	bitnami := config.Variable("MONGODB_REPLICA_SET_MODE", "MONGODB_INITIAL_PRIMARY_HOST") != "" // libmongodb.sh adds members, and gives the first priority 5
	script := bitnami || config.Start().Uses("rs.add(") || slices.ContainsFunc(n.Pod.Spec.Containers, func(c corev1.Container) bool { return sidecar.MatchString(c.Image) })
	s := settings{
		electionTicks: max(ticksPerBeat+1, int(timeout/tick)), writeConcern: own.WriteConcern, founder: slices.Contains(n.Listed(), n.ID),
		scripted:     own.Adds == lang.MongoByScript || own.Adds == "" && script,
		prefersFirst: own.Prefers == lang.MongoFirst || own.Prefers == "" && bitnami,
	}
	starts := config.Start().Uses("rs.initiate", "replSetInitiate")
	founds := config.Variable("MONGODB_REPLICA_SET_MODE") == "primary" || starts && !config.Start().Matches(listsOthers)
	s.initiates, s.blindly = s.scripted || starts, founds && !config.Start().Matches(looksAround)
	// If the next pod waits for the first to be a member, nobody can list them all.
	s.grows = s.scripted || n.Options.Ready == lang.ReadyLeader || config.Probe(n.Spec().ReadinessProbe).Matches(asksState)
	return s
}

var (
	sidecar = lazy.Regexp(`mongo.*sidecar|mongodb-agent`)
	// listsOthers matches an rs.initiate() with several members, which fails if one of them is in a replica set.
	listsOthers = lazy.Regexp(`(?s)nitiate.*\bhost\b.*\bhost\b`)
	// looksAround matches a shell that connects to another host.
	looksAround = lazy.Regexp(`^\S*mongo(sh)? .*(--host[= ]|mongodb://)([^l1]|l[^o]|1[^2])`)
	// asksState matches a check that the member is PRIMARY or SECONDARY, as those scripts of Bitnami's chart make.
	asksState = lazy.Regexp(`isWritablePrimary|\.ismaster|\.secondary|myState|rs\.status|readiness-probe\.sh|startup-probe\.sh`)
)

// Asks reports whether a probe fails. No usual one needs a primary: a secondary without one passes.
func (s *Server) Asks(probe *corev1.Probe) bool {
	role := s.role()
	return probe.Exec != nil && s.Host.Settings().Probe(probe).Matches(asksState) && (s.Host.Stopping() || role != primary && role != secondary && role != arbiter)
}

// seatOf returns a member as a configuration lists it.
func (s *Server) seatOf(name string) seat {
	set := s.SetOf(name)
	arbiters := lang.Settings[lang.Mongo](&set.Options).Arbiters
	if arbiters == 0 {
		_, pod := trace.SplitName(name)
		return seat{Name: name, Arbiter: set.Options.Joins != "" && strings.Contains(pod, "arbiter")}
	}
	listed := slices.DeleteFunc(s.Listed(), func(other string) bool { return s.SetOf(other) != set })
	return seat{Name: name, Arbiter: arbiters >= len(listed) || slices.Contains(listed[len(listed)-arbiters:], name)}
}
