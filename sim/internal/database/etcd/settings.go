package etcd

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	manifest "statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// settings come from the options, or else from the manifest, or else from embed/config.go.
type settings struct {
	heartbeat       time.Duration
	electionTicks   int
	preVote         bool
	existing        bool
	byAddress       bool // its peer URL has the pod's address
	unsynced        bool // it leaves the sync of its log to the kernel
	onStart, onStop string
}

func settingsOf(n *member.Node) settings {
	config, own := n.Host.Settings(), lang.Settings[lang.Etcd](&n.Options)
	millis := func(name string) time.Duration { return time.Duration(config.Number(0, name)) * time.Millisecond }
	s := settings{heartbeat: cmp.Or(n.Options.HeartbeatTimeout, millis("heartbeat-interval"), 100*time.Millisecond)}
	// embed/config.go of v3.4.37 has pre-vote off. A tag below 3 is that of somebody's own image, and no version of etcd.
	s.preVote = config.On(!profile.Before(n.Image(), "3.5") || profile.Before(n.Image(), "3"), "pre-vote")
	s.byAddress = strings.Contains(config.Text("initial-advertise-peer-urls"), manifest.PodIP)
	s.electionTicks = int(cmp.Or(n.Options.ElectionTimeout, millis("election-timeout"), time.Second) / s.heartbeat)
	s.unsynced = config.On(false, "unsafe-no-fsync")
	founds := config.Of(config.First).Sometimes(clusterState, "new") // a script may have both states
	s.existing = own.ClusterState == lang.EtcdExisting || own.ClusterState == "" && !founds && config.Text(clusterState) == lang.EtcdExisting
	hook := lang.EtcdNothing
	ofBitnami := func(c *workload.Command) bool {
		return c.Is("prestop.sh") && strings.Contains(n.Image()+c.Words[0], "bitnami")
	}
	if stop := config.PreStop(n.Spec()); stop.Runs("etcdctl* member remove") || stop.Where(ofBitnami) != nil {
		hook = lang.EtcdRemove
	}
	s.onStop, s.onStart = cmp.Or(own.OnStop, hook), cmp.Or(own.OnStart, scriptOf(n.Image(), config, hook))
	return s
}

const clusterState = "initial-cluster-state"

// scriptOf returns what the start script does. Bitnami's replaces a member without data (bitnami/containers: libetcd.sh, etcd_initialize). Its
// earlier charts, which set the initial cluster state, only add one.
func scriptOf(image string, config *workload.Settings, hook string) string {
	adds, removes := config.Start().Runs("etcdctl* member add"), config.Start().Runs("etcdctl* member remove")
	switch bitnami := strings.Contains(image, "bitnami"); {
	case bitnami && !config.Has(clusterState), adds && removes && hook == lang.EtcdNothing:
		return lang.EtcdReplace
	case bitnami, adds:
		return lang.EtcdAdd
	}
	return lang.EtcdNothing
}

func (s *settings) electionTimeout() time.Duration {
	return time.Duration(s.electionTicks) * s.heartbeat
}

// requestTimeout is config/config.go:ReqTimeout.
func (s *settings) requestTimeout() time.Duration { return 5*time.Second + 2*s.electionTimeout() }

// Asks reports whether a probe makes a linearizable read (etcdserver/api/etcdhttp/health.go). Bitnami's healthcheck.sh runs endpoint health.
func (s *Server) Asks(probe *corev1.Probe) bool {
	asked := s.Host.Settings().Probe(probe)
	if asked.Runs("etcdctl* endpoint health", "etcdctl* cluster-health", "etcdctl* get", "etcdctl* put",
		"*healthcheck.sh") {
		return asked.Value("consistency") != "s"
	}
	return slices.ContainsFunc(asked.URLs(), func(u url.URL) bool {
		isLocal := u.Query().Get("serializable") == "true" || slices.Contains(u.Query()["exclude"], "linearizable_read")
		return !isLocal && slices.Contains([]string{"/health", "/readyz", "/readyz/linearizable_read"}, u.Path)
	})
}
