package lang

import (
	"fmt"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// The cluster of a scenario that does not describe one, and the node of a scenario that does not give its size.
var (
	DefaultZones = []string{"zone-a", "zone-b", "zone-c"}
	// Kubernetes has no default shutdownGracePeriod, and kubeadm sets none. kops (pkg/model/components/kubelet.go) and Talos
	// (pkg/machinery/constants) set 30 s, of which 10 s are for critical pods.
	DefaultNode = Node{CPU: "4", Memory: "16Gi", Pods: 110, ShutdownGracePeriod: 30 * time.Second, ShutdownGracePeriodCriticalPods: 10 * time.Second}
	// Answers are not cached: the Corefile of kubeadm turns CoreDNS's cache off for the cluster's domain
	// (cmd/kubeadm/app/phases/addons/dns/manifests.go), and the resolvers of glibc, musl and Go have no cache.
	DefaultDNS = DNS{}
)

const (
	MaxClusterNodes = 5000 // the limit that Kubernetes supports
	maxPodsPerNode  = 10_000
	maxDisksPerNode = 10_000
)

// NodeOptions are the keys for the size of a node.
var NodeOptions = []Option[Node]{
	optional("cpu", "The CPUs that pods can use, as a quantity; 4 by default.", quantityText, func(n *Node) *string { return &n.CPU }),
	optional("memory", "The memory that pods can use, as a quantity; 16Gi by default.", quantityText, func(n *Node) *string { return &n.Memory }),
	optional("pods", "How many pods it can run; 110 by default.", wholeNumber[int64](0, maxPodsPerNode), func(n *Node) *int64 { return &n.Pods }),
	optional("disks", "How many volumes can be attached to it, whatever its CSINode reports to the scheduler; by default any number.",
		wholeNumber[int64](1, maxDisksPerNode), func(n *Node) *int64 { return &n.Disks }),
	gracePeriodOption, criticalPodsOption, byPriorityOption,
}

// DNSOptions are the keys of a cluster's dns.
var DNSOptions = []Option[DNS]{
	optional("ttl", "How long clients and peers cache the addresses of a name, like a JVM or a cache on the node; by default they do "+
		"not.", lengthOfTime, func(d *DNS) *time.Duration { return &d.TTL }),
	optional("negative", "How long they cache the answer that a name does not exist; by default they do not.", lengthOfTime,
		func(d *DNS) *time.Duration { return &d.Negative }),
}

var taint = lazy.Regexp(`^([^=:]+)(?:=([^=:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$`)

// IsTaint reports whether a text is a taint as kubectl writes it: key=value:Effect.
func IsTaint(text string) bool {
	m := taint.FindStringSubmatch(text)
	return m != nil && source.IsLabel(m[1], m[2])
}

// NodeName returns the name of node i of a zone, counted from 1.
func NodeName(zone string, i, each int) string {
	name := "node-" + strings.TrimPrefix(zone, "zone-")
	if each > 1 {
		name = fmt.Sprintf("%s-%d", name, i)
	}
	return name
}
