package slots

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	read "statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
)

// settings come from the options, or else from the manifest, or else they are those of redis.conf.
type settings struct {
	listed       []string
	ranges       int // 0: one for each primary
	replicas     int // --cluster-replicas; -1 if nobody says
	acknowledges string
	size, ingest int64

	timeout                     time.Duration // cluster-node-timeout
	validity, barrier           int
	fullCoverage, readsWhenDown bool
	noFailover, migrates        bool
	persistence                 single.Persistence
	minReplicas                 int
	maxLag, syncDelay           time.Duration
	backlog                     int64

	stopsWrites  bool // stop-writes-on-bgsave-error
	forgetsAlone bool // before 7.2, gossip does not pass CLUSTER FORGET on

	followsGossip       bool // a replica connects to an address of its primary that a third node gives
	backsOff            bool // it pauses between attempts to connect to a node
	failsWithoutAddress bool // a node fails once another one answers at its address

	hasCreator bool // Bitnami's start script creates the cluster

	byName       bool // nodes.conf has host names
	correctsFile bool // a start script looks up the addresses of all nodes, and writes them to nodes.conf
}

var (
	version  = lazy.Regexp(`(?:redis|valkey)[^/:]*:v?(\d+)(?:\.(\d+))?\b`)
	byteSize = lazy.Regexp(`^(\d{1,9})([kmg]?)b?$`)
)

// isSince reports whether an image has a version or a later one. What its tag does not say is taken for the latest.
func isSince(image string, major, minor int) bool {
	found := version.FindStringSubmatch(image)
	return found == nil || cmp.Or(workload.Number(found[1], major)-major, workload.Number(found[2], minor)-minor) >= 0
}

func readSettings(n *member.Node) settings {
	o := layout.Of(n)
	config := o.Config
	first := config.Of(config.First)
	replicas := cmp.Or(config.Text("cluster-replicas"), config.Start().Value("cluster-replicas"),
		first.Variable("REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"))
	seconds := func(usual int, names ...string) time.Duration {
		return time.Duration(config.Number(usual, names...)) * time.Second
	}
	isValkey, since := strings.Contains(n.Image(), "valkey"), func(major, minor int) bool { return isSince(n.Image(), major, minor) }
	s := settings{
		listed: inOrder(n), ranges: o.Parts, acknowledges: o.Acknowledges, size: o.Data, ingest: o.Ingest,
		replicas: workload.Number(replicas, -1),

		timeout:       time.Duration(cmp.Or(config.Number(0, "cluster-node-timeout"), 15000)) * time.Millisecond,
		validity:      min(config.Number(10, "cluster-replica-validity-factor", "cluster-slave-validity-factor"), 1000),
		barrier:       config.Number(1, "cluster-migration-barrier"),
		fullCoverage:  config.On(true, "cluster-require-full-coverage"),
		readsWhenDown: config.On(false, "cluster-allow-reads-when-down"),
		noFailover:    config.On(false, "cluster-replica-no-failover", "cluster-slave-no-failover"),
		migrates:      config.On(true, "cluster-allow-replica-migration"),
		persistence:   single.OfRedis("", n.Image(), config),
		minReplicas:   config.Number(0, "min-replicas-to-write", "min-slaves-to-write"),
		maxLag:        cmp.Or(seconds(10, "min-replicas-max-lag", "min-slaves-max-lag"), replTimeout),
		syncDelay:     seconds(5, "repl-diskless-sync-delay"),
		backlog:       cmp.Or(bytesOf(config.Text("repl-backlog-size")), 1<<20),

		stopsWrites:  config.On(true, "stop-writes-on-bgsave-error"),
		forgetsAlone: !since(7, 2),

		followsGossip:       isValkey && since(8, 0),
		backsOff:            isValkey && since(9, 0),
		failsWithoutAddress: isValkey && since(8, 1),

		hasCreator: ofImage(config, "CREATOR", first, false),

		byName: announcesName(config, n.Spec()),
		// Bitnami's image corrects the file unless REDIS_CLUSTER_DYNAMIC_IPS is no.
		correctsFile: ofImage(config, "DYNAMIC_IPS", config, strings.Contains(n.Image(), "bitnami") || correctsFile(config.Start())),
	}
	if config.Number(10, "min-replicas-max-lag", "min-slaves-max-lag") == 0 { // redis.conf: either of the two at 0 turns the check off
		s.minReplicas = 0
	}
	if o.Copies > 0 {
		s.replicas = o.Copies - 1
	}
	if o.MinInSync > 0 {
		s.minReplicas = o.MinInSync - 1
	}
	return s
}

// ofImage returns a switch of Bitnami's images: from the option settings, or else from the variables of a pod.
func ofImage(config *workload.Settings, name string, pod *workload.Settings, usual bool) bool {
	return workload.On(cmp.Or(config.Text("REDIS_CLUSTER_"+name), pod.Variable("REDIS_CLUSTER_"+name, "VALKEY_CLUSTER_"+name)), usual)
}

// correctsFile reports whether a script writes the addresses of other nodes to nodes.conf. The usual one that puts the pod's own address
// into the line "myself" looks nothing up, and does not help.
func correctsFile(start workload.Script) bool {
	return start.Of("getent", "nslookup", "dig") != nil && start.Of("sed").Touches("*nodes.conf")
}

// announcesName reports whether a member tells the others something else than its pod's address to find it by. Only cluster-announce-ip
// reaches the cluster bus, and it works with a short host name (github.com/redis/redis/issues/4289). A value that the manifest does not
// show is assumed to outlive the pod, unless it may be an address that was looked up, or that of the node.
func announcesName(config *workload.Settings, c *corev1.Container) bool {
	value := config.Text("cluster-announce-ip")
	if value != read.Hidden {
		_, isName := netip.ParseAddr(value)
		return value != "" && isName != nil
	}
	return config.Start().Of("ip", "ifconfig", "getent") == nil && !slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool {
		return v.ValueFrom != nil && v.ValueFrom.FieldRef != nil && v.ValueFrom.FieldRef.FieldPath == "status.hostIP"
	})
}

// bytesOf returns a size such as 64mb, or 0.
func bytesOf(text string) int64 {
	found := byteSize.FindStringSubmatch(strings.ToLower(text))
	if found == nil {
		return 0
	}
	n, _ := strconv.ParseInt(found[1], 10, 64) // only digits
	return n << map[string]int{"k": 10, "m": 20, "g": 30}[found[2]]
}

// hookFailsOver reports whether the preStop hook fails over.
func (s *server) hookFailsOver() bool {
	return s.Host.Settings().PreStop(s.Spec()).Runs("*-cli failover", "nc failover", "*failover*",
		"python* *failover*", "python* /*/*failover*")
}

// Asks reports whether a probe wants cluster_state:ok. PING succeeds whatever the state of the cluster. Bitnami's readiness script asks only until
// it has had that answer once (bitnami/charts: bitnami/redis-cluster/templates/scripts-configmap.yaml).
func (s *server) Asks(probe *corev1.Probe) bool {
	if probe.Exec == nil {
		return false
	}
	asked := s.Host.Settings().Probe(probe)
	needsCluster := asked.LooksFor("cluster_state") || asked.Runs("*-cli --cluster check")
	return needsCluster && !(s.wasUp && asked.Of("touch") != nil)
}
