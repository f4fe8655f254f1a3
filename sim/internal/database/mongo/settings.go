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
	script := bitnami || config.Start().Sends("rs.add") || slices.ContainsFunc(n.Pod.Spec.Containers, func(c corev1.Container) bool { return sidecar.MatchString(c.Image) })
	s := settings{
		electionTicks: max(ticksPerBeat+1, int(timeout/tick)), writeConcern: own.WriteConcern, founder: slices.Contains(n.Listed(), n.ID),
		scripted:     own.Adds == lang.MongoByScript || own.Adds == "" && script,
		prefersFirst: own.Prefers == lang.MongoFirst || own.Prefers == "" && bitnami,
	}
	starts := initiates(config.Start())
	founds := config.Variable("MONGODB_REPLICA_SET_MODE") == "primary" ||
		starts && !slices.ContainsFunc(config.Start(), listsOthers)
	s.initiates, s.blindly = s.scripted || starts, founds && !looksAround(config.Start())
	// If the next pod waits for the first to be a member, nobody can list them all.
	s.grows = s.scripted || n.Options.Ready == lang.ReadyLeader || asksState(config.Probe(n.Spec().ReadinessProbe))
	return s
}

var sidecar = lazy.Regexp(`mongo.*sidecar|mongodb-agent`)

func initiates(script workload.Script) bool { return script.Sends("rs.initiate", "replSetInitiate") }

// listsOthers reports whether a command initiates a replica set of several members. That fails if one of them is in a
// replica set already.
func listsOthers(c *workload.Command) bool {
	one := workload.Script{c}
	return initiates(one) && one.Sent("host") > 1
}

// looksAround reports whether a script asks a server in another pod.
func looksAround(script workload.Script) bool {
	isOther := func(host string) bool {
		return !strings.HasPrefix(host, "localhost") && !strings.HasPrefix(host, "127.")
	}
	for _, c := range script.Of("mongo", "mongosh") {
		for i, word := range c.Words[1:] {
			host, isOption := strings.CutPrefix(word, "--host=")
			host, isURL := strings.CutPrefix(host, "mongodb://")
			if (isOption || isURL || c.Words[i] == "--host") && isOther(host[strings.LastIndexByte(host, '@')+1:]) {
				return true
			}
		}
	}
	return false
}

// asksState reports whether a probe needs a primary or a secondary, as the two scripts of Bitnami's chart do.
// The command isMaster alone succeeds in any state.
func asksState(asked workload.Script) bool {
	readsField := func(c *workload.Command) bool { return workload.Script{c}.Sent("isMaster") > 1 }
	return asked.Reads("isWritablePrimary", "secondary", "myState", "rs.status") ||
		slices.ContainsFunc(asked, readsField) || asked.LooksFor("ismaster") ||
		asked.Runs("readiness-probe.sh", "startup-probe.sh")
}

// Asks reports whether a probe fails. No usual one needs a primary: a secondary without one passes.
func (s *Server) Asks(probe *corev1.Probe) bool {
	role := s.role()
	return probe.Exec != nil && asksState(s.Host.Settings().Probe(probe)) && (s.Host.Stopping() || role != primary && role != secondary && role != arbiter)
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
