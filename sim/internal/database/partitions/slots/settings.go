package slots

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
)

// settings come from the options, or else from the manifest, or else they are those of redis.conf.
type settings struct {
	told         workload.Configuration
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
	hasCreator   bool // Bitnami's start script creates the cluster

	byName       bool // nodes.conf has host names
	correctsFile bool // a start script looks up the addresses of all nodes, and writes them to nodes.conf
}

var (
	// The usual script that puts $POD_IP into the line "myself" looks nothing up, and does not help.
	looksUp  = lazy.Regexp(`\b(getent|nslookup|dig)\b`)
	rewrites = lazy.Regexp(`(?i)\bsed\b.*(nodes\.conf|\$\{?\w*(nodes|cluster_config))`)
	before72 = lazy.Regexp(`redis[^/:]*:v?([3-6]|7\.0)\b`)
	byteSize = lazy.Regexp(`^(\d{1,9})([kmg]?)b?$`)
)

func readSettings(n *member.Node) settings {
	o := layout.Of(n)
	told := o.Told
	seconds := func(usual int, names ...string) time.Duration {
		return time.Duration(told.Number(usual, names...)) * time.Second
	}
	s := settings{
		told: told, listed: inOrder(n), ranges: o.Parts, replicas: told.Number(-1, "cluster-replicas"), acknowledges: o.Acknowledges, size: o.Data, ingest: o.Ingest,

		timeout:       time.Duration(cmp.Or(told.Number(0, "cluster-node-timeout"), 15000)) * time.Millisecond,
		validity:      min(told.Number(10, "cluster-replica-validity-factor", "cluster-slave-validity-factor"), 1000),
		barrier:       told.Number(1, "cluster-migration-barrier"),
		fullCoverage:  told.On(true, "cluster-require-full-coverage"),
		readsWhenDown: told.On(false, "cluster-allow-reads-when-down"),
		noFailover:    told.On(false, "cluster-replica-no-failover", "cluster-slave-no-failover"),
		migrates:      told.On(true, "cluster-allow-replica-migration"),
		persistence:   single.OfRedis("", n.Image(), told+saveLine(o.Setting("save"), strings.Contains("\n"+o.Settings, "\nsave="))),
		minReplicas:   told.Number(0, "min-replicas-to-write", "min-slaves-to-write"),
		maxLag:        cmp.Or(seconds(10, "min-replicas-max-lag", "min-slaves-max-lag"), replTimeout),
		syncDelay:     seconds(5, "repl-diskless-sync-delay"),
		backlog:       cmp.Or(bytesOf(told.Setting("repl-backlog-size")), 1<<20),

		stopsWrites:  told.On(true, "stop-writes-on-bgsave-error"),
		forgetsAlone: before72.MatchString(n.Image()),
		hasCreator:   told.On(false, "cluster_creator"),

		byName: Announces(told, n.Spec().Env) != Address,
		// Bitnami's image corrects the file unless REDIS_CLUSTER_DYNAMIC_IPS is no.
		correctsFile: told.On(strings.Contains(n.Image(), "bitnami") || looksUp.MatchString(string(told)) && rewrites.MatchString(string(told)), "cluster_dynamic_ips"),
	}
	if told.Number(10, "min-replicas-max-lag", "min-slaves-max-lag") == 0 { // redis.conf: either of the two at 0 turns the check off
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

// saveLine spells the setting save as redis.conf does, and drops the points of the manifest.
func saveLine(points string, set bool) workload.Configuration {
	if !set {
		return ""
	}
	return workload.Configuration("\nsave \"\"\nsave " + points + "\n")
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

// hookFailsOver reports whether the preStop hook fails over, by its own words or those of a mounted script.
func (s *server) hookFailsOver() bool {
	hooks := s.Spec().Lifecycle
	if hooks == nil || hooks.PreStop == nil || hooks.PreStop.Exec == nil {
		return false
	}
	text := workload.Configuration(strings.Join(hooks.PreStop.Exec.Command, " "))
	return text.Mentions("failover") || text.Mentions(".sh") && s.told.Mentions("cluster failover")
}

// Asks reports whether a probe wants cluster_state:ok. PING succeeds whatever the state of the cluster. Bitnami's readiness script asks only until
// it has had that answer once (bitnami/charts: bitnami/redis-cluster/templates/scripts-configmap.yaml).
func (s *server) Asks(probe *corev1.Probe) bool {
	if probe.Exec == nil {
		return false
	}
	text := workload.Configuration(strings.Join(probe.Exec.Command, " "))
	script := text.Mentions(".sh") && text.Mentions("read") && s.told.Mentions("cluster_state")
	return text.Mentions("cluster_state", "cluster check") || script && !(s.wasUp && s.told.Mentions("status_file"))
}
