package voting

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

const (
	nodeShutdown = "cockroachlabs.com/docs/stable/node-shutdown"
	initCommand  = "cockroach init"
)

// cockroach is CockroachDB.
func cockroach(config *workload.Settings, old bool) dialect {
	d := ranges(old)
	d.copies, d.awaitsInit = workload.Number(inCluster(config, "num_replicas"), d.copies), !config.On(true, "cluster.initialized")
	if dead, err := time.ParseDuration(inCluster(config, "server.time_until_store_dead")); err == nil && dead > 0 {
		d.deadAfter = dead
	}
	return d
}

// ranges has its defaults. A lease lasts 6 s and is renewed after 3 s, and Raft's election timeout is 2 s (cockroachdb/cockroach:
// pkg/base/config.go). In old versions all three are half as long again. The meta group stands for the system ranges.
func ranges(old bool) dialect {
	lease := 6 * time.Second
	if old {
		lease = 9 * time.Second
	}
	return dialect{
		noun: "range", prefix: "r", copies: 3,
		heartbeat: lease / 2, suspects: window{lease, lease + tick}, retries: window{lease / 3, 2 * lease / 3}, lostAfter: lease, leases: true,
		dialsBack:   !old,
		foundedOnce: true,
		rate:        32 << 20, // kv.snapshot_rebalance.max_rate
		deadAfter:   5 * time.Minute,
		noData:      errors.New("the database does not exist yet"),
		asks: func(_ *corev1.Probe, asked workload.Script) depth {
			ready := workload.On(asked.Query("health").Get("ready"), false) || asked.Requests("_admin/v1/health")
			return depthIf(ready || asked.Runs("cockroach* sql", "cockroach* node status"), serving)
		},
		troubled: (*Server).notLive,
		removed: trace.Trouble{Says: "the node was permanently removed from the cluster", Source: nodeShutdown,
			Rule: "A decommissioned node cannot rejoin with its old store. A StatefulSet keeps that store, and gives it to the next pod of the same name."},
		commands: []command{
			{initCommand, `cockroach init\b`, (*Server).initialize},
			{"cockroach node decommission ID…", `cockroach node decommission (.+)`, (*Server).decommission},
			{"ALTER RANGE default CONFIGURE ZONE USING num_replicas = N", `(?i)configure zone using num_replicas *= *([1-9])\b`, (*Server).setCopies},
		},
	}
}

// oldCockroach matches the images before 23.1.
var oldCockroach = lazy.Regexp(`cockroach[^/:]*:(latest-)?v(\d|19|2[0-2])\.`)

var (
	joining    = &trace.Trouble{Says: "it waits to join the cluster"}
	noDialback = &trace.Trouble{Says: "the other nodes cannot dial it back, since its name is not in DNS", Source: "cockroachdb/cockroach: pkg/rpc/context.go, VerifyDialback",
		Rule: "Since 23.1 a node refuses a connection unless it can open one the other way. A pod that is not Ready has a name only with publishNotReadyAddresses."}
)

// awaitName keeps a node apart until DNS has its name.
func (s *Server) awaitName() {
	s.Resolve(s.HostOf(s.ID), func(ips []string) {
		if s.unnamed = len(ips) == 0; s.unnamed {
			s.After(time.Second, s.awaitName)
			return
		}
		s.greet()
		s.changed()
	})
}

// notLive returns the trouble of a node that cannot renew its liveness record, which is in a system range. It is enough to reach the
// leader of that.
func (s *Server) notLive() *trace.Trouble {
	switch {
	case s.meta.Last() == 0 && s.needsInit() && !s.clusterExists():
		return s.uninitialized()
	case s.unnamed && !slices.Equal(s.meta.voters(), []string{s.ID}):
		return noDialback
	case !s.joined():
		return joining
	case !s.meta.Members().Majority(s.present) && (s.meta.leader == "" || s.meta.leader == s.ID || !s.present(s.meta.leader)):
		return s.minority("it cannot reach a majority of the nodes", nodeShutdown)
	}
	return nil
}

// needsInit reports whether cockroach init is left to a person: the run assumes it at most once.
func (s *Server) needsInit() bool {
	return s.awaitsInit || s.foundedOnce && anyFounded(s.Host.Forerunners())
}

func (s *Server) uninitialized() *trace.Trouble {
	t := &trace.Trouble{Says: "it waits for cockroach init", Source: "cockroachlabs.com/docs/stable/cockroach-init",
		Rule:     "Nodes that start with --join do not form a cluster until somebody initializes it, once.",
		Remedies: []trace.Remedy{{Steps: []trace.Order{{Pod: s.founders()[0], Command: initCommand}}, Action: s.action("initialize")}}}
	if anyFounded(s.Host.Forerunners()) {
		t.Says, t.Rule = "all nodes have lost their stores, so "+t.Says, t.Rule+" "+s.WhyEmpty()
		t.Remedies[0].Note = "The new cluster is empty."
	}
	return t
}

func (s *Server) initialize(_ []string, done func(error)) {
	if s.clusterExists() {
		done(errors.New("cluster has already been initialized"))
		return
	}
	s.awaitsInit = true // Start must not found it again
	s.foundAlone()
	s.awaken(s.meta)
	s.await(s.joined, func() { done(nil) })
}

// decommission ends when the members have no copies left and are removed. It refuses to begin if the copies have nowhere to go.
func (s *Server) decommission(args []string, done func(error)) {
	var names []string
	for _, word := range strings.Fields(args[0]) {
		if strings.HasPrefix(word, "-") && word != "--self" {
			continue
		}
		name, err := s.nodeCalled(word)
		if err != nil {
			done(err)
			return
		}
		names = append(names, name)
	}
	stay := len(without(s.members, slices.Concat(names, s.retiring)...))
	switch {
	case len(names) == 0:
		done(errors.New("no node ID specified"))
	case stay < s.wantedCopies():
		done(fmt.Errorf("cannot decommission: %d members would be left for %d copies", stay, s.wantedCopies()))
	default:
		s.order(change{Retire: names}, done, func() bool { return s.expelled || len(without(names, s.members...)) == len(names) })
	}
}

// nodeCalled finds a member by its pod or its node ID. The IDs are assumed to follow the ordinals, beginning with 1.
func (s *Server) nodeCalled(word string) (string, error) {
	if word == "--self" {
		word = s.Pod.Name
	} else if id, err := strconv.Atoi(word); err == nil {
		name, err := s.memberCalled(s.Database[0].Set + "-" + strconv.Itoa(s.Database[0].Start+id-1))
		if err != nil {
			err = fmt.Errorf("node %d is not a member of the cluster; a node's ID is the ordinal of its pod plus 1", id)
		}
		return name, err
	}
	return s.memberCalled(word)
}
