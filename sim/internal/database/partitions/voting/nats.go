package voting

import (
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

const (
	noMetaLeader        = "JetStream has not established contact with a meta leader"
	jetStreamClustering = "docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering"
)

// nats is NATS JetStream (nats-io/nats-server: the timers in server/raft.go, syncing in filestore.go, one copy in stream.go).
func nats(config *workload.Settings) dialect {
	election, unanswered := window{4 * time.Second, 9 * time.Second}, errors.New("nats: no response from stream")
	d := dialect{
		noun: "stream", prefix: "stream-", chief: "Meta leader", copies: workload.Number(inCluster(config, "num_replicas"), 1),
		heartbeat: time.Second, suspects: election, retries: election, lostAfter: 10 * time.Second,
		startsTogether: true, votesEmpty: true, noLeader: unanswered, noData: unanswered,
		barsFor:  5 * time.Minute, // server/raft.go, peerRemoveTimeout
		diskFull: (*Server).outOfSpace,
		asks:     natsAsks, troubled: (*Server).streamless,
		commands: []command{
			{"nats stream edit --replicas N", `nats (?:stream|str|s) (?:edit|update) .*--replicas[= ]([1-5])\b`, (*Server).setCopies},
			{"nats server cluster peer-remove SERVER", `nats server (?:cluster|raft) peer-remove (?:-\S+ )*(\S+)`, (*Server).removePeer},
		},
	}
	if names := []string{"sync_interval", "jetstream.sync_interval", "jetstream.sync"}; config.Text(names...) != "always" {
		d.syncEvery = config.Duration(2*time.Minute, names...)
	}
	return d
}

// natsAsks tells the variants of /healthz apart (server/monitor.go, healthz).
func natsAsks(_ *corev1.Probe, asked workload.Script) depth {
	switch health := asked.Query("healthz"); {
	case health == nil:
		return listening
	case health.Has("js-enabled"), health.Has("js-enabled-only"), health.Has("js-server-only"):
		return process
	case health.Has("js-meta-only"):
		return mapped
	}
	return current
}

// streamless returns the trouble of a server that can serve no stream. Streams go on without the meta group.
func (s *Server) streamless() *trace.Trouble {
	if s.meta.leader != "" || slices.ContainsFunc(s.parts, func(g *group) bool { return g.leader != "" }) {
		return nil
	}
	t := s.minority(noMetaLeader, jetStreamClustering)
	if t.Rule == "" && s.holdsUpItsSet(s.meta.quorum()) {
		return s.deadlock(t.Says, "A probe of /healthz passes only with a meta leader, and only a majority of the servers can elect one.", jetStreamClustering)
	}
	return t
}

// removePeer gives the copies of a server to the others (server/jetstream_cluster.go, processRemovePeer).
func (s *Server) removePeer(args []string, done func(error)) {
	name, err := s.memberCalled(args[0])
	if err != nil {
		done(err)
		return
	}
	s.order(change{Remove: name, At: s.Host.Now(), Assign: s.vacate(name, true)}, done, s.moved)
}

// bar keeps a removed server out for a while. If that is its own process, it hands its streams over and turns JetStream off.
func (s *Server) bar(name string, at time.Duration) {
	if until := at + s.barsFor; until > s.Host.Now() {
		s.peer(name).barredUntil = until
		s.After(until-s.Host.Now(), s.changed)
	}
	if name == s.ID && at > s.Began {
		s.After(2*tick, func() {
			s.turnOff(&trace.Trouble{Says: "JetStream being DISABLED, our server was removed from the cluster", Source: "nats-io/nats-server: server/jetstream_cluster.go, processRemovePeer",
				Rule:     "A removed server runs without JetStream until it restarts. The others take it back no sooner than 5 minutes after the removal.",
				Remedies: []trace.Remedy{{Steps: []trace.Order{kubecmd.On(s.Pod).Delete().Order()}, Note: "If the server is meant to go, scale the StatefulSet down instead."}}})
		})
	}
}

func (s *Server) outOfSpace() {
	s.After(0, func() { // not in the middle of a step of Raft
		s.turnOff(&trace.Trouble{Says: "JetStream out of resources, will be DISABLED", Source: "nats-io/nats-server: server/jetstream.go, handleOutOfSpace",
			Rule:     "A server that finds its disk full runs without JetStream until it restarts, even if there is space again.",
			Remedies: []trace.Remedy{{Steps: []trace.Order{kubecmd.On(s.Pod).Delete().Order()}, Note: "Make room on the volume first."}}})
	})
}

func (s *Server) turnOff(why *trace.Trouble) {
	if s.off != nil {
		return
	}
	s.off = why
	for _, g := range s.all() {
		g.StepDown()
	}
	s.changed()
}
