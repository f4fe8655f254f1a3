package etcd

import (
	"cmp"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// settings come from the options, or else from the manifest, or else from embed/config.go.
type settings struct {
	heartbeat       time.Duration
	electionTicks   int
	preVote         bool
	existing        bool
	onStart, onStop string
}

func settingsOf(n *member.Node) settings {
	told, own := n.Host.Configuration(), lang.Settings[lang.Etcd](&n.Options)
	millis := func(name string) time.Duration { return time.Duration(told.Number(0, name)) * time.Millisecond }
	s := settings{heartbeat: cmp.Or(n.Options.HeartbeatTimeout, millis("heartbeat-interval"), 100*time.Millisecond), preVote: told.On(true, "pre-vote")}
	s.electionTicks = int(cmp.Or(n.Options.ElectionTimeout, millis("election-timeout"), time.Second) / s.heartbeat)
	founds := saysNew.MatchString(string(told)) // a script may have both states
	s.existing = own.ClusterState == lang.EtcdExisting || own.ClusterState == "" && !founds && told.Setting("initial-cluster-state") == lang.EtcdExisting
	hook := hookOf(n.Spec(), told)
	s.onStop = cmp.Or(own.OnStop, hook)
	s.onStart = cmp.Or(own.OnStart, scriptOf(n.Image(), told, hook))
	return s
}

var (
	saysNew    = lazy.Regexp(`(?i)cluster[-_]state["']?[=: ]+["']?new`)
	runsScript = lazy.Regexp(`(?i)pre[-_]?stop|\.sh\b`)
)

// hookOf returns what the preStop hook does: by its own words, those of a mounted script, or Bitnami's prestop.sh.
func hookOf(c *corev1.Container, told workload.Configuration) string {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil {
		return lang.EtcdNothing
	}
	hook := strings.Join(c.Lifecycle.PreStop.Exec.Command, " ")
	if strings.Contains(hook, "member remove") || strings.Contains(hook, "bitnami/scripts/etcd/prestop") || runsScript.MatchString(hook) && told.Mentions("member remove") {
		return lang.EtcdRemove
	}
	return lang.EtcdNothing
}

// scriptOf returns what the start script does. Bitnami's replaces a member without data (bitnami/containers: libetcd.sh, etcd_initialize). Its
// earlier charts, which set the initial cluster state, only add one.
func scriptOf(image string, told workload.Configuration, hook string) string {
	switch bitnami := strings.Contains(image, "bitnami"); {
	case bitnami && !told.Mentions("initial-cluster-state"), told.Mentions("member add") && told.Mentions("member remove") && hook == lang.EtcdNothing:
		return lang.EtcdReplace
	case bitnami, told.Mentions("member add"):
		return lang.EtcdAdd
	}
	return lang.EtcdNothing
}

func (s *settings) electionTimeout() time.Duration {
	return time.Duration(s.electionTicks) * s.heartbeat
}

// requestTimeout is config/config.go:ReqTimeout.
func (s *settings) requestTimeout() time.Duration { return 5*time.Second + 2*s.electionTimeout() }

var (
	needsLeader = lazy.Regexp(`/health(\?|\s|["']|$)|/readyz(\?|\s|["']|$|/linearizable_read)|endpoint health|cluster-health|healthcheck\.sh|etcdctl.* (get|put) `)
	needsNone   = lazy.Regexp(`serializable=true|exclude=linearizable_read|--consistency[= ]["']?s`)
)

// Asks reports whether a probe makes a linearizable read (etcdserver/api/etcdhttp/health.go). Bitnami's healthcheck.sh runs endpoint health.
func (s *Server) Asks(probe *corev1.Probe) bool {
	asked := ""
	if probe.HTTPGet != nil {
		asked = "/" + strings.TrimPrefix(probe.HTTPGet.Path, "/")
	} else if probe.Exec != nil {
		asked = strings.Join(probe.Exec.Command, " ")
	}
	return needsLeader.MatchString(asked) && !needsNone.MatchString(asked)
}
