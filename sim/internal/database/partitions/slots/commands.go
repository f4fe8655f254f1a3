package slots

import (
	"errors"
	"slices"
	"strings"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var known = []string{"CLUSTER FAILOVER [FORCE|TAKEOVER]", "CLUSTER MEET pod 6379", "CLUSTER FORGET pod", "CLUSTER REPLICATE pod",
	"redis-cli --cluster create pod… [--cluster-replicas n]", "redis-cli --cluster add-node new-pod pod [--cluster-slave [--cluster-master-id pod]]",
	"redis-cli --cluster rebalance [--cluster-use-empty-masters] [--cluster-weight pod=0]", "redis-cli --cluster fix [--cluster-fix-with-unreachable-masters]"}

// Command runs what a person types at redis-cli. The name of a pod stands for its address, and for its node ID.
func (s *server) Command(text string, done func(error)) {
	defer s.settle()
	words := strings.Fields(strings.ToLower(text))
	at := slices.IndexFunc(words, func(w string) bool { return w == "cluster" || w == "--cluster" })
	if at < 0 || at+1 == len(words) {
		done(s.Unknown(text, known...))
		return
	}
	args, flags := words[at+2:], workload.Typed(strings.Join(words, " "))
	if end := slices.IndexFunc(args, func(w string) bool { return strings.HasPrefix(w, "-") }); end >= 0 {
		args = args[:end]
	}
	switch verb := words[at] + " " + words[at+1]; {
	case verb == "cluster failover" && (len(args) == 0 || len(args) == 1 && (args[0] == "force" || args[0] == "takeover")):
		s.failOver(strings.Join(args, ""), done)
	case verb == "cluster meet" && len(args) > 0:
		s.reach(args[:1], done, func(others []*server) { s.meet(others[0].IP); done(nil) })
	case verb == "cluster forget" && len(args) == 1:
		done(s.forgetNamed(s.podOf(args[0])))
	case verb == "cluster replicate" && len(args) == 1:
		s.replicateAsTold(s.named(s.podOf(args[0]), false), done)
	case verb == "--cluster create":
		done(s.create(s.podsOf(args), workload.Number(flags.Value("cluster-replicas"), 0)))
	case verb == "--cluster add-node" && len(args) == 2:
		s.reach(args, done, func(both []*server) {
			s.addNode(both[0], both[1], flags.HasOption("--cluster-slave", "--cluster-replica"), s.podOf(flags.Value("cluster-master-id", "cluster-primary-id")), done)
		})
	case verb == "--cluster rebalance":
		s.rebalanceAsTold(words, flags.HasOption("--cluster-use-empty-*"), done)
	case verb == "--cluster fix":
		done(s.fix(flags.HasOption("--cluster-fix-with-unreachable-*")))
	default:
		done(s.Unknown(text, known...))
	}
}

// podOf returns the member that an IP address or a host name means. It may have a port.
func (s *server) podOf(host string) string {
	host, _, _ = strings.Cut(host, ":")
	for _, other := range s.fellows() {
		if other.IP == host && other.Running() {
			return other.ID
		}
	}
	if host, _, _ = strings.Cut(host, "."); host == "" {
		return ""
	}
	return trace.Name(s.Pod.Namespace, host)
}

func (s *server) podsOf(hosts []string) (pods []string) {
	for _, host := range hosts {
		pods = append(pods, s.podOf(host))
	}
	return pods
}

// reach calls use with the members at some hosts, or fails if one does not run.
func (s *server) reach(hosts []string, done func(error), use func([]*server)) {
	var members []*server
	for _, host := range hosts {
		other := s.fellow(s.podOf(host))
		if other == nil {
			done(errors.New("could not connect to Redis at " + host))
			return
		}
		members = append(members, other)
	}
	use(members)
}

// named returns the node of a pod, or nil. A pod that has lost its file has had several.
func (s *server) named(pod string, oldest bool) *node {
	nodes := s.where(func(n *node) bool { return n.Pod == pod })
	switch {
	case nodes == nil:
		return nil
	case !oldest:
		return nodes[len(nodes)-1]
	case nodes[0] == s.me && len(nodes) > 1:
		return nodes[1]
	}
	return nodes[0]
}

func (s *server) meet(ip string) { s.SendAt(ip, ping{s.gossip(true)}) }

var errUnknownNode = errors.New("ERR Unknown node")

func (s *server) forgetNamed(pod string) error {
	switch n := s.named(pod, true); {
	case n == nil:
		return errUnknownNode
	case n == s.me:
		return errors.New("ERR I tried hard but I can't forget myself")
	case n.ID == s.me.Primary:
		return errors.New("ERR Can't forget my master")
	default:
		s.forget(n)
		return nil
	}
}

// replicateAsTold is CLUSTER REPLICATE. For its present primary it waits until that answers, as a careful person does.
func (s *server) replicateAsTold(primary *node, done func(error)) {
	if primary == nil || primary.ID != s.me.Primary {
		done(s.becomeReplica(primary))
		return
	}
	s.await(joinLimit, func() bool { return primary.pinged == 0 }, func(bool) {
		if s.calls != "" {
			s.relink()
		}
		done(nil)
	})
}

func (s *server) becomeReplica(primary *node) error {
	switch {
	case primary == nil:
		return errUnknownNode
	case primary == s.me:
		return errors.New("ERR Can't replicate myself")
	case primary.Primary != "":
		return errors.New("ERR I can only replicate a master, not a replica")
	case s.owns(s.me):
		return errors.New("ERR To set a master the node must be empty and without assigned slots")
	case primary.ID != s.me.Primary:
		s.changeShard(primary)
	}
	return nil
}

// failOver is CLUSTER FAILOVER. The real one answers OK at once; this one waits for the result, as a careful person does.
func (s *server) failOver(how string, done func(error)) {
	switch {
	case s.isPrimary():
		done(errors.New("ERR You should send CLUSTER FAILOVER to a replica"))
	case how == "" && s.primary().failed:
		done(errors.New("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE"))
	case how == "takeover":
		s.bumpEpoch()
		s.promote("needs no votes for TAKEOVER")
		done(nil)
	default:
		s.beginManual(how == "force")
		s.await(manualTimeout, s.isPrimary, func(promoted bool) {
			if promoted {
				done(nil)
			} else {
				done(errors.New("manual failover timed out"))
			}
		})
	}
}

func (s *server) rebalanceAsTold(words []string, useEmpty bool, done func(error)) {
	var emptied []string
	for _, word := range words {
		host, weight, weighs := strings.Cut(word, "=")
		switch {
		case !weighs || weight == "1":
		case weight != "0":
			done(errors.New("only the weights 0 and 1 are simulated"))
			return
		case s.named(s.podOf(host), false) == nil:
			done(errors.New("no such master node " + host))
			return
		default:
			emptied = append(emptied, s.podOf(host))
		}
	}
	s.rebalance(useEmpty, emptied, done)
}
