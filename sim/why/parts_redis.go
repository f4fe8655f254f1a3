package why

import (
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/sim/trace"
)

// The remedies of a Redis Cluster name pods. The real commands take addresses and node IDs.
var (
	meets   = lazy.Regexp(`^CLUSTER MEET (\S+) (\d+)$`)
	forgets = lazy.Regexp(`^CLUSTER FORGET (\S+)$`)
	podPort = lazy.Regexp(`([\w.-]+-\d+)(:\d+)`)
)

// namespaceFlag returns the flag for the namespace of a member's pod.
func namespaceFlag(member string) string {
	if namespace, name := trace.SplitName(member); name != member {
		return " -n " + namespace
	}
	return ""
}

// forRedis returns a command for a member of a Redis Cluster as a shell takes it, or "" for any other.
func forRedis(order trace.Order) string {
	address := "$$(kubectl get pod $1" + namespaceFlag(order.Pod) + " -o jsonpath='{.status.podIP}')"
	switch {
	case meets.MatchString(order.Command):
		return meets.ReplaceAllString(order.Command, "redis-cli CLUSTER MEET "+address+" $2")
	case strings.HasPrefix(order.Command, "CLUSTER FAILOVER"):
		return "redis-cli " + order.Command
	case strings.HasPrefix(order.Command, "redis-cli --cluster "):
		return podPort.ReplaceAllString(order.Command, address+"$2")
	}
	return ""
}

// inRedisTerms says what a command needs that no shell can look up.
func inRedisTerms(command string) string {
	return forgets.ReplaceAllString(command, "CLUSTER FORGET with the old node ID of $1, which CLUSTER NODES shows as failed")
}

// meeting returns one line in which a member meets several pods, or "" if the orders are anything else.
func meeting(orders []trace.Order) string {
	pods, port := "", ""
	for _, order := range orders {
		meet := meets.FindStringSubmatch(order.Command)
		if meet == nil || order.Pod != orders[0].Pod || len(orders) == 1 {
			return ""
		}
		pods, port = pods+" "+meet[1], meet[2]
	}
	_, name := trace.SplitName(orders[0].Pod)
	flag := namespaceFlag(orders[0].Pod)
	return "kubectl get pod" + pods + flag + " --no-headers -o custom-columns=IP:.status.podIP | xargs -I{} kubectl exec " + name + flag + " -- redis-cli CLUSTER MEET {} " + port
}
